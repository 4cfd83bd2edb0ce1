package io.drover.engine.agent;

import io.drover.model.BackOff;
import io.drover.model.NodeId;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;

/** Paces the starts that follow a failed start. It delays no other duty, and no restart after a crash. */
final class StartRetry {
    /** It grows with the failures on one host, so a VM soon leaves a broken host and slows down only if all hosts fail. */
    private static final BackOff PAUSE = new BackOff(Duration.ofSeconds(1), Duration.ofSeconds(16));

    private static final Duration AFTER_REFUSAL = Duration.ofMinutes(5);

    private Instant failedAt = Instant.MIN;
    private boolean isSavedStateUnusable;

    void failed(FailureKind kind, Instant now) {
        failedAt = now;
        isSavedStateUnusable = kind == FailureKind.SAVED_STATE_UNUSABLE;
    }

    void reset() {
        failedAt = Instant.MIN;
        isSavedStateUnusable = false;
    }

    /** Returns whether the last start failed because of the saved state, and the record says so too. */
    boolean isRefused(VmRecord record, NodeId self) {
        return isSavedStateUnusable && record.savedState().refusedBy().contains(self);
    }

    /** Returns the earliest time for a call that starts or restores the guest. */
    Instant dueAt(GuestCall start, VmRecord record, NodeId self, Duration restartWindow, RecordClock clock) {
        if (start.kind() == GuestCall.Kind.RESTORE && isRefused(record, self)) {
            return failedAt.plus(AFTER_REFUSAL);
        }
        long failures = record.failures().stream()
                .filter(failure -> failure.isOwn() && failure.node().equals(self))
                .filter(failure -> clock.own(failure.at()).plus(restartWindow).isAfter(failedAt))
                .count();
        return failedAt.plus(PAUSE.after((int) failures));
    }
}
