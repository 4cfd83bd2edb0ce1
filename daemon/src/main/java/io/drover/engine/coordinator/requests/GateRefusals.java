package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.scheduling.automatic.HostTrials;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.update.UpdateGate;
import io.drover.model.NodeId;
import io.drover.model.node.NodeMode;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TurnReport;
import java.util.List;
import java.util.Optional;

/** Refuses each request that the {@link UpdateGate} bars. Pure. */
final class GateRefusals {
    private GateRefusals() {}

    static UpdateGate gate(ClusterView view) {
        return new UpdateGate(view.settings().updateHistory(), HostTrials.formerAgents(view));
    }

    /**
     * Checks a run that is started or gets a new leader. A host on which a command has begun must be finished in any case,
     * and a trial migration may be waiting for this very request.
     */
    static Optional<Verdict> unlessLedOn(ClusterView view, String what, RollingUpdate run) {
        if (run.pending().isEmpty() || !run.isBeforeCommand()) {
            return Optional.empty();
        }
        List<TurnReport> hopeless = gate(view).barring(run).stream()
                .filter(turn -> HostTrials.of(view, turn.node())
                        .filter(HostTrials::lacksOnlyTheMigration)
                        .isEmpty())
                .toList();
        return hopeless.size() > run.maxUnproven()
                ? Optional.of(refused(view, what, hopeless.getFirst()))
                : Optional.empty();
    }

    /** Checks a change of the record, whoever leads. A terminal also starts and resumes its runs that way. */
    static Optional<Verdict> unlessStorable(ClusterView view, String what, RollingUpdate next) {
        RollingUpdate before = new RollingUpdateState(view).run();
        if (next.permitsCommandSince(before)) {
            UpdateGate gate = gate(view);
            return gate.barring(next).stream()
                    .findFirst()
                    .map(unproven -> refused(view, what, unproven))
                    .or(() -> gate.awaitedUpgrade()
                            .map(why -> Verdicts.refused(what, why, Remedy.of(ActionKind.LIST_NODES))));
        }
        boolean isTakenUp = !next.runner().isEmpty() && !next.runner().equals(before.runner());
        return isTakenUp ? unlessLedOn(view, what, next) : Optional.empty();
    }

    private static Verdict refused(ClusterView view, String what, TurnReport unproven) {
        NodeId host = unproven.node();
        boolean isPaused = view.node(host)
                .filter(node -> node.record().mode() == NodeMode.PAUSED)
                .isPresent();
        return Verdicts.refused(
                what,
                UpdateGate.why(unproven),
                isPaused
                        ? Remedy.of("fix the host, then", ActionKind.RESUME_NODE, host)
                        : Remedy.of(ActionKind.SHOW_UPDATE),
                Remedy.of("if you know that the host works", ActionKind.DISMISS_UPDATE, host));
    }
}
