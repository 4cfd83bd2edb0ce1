package io.drover.engine.migration;

import io.drover.model.MigrationFigures;
import io.drover.model.MigrationResult;
import io.drover.model.Severity;
import io.drover.model.VmRecord;
import java.time.Duration;
import java.util.Optional;

/** The source's logic after the copy: settles through the record which node has the guest. */
abstract sealed class SourceSettlement extends MigrationSide permits SourceMigration {
    private static final int FIGURE_TRIES = 5;

    SourceMigration.State state = SourceMigration.State.OFFERED;
    boolean isTargetGone;
    Optional<Duration> pausedAt = Optional.empty();
    Optional<Duration> resumedAt = Optional.empty();
    Duration hypervisorTime = Duration.ZERO;
    long bytes;
    private boolean isExecutingHere = true;
    private boolean isGivingUp;
    private boolean isForgotten;
    private boolean isRecorded;
    private int figureTries;
    private Duration committedAt = Duration.ZERO;

    SourceSettlement(Attempt attempt, MigrationTerms terms, VmRecord record) {
        super(attempt, terms, record);
    }

    SourceSettlement(SourceSettlement from) {
        super(from);
        state = from.state;
        isTargetGone = from.isTargetGone;
        pausedAt = from.pausedAt;
        resumedAt = from.resumedAt;
        hypervisorTime = from.hypervisorTime;
        bytes = from.bytes;
        isExecutingHere = from.isExecutingHere;
        isGivingUp = from.isGivingUp;
        isForgotten = from.isForgotten;
        isRecorded = from.isRecorded;
        figureTries = from.figureTries;
        committedAt = from.committedAt;
    }

    /** Handles the hypervisor's report that the guest no longer runs here and is complete on the target. */
    final void leftHere() {
        retryAt = Optional.empty();
        if (isStreamOpen && !isTargetGone) {
            ending.ifPresent(why ->
                    tell(Severity.WARNING, "the guest had left before the copy could be ended (" + why.reason() + ")"));
            ending = Optional.empty();
            state = SourceMigration.State.HANDED_OVER;
            Duration pausedFor = pausedAt.map(now::minus).orElse(Duration.ZERO);
            act(new MigrationAction.SendHandOver(pausedFor, hypervisorTime, bytes));
            retryLater();
        } else if (terms.isAtomic() && !isTargetGone) {
            // The guest runs on the target without a HandOver. The record will confirm it.
            state = SourceMigration.State.HANDED_OVER;
            read();
            retryLater();
        } else {
            takeBack(false, terms.isAtomic() ? vanished() : endingOr("the guest was held here when its move failed"));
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
    final void handedBack(AttemptFailure why) {
        if (!terms.isAtomic() || isGivingUp) {
            takeBack(false, why);
            return;
        }
        isTargetGone = true;
        ending = Optional.of(why);
        state = SourceMigration.State.LOOKING;
        retryAt = Optional.empty();
        act(GuestAct.LOOK);
    }

    final void takeBack(boolean isExecutingHere, AttemptFailure why) {
        this.isExecutingHere = isExecutingHere;
        ending = Optional.of(why);
        state = SourceMigration.State.TAKING_BACK;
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
            state = SourceMigration.State.RESUMING;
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
        state = SourceMigration.State.TURNING_OFF;
        act(GuestAct.TURN_OFF);
        tell(
                Severity.ERROR,
                "the guest executes on " + attempt.self() + " but the record says " + record.phase()
                        + ": turning it off here");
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
    final void leaseHeld() {
        isLeaseHeld = true;
        if (state == SourceMigration.State.TAKING_BACK) {
            read();
        }
    }

    final void recordSeen(VmRecord seen) {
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

    /** Handles a target that has destroyed its copy and will never commit this attempt. */
    abstract void targetFailed(String text, String remedy);

    final void recordGone() {
        if (state == SourceMigration.State.LEAVING) {
            recorded();
        } else if (state == SourceMigration.State.HANDED_OVER || state == SourceMigration.State.TAKING_BACK) {
            String text = "the record of the VM is gone; its guest is left as it is on " + attempt.self();
            tell(Severity.ERROR, text);
            finish(attempt.notMoved(AttemptFailure.hopeless(text, "add the VM again, or turn the guest off by hand")));
        }
    }

    final void recordUnreadable() {
        if (state == SourceMigration.State.LEAVING) {
            recorded();
        } else {
            retryLater();
        }
    }

    final void commitWon(VmRecord written) {
        isCommitting = false;
        adopt(written);
        if (state == SourceMigration.State.TAKING_BACK) {
            decideTakingBack();
        } else if (state == SourceMigration.State.LEAVING) {
            recorded();
        }
    }

    final void retry() {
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

    final void leave() {
        state = SourceMigration.State.LEAVING;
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

    final void forgotten() {
        isForgotten = true;
        finishLeaving();
    }

    private void finishLeaving() {
        if (isForgotten && isRecorded) {
            finish(isMoved() ? moved() : attempt.notMoved(endingOr("the record says " + record.phase())));
        }
    }

    final void finish(MigrationResult result) {
        state = SourceMigration.State.FINISHED;
        finished(result);
    }

    final MigrationResult notMoved() {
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
