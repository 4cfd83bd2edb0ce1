package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.host.MigrationServiceSettings;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostAspect;
import io.drover.model.node.HostFinding;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationHealth;
import io.drover.model.vm.ReplicationRole;
import io.drover.sim.hyperv.host.OtherHands;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A value that Microsoft does not list is neither good, nor a reason to act. */
@Tag("integration")
class UnlistedValuesTest extends EstateFixture {
    private static final long UNLISTED = 77;

    private void fix(String property, long value) {
        hv1.misbehaviours().classes().fix(property, value);
    }

    @ParameterizedTest
    @CsvSource({
        "DISKS, MSFT_PhysicalDisk.HealthStatus, 5",
        "DISKS, MSFT_PhysicalDisk.HealthStatus, 77",
        "SWITCHES, Msvm_VirtualEthernetSwitch.HealthState, 77"
    })
    void anUnknownHealthIsAWarning(HostAspect aspect, String property, long value) {
        running();
        fix(property, value);

        assertThat(site.one.inspect(aspect, Set.of(TwoHosts.VM)))
                .extracting(HostFinding::level)
                .containsExactly(HealthLevel.WARNING);
    }

    @Test
    void anUnlistedKindOfAuthenticationIsNotKerberos() {
        fix("Msvm_VirtualSystemMigrationServiceSettingData.AuthenticationType", UNLISTED);

        try (HookedSession session = site.session("HV1")) {
            assertThat(new MigrationServiceSettings(new HostCalls(session))
                            .read()
                            .authentication()
                            .name())
                    .isNotEqualTo("KERBEROS");
        }
    }

    @ParameterizedTest
    @CsvSource({"1, OK", "2, WARNING", "3, FAILING", "77, UNKNOWN"})
    void theHealthOfReplicationIsRead(long value, ReplicationHealth expected) {
        new OtherHands(hv1, running()).copyTo(hv2, OtherHands.Copy.REPLICA, "D:\\replica");
        fix("Msvm_ReplicationRelationship.ReplicationHealth", value);

        assertThat(management(site.one).survey(false).abilities().replicationOf(recorded()))
                .map(Replication::hypervisorHealth)
                .contains(expected);
    }

    @Test
    void anUnlistedModeOfReplicationMakesNoReplica() {
        new OtherHands(hv1, running()).copyTo(hv2, OtherHands.Copy.REPLICA, "D:\\replica");
        hv1.misbehaviours().setMissing(Set.of("Msvm_VirtualSystemManagementService.GetSummaryInformation"));
        fix("Msvm_SummaryInformation.ReplicationMode", UNLISTED);

        assertThat(management(site.one).survey(false).abilities().replicationOf(recorded()))
                .map(Replication::role)
                .contains(ReplicationRole.UNKNOWN);
    }
}
