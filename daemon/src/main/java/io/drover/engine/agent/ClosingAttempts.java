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
    Instant confirmedUntil = Instant.MIN;

    /** The latest confirmation; null if there is none. */
    @Nullable
    ClosingOrder order;

    /** The computers whose handles have been closed. */
    final Set<String> closed = new HashSet<>();

    Instant nextAt = Instant.MIN;

    final StartDelay startDelay = new StartDelay();

    boolean hasClosedAny;

    /** Whether a start has found the files locked after handles were closed, and the VM has not run since. */
    boolean isLockedAgain;

    /** Whether the latest call found no handle to close, and no earlier one has closed any. */
    boolean isUnlisted;

    /** The latest result; null if there is none. */
    @Nullable
    ClosedHandles last;

    /** The obstacle that an event has already reported. */
    String reported = "";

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
}
