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
 * The target's side of one attempt, starting at admission. Immutable: {@link #on} returns the next state. The package
 * documentation gives the rules. The transitions are:
 *
 * <ul>
 *   <li>{@link State#PREPARING}: to {@code RECEIVING}, accepting the offer; to {@code FINISHED}, refusing it, if the
 *       hypervisor fails; to {@code DISCARDING} if the source has gone in the meantime.
 *   <li>{@link State#RECEIVING}: to {@code RESUMING} on HandOver (to {@code LOOKING} with an atomic hypervisor, and to
 *       {@code COMMITTING} first if the guest brings its disks); to
 *       {@code DISCARDING}, even if the copy is complete, when the source reports that it runs the guest, this node
 *       loses its lease, the stream breaks or the source is silent for the expiry period. With an atomic hypervisor the
 *       last two lead to {@code LOOKING}.
 *   <li>{@link State#LOOKING}: to {@code COMMITTING} if the guest is running; otherwise to {@code DISCARDING}, but with
 *       an atomic hypervisor only once the guest is no longer about to run.
 *   <li>{@link State#RESUMING}: to {@code COMMITTING}. The guest resumes before any write, because this time counts as
 *       blackout. A failed resume leads to {@code LOOKING}: a guest that runs anyway is committed, and any other is
 *       discarded.
 *   <li>{@link State#COMMITTING}, which writes only under the lease: to {@code FINISHED} once the record names this
 *       node; to {@code TURNING_OFF} if it names another, but to {@code FINISHED} with an atomic hypervisor. A guest that has not run yet goes to {@code RESUMING} or
 *       {@code DISCARDING} instead.
 *   <li>{@link State#DISCARDING}: to {@code TELLING} if the stream is open, otherwise to {@code NOTING}.
 *   <li>{@link State#TELLING}, after sending TargetFailed: to {@code NOTING} when the stream ends.
 *   <li>{@link State#NOTING}: to {@code FINISHED} once the record has the note or has moved past this attempt.
 * </ul>
 *
 * <p>No state from {@code DISCARDING} on leads to a commit, unless a failed discard finds the guest running.
 */
public final class TargetMigration extends MigrationSide {
    /** The target's state. */
    public enum State {
        /** The hypervisor is preparing to receive. */
        PREPARING,
        /** The offer is accepted. Waiting for the copy and the HandOver. */
        RECEIVING,
        /** Querying the guest's state. */
        LOOKING,
        /** Resuming the guest, now that HandOver has granted the right to run it. */
        RESUMING,
        /** Trying to make the record name this node. */
        COMMITTING,
        /** Destroying the received copy. */
        DISCARDING,
        /** The failure is reported. Waiting for the source to end the stream. */
        TELLING,
        /** Trying to note in the record that the target has no copy. */
        NOTING,
        /** Turning off the guest, which is running here although the record names another node. */
        TURNING_OFF,
        /** The session is over. */
        FINISHED
    }

    private boolean isHandedOver;
    private boolean isResumeFailed;
    private boolean isGivenUp;
    private Duration heardAt = Duration.ZERO;

    private State state = State.PREPARING;
    boolean isSourceKeeping;
    private long bytes;
    private Duration pausedFor = Duration.ZERO;
    private Duration hypervisorTime = Duration.ZERO;
    Optional<Duration> handedOverAt = Optional.empty();
    private Optional<Duration> resumedAt = Optional.empty();

    private TargetMigration(Attempt attempt, MigrationTerms terms, VmRecord record) {
        super(attempt, terms, record);
    }

    /**
     * Starts the session by preparing the hypervisor, once the offer is admitted and its memory and slot reserved.
     *
     * @param record the record, in the attempt's phase
     * @throws IllegalArgumentException if the record is not in that phase, or this node is not its target
     */
    public static MigrationStep<TargetMigration> begin(Attempt attempt, MigrationTerms terms, VmRecord record) {
        if (!attempt.self().equals(attempt.migrating().target())) {
            throw new IllegalArgumentException(attempt + " on " + attempt.self() + " (expected: on its target)");
        }
        TargetMigration next = new TargetMigration(attempt, terms, record);
        next.act(GuestAct.RECEIVE);
        return next.step(next);
    }

    public State state() {
        return state;
    }

    /**
     * Handles an event.
     *
     * @param elapsed monotonic time from the offer to the event
     */
    public MigrationStep<TargetMigration> on(MigrationEvent.ForTarget event, Duration elapsed) {
        TargetMigration next = (TargetMigration) copyAt(elapsed);
        if (next.state != State.FINISHED) {
            next.handle(event);
        }
        return next.step(next);
    }

    private void handle(MigrationEvent.ForTarget event) {
        switch (event) {
            case MigrationEvent.ProgressReported reported -> progressReported(reported.progress());
            case MigrationEvent.Timer _ -> timer();
            case MigrationEvent.HandedOver handedOver -> handedOver(handedOver);
            case MigrationEvent.Prepared prepared -> prepared(prepared.endpoint());
            case MigrationEvent.SourceFailed failed -> sourceFailed(failed.text());
            case MigrationEvent.CancelReported cancel ->
                ending = ending.or(() -> Optional.of(AttemptFailure.cancelled(cancel.why())));
            case MigrationEvent.StreamBroken broken -> streamBroken(broken.text());
            case MigrationEvent.LeaseLost _ -> leaseIsLost();
            case MigrationEvent.LeaseHeld _ -> leaseHeld();
            case MigrationEvent.RecordSeen seen -> recordSeen(seen.record());
            case MigrationEvent.RecordGone _ -> recordGone();
            case MigrationEvent.RecordUnreadable _ -> retryLater();
            case MigrationEvent.RecordHint _ -> read();
            case MigrationEvent.CommitWon won -> commitWon(won.record());
            case MigrationEvent.CommitLost _ -> commitLost();
            case MigrationEvent.ActDone done -> actDone(done.act());
            case MigrationEvent.ActFailed failed -> actFailed(failed);
            case MigrationEvent.NoSlot full -> refuse(RefusalCause.NO_SLOT, full.text(), full.remedy());
            case MigrationEvent.GuestSeen guest -> guestSeen(guest.state());
        }
    }

    private void prepared(String endpoint) {
        if (state != State.PREPARING) {
            return;
        }
        heardAt = now;
        if (!isLeaseHeld) {
            ending = ending.or(() -> Optional.of(leaseLost()));
        }
        if (!isStreamOpen || isSourceKeeping || !isLeaseHeld) {
            discard();
            return;
        }
        state = State.RECEIVING;
        act(new MigrationAction.RenewPromise());
        act(new MigrationAction.SendAccept(endpoint, terms.promiseExpiry()));
    }

    private void progressReported(MoveProgress latest) {
        progress = latest;
        if (state == State.RECEIVING) {
            heardAt = now;
            act(new MigrationAction.RenewPromise());
            act(new MigrationAction.SendAlive());
        }
    }

    private void handedOver(MigrationEvent.HandedOver given) {
        if (!isWaitingForHandOver()) {
            return;
        }
        isHandedOver = true;
        handedOverAt = Optional.of(now);
        heardAt = now;
        pausedFor = given.pausedFor();
        hypervisorTime = given.hypervisorTime();
        bytes = given.bytes();
        if (terms.isAtomic()) {
            poll();
        } else if (isCommitFirst()) {
            startCommitting();
        } else {
            resume();
        }
    }

    private void sourceFailed(String text) {
        isSourceKeeping = true;
        ending = ending.or(() -> Optional.of(AttemptFailure.failed(text, "")));
        if (isWaitingForHandOver()) {
            // The source reports that it runs the guest, so this copy must never run, even if complete.
            discard();
        }
    }

    /** The local copy may no longer run. If it is already running, the failure to destroy it reveals that. */
    private void leaseIsLost() {
        isLeaseHeld = false;
        if (isWaitingForHandOver()) {
            ending = ending.or(() -> Optional.of(leaseLost()));
            discard();
        }
    }

    private boolean isWaitingForHandOver() {
        return state == State.RECEIVING || (state == State.LOOKING && !isHandedOver && !isGivenUp);
    }

    private void streamBroken(String text) {
        isStreamOpen = false;
        ending = ending.or(() -> Optional.of(AttemptFailure.failed(
                "the stream from node " + attempt.migrating().source() + " broke: " + text,
                "check that node and the network between the two")));
        if (state == State.RECEIVING) {
            tell(
                    Severity.WARNING,
                    "the stream from node " + attempt.migrating().source() + " broke before the hand-over: " + text);
            endWaiting();
        } else if (state == State.TELLING) {
            note();
        }
    }

    private void timer() {
        if (state == State.RECEIVING && isExpired()) {
            String text = "no message from node " + attempt.migrating().source() + " for "
                    + terms.promiseExpiry().toSeconds() + " s";
            ending = ending.or(() -> Optional.of(AttemptFailure.failed(text, "check its migration network")));
            tell(Severity.WARNING, text + ": its memory is no longer reserved");
            endWaiting();
        }
        if (isRetryDue()) {
            retry();
        }
    }

    /**
     * Stops waiting for a HandOver. Even if the copy is complete, the source may be running the guest, because its
     * hypervisor resumes it when it considers the transfer failed. So the local copy must not run, although an atomic
     * hypervisor may already have started it.
     */
    private void endWaiting() {
        if (terms.isAtomic()) {
            poll();
        } else {
            discard();
        }
    }

    private boolean isExpired() {
        return now.minus(heardAt).compareTo(terms.promiseExpiry()) >= 0;
    }

    private void poll() {
        state = State.LOOKING;
        retryAt = Optional.empty();
        act(GuestAct.LOOK);
    }

    private void guestSeen(Optional<GuestState> guest) {
        if (state != State.LOOKING) {
            return;
        }
        boolean isRunning = guest.filter(GuestState::isExecuting).isPresent();
        boolean isHeld = guest.filter(found -> found == GuestState.PAUSED).isPresent();
        if (isRunning || (isHeld && (isResumeFailed || terms.isAtomic()))) {
            // The guest has run here, even if it is now paused, so the source's copy is stale.
            executes();
        } else if (terms.isAtomic() && !isGivenUp) {
            awaitAtomic(guest);
        } else {
            discard();
        }
    }

    /** An atomic hypervisor may still be about to resume the guest here. */
    private void awaitAtomic(Optional<GuestState> guest) {
        boolean isCopying = guest.filter(found -> found == GuestState.INCOMING || found == GuestState.ARRIVED)
                .isPresent();
        if (!isExpired() && (isCopying || (isHandedOver && isStreamOpen))) {
            retryAt = Optional.of(now.plus(MigrationTerms.LOOK_AFTER));
        } else {
            if (isHandedOver) {
                ending = ending.or(() -> Optional.of(AttemptFailure.failed(
                        "the guest was handed over by node "
                                + attempt.migrating().source() + " and did not arrive",
                        "")));
            }
            discard();
        }
    }

    private void executes() {
        resumedAt = Optional.of(now);
        if (isStreamOpen) {
            act(new MigrationAction.SendResumed());
        }
        startCommitting();
    }

    private void startCommitting() {
        state = State.COMMITTING;
        retryAt = Optional.empty();
        decideCommitting();
    }

    private void discard() {
        state = State.DISCARDING;
        isGivenUp = true;
        retryAt = Optional.empty();
        act(GuestAct.DISCARD);
    }

    private void discarded() {
        act(new MigrationAction.ReleasePromise());
        AttemptFailure why = endingOr("the target gave up");
        if (!attempt.isCurrent(record)) {
            finish(attempt.notMoved(why));
        } else if (isStreamOpen && !isSourceKeeping) {
            state = State.TELLING;
            act(new MigrationAction.SendTargetFailed(why.reason(), why.remedy()));
            retryAt = Optional.of(now.plus(terms.promiseExpiry()));
        } else {
            note();
        }
    }

    private void actDone(GuestAct act) {
        if (act == GuestAct.RESUME && state == State.RESUMING) {
            executes();
        } else if (act == GuestAct.DISCARD && state == State.DISCARDING) {
            discarded();
        } else if (act == GuestAct.TURN_OFF && state == State.TURNING_OFF) {
            finish(attempt.notMoved(endingOr("")));
        }
    }

    private void actFailed(MigrationEvent.ActFailed failed) {
        if (failed.act() == GuestAct.RECEIVE && state == State.PREPARING) {
            refuse(RefusalCause.HYPERVISOR_FAILED, failed.text(), failed.remedy());
        } else if (failed.act() == GuestAct.RESUME && state == State.RESUMING) {
            resumeFailed(failed);
        } else if (state == State.LOOKING || state == State.DISCARDING || state == State.TURNING_OFF) {
            tell(Severity.ERROR, failed.act() + " failed, trying again: " + failed.text());
            retryLater();
        }
    }

    private void refuse(RefusalCause cause, String why, String remedy) {
        if (state != State.PREPARING) {
            return;
        }
        String text = "node " + attempt.self() + " cannot receive the guest: " + why;
        Refusal refusal = new Refusal(cause, text, remedy, true);
        act(new MigrationAction.SendReject(refusal));
        act(new MigrationAction.ReleasePromise());
        finish(attempt.notMoved(refusal.ending(text)));
    }

    private void resumeFailed(MigrationEvent.ActFailed failed) {
        String text = "the guest does not resume on node " + attempt.self() + ": " + failed.text();
        tell(Severity.ERROR, text);
        ending = Optional.of(AttemptFailure.failed(text, failed.remedy()));
        isResumeFailed = true;
        poll();
    }

    private void decideCommitting() {
        if (isCommitting) {
            return;
        }
        if (resumedAt.isEmpty()) {
            decideBeforeResuming();
        } else if (attempt.isCurrent(record)) {
            commitArrival();
        } else if (attempt.isWon(record)) {
            arrived();
        } else if (terms.isAtomic()) {
            leave();
        } else {
            turnOff();
        }
    }

    private void decideBeforeResuming() {
        if (attempt.isCurrent(record) && !attempt.hasNote(record)) {
            commitArrival();
        } else if (!attempt.isWon(record) || !attempt.isArrived(record)) {
            giveUp();
        } else if (isLeaseHeld) {
            resume();
        }
    }

    private void commitArrival() {
        if (isLeaseHeld) {
            commit(record.arrivedAt(attempt.self(), attempt.incarnation(), moved()));
        }
    }

    private void resume() {
        state = State.RESUMING;
        retryAt = Optional.empty();
        act(GuestAct.RESUME);
    }

    private void giveUp() {
        String text = "this attempt has been abandoned: the record says that "
                + record.phase().text();
        ending = ending.or(() -> Optional.of(AttemptFailure.failed(text, "")));
        discard();
    }

    /** Continues the work that was waiting for the lease, starting with a fresh read. */
    private void leaseHeld() {
        isLeaseHeld = true;
        if (state == State.COMMITTING) {
            read();
        }
    }

    private void arrived() {
        if (isStreamOpen) {
            act(new MigrationAction.SendCommitted(record.generation()));
        }
        finish(moved());
    }

    /**
     * The hypervisor may have begun the transfer late, after the source had taken the VM back. Then this is the only
     * copy. The agent treats it like a guest that somebody has moved here.
     */
    private void leave() {
        String text = "the guest has come to " + attempt.self() + " although the record says that "
                + record.phase().text();
        tell(Severity.WARNING, text);
        finish(attempt.notMoved(AttemptFailure.failed(text, "")));
    }

    private void turnOff() {
        String text = "the guest is running on " + attempt.self() + " but the record says that "
                + record.phase().text() + ": turning it off here";
        ending = Optional.of(AttemptFailure.failed(text, ""));
        state = State.TURNING_OFF;
        retryAt = Optional.empty();
        act(GuestAct.TURN_OFF);
        tell(Severity.ERROR, text);
    }

    private void note() {
        state = State.NOTING;
        retryAt = Optional.empty();
        read();
    }

    private void decideNoting() {
        if (isCommitting) {
            return;
        }
        AttemptFailure why = endingOr("the target gave up");
        if (attempt.isCurrent(record) && !attempt.hasNote(record)) {
            commit(record.withLastMigration(attempt.notMoved(why)));
        } else {
            finish(attempt.notMoved(why));
        }
    }

    private void recordSeen(VmRecord seen) {
        if (!adopt(seen)) {
            retryLater();
            return;
        }
        switch (state) {
            case COMMITTING -> decideCommitting();
            case NOTING -> decideNoting();
            case RECEIVING -> {
                if (!attempt.isCurrent(record) || attempt.hasNote(record)) {
                    giveUp();
                }
            }
            case PREPARING, LOOKING, RESUMING, DISCARDING, TELLING, TURNING_OFF, FINISHED -> {
                /* The guest's state is needed first, or the record has been acted on. */
            }
        }
    }

    private void recordGone() {
        if (state == State.NOTING) {
            finish(attempt.notMoved(endingOr("the record of the VM is gone")));
        } else if (state == State.COMMITTING) {
            String text = "the record of the VM is gone; its guest is left as it is on " + attempt.self();
            tell(Severity.ERROR, text);
            finish(attempt.notMoved(AttemptFailure.hopeless(text, "add the VM again, or turn the guest off by hand")));
        }
    }

    private void commitWon(VmRecord written) {
        isCommitting = false;
        recordSeen(written);
    }

    private void retry() {
        switch (state) {
            case COMMITTING, NOTING -> read();
            case TELLING -> note();
            // A copy that could not be destroyed may be running by now, so check it first.
            case LOOKING, DISCARDING -> poll();
            case TURNING_OFF -> act(GuestAct.TURN_OFF);
            case PREPARING, RECEIVING, RESUMING, FINISHED -> {
                /* Nothing to repeat. */
            }
        }
    }

    private void finish(MigrationResult result) {
        state = State.FINISHED;
        finished(result);
    }

    /** Returns the result with the target's figures. The source later writes a more accurate blackout. */
    private MigrationResult moved() {
        Duration resume = handedOverAt
                .flatMap(from -> resumedAt.map(to -> to.minus(from)))
                .orElse(Duration.ZERO);
        long sent = Math.max(bytes, progress.bytesSent());
        return attempt.moved(new MigrationFigures(pausedFor.plus(resume), now, hypervisorTime, sent));
    }
}
