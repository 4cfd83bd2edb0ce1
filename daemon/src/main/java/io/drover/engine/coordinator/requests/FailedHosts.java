package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.update.PatchGuard;
import io.drover.model.NodeId;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.update.RollingUpdate;
import java.util.List;
import java.util.Optional;

/** Refuses each request that would update a further host while nobody has dealt with one that has failed. Pure. */
final class FailedHosts {
    private FailedHosts() {}

    /** Checks a new run over these hosts. */
    static Optional<Verdict> unlessDealtWith(ClusterView view, String what, List<NodeId> hosts) {
        return new RollingUpdateState(view)
                .failedAndDrained().stream()
                        .findFirst()
                        .map(node -> Verdicts.refused(
                                what,
                                node + " failed in the previous rolling update, and is still out of service",
                                Remedy.of("fix the host, then", ActionKind.RESUME_NODE, node)))
                        .or(() -> guard(view).ofRequest(hosts).map(suspect -> refused(what, suspect)));
    }

    /** Checks a run that gets a new leader. A host on which a command has begun must be finished in any case. */
    static Optional<Verdict> unlessResumable(ClusterView view, String what, RollingUpdate run) {
        return run.isBeforeCommand() ? unlessDealtWith(view, what, run.pending()) : Optional.empty();
    }

    /** Checks a change of the record. A terminal starts and resumes its runs that way. */
    static Optional<Verdict> unlessStorable(ClusterView view, String what, RollingUpdate next) {
        RollingUpdate before = new RollingUpdateState(view).run();
        if (next.pending().isEmpty() || next.runner().isEmpty()) {
            return Optional.empty();
        } else if (!next.runner().equals(before.runner())) {
            return unlessResumable(view, what, next);
        }
        boolean beginsTurn = before.stage() == RollingUpdate.Stage.WAITING && next.stage() != before.stage();
        return guard(view).ofTurn(next).filter(_ -> beginsTurn).map(suspect -> refused(what, suspect));
    }

    private static PatchGuard guard(ClusterView view) {
        return new PatchGuard(view.settings().updateHistory().suspectHosts());
    }

    private static Verdict refused(String what, PatchGuard.Suspect suspect) {
        return Verdicts.refused(what, suspect.why(), suspect.remedy());
    }
}
