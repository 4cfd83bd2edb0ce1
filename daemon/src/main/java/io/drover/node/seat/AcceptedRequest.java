package io.drover.node.seat;

import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.model.OperationId;
import java.util.List;
import java.util.Optional;

/**
 * The result of an accepted request.
 *
 * @param operation the operation it created, if any
 * @param plan the planned work
 * @param effects descriptions of the changes made
 */
public record AcceptedRequest(Optional<OperationId> operation, Plan plan, List<String> effects) {
    public AcceptedRequest {
        effects = List.copyOf(effects);
    }
}
