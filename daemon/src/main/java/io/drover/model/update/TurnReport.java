package io.drover.model.update;

import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.text.DurationText;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * What has been found and done in one host's turn of a rolling update. Immutable.
 *
 * @param run the {@linkplain RollingUpdateOrder#id order}; 0 if a terminal leads
 * @param endedAt empty while the turn lasts
 * @param question what the host has yet to answer
 * @param check what was pending before the drain; empty if the host was not asked
 * @param isTouched whether the update command has begun, in this turn or in an unsuccessful one before it
 * @param installed empty unless the update command has said
 * @param before the test VM's start before the update command
 * @param after its start after the commands
 * @param testedAs the host's incarnation at that second start
 * @param hasTakenAMigration whether a VM or a role has migrated live to the host since
 * @param isDone whether the turn has succeeded, or a person has dismissed its failure
 * @param isApplied whether the update command has succeeded, also if that was after the turn had ended
 * @param rebootPendingIn while the update needs a reboot, the host's boot id at its installation
 */
@RecordBuilder
public record TurnReport(
        NodeId node,
        long run,
        Instant begunAt,
        Optional<Instant> endedAt,
        Optional<UpdateQuestion> question,
        Optional<PendingUpdates> check,
        boolean isTouched,
        Optional<UpdateList> installed,
        Optional<TestStart> before,
        Optional<TestStart> after,
        long testedAs,
        boolean hasTakenAMigration,
        boolean isDone,
        boolean isApplied,
        Optional<String> rebootPendingIn)
        implements TurnReportBuilder.With {

    public static TurnReport begun(NodeId node, long run, Instant at) {
        return new TurnReport(
                node,
                run,
                at,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                false,
                false,
                false,
                Optional.empty());
    }

    TurnReport ended(Instant at, boolean hasSucceeded) {
        return with().endedAt(Optional.of(at))
                .question(Optional.empty())
                .isDone(hasSucceeded)
                .build();
    }

    /** Whether the host needs no turn. One that has been touched must still show that it works. */
    public boolean isUpToDate() {
        return !isTouched && found(PendingUpdates.Need.NONE).isPresent();
    }

    /** Returns why the update command would refuse the host. */
    public Optional<String> refusal() {
        return found(PendingUpdates.Need.REFUSED).map(PendingUpdates::why);
    }

    private Optional<PendingUpdates> found(PendingUpdates.Need need) {
        return check.filter(found -> found.need() == need);
    }

    public boolean hasStartedBefore() {
        return before.equals(Optional.of(TestStart.STARTED));
    }

    /** Returns the error of a test VM that started before the update, and no longer does. */
    public Optional<String> brokenStart() {
        return after.filter(test -> test.outcome() == TestStart.Outcome.FAILED && hasStartedBefore())
                .map(TestStart::why);
    }

    private String installedText() {
        if (!isTouched) {
            return isUpToDate() ? "nothing, because no updates were pending" : "nothing";
        }
        return installed.map(updates -> updates.text(updates.count())).orElse("not reported by the update command");
    }

    private String testText() {
        if (after.equals(Optional.of(TestStart.STARTED))) {
            return "started";
        }
        return brokenStart()
                .map(why -> "failed: " + why)
                .orElseGet(() -> "not checked"
                        + before.filter(test -> !hasStartedBefore())
                                .or(() -> after)
                                .map(test -> ": " + test.why())
                                .orElse(""));
    }

    /** Returns how long the turn took, in whole seconds. */
    public Optional<Duration> took() {
        return endedAt.map(end ->
                TimeOrder.longer(Duration.between(begunAt, end), Duration.ZERO).truncatedTo(ChronoUnit.SECONDS));
    }

    /** Words an ended turn in one sentence. */
    public String text() {
        if (isUpToDate()) {
            return node + " had no pending updates, and was not drained";
        }
        return node + " took " + DurationText.format(took().orElse(Duration.ZERO)) + ", installed: " + installedText()
                + (rebootPendingIn.isPresent() && !isDone ? ", reboot pending" : "")
                + (isTouched ? ", test VM: " + testText() : "")
                + (isTouched ? ", migration back: " + (hasTakenAMigration ? "worked" : "not checked") : "");
    }
}
