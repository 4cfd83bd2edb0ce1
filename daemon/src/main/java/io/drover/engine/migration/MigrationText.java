package io.drover.engine.migration;

import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.MoveProgress;
import io.drover.model.text.DurationText;
import io.drover.model.vm.MigrationResult;
import java.time.Duration;
import java.util.Locale;

/** Messages shared by both sides. */
final class MigrationText {
    private static final double MEGABYTE = 1e6;

    private MigrationText() {}

    /** Describes a lost guest and what is known of the cause. */
    static String onNeither(Attempt attempt, String why) {
        return "neither " + attempt.self() + " nor " + attempt.migrating().target() + " has it: " + why;
    }

    /** Returns the failure for a copy that timed out. */
    static AttemptFailure outOfTime(MigrationTerms terms, MoveProgress progress) {
        Duration limit = terms.copyTimeout();
        if (progress.dirtyRate() > progress.rate() / 2) {
            return didNotConverge(limit, progress);
        }
        String where = DurationText.format(limit) + ", at " + progress.percent() + "%";
        return terms.isExtensible()
                ? AttemptFailure.hopeless(
                        "it made no progress for " + where,
                        "check the network and the storage, move the VM while its guest is less busy, or raise migrationTimeout")
                : AttemptFailure.hopeless(
                        "it reached the migrationTimeout of " + where,
                        "raise migrationTimeout, or reset it so that progress extends it");
    }

    private static AttemptFailure didNotConverge(Duration limit, MoveProgress progress) {
        String text = String.format(
                Locale.ROOT,
                "did not converge in %s s: dirties %.1f MB/s, link %.1f MB/s",
                limit.toSeconds(),
                progress.dirtyRate() / MEGABYTE,
                progress.rate() / MEGABYTE);
        return AttemptFailure.hopeless(
                text, "raise migrationBandwidth or downtimeLimit, or move the VM while its guest is less busy");
    }

    /** Describes how an attempt ended. */
    static Reason ended(Attempt attempt, MigrationResult result) {
        if (result.outcome() == MigrationResult.Outcome.SUCCEEDED
                && attempt.self().equals(result.target())) {
            // Only the source has seen the whole blackout, so only it gives figures.
            return attempt.reason(Severity.INFO, "has arrived on " + result.target() + " from " + result.source());
        } else if (result.outcome() == MigrationResult.Outcome.SUCCEEDED) {
            String text = String.format(
                    Locale.ROOT,
                    "moved from %s to %s in %d ms, blackout at most %d ms, %.1f MB sent",
                    result.source(),
                    result.target(),
                    result.duration().toMillis(),
                    result.blackout().toMillis(),
                    result.bytes() / MEGABYTE);
            return attempt.reason(Severity.INFO, text);
        }
        boolean isCancelled = result.outcome() == MigrationResult.Outcome.CANCELLED;
        String remedy = result.remedy().isEmpty() ? "" : "; " + result.remedy();
        if (result.outcome() == MigrationResult.Outcome.LOST) {
            return attempt.reason(
                    Severity.ERROR,
                    "was lost during its migration from " + result.source() + " to " + result.target() + ": "
                            + result.reason() + remedy);
        }
        return attempt.reason(
                result.outcome() == MigrationResult.Outcome.FAILED ? Severity.WARNING : Severity.INFO,
                "did not move from " + result.source() + " to " + result.target() + ": "
                        + (isCancelled ? "cancelled: " : "") + result.reason() + remedy);
    }
}
