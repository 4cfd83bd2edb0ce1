package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.LiveNode;
import io.drover.model.report.NodeReport;
import io.drover.model.report.UpdateFacts;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TurnReport;
import io.drover.model.update.UpdateHistory;
import java.util.Optional;

/**
 * Records that a host's update command has succeeded, and whether its reboot has followed. The host reports that by
 * itself, because a command goes on after its rolling update has been cancelled or has given up. Pure.
 */
public final class UpdateResults {
    private UpdateResults() {}

    public static void advance(Round round) {
        ClusterView view = round.view();
        for (NodeView host : view.nodes().values()) {
            view.settings()
                    .updateHistory()
                    .of(host.id())
                    .turn()
                    .filter(turn -> !turn.isDone() && !round.changesSettings())
                    .ifPresent(turn -> record(round, host, turn));
        }
    }

    private static void record(Round round, NodeView host, TurnReport stored) {
        ClusterSettings settings = round.view().settings();
        RollingUpdate run = new RollingUpdateState(round.view()).run();
        TurnReport turn = withResult(host, stored);
        UpdateHistory history = settings.updateHistory().withTurn(turn);
        if (run.wasCancelledAt(host.id()) && isComplete(turn, new UpdatedHost(round.view(), host))) {
            round.put(
                    settings.withUpdateHistory(history.withLateSuccess(
                                    host.id(), round.view().now()))
                            .withRollingUpdate(run.afterLateSuccess(host.id()).revised(), settings.rollingUpdateLead()),
                    Reason.of(
                            Severity.INFO,
                            EventKind.MAINTENANCE,
                            host.id(),
                            "is updated, although the rolling update was cancelled"));
        } else if (!turn.equals(stored)) {
            round.put(settings.withUpdateHistory(history));
        }
    }

    /** An agent forgets the result when its host boots, so the record keeps it. */
    private static TurnReport withResult(NodeView host, TurnReport turn) {
        String bootId = host.live().map(LiveNode::bootId).orElse("");
        if (turn.isApplied()) {
            return turn.withRebootPendingIn(
                    turn.rebootPendingIn().filter(before -> bootId.isEmpty() || bootId.equals(before)));
        }
        return host.report()
                .flatMap(NodeReport::updates)
                .flatMap(UpdateFacts::applied)
                .filter(applied -> applied.run() == turn.run() && host.live().isPresent())
                .map(applied -> turn.withIsApplied(true)
                        .withRebootPendingIn(Optional.of(bootId).filter(_ -> applied.needsReboot())))
                .orElse(turn);
    }

    private static boolean isComplete(TurnReport turn, UpdatedHost host) {
        return turn.isApplied()
                && turn.rebootPendingIn().isEmpty()
                && !host.isRebootPending()
                && turn.brokenStart().isEmpty();
    }
}
