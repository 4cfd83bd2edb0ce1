package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Coordinator;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.model.NodeId;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When VMs that nobody executes are given to a node, and when they stay where they are. */
class UnclaimedVmsTest {
    private static final NodeId SILENT = new NodeId("hv3");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final ClusterModel cluster = ClusterModel.of(3).ticks(6);

    private VmRecord added() {
        return VmRecord.added(Specs.of("vm1", 4), DesiredState.RUNNING);
    }

    private boolean isGivenAway() {
        return Coordinator.decide(cluster.view(), ClusterSettings.DEFAULTS).stream()
                .flatMap(proposal -> proposal.puts().stream())
                .anyMatch(Proposal.Put.Vm.class::isInstance);
    }

    /** A node that it has not heard yet may execute the VM, or be about to. */
    private void aNewCoordinatorWaitsForTheSilentNode() {
        cluster.host(SILENT).powerOff();
        cluster.newCoordinator().hear();
        assertThat(isGivenAway()).isFalse();
        cluster.until(
                () -> cluster.nodeOf("vm1").equals("hv1")
                        || cluster.nodeOf("vm1").equals("hv2"),
                MINUTE);
    }

    @Test
    void aNewCoordinatorStartsNothingUntilItHasSettled() {
        cluster.put(added().stopped(SILENT));
        aNewCoordinatorWaitsForTheSilentNode();
    }

    @Test
    void newCoordinatorLeavesAVmWithItsSilentOwnerForAsLong() {
        cluster.put(added().assignedTo(SILENT));
        aNewCoordinatorWaitsForTheSilentNode();
    }

    @Test
    void aStartThatHasWaitedForAMinuteGoesToAnIdleHost() {
        cluster.host("hv1").slow();
        cluster.host("hv2").slow();
        cluster.put(added().assignedTo(new NodeId("hv1")));
        cluster.put(VmRecord.added(Specs.of("vm2", 4), DesiredState.RUNNING).assignedTo(new NodeId("hv2")));
        Instant given = cluster.now();
        cluster.until(() -> !cluster.nodeOf("vm1").equals("hv1"), Duration.ofSeconds(62));
        assertThat(Duration.between(given, cluster.now())).isGreaterThanOrEqualTo(FailoverPolicy.START_TIMEOUT);
        cluster.ticks(1);
        assertThat(cluster.vm("vm1").phase()).isEqualTo(new Phase.Placed(SILENT, 1));
        assertThat(cluster.told())
                .contains("vm1 is assigned to hv3 instead of hv1, which has had no free start slot for it for 60 s");
    }

    @Test
    void ownerThatHasNotClaimedAVmKeepsItWhileTheClusterIsSuspended() {
        ClusterSettings enabled = cluster.settings();
        cluster.settings(enabled.withFailover(enabled.failover().suspended(Optional.empty(), "")));
        cluster.put(added().assignedTo(SILENT));
        cluster.host(SILENT).powerOff();
        cluster.ticks(20);
        assertThat(cluster.nodeOf("vm1")).isEqualTo("hv3");

        cluster.settings(enabled);
        cluster.until(() -> !cluster.nodeOf("vm1").equals("hv3"), MINUTE);
    }
}
