package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.model.vm.GuestState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a status says of the unclustered VMs of a host that does not report. */
class UnclusteredVmsStatusTest {
    private final ClusterModel cluster =
            ClusterModel.of(3).running("web", "hv2", 4).ticks(4);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeadHostKeepsItsUnclusteredVmsUntilItReportsAgain(boolean isProvedOff) {
        if (isProvedOff) {
            cluster.device("hv1");
        }
        cluster.host("hv1").guest("lab", GuestState.RUNNING, 1);
        cluster.ticks(4).host("hv1").powerOff();

        cluster.newCoordinator().ticks(120);
        assertThat(cluster.node("hv1").unmanaged().vms().isEmpty()).isEqualTo(isProvedOff);
        assertThat(unclusteredOnFirstHost()).containsExactly("lab");

        cluster.host("hv1").powerOn();
        cluster.ticks(20);
        assertThat(unclusteredOnFirstHost()).isEmpty();
        assertThat(cluster.node("hv1").unmanaged().lastKnown()).isEmpty();
    }

    private List<String> unclusteredOnFirstHost() {
        return StatusResponses.of(cluster.view(), key -> Optional.empty())
                .getNodes(0)
                .getOtherVmsList();
    }
}
