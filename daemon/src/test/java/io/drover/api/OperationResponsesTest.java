package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.model.OperationId;
import java.util.List;
import org.junit.jupiter.api.Test;

class OperationResponsesTest {
    @Test
    void onlyTheStepsThatWaitHaveAnObstacle() {
        ClusterModel cluster = ClusterModel.of(3).roundsOfMove(40);
        List.of("a", "b", "c").forEach(vm -> cluster.running(vm, "hv1", 4));
        OperationId drain = cluster.ticks(2).begin(Requests.drain("hv1"));

        OperationResponses responses = new OperationResponses(cluster.ticks(2).view());

        assertThat(responses.of(cluster.operation(drain)).getStepsList())
                .extracting(step -> step.getObstacle().getKind())
                .containsExactly("", "", "no_slot");
    }
}
