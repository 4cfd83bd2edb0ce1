package io.drover.engine.coordinator.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.operation.OperationState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.platform.messages.RemedyText;
import org.junit.jupiter.api.Test;

class VmRestartTest {
    private static final Request RESTART = new Request.RestartVm(Requests.ADMIN, new VmId("vm1"));

    private final ClusterModel cluster =
            ClusterModel.of(3).running("vm1", "hv1", 4).running("vm2", "hv1", 40);

    @Test
    void aNewCoordinatorFinishesItOnTheSameHost() {
        long generation = cluster.vm("vm1").generation();
        OperationId restart = cluster.begin(RESTART);
        cluster.newCoordinator();

        assertThat(cluster.end(restart).state()).isEqualTo(OperationState.COMPLETED);
        assertThat(cluster.vm("vm1").generation()).isEqualTo(generation + 1);
        assertThat(cluster.host("hv1").guest("vm1")).contains(GuestState.RUNNING);
    }

    @Test
    void aWaitingVmDoesNotTakeItsMemory() {
        ClusterModel full = ClusterModel.of(1).running("vm1", "hv1", 40).waiting(Specs.of("big", 50));

        assertThat(full.end(full.begin(RESTART)).state()).isEqualTo(OperationState.COMPLETED);
        assertThat(full.vm("big").phase()).isInstanceOf(Phase.Stopped.class);
    }

    @Test
    void aStopCancelsItAndAStoppedVmIsRefused() {
        OperationId restart = cluster.begin(RESTART);
        assertThat(cluster.refused(RESTART).why()).contains("is working on it");
        cluster.end(cluster.begin(Requests.stop("vm1")));

        assertThat(cluster.end(restart).state()).isEqualTo(OperationState.CANCELLED);
        assertThat(RemedyText.of(cluster.refused(RESTART).remedies())).containsExactly("drover vm start vm1");
    }

    @Test
    void aGuestThatCannotBeStoppedKeepsRunning() {
        cluster.unstoppable("vm1", true);

        assertThat(cluster.end(cluster.begin(RESTART)).state()).isEqualTo(OperationState.FAILED);
        assertThat(cluster.ticks(2).vm("vm1").stopRequest()).isEmpty();
        assertThat(cluster.host("hv1").guest("vm1")).contains(GuestState.RUNNING);
    }

    @Test
    void aHostThatCouldNotStartItAgainIsRefused() {
        cluster.host("hv1").closedFor("its disk is full");

        assertThat(cluster.ticks(2).refused(RESTART).why()).contains("could not start again on hv1");
    }
}
