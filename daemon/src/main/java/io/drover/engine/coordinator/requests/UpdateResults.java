package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.TurnQuestions;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.model.report.UpdateFacts;
import io.drover.model.update.AppliedUpdate;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TurnReport;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Records that a host's update command has succeeded, and whether its reboot has followed. The host reports that by
 * itself, because a command goes on after its rolling update has been cancelled or has given up. A command without a
 * known result may need a reboot too. Pure.
 */
final class UpdateResults {
    private UpdateResults() {}

    /** Returns the report with the command's result, and without the trials that a reboot has outdated or will outdate. */
    static TurnReport observed(TurnQuestions turn) {
        TurnReport report =
                turn.bootId().map(bootId -> withResult(turn, bootId)).orElse(turn.report());
        if (report.failure().isPresent()) {
            return report;
        } else if (!turn.with(report).isBack()) {
            return report.backAt().isPresent() ? report.withoutTrials() : report;
        }
        return turn.boot()
                .filter(boot -> !boot.equals(report.backIn()))
                .map(boot -> report.withoutTrials()
                        .withBackIn(boot)
                        .withBackAt(Optional.of(turn.view().now().truncatedTo(ChronoUnit.MILLIS))))
                .orElse(report);
    }

    /**
     * Returns the report with whether the update is applied, and in which boot a reboot is pending. An agent forgets
     * both when its host boots, so the record keeps them.
     */
    private static TurnReport withResult(TurnQuestions turn, String bootId) {
        TurnReport report = turn.report();
        Optional<String> thisBoot = Optional.of(bootId);
        Optional<String> pending = report.rebootPendingIn()
                .flatMap(before ->
                        before.isEmpty() || bootId.isEmpty() || before.equals(bootId) ? thisBoot : Optional.empty());
        Optional<AppliedUpdate> applied =
                turn.facts().flatMap(UpdateFacts::applied).filter(update -> update.run() == report.run());
        if (turn.stage().equals(Optional.of(RollingUpdate.Stage.RETURNING))) {
            boolean reboots = new RollingUpdateState(turn.view()).run().incarnation() > 0;
            return report.withIsApplied(true).withRebootPendingIn(pending.filter(_ -> reboots));
        } else if (applied.isPresent()) {
            return report.withIsApplied(true)
                    .withRebootPendingIn(thisBoot.filter(_ -> applied.get().needsReboot()));
        }
        // After a boot that was not ordered, the command runs again.
        boolean mayRun = turn.stage().equals(Optional.of(RollingUpdate.Stage.WORKING))
                && !new UpdatedHost(turn.view(), turn.host()).hasRebooted().orElse(false);
        return mayRun && pending.isEmpty()
                ? report.withIsApplied(false).withRebootPendingIn(thisBoot)
                : report.withRebootPendingIn(pending);
    }
}
