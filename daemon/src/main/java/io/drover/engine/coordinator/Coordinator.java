package io.drover.engine.coordinator;

import java.util.List;

/**
 * Decides what the cluster does next. Level-triggered: each round looks at everything and proposes what is missing, and
 * remembers nothing, so that a round may be lost, repeated, or made by another coordinator.
 */
public final class Coordinator {

    private Coordinator() {}

    /**
     * One round.
     *
     * @param view everything that is known
     * @return what to store, each proposal on its own; in the order in which they should be tried
     */
    public static List<Proposal> decide(ClusterView view) {
        Draft draft = new Draft(view);
        if (SafeMode.advance(draft)) {
            return draft.proposals();
        }
        Fencing.advance(draft);
        Voters.advance(draft);
        Quarantine.advance(draft);
        Failover.release(draft);
        draft.running().forEach(operation -> Operations.advance(draft, operation));
        Figures.amend(draft);
        Operations.closeDrains(draft);
        // Its first moves come in the next round: an operation is stored before anything is done in its name.
        Leaving.advance(draft);
        Homecoming.advance(draft);
        Evacuations.advance(draft);
        Starts.whatShouldRun(draft);
        Starts.reassignUnclaimed(draft);
        StopRequests.advance(draft);
        StopFailures.advance(draft);
        RuleRepair.advance(draft);
        Failback.advance(draft);
        Arming.advance(draft);
        LeaseChanges.advance(draft);
        Leaving.takeBack(draft);
        // Last: it must not bring forward what else the round writes about nodes.
        StrangerNotes.advance(draft);
        OperationHistory.forgetOld(draft);
        return draft.proposals();
    }
}
