package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.drover.hypervisor.Hypervisor;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.sim.hyperv.host.EmulatedReplication;
import io.drover.sim.hyperv.host.EmulatedReplication.Action;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.host.WindowsSetup;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the adapter reads of Hyper-V Replica. */
@Tag("integration")
class ReplicationSurveyTest extends EstateFixture {
    private Vm copy;
    private EmulatedReplication primary;
    private EmulatedReplication replica;

    @BeforeEach
    void replicate() {
        Vm vm = running();
        assertThat(management(site.one).survey(false).abilities().replications())
                .isEmpty();
        copy = new OtherHands(hv1, vm).copyTo(hv2, OtherHands.Copy.REPLICA, "D:\\replica");
        primary = new EmulatedReplication(hv1, vm);
        replica = new EmulatedReplication(hv2, copy);
    }

    private static Replication read(Hypervisor host) {
        return Objects.requireNonNull(
                management(host).survey(false).abilities().replications().get(TwoHosts.GUID));
    }

    @Test
    void bothSidesAreReadAndNothingIsChanged() {
        primary.stall(Duration.ofDays(2));

        assertThat(read(site.one))
                .returns(ReplicationRole.PRIMARY, Replication::role)
                .returns("HV2", Replication::peer)
                .returns(false, Replication::isReplicaServer);
        assertThat(read(site.two))
                .returns(ReplicationRole.STANDBY, Replication::role)
                .returns("HV1", Replication::peer)
                .returns(true, Replication::isReplicaServer);
        for (Hypervisor host : List.of(site.one, site.two)) {
            management(host).surveyCloser();
            Replication side = read(host);
            assertThat(side.state()).isEqualTo(ReplicationState.REPLICATING);
            assertThat(side.interval()).hasMinutes(5);
            assertThat(side.age().map(Duration::toDays)).contains(2L);
            assertThat(side.excludedDisks()).isEmpty();
            assertThat(side.diskSizes()).hasSize(1);
        }
        primary.perform(Action.EXCLUDE_DISK);
        assertThat(read(site.one).excludedDisks()).singleElement().asString().endsWith("web.vhdx");
        assertThat(site.hosts.site().touches().all()).isEmpty();
    }

    @Test
    void aReplicaIsPromotedFromItsFailoverUntilReplicationIsReversed() throws IOException {
        OtherHands person = new OtherHands(hv2, copy);
        assertThatThrownBy(() -> person.request(EnabledState.RUNNING)).isInstanceOf(IllegalArgumentException.class);
        new WindowsSetup(hv1).clearStartAction(copy.id());
        site.hosts.powerOff("HV1");

        replica.perform(Action.FAILOVER);
        assertThat(polled(site.two).replicationRole()).isEqualTo(ReplicationRole.PROMOTED);
        person.request(EnabledState.RUNNING);
        await().atMost(LIMIT).until(() -> polled(site.two).state() == GuestState.RUNNING);
        assertThat(read(site.two).state()).isEqualTo(ReplicationState.FAILED_OVER);

        site.hosts.powerOn("HV1");
        assertThat(read(site.one).state()).isIn(ReplicationState.RESYNC_REQUIRED, ReplicationState.ERROR);
        replica.perform(Action.REVERSE);
        assertThat(polled(site.one).replicationRole()).isEqualTo(ReplicationRole.STANDBY);
        assertThat(polled(site.two).replicationRole()).isEqualTo(ReplicationRole.PRIMARY);
    }

    @Test
    void errorsAndImplausibleValuesGiveUnknown() {
        for (String name : List.of(
                "Msvm_ReplicationRelationship",
                "Msvm_ReplicationRelationship.LastReplicationTime",
                "Msvm_ReplicationSettingData",
                "Msvm_ReplicationServiceSettingData",
                "Win32_OperatingSystem")) {
            hv1.misbehaviours().setMissing(Set.of(name));
            // The VM's own settings give its size, whatever is missing of its replication.
            assertThat(read(site.one))
                    .as(name)
                    .usingRecursiveComparison()
                    .ignoringFields("startupMemory", "processors")
                    .isEqualTo(Replication.unknown(ReplicationRole.PRIMARY));
        }
        hv1.misbehaviours().setMissing(Set.of());
        primary.stall(Duration.ofDays(-1));
        assertThat(read(site.one))
                .returns(ReplicationState.REPLICATING, Replication::state)
                .returns(Optional.empty(), Replication::age);
        for (long state : List.of(0L, 17L, 22L)) {
            primary.setState(state);
            assertThat(read(site.one).state()).isEqualTo(ReplicationState.UNKNOWN);
        }
    }
}
