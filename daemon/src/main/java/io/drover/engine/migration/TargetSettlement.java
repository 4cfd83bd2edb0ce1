package io.drover.engine.migration;

import io.drover.model.MigrationFigures;
import io.drover.model.MigrationResult;
import io.drover.model.Severity;
import io.drover.model.VmRecord;
import java.time.Duration;
import java.util.Optional;

/** The target's writes to the record: the commit, and the note that it has no copy. */
abstract sealed class TargetSettlement extends MigrationSide permits TargetMigration {
    TargetMigration.State state = TargetMigration.State.PREPARING;
    boolean isSourceKeeping;
    long bytes;
    Duration pausedFor = Duration.ZERO;
    Duration hypervisorTime = Duration.ZERO;
    Optional<Duration> handedOverAt = Optional.empty();
    Optional<Duration> resumedAt = Optional.empty();

    TargetSettlement(Attempt attempt, MigrationTerms terms, VmRecord record) {
        super(attempt, terms, record);
    }

    TargetSettlement(TargetSettlement from) {
        super(from);
        state = from.state;
        isSourceKeeping = from.isSourceKeeping;
        bytes = from.bytes;
        pausedFor = from.pausedFor;
        hypervisorTime = from.hypervisorTime;
        handedOverAt = from.handedOverAt;
        resumedAt = from.resumedAt;
    }

    /** Destroys the local copy. */
    abstract void discard();

    /** Asks the hypervisor for the guest's state. */
    abstract void look();

    final void decideCommitting() {
        if (isCommitting) {
            return;
        }
        if (resumedAt.isEmpty()) {
            decideBeforeResuming();
        } else if (attempt.isCurrent(record)) {
            commitArrival();
        } else if (attempt.isWon(record)) {
            arrived();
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

    final void resume() {
        state = TargetMigration.State.RESUMING;
        retryAt = Optional.empty();
        act(GuestAct.RESUME);
    }

    private void giveUp() {
        String text = "this attempt has been given up: the record says " + record.phase();
        ending = ending.or(() -> Optional.of(AttemptFailure.failed(text, "")));
        discard();
    }

    /** Continues the work that was waiting for the lease, starting with a fresh read. */
    final void leaseHeld() {
        isLeaseHeld = true;
        if (state == TargetMigration.State.COMMITTING) {
            read();
        }
    }

    private void arrived() {
        if (isStreamOpen) {
            act(new MigrationAction.SendCommitted(record.generation()));
        }
        finish(moved());
    }

    private void turnOff() {
        String text = "the guest executes on " + attempt.self() + " but the record says " + record.phase()
                + ": turning it off here";
        ending = Optional.of(AttemptFailure.failed(text, ""));
        state = TargetMigration.State.TURNING_OFF;
        retryAt = Optional.empty();
        act(GuestAct.TURN_OFF);
        tell(Severity.ERROR, text);
    }

    final void note() {
        state = TargetMigration.State.NOTING;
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

    final void recordSeen(VmRecord seen) {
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

    final void recordGone() {
        if (state == TargetMigration.State.NOTING) {
            finish(attempt.notMoved(endingOr("the record of the VM is gone")));
        } else if (state == TargetMigration.State.COMMITTING) {
            String text = "the record of the VM is gone; its guest is left as it is on " + attempt.self();
            tell(Severity.ERROR, text);
            finish(attempt.notMoved(AttemptFailure.hopeless(text, "add the VM again, or turn the guest off by hand")));
        }
    }

    final void commitWon(VmRecord written) {
        isCommitting = false;
        recordSeen(written);
    }

    final void retry() {
        switch (state) {
            case COMMITTING, NOTING -> read();
            case TELLING -> note();
            // A copy that could not be destroyed may be running by now, so check it first.
            case LOOKING, DISCARDING -> look();
            case TURNING_OFF -> act(GuestAct.TURN_OFF);
            case PREPARING, RECEIVING, RESUMING, FINISHED -> {
                /* Nothing to repeat. */
            }
        }
    }

    final void finish(MigrationResult result) {
        state = TargetMigration.State.FINISHED;
        finished(result);
    }

    /** Returns the result with the target's figures. The source later writes a more accurate blackout. */
    final MigrationResult moved() {
        Duration resume = handedOverAt
                .flatMap(from -> resumedAt.map(to -> to.minus(from)))
                .orElse(Duration.ZERO);
        long sent = Math.max(bytes, progress.bytesSent());
        return attempt.moved(new MigrationFigures(pausedFor.plus(resume), now, hypervisorTime, sent));
    }
}
