package io.drover.node.seat;

import io.drover.engine.coordinator.scheduling.Plan;
import io.drover.model.OperationId;
import java.util.List;
import java.util.Optional;

/**
 * What became of an accepted request.
 *
 * @param operation the operation that it became, if it became one
 * @param plan what it is about to do
 * @param effects what was changed, in words
 */
public record AcceptedRequest(Optional<OperationId> operation, Plan plan, List<String> effects) {
    /** Copies the list. */
    public AcceptedRequest {
        effects = List.copyOf(effects);
    }
}
