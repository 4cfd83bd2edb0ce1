package io.drover.engine.agent;

import io.drover.model.report.ClosedHandles;
import io.drover.model.report.ClosingOrder;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** How far this node has come in closing a fenced host's handles on one VM's files. */
final class ClosingAttempts {
    /** Until when the coordinator's confirmation of the fence is valid. */
    private Instant confirmedUntil = Instant.MIN;

    /** The latest confirmation; null if there is none. */
    private @Nullable ClosingOrder order;

    /** The computers whose handles have been closed. */
    final Set<String> closed = new HashSet<>();

    private Instant nextAt = Instant.MIN;

    final StartDelay startDelay = new StartDelay();

    private boolean hasClosedAny;

    /** Whether a start has found the files locked after handles were closed, and the VM has not run since. */
    private boolean isLockedAgain;

    /** Whether the latest call found no handle to close, and no earlier one has closed any. */
    private boolean isUnlisted;

    /** The latest result; null if there is none. */
    private @Nullable ClosedHandles last;

    /** The obstacle that an event has already reported. */
    private String reported = "";

    /** Returns whose handles may be closed now. A host that was presumed dead is alive if its handles reappear. */
    Optional<ClosingOrder> closable() {
        if (order == null) {
            return Optional.empty();
        }
        Set<String> unreachable = new HashSet<>(order.unreachable());
        unreachable.removeAll(closed);
        return Optional.of(new ClosingOrder(order.vm(), order.off(), unreachable, order.running()))
                .filter(left -> !left.computers().isEmpty());
    }

    /** Notes a confirmation of the fence. An order that goes beyond the last one is carried out at once. */
    void confirmed(ClosingOrder latest, Instant until) {
        if (order != null && !order.covers(latest)) {
            nextAt = Instant.MIN;
        }
        order = latest;
        confirmedUntil = until;
    }

    void answered(ClosingOrder asked, ClosedHandles result, Instant retryAt) {
        last = result;
        hasClosedAny |= result.count() > 0;
        // The handles of a host that shows signs of life are not even listed while it has a disk open.
        isUnlisted =
                !hasClosedAny && result.obstacle().isEmpty() && asked.running().isEmpty();
        startDelay.end();
        nextAt = retryAt;
    }

    void foundLocked() {
        isLockedAgain = hasClosedAny;
    }

    /** Replaces the latest result, because a start has shown that the files are still locked. */
    void provedInVain(ClosedHandles result) {
        last = result;
    }

    void guestRuns() {
        isLockedAgain = false;
    }

    void obstacleReported(String obstacle) {
        reported = obstacle;
    }

    Instant confirmedUntil() {
        return confirmedUntil;
    }

    Instant nextAt() {
        return nextAt;
    }

    boolean isLockedAgain() {
        return isLockedAgain;
    }

    boolean isUnlisted() {
        return isUnlisted;
    }

    @Nullable
    ClosedHandles last() {
        return last;
    }

    String reported() {
        return reported;
    }
}
