package io.drover.model.update;

import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.text.DurationText;
import io.drover.model.text.Summaries;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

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
 * @param hasTakenAMigration whether a live migration that Drover asked for has arrived since {@code backAt}
 * @param isDone whether the turn has succeeded, the host was proven later, or a person has dismissed it
 * @param isApplied whether the update command has succeeded, also if that was after the turn had ended
 * @param rebootPendingIn while the update needs a reboot, or may need one, the host's boot id during the command
 * @param backAt when the host was first seen back from its commands and their reboot
 * @param backIn tells that boot from later ones
 * @param checkAfter what was pending after the update; empty if the host was not asked
 * @param hasStartedAVm whether the test VM or another VM has started since {@code backAt}
 * @param isStartEnough whether no VM could migrate live to or from the host before its update
 * @param hasPassed whether the host has passed the trials that it needs
 * @param failure what has shown that the host does not work. Only another update command withdraws it
 * @param stops the guests that the turn has stopped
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
        Optional<String> rebootPendingIn,
        Optional<Instant> backAt,
        String backIn,
        Optional<PendingUpdates> checkAfter,
        boolean hasStartedAVm,
        boolean isStartEnough,
        boolean hasPassed,
        Optional<String> failure,
        List<GuestStop> stops)
        implements TurnReportBuilder.With {
    /** In characters. */
    private static final int FAILURE_MAX = 190;

    public TurnReport {
        failure = failure.map(why -> Summaries.cut(why, FAILURE_MAX));
        stops = List.copyOf(stops);
    }

    public static TurnReport begun(NodeId node, long run, Instant at) {
        return TurnReportBuilder.builder()
                .node(node)
                .run(run)
                .begunAt(at)
                .backIn("")
                .stops(List.of())
                .build();
    }

    /** Whether the host may have a patch that Drover has not seen work. */
    public boolean isUnproven() {
        return isTouched && !isDone;
    }

    /** Returns the report of a host whose update command is permitted. Nothing that was seen before counts for it. */
    TurnReport permitted() {
        return withoutTrials()
                .with()
                .isTouched(true)
                .isApplied(false)
                .rebootPendingIn(Optional.of(""))
                .failure(Optional.empty())
                .build();
    }

    /** Forgets what the host has shown since its update. */
    public TurnReport withoutTrials() {
        return with().backAt(Optional.empty())
                .backIn("")
                .after(Optional.empty())
                .testedAs(0)
                .checkAfter(Optional.empty())
                .hasStartedAVm(false)
                .hasTakenAMigration(false)
                .hasPassed(false)
                .question(Optional.empty())
                .build();
    }

    /** Keeps the first failure. */
    public TurnReport failed(Optional<String> why) {
        return withFailure(failure.or(() -> why));
    }

    /** A turn that a leader ends as a success proves its host only if the trials have passed. */
    TurnReport ended(Instant at, boolean hasSucceeded) {
        return with().endedAt(Optional.of(at))
                .question(Optional.empty())
                .isDone(hasSucceeded && (!isTouched || (hasPassed && failure.isEmpty())))
                .build();
    }

    /** Whether the host needs no turn. One that has been touched must still show that it works. */
    public boolean isUpToDate() {
        return !isTouched && found(PendingUpdates.Need.NONE).isPresent();
    }

    /** Whether the check or the update command has found nothing to install. */
    public boolean hadNothingToInstall() {
        return isUpToDate()
                || (isApplied
                        && installed.filter(updates -> updates.count() == 0).isPresent());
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

    private String checkText() {
        return checkAfter
                .map(found -> switch (found.need()) {
                    case NONE -> ", still pending: none";
                    case SOME ->
                        ", still pending: "
                                + (found.updates().count() == 0
                                        ? "a reboot"
                                        : found.updates().text(0));
                    case NOT_CHECKED, REFUSED -> ", still pending: not checked, because " + found.why();
                })
                .orElse("");
    }

    private String migrationText() {
        return hasTakenAMigration ? "worked" : isStartEnough ? "not checked: no VM can migrate live" : "not checked";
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
        if (!isTouched && !isDone && !isApplied && stops.isEmpty()) {
            return node + " was not touched" + checkText();
        }
        return node + " took " + DurationText.format(took().orElse(Duration.ZERO)) + ", installed: " + installedText()
                + (isApplied && rebootPendingIn.isPresent() && !isDone ? ", reboot pending" : "") + checkText()
                + (isTouched ? ", test VM: " + testText() : "")
                + (isTouched ? ", migration back: " + migrationText() : "")
                + (stops.isEmpty()
                        ? ""
                        : stops.stream().map(GuestStop::text).collect(Collectors.joining(", ", ", stopped: ", "")));
    }
}
