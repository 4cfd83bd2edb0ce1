package io.drover.api;

import io.drover.codec.OperationCodec;
import io.drover.engine.coordinator.requests.Offers;
import io.drover.engine.coordinator.status.StepObstacles;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.operation.Operation;
import io.drover.model.problem.Obstacle;
import io.drover.proto.v1.OperationRecord;
import java.util.Optional;

/** Shows operations with the obstacles of their waiting steps. That may cost a round. Used by one thread, for one view. */
public final class OperationResponses {
    private final StepObstacles obstacles;
    private final Offers offers;

    public OperationResponses(ClusterView view) {
        this.obstacles = new StepObstacles(view);
        this.offers = new Offers(view);
    }

    public OperationRecord of(Operation operation) {
        OperationRecord.Builder message =
                OperationCodec.toProto(
                        operation.mapSteps(step -> step.saying(step.message(), offers.of(step.remedy()))))
                        .toBuilder();
        for (int i = 0; i < operation.steps().size(); i++) {
            Optional<Obstacle> obstacle =
                    obstacles.of(operation, operation.steps().get(i));
            if (obstacle.isPresent()) {
                message.getStepsBuilder(i).setObstacle(ObstacleCodec.toProto(offers.of(obstacle.get())));
            }
        }
        return message.build();
    }
}
