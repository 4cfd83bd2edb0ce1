package io.drover.engine.coordinator.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.StatusResponses;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.model.OperationId;
import io.drover.model.node.NodeState;
import io.drover.model.operation.OperationState;
import io.drover.proto.v1.GetStatusResponse;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A node whose agent asks for no VMs now. */
class ClosedByItsReportTest {
    private static ClusterModel cluster() {
        return ClusterModel.of(3).running("vm1", "hv1", 4).running("vm2", "hv2", 4);
    }

    @Test
    void nodeIsGivenNoVmsAndKeepsThoseThatItHas() {
        ClusterModel cluster = cluster();
        cluster.host("hv1").closedFor("has no watchdog process");
        cluster.ticks(1);

        cluster.end(cluster.begin(Requests.drain("hv2")));
        cluster.ticks(30);

        assertThat(cluster.nodeOf("vm2")).isEqualTo("hv3");
        assertThat(cluster.nodeOf("vm1")).isEqualTo("hv1");
        NodeView node = cluster.view().nodes().get(cluster.host("hv1").id());
        assertThat(NodeStates.of(node, cluster.view())).isEqualTo(NodeState.UP);
    }

    @Test
    void operatorsAreTold() {
        ClusterModel cluster = cluster();
        assertThat(status(cluster).getProblemsList()).isEmpty();
        cluster.host("hv1").closedFor("has no watchdog process");
        cluster.ticks(1);

        GetStatusResponse status = status(cluster);

        assertThat(status.getProblemsList())
                .containsExactly("node hv1 is up: has no watchdog process, so it accepts no VMs");
        assertThat(status.getNodes(0).getClosedForList()).containsExactly("has no watchdog process");
        assertThat(status.getNodes(1).getClosedForList()).isEmpty();
    }

    private static GetStatusResponse status(ClusterModel cluster) {
        return StatusResponses.of(cluster.view(), key -> Optional.empty()).build();
    }

    @Test
    void drainSaysWhyNobodyTakesTheVmsAndGoesOnOnceSomebodyDoes() {
        ClusterModel cluster = cluster();
        OperationId drain = cluster.begin(Requests.drain("hv2"));
        cluster.host("hv1").closedFor("has no watchdog process", "needs long to let go of its guests");
        cluster.host("hv3").closedFor("has no watchdog process");
        cluster.ticks(2);

        assertThat(cluster.step(drain, "vm2").message())
                .contains(
                        "hv1: has no watchdog process, and needs long to let go of its guests; hv3: has no watchdog process");
        cluster.host("hv3").closedFor();

        assertThat(cluster.end(drain).state()).isEqualTo(OperationState.COMPLETED);
        assertThat(cluster.nodeOf("vm2")).isEqualTo("hv3");
    }
}
