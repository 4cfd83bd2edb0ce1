package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.model.OperationId;
import io.drover.model.event.Reason;
import io.drover.model.problem.RequestError;
import java.util.List;
import java.util.Optional;

/** The answer to a {@link Request}. */
public sealed interface Verdict {
    /** Words events as the effects of a request. */
    static List<String> sentences(List<Reason> reasons) {
        return reasons.stream()
                .map(reason -> reason.subject() + " " + reason.text())
                .toList();
    }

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
            return sentences(proposal.reasons());
        }
    }

    /**
     * The answer to a dry run, or to a request that finds nothing to do. Nothing changes.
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
     * @param then what the next coordinator will answer
     */
    record ForNextCoordinator(String why, Verdict then) implements Verdict {}

    /**
     * The request is refused. Nothing changes.
     *
     * @param plan present if the refusal names one obstacle of a plan, which a preview shows in full
     */
    record Refused(RequestError problem, Optional<Plan> plan) implements Verdict {
        public Refused(RequestError problem) {
            this(problem, Optional.empty());
        }
    }
}
