package io.drover.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.node.NodeState;
import io.drover.model.problem.FaultCatalog;
import io.drover.model.problem.FaultKind;
import io.drover.platform.messages.FaultMessages;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusViewTest {
    private static final String MESSAGE = "drain failed: 0 of 1 moved";

    @Test
    void theStatusTellsTheProblemOfANodeOnceAndTheListOfNodesTellsItToo() {
        GetStatusResponse.Builder status = GetStatusResponse.newBuilder()
                .addNodes(NodeStatus.newBuilder().setName("hv1").setMessage(MESSAGE));
        FaultMessages.setProblems(
                status,
                List.of(FaultCatalog.ofNode(FaultKind.DRAIN_FAILED, new NodeId("hv1"), NodeState.PAUSED, MESSAGE)));
        StatusView view = new StatusView(status.build(), false);

        assertThat(String.join("\n", view.lines())).containsOnlyOnce(MESSAGE);
        assertThat(String.join("\n", view.nodes())).containsOnlyOnce(MESSAGE);
    }
}
