package io.drover.engine.migration;

import io.drover.model.event.Severity;
import io.drover.model.operation.MigrationFigures;
import io.drover.model.operation.MoveProgress;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.Optional;

/**
 * The source's side of one attempt. Immutable: {@link #on} returns the next state. The package documentation gives the
 * rules. The transitions are:
 *
 * <ul>
 *   <li>{@link State#OFFERED}: to {@code SENDING} once accepted; to {@code TAKING_BACK} on a refusal, a cancel, a
 *       timeout or a broken stream.
 *   <li>{@link State#SENDING}: to {@code HANDED_OVER}, sending HandOver, when the guest has departed and the stream is
 *       open; to {@code TAKING_BACK} when the guest stayed, or departed after the stream broke or the target failed or
 *       fell silent; to {@code LOOKING} when the hypervisor cannot tell or has no slot. A cancel, a broken stream, a
 *       failed target, lease loss and the time limit all abort the transfer, but only before the switch-over begins.
 *       Cancelling the last part of the copy could leave the guest running here and complete on the target.
 *   <li>{@link State#LOOKING}: as for {@code SENDING}, once the hypervisor reports the guest's state.
 *   <li>{@link State#HANDED_OVER}: to {@code LEAVING} once the stream or the record shows the target's commit; to
 *       {@code TAKING_BACK} only on TargetFailed or the target's note. An atomic hypervisor goes through
 *       {@code LOOKING} first, and a guest that is not here either is lost. A broken stream changes nothing: the record
 *       is read every second and on each watch notification.
 *   <li>{@link State#TAKING_BACK}: to {@code FINISHED} (guest running or lost) or {@code RESUMING} (guest paused) after
 *       winning the compare-and-set, which is tried only under the lease; to {@code LEAVING} (guest paused) or
 *       {@code TURNING_OFF} (guest running) once the record names another node.
 *   <li>{@link State#RESUMING}, {@link State#LEAVING}, {@link State#TURNING_OFF}: to {@code FINISHED} when done.
 * </ul>
 */
public final class SourceMigration extends MigrationSide {
    private static final Duration PROGRESS_EVERY = Duration.ofMillis(500);

    /** A target whose agent leaves a progress report unanswered for this long gets no guest. */
    private static final Duration TARGET_SILENCE = Duration.ofSeconds(2);

    /** Enough for a read of the record to time out, and for the cancel that follows. */
    private static final long LAST_SECONDS = 60;

    /** The source's state. */
    public enum State {
        /** Waiting for the answer to the offer. The transfer has not started. */
        OFFERED,
        /** The hypervisor is sending the guest. */
        SENDING,
        /** Querying the hypervisor, which could not tell what happened to the guest. */
        LOOKING,
        /** The source has given up the right to run the guest. Only the target or the record can restore it. */
        HANDED_OVER,
        /** Trying to make the record name this node again. */
        TAKING_BACK,
        /** The record names this node, and the paused guest is being resumed. */
        RESUMING,
        /** The record names the target. The source destroys its copy and records the figures. */
        LEAVING,
        /** Turning off the guest, which is running here although the record names another node. */
        TURNING_OFF,
        /** The session is over. */
        FINISHED
    }

    private Optional<Duration> sendingSince = Optional.empty();
    private LastProgress lastProgress = LastProgress.from(Duration.ZERO);
    private Optional<Duration> progressSentAt = Optional.empty();

    private static final int FIGURE_TRIES = 5;

    private State state = State.OFFERED;
    private boolean isTargetGone;

    /** When the first progress report since the target's last answer was sent. */
    private Optional<Duration> unansweredSince = Optional.empty();

    private Optional<Duration> pausedAt = Optional.empty();
    private Optional<Duration> resumedAt = Optional.empty();
    private Duration hypervisorTime = Duration.ZERO;
    private long bytes;
    private boolean isExecutingHere = true;
    private boolean isGivingUp;
    private boolean isForgotten;
    private boolean isRecorded;
    private int figureTries;
    private Duration committedAt = Duration.ZERO;

    private SourceMigration(Attempt attempt, MigrationTerms terms, VmRecord record) {
        super(attempt, terms, record);
    }

    /**
     * Starts the session by offering the VM.
     *
     * @param record the record, in the attempt's phase
     * @throws IllegalArgumentException if the record is not in that phase, or this node is not its source
     */
    public static MigrationStep<SourceMigration> begin(Attempt attempt, MigrationTerms terms, VmRecord record) {
        if (!attempt.self().equals(attempt.migrating().source())) {
            throw new IllegalArgumentException(attempt + " on " + attempt.self() + " (expected: on its source)");
        }
        SourceMigration next = new SourceMigration(attempt, terms, record);
        next.act(new MigrationAction.SendOffer());
        return next.step(next);
    }

    public State state() {
        return state;
    }

    /**
     * Handles an event.
     *
     * @param elapsed monotonic time from the start of the session to the event
     */
    public MigrationStep<SourceMigration> on(MigrationEvent.ForSource event, Duration elapsed) {
        SourceMigration next = (SourceMigration) copyAt(elapsed);
        if (next.state != State.FINISHED) {
            next.handle(event);
        }
        return next.step(next);
    }

    private void handle(MigrationEvent.ForSource event) {
        switch (event) {
            case MigrationEvent.Progressed progressed -> progressed(progressed.progress());
            case MigrationEvent.Timer _ -> timer();
            case MigrationEvent.Accepted accepted -> accepted(accepted.endpoint());
            case MigrationEvent.TargetAlive _ -> unansweredSince = Optional.empty();
            case MigrationEvent.Rejected rejected -> rejected(rejected.refusal());
            case MigrationEvent.GuestPaused _ -> pausedAt = pausedAt.or(() -> Optional.of(now));
            case MigrationEvent.GuestDeparted departed -> departed(departed.hypervisorTime(), departed.bytes());
            case MigrationEvent.GuestStayed stayed ->
                stayed("the transfer to node " + attempt.migrating().target() + " failed: " + stayed.reason());
            case MigrationEvent.Unclear unclear -> poll(unclear.reason());
            case MigrationEvent.ResumedAtTarget _ -> resumedAt = resumedAt.or(() -> Optional.of(now));
            case MigrationEvent.CommittedAtTarget _ -> {
                if (state == State.HANDED_OVER) {
                    leave();
                }
            }
            case MigrationEvent.TargetFailed failed -> targetFailed(failed.text(), failed.remedy());
            case MigrationEvent.CancelAsked cancel -> cancelAsked(cancel.why());
            case MigrationEvent.AgentStops _ ->
                end(AttemptFailure.failed("the agent of " + attempt.self() + " stops", ""));
            case MigrationEvent.StreamBroken broken -> streamBroken(broken.text());
            case MigrationEvent.LeaseLost _ -> {
                isLeaseHeld = false;
                end(leaseLost());
            }
            case MigrationEvent.LeaseHeld _ -> leaseHeld();
            case MigrationEvent.RecordSeen seen -> recordSeen(seen.record());
            case MigrationEvent.RecordGone _ -> recordGone();
            case MigrationEvent.RecordUnreadable _ -> {
                if (state == State.SENDING && isCommitFirst() && mayEndSoon()) {
                    // The guest would stand still after the switch-over until the record can be written.
                    end(AttemptFailure.failed("its record cannot be read", "try again once ZooKeeper answers"));
                }
                recordUnreadable();
            }
            case MigrationEvent.RecordHint _ -> read();
            case MigrationEvent.CommitWon won -> commitWon(won.record());
            case MigrationEvent.CommitLost _ -> commitLost();
            case MigrationEvent.ActDone done -> actDone(done.act());
            case MigrationEvent.ActFailed failed -> actFailed(failed);
            case MigrationEvent.NoSlot full -> noSlot(full);
            case MigrationEvent.GuestSeen guest -> guestSeen(guest);
        }
    }

    private void accepted(String endpoint) {
        if (state != State.OFFERED) {
            return;
        }
        state = State.SENDING;
        sendingSince = Optional.of(now);
        lastProgress = LastProgress.from(now);
        act(new MigrationAction.StartSending(endpoint));
        tell(Severity.INFO, "node " + attempt.migrating().target() + " accepted; the copy to " + endpoint + " begins");
    }

    private void rejected(Refusal refusal) {
        if (state == State.OFFERED) {
            takeBack(true, refusal.ending("node " + attempt.migrating().target() + " refused: " + refusal.text()));
        }
    }

    private void progressed(MoveProgress latest) {
        lastProgress = lastProgress.after(latest, now);
        progress = latest.extended(isPastTimeout() && !isOverdue());
        boolean isDue = progressSentAt
                .map(at -> now.minus(at).compareTo(PROGRESS_EVERY) >= 0)
                .orElse(true);
        if (state == State.SENDING && isStreamOpen && isDue) {
            progressSentAt = Optional.of(now);
            unansweredSince = unansweredSince.or(() -> Optional.of(now));
            act(new MigrationAction.SendProgress(latest));
            if (isCommitFirst()) {
                read();
            }
        }
    }

    private void cancelAsked(String why) {
        boolean isTooLate = state != State.OFFERED && (state != State.SENDING || pausedAt.isPresent());
        if (ending.isPresent()) {
            tell(Severity.INFO, "cancel: the copy is being ended already");
        } else if (isTooLate) {
            tell(Severity.WARNING, "cancel came too late: the switch-over has begun and the migration goes on");
        } else {
            end(AttemptFailure.cancelled(why));
        }
    }

    /** Aborts the migration, unless the switch-over has begun. */
    private void end(AttemptFailure why) {
        if (state == State.OFFERED) {
            act(new MigrationAction.SendCancel(why.reason()));
            takeBack(true, why);
        } else if (state == State.SENDING && pausedAt.isEmpty() && ending.isEmpty()) {
            if (isStreamOpen) {
                act(new MigrationAction.SendCancel(why.reason()));
            }
            endSending(why);
        }
    }

    private void targetFailed(String text, String remedy) {
        AttemptFailure failed =
                AttemptFailure.failed("node " + attempt.migrating().target() + " failed: " + text, remedy);
        switch (state) {
            case OFFERED -> takeBack(true, failed);
            case SENDING, LOOKING -> {
                isTargetGone = true;
                endSending(failed);
            }
            case HANDED_OVER ->
                // The target destroyed its copy before reporting this, so the record may now name the source again.
                handedBack(failed);
            default -> {}
        }
    }

    private void streamBroken(String text) {
        boolean wasOpen = isStreamOpen;
        isStreamOpen = false;
        AttemptFailure broken = AttemptFailure.failed(
                "the stream to node " + attempt.migrating().target() + " broke: " + text,
                "check that node and the network between the two");
        if (state == State.OFFERED) {
            takeBack(true, broken);
        } else if (state == State.SENDING || state == State.LOOKING) {
            tell(Severity.WARNING, broken.reason() + "; the guest stays here unless it has left already");
            endSending(broken);
        } else if (state == State.HANDED_OVER && wasOpen) {
            tell(
                    Severity.WARNING,
                    "the stream to node " + attempt.migrating().target() + " broke after the hand-over (" + text
                            + "); waiting for the record to say who has the guest");
            read();
        }
    }

    /** Aborts the transfer, or waits for the outcome if the switch-over has begun. */
    private void endSending(AttemptFailure why) {
        boolean isFirst = ending.isEmpty();
        ending = ending.or(() -> Optional.of(why));
        if (isFirst && state == State.SENDING && pausedAt.isEmpty()) {
            act(new MigrationAction.CancelSending(why.reason()));
        }
    }

    private void timer() {
        if (state == State.OFFERED && now.compareTo(terms.offerTimeout()) >= 0) {
            String text = "node " + attempt.migrating().target() + " did not answer the offer in "
                    + terms.offerTimeout().toSeconds() + " s";
            act(new MigrationAction.CutStream(text));
            isStreamOpen = false;
            takeBack(true, AttemptFailure.failed(text, "check whether that node is overloaded"));
            return;
        }
        if (terms.isAtomic() && isTargetSilent() && mayEndSoon()) {
            // The hypervisor would switch over by itself, to a host whose watchdog process is about to pause the guest.
            end(targetSilent());
        }
        if (state == State.SENDING && isOverdue()) {
            progress = progress.extended(false);
            endSending(MigrationText.outOfTime(terms, progress));
        }
        if (isRetryDue()) {
            retry();
        }
    }

    /** Until then, a failed read or a silent target has time to recover, so that hours of copying are not lost. */
    private boolean mayEndSoon() {
        long rate = progress.rate() > 0 ? progress.rate() : averageRate();
        return rate == 0 || progress.bytesLeft() <= rate * LAST_SECONDS;
    }

    /** Returns bytes per second, or 0 while it is too early to tell. Hyper-V reports only a percentage. */
    private long averageRate() {
        long seconds = sendingSince.map(since -> now.minus(since).toSeconds()).orElse(0L);
        return seconds < LAST_SECONDS ? 0 : progress.bytesSent() / seconds;
    }

    private boolean isTargetSilent() {
        return unansweredSince
                .filter(since -> now.minus(since).compareTo(TARGET_SILENCE) >= 0)
                .isPresent();
    }

    private AttemptFailure targetSilent() {
        return AttemptFailure.failed(
                "the agent of node " + attempt.migrating().target() + " has stopped answering",
                "check that node and the network between the two");
    }

    private boolean isOverdue() {
        return terms.isExtensible() ? lastProgress.isOlderThan(terms.copyTimeout(), now) : isPastTimeout();
    }

    private boolean isPastTimeout() {
        return sendingSince
                .filter(since -> now.minus(since).compareTo(terms.copyTimeout()) >= 0)
                .isPresent();
    }

    private void departed(Duration hypervisorTime, long bytes) {
        if (state == State.SENDING || state == State.LOOKING) {
            this.hypervisorTime = hypervisorTime;
            this.bytes = bytes;
            leftHere();
        }
    }

    private void stayed(String reason) {
        if (state != State.SENDING && state != State.LOOKING) {
            return;
        }
        AttemptFailure why = endingOr(reason);
        if (isStreamOpen) {
            act(new MigrationAction.SendSourceFailed(why.reason()));
        }
        takeBack(true, why);
    }

    private void poll(String reason) {
        if (state == State.SENDING) {
            state = State.LOOKING;
            act(GuestAct.LOOK);
            tell(Severity.WARNING, "the hypervisor cannot say where the guest is (" + reason + "); checking");
        }
    }

    private void guestSeen(MigrationEvent.GuestSeen guest) {
        boolean isRunning = guest.state().filter(GuestState::isExecuting).isPresent();
        if (state == State.HANDED_OVER && terms.isAtomic() && isRunning && !guest.isSending()) {
            takeBack(true, endingOr("the hypervisor kept the guest here"));
        }
        if (state != State.LOOKING) {
            return;
        }
        boolean isAbsent = guest.state().isEmpty();
        if (guest.state().filter(found -> found == GuestState.DEPARTED).isPresent() || (isAbsent && terms.isAtomic())) {
            leftHere();
        } else if (isRunning && guest.isSending()) {
            act(GuestAct.ABANDON);
        } else if (!guest.isSending()) {
            // A guest that cannot be found may still be running, so no HandOver is sent.
            stayed("the hypervisor could not say what became of the copy; it now says that the guest is "
                    + guest.state().map(GuestState::name).orElse("not there"));
        } else {
            retryLater();
        }
    }

    private void actDone(GuestAct act) {
        if (act == GuestAct.RESUME && state == State.RESUMING) {
            finish(notMoved());
        } else if (state == State.LEAVING && (act == GuestAct.FORGET || act == GuestAct.TURN_OFF)) {
            forgotten();
        } else if (act == GuestAct.TURN_OFF && state == State.TURNING_OFF) {
            finish(notMoved());
        } else if (act == GuestAct.ABANDON && state == State.LOOKING) {
            act(GuestAct.LOOK);
        }
    }

    /** Like any error, this does not prove that the guest is still here. */
    private void noSlot(MigrationEvent.NoSlot full) {
        if (state == State.SENDING) {
            ending = ending.or(() -> Optional.of(AttemptFailure.noSlot(full.text(), full.remedy())));
            state = State.LOOKING;
            act(GuestAct.LOOK);
        }
    }

    private void actFailed(MigrationEvent.ActFailed failed) {
        if (failed.act() == GuestAct.SEND) {
            if (state == State.SENDING) {
                ending = ending.or(() -> Optional.of(AttemptFailure.failed(failed.text(), failed.remedy())));
                poll(failed.text());
            }
        } else if (failed.act() == GuestAct.RESUME && state == State.RESUMING) {
            String text = "the record names " + attempt.self() + " but its guest does not resume: " + failed.text();
            tell(Severity.ERROR, text);
            finish(attempt.notMoved(endingOr(text)));
        } else if (failed.act() == GuestAct.FORGET && state == State.LEAVING && !(terms.isAtomic() && isMoved())) {
            // A hung resume call from before the move may have resumed the guest here. An atomic move leaves
            // nothing to resume, so a guest that runs here has been moved back.
            act(GuestAct.TURN_OFF);
        } else if (state == State.LEAVING) {
            tell(Severity.WARNING, "the copy left here could not be destroyed: " + failed.text());
            forgotten();
        } else if (state == State.LOOKING || state == State.TURNING_OFF) {
            tell(Severity.ERROR, failed.act() + " failed, trying again: " + failed.text());
            retryLater();
        }
    }

    /** Handles the hypervisor's report that the guest no longer runs here and is complete on the target. */
    private void leftHere() {
        retryAt = Optional.empty();
        if (!terms.isAtomic() && isStreamOpen && !isTargetGone && isTargetSilent()) {
            AttemptFailure why = ending.orElseGet(this::targetSilent);
            act(new MigrationAction.SendSourceFailed(why.reason()));
            takeBack(false, why);
        } else if (isStreamOpen && !isTargetGone) {
            ending.ifPresent(why ->
                    tell(Severity.WARNING, "the guest had left before the copy could be ended (" + why.reason() + ")"));
            ending = Optional.empty();
            state = State.HANDED_OVER;
            Duration pausedFor = pausedAt.map(now::minus).orElse(Duration.ZERO);
            act(new MigrationAction.SendHandOver(pausedFor, hypervisorTime, bytes));
            retryLater();
        } else if (terms.isAtomic() && !isTargetGone) {
            // The guest runs on the target without a HandOver. The record will confirm it.
            state = State.HANDED_OVER;
            read();
            retryLater();
        } else {
            takeBack(false, terms.isAtomic() ? vanished() : endingOr("the guest was paused here when its move failed"));
        }
    }

    /** An atomic hypervisor keeps no copy of a departed guest. If the target has none either, the guest is gone. */
    private AttemptFailure vanished() {
        AttemptFailure why = endingOr("it did not arrive");
        String remedy = why.remedy().isEmpty() ? AttemptFailure.SEE_BOTH_HOSTS : why.remedy();
        return AttemptFailure.vanished(MigrationText.onNeither(attempt, why.reason()), remedy);
    }

    /**
     * Handles a target that has no copy after the hand-over. An atomic hypervisor may have kept the guest here while
     * reporting it gone, so it is queried before the outcome is recorded.
     */
    private void handedBack(AttemptFailure why) {
        if (!terms.isAtomic() || isGivingUp) {
            takeBack(false, why);
            return;
        }
        isTargetGone = true;
        ending = Optional.of(why);
        state = State.LOOKING;
        retryAt = Optional.empty();
        act(GuestAct.LOOK);
    }

    private void takeBack(boolean isExecutingHere, AttemptFailure why) {
        this.isExecutingHere = isExecutingHere;
        ending = Optional.of(why);
        state = State.TAKING_BACK;
        retryAt = Optional.empty();
        decideTakingBack();
    }

    private void decideTakingBack() {
        if (isCommitting) {
            return;
        }
        if (attempt.isCurrent(record)) {
            if (isGivingUp) {
                commit(record.lostOnItsWay(attempt.self()));
            } else if (isLeaseHeld) {
                if ((pausedAt.isPresent() || !isExecutingHere) && !hasVanished()) {
                    // The hypervisor may have failed to resume the guest. After this write, only the mark says why.
                    act(new MigrationAction.MarkHold());
                }
                commit(takenBack());
            }
        } else if (!attempt.isWon(record)) {
            lostToAnother();
        } else if (isExecutingHere || hasVanished()) {
            // A vanished guest is restarted by this node's normal start path, under the record just written.
            finish(notMoved());
        } else if (isLeaseHeld) {
            state = State.RESUMING;
            act(GuestAct.RESUME);
        }
    }

    private boolean hasVanished() {
        return ending.filter(why -> why.outcome() == MigrationResult.Outcome.LOST)
                .isPresent();
    }

    private VmRecord takenBack() {
        return record.takenBackBy(attempt.self(), attempt.incarnation(), notMoved());
    }

    private void lostToAnother() {
        if (!isExecutingHere) {
            leave();
            return;
        }
        state = State.TURNING_OFF;
        act(GuestAct.TURN_OFF);
        tell(
                Severity.ERROR,
                "the guest is running on " + attempt.self() + " but the record says that "
                        + record.phase().text() + ": turning it off here");
    }

    private void decideHandedOver() {
        if (attempt.hasNote(record)) {
            MigrationResult note = record.lastMigration().orElseThrow();
            // After the hand-over the guest may have run on the target, so the local copy must not resume.
            isGivingUp = attempt.isLost(record);
            handedBack(new AttemptFailure(note.outcome(), note.reason(), note.remedy(), note.retryable()));
        } else if (attempt.isWon(record)) {
            // This session gave up its right and did not write this. The writer resumes the guest, through a commit.
            String text = "the record names " + attempt.self() + " again, written by another node";
            tell(Severity.WARNING, text);
            finish(attempt.notMoved(AttemptFailure.failed(text, "")));
        } else if (!attempt.isCurrent(record)) {
            leave();
        }
    }

    /** Continues the work that was waiting for the lease, starting with a fresh read. */
    private void leaseHeld() {
        isLeaseHeld = true;
        if (state == State.TAKING_BACK) {
            read();
        }
    }

    private void recordSeen(VmRecord seen) {
        boolean isNew = adopt(seen);
        switch (state) {
            case OFFERED, SENDING, LOOKING -> {
                if (attempt.hasNote(record)) {
                    targetFailed(record.lastMigration().orElseThrow().reason(), "");
                }
            }
            case HANDED_OVER -> decideHandedOver();
            case TAKING_BACK -> {
                if (isNew) {
                    decideTakingBack();
                } else {
                    retryLater();
                }
            }
            case LEAVING -> writeFigures();
            case RESUMING, TURNING_OFF, FINISHED -> {
                /* The record has been acted on already. */
            }
        }
    }

    private void recordGone() {
        if (state == State.LEAVING) {
            recorded();
        } else if (state == State.HANDED_OVER || state == State.TAKING_BACK) {
            String text = "the record of the VM is gone; its guest is left as it is on " + attempt.self();
            tell(Severity.ERROR, text);
            finish(attempt.notMoved(AttemptFailure.hopeless(text, "add the VM again, or turn the guest off by hand")));
        }
    }

    private void recordUnreadable() {
        if (state == State.LEAVING) {
            recorded();
        } else {
            retryLater();
        }
    }

    private void commitWon(VmRecord written) {
        isCommitting = false;
        adopt(written);
        if (state == State.TAKING_BACK) {
            decideTakingBack();
        } else if (state == State.LEAVING) {
            recorded();
        }
    }

    private void retry() {
        switch (state) {
            case HANDED_OVER -> {
                read();
                if (terms.isAtomic()) {
                    act(GuestAct.LOOK);
                }
                retryLater();
            }
            case TAKING_BACK, LEAVING -> read();
            case LOOKING -> act(GuestAct.LOOK);
            case TURNING_OFF -> act(GuestAct.TURN_OFF);
            case OFFERED, SENDING, RESUMING, FINISHED -> {
                /* Nothing to repeat. */
            }
        }
    }

    private void leave() {
        state = State.LEAVING;
        retryAt = Optional.empty();
        committedAt = now;
        resumedAt = resumedAt.or(() -> Optional.of(now));
        act(GuestAct.FORGET);
        if (isMoved()) {
            read();
        } else {
            isRecorded = true;
        }
    }

    /** Best effort: the migration is over, and missing figures harm no guest. */
    private void writeFigures() {
        if (isCommitting || isRecorded) {
            return;
        }
        figureTries++;
        if (figureTries > FIGURE_TRIES || !isMoved()) {
            recorded();
        } else if (attempt.isArrived(record)) {
            commit(record.withLastMigration(moved()));
        } else {
            // A stale read: the target has reported its commit.
            retryLater();
        }
    }

    private void recorded() {
        isRecorded = true;
        finishLeaving();
    }

    private void forgotten() {
        isForgotten = true;
        finishLeaving();
    }

    private void finishLeaving() {
        if (isForgotten && isRecorded) {
            finish(
                    isMoved()
                            ? moved()
                            : attempt.notMoved(endingOr(
                                    "the record says that " + record.phase().text())));
        }
    }

    private void finish(MigrationResult result) {
        state = State.FINISHED;
        finished(result);
    }

    private MigrationResult notMoved() {
        return attempt.notMoved(endingOr(""));
    }

    /** Whether the record or the stream shows that the target has the guest when the session leaves. */
    private boolean isMoved() {
        return attempt.isCurrent(record) || attempt.isArrived(record);
    }

    private MigrationResult moved() {
        Duration blackout =
                pausedAt.flatMap(from -> resumedAt.map(to -> to.minus(from))).orElse(Duration.ZERO);
        return attempt.moved(new MigrationFigures(blackout, committedAt, hypervisorTime, bytes));
    }
}
