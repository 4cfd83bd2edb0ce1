package io.drover.engine.migration;

import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.MoveProgress;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * State common to both sides of an attempt: the newest record read, the one compare-and-set that may be in flight, and
 * the output of the current step.
 *
 * <p>Fields are assigned only during a step, on a copy that has not been published yet. They hold immutable values, which
 * copies may share.
 */
abstract class MigrationSide implements Cloneable {
    final Attempt attempt;
    final MigrationTerms terms;
    private List<MigrationAction> actions = new ArrayList<>();
    private List<Reason> reasons = new ArrayList<>();

    VmRecord record;
    Duration now = Duration.ZERO;
    boolean isStreamOpen = true;
    boolean isCommitting;
    /** Without the lease, no guest is resumed here and no record is claimed. */
    boolean isLeaseHeld = true;

    MoveProgress progress = MoveProgress.NONE;
    Optional<AttemptFailure> ending = Optional.empty();
    Optional<Duration> retryAt = Optional.empty();
    private int losses;

    MigrationSide(Attempt attempt, MigrationTerms terms, VmRecord record) {
        if (!attempt.isCurrent(record)) {
            throw new IllegalArgumentException(attempt + ": record of VM '" + record.id() + "' says " + record.phase()
                    + " (expected: this attempt)");
        }
        this.attempt = attempt;
        this.terms = terms;
        this.record = record;
    }

    /** Returns the copy on which the next step works. */
    final MigrationSide copyAt(Duration elapsed) {
        try {
            MigrationSide copy = (MigrationSide) clone();
            copy.actions = new ArrayList<>();
            copy.reasons = new ArrayList<>();
            copy.now = elapsed;
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }

    public final Attempt attempt() {
        return attempt;
    }

    /** Whether the record must name the target before the guest runs there: rule 7 of the package. */
    final boolean isCommitFirst() {
        return !terms.isAtomic() && !attempt.migrating().storage().isEmpty();
    }

    public final MoveProgress progress() {
        return progress;
    }

    final <S> MigrationStep<S> step(S next) {
        return new MigrationStep<>(next, actions, reasons);
    }

    final void act(MigrationAction action) {
        actions.add(action);
    }

    final void act(GuestAct act) {
        actions.add(new MigrationAction.Act(act));
    }

    final void tell(Severity severity, String text) {
        reasons.add(attempt.reason(severity, text));
    }

    final void finished(MigrationResult result) {
        retryAt = Optional.empty();
        actions.add(new MigrationAction.Finish(result));
        reasons.add(MigrationText.ended(attempt, result));
    }

    /** Adopts a record unless this session has seen a newer one, and returns whether it did. */
    final boolean adopt(VmRecord seen) {
        if (seen.revision() < record.revision()) {
            return false;
        }
        losses = seen.revision() > record.revision() ? 0 : losses;
        record = seen;
        return true;
    }

    final void commit(VmRecord next) {
        isCommitting = true;
        actions.add(new MigrationAction.Commit(record, next));
    }

    /** Rereads after the first lost write. More losses without a newer record mean stale reads, so it waits. */
    final void commitLost() {
        isCommitting = false;
        losses++;
        if (losses == 1) {
            read();
        } else {
            retryLater();
        }
    }

    final void read() {
        if (!isCommitting) {
            actions.add(new MigrationAction.ReadRecord());
        }
    }

    final void retryLater() {
        retryAt = Optional.of(now.plus(MigrationTerms.RETRY_AFTER));
    }

    /** Whether a retry is due. Returns true only once per retry. */
    final boolean isRetryDue() {
        boolean isDue = retryAt.filter(at -> now.compareTo(at) >= 0).isPresent();
        if (isDue) {
            retryAt = Optional.empty();
        }
        return isDue;
    }

    final AttemptFailure leaseLost() {
        return AttemptFailure.failed(
                "node " + attempt.self() + " is about to lose its lease",
                "check whether it is in contact with a majority of the voters");
    }

    final AttemptFailure endingOr(String reason) {
        return ending.orElseGet(() -> AttemptFailure.failed(reason, ""));
    }
}
