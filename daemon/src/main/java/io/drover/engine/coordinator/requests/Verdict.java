package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.model.OperationId;
import io.drover.model.problem.RequestError;
import java.util.List;
import java.util.Optional;

/** The answer to a {@link Request}. */
public sealed interface Verdict {
    /**
     * The request takes effect once the proposal is stored.
     *
     * @param proposal the changes to store; has no puts if nothing changes
     * @param operation the resulting operation, if any
     * @param plan what the request will do
     */
    record Accepted(Proposal proposal, Optional<OperationId> operation, Plan plan) implements Verdict {
        /** Returns the changes, in sentences. */
        public List<String> effects() {
            return proposal.reasons().stream()
                    .map(reason -> reason.subject() + " " + reason.text())
                    .toList();
        }
    }

    /**
     * The answer to a dry run. Nothing changes.
     *
     * @param effects what would change besides the plan, in sentences
     */
    record Planned(Plan plan, List<String> effects) implements Verdict {
        public Planned(Plan plan) {
            this(plan, List.of());
        }
    }

    /**
     * Only another node can carry the request out. The coordinator steps down, and the client asks the next one.
     *
     * @param why worded to follow "no longer coordinates:"
     */
    record ForNextCoordinator(String why) implements Verdict {}

    /** The request is refused. Nothing changes. */
    record Refused(RequestError problem) implements Verdict {}
}
