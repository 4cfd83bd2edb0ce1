package io.drover.node;

import io.drover.model.windows.UnansweredCalls;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsOrder;
import io.drover.node.port.Disk;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Remembers the pauses and resumes that have shown no effect yet, and so finds out whether a change of the node's state is
 * Drover's doing or a person's. Each call explains one change at most. Runs on the node's loop.
 */
final class OpenCalls {
    /** How long after its answer a call may take to show an effect. */
    static final Duration AFTER_AN_ANSWER = Duration.ofSeconds(15);

    /** The same for a call without an answer. Windows gives no limit, and a person's pause must not pass for Drover's. */
    private static final Duration WITHOUT_AN_ANSWER = Duration.ofMinutes(15);

    private final InstantSource clock;
    private final Disk disk;
    private final List<Call> calls = new ArrayList<>();
    private UnansweredCalls stored;
    private WindowsNodeState state;
    private Optional<WindowsOrder> late;

    /** One call to Windows. */
    static final class Call {
        private final WindowsOrder order;
        private Instant endsAt;
        private boolean isAnswered;

        private Call(WindowsOrder order, Instant now) {
            this.order = order;
            this.endsAt = now.plus(WITHOUT_AN_ANSWER);
        }
    }

    /** Takes over the calls of the agent before. Their time begins again, because no clock has measured the gap. */
    OpenCalls(InstantSource clock, Disk disk) {
        this.clock = clock;
        this.disk = disk;
        stored = disk.unansweredCalls();
        stored.orders().forEach(order -> calls.add(new Call(order, clock.instant())));
        state = stored.isPaused() ? WindowsNodeState.DRAINING : WindowsNodeState.UP;
        late = stored.late();
    }

    /** Notes a call that is about to be made. */
    Call begin(WindowsOrder order) {
        Call call = new Call(order, clock.instant());
        calls.add(call);
        store();
        return call;
    }

    /** Notes that Windows has answered a call, with success or with a fault. */
    void answered(Call call) {
        call.isAnswered = true;
        call.endsAt = clock.instant().plus(AFTER_AN_ANSWER);
        store();
    }

    /** Returns the order whose call has put the node into its present state after the order was over. */
    Optional<WindowsOrder> late() {
        return late;
    }

    /** Notes the node's state, and returns whether a call for another order than the standing one has changed it. */
    boolean stateIs(WindowsNodeState next, Optional<WindowsOrder> standing) {
        if (next.isOut()) {
            return false;
        }
        boolean hasTurned = next.isPaused() != state.isPaused();
        boolean hasChanged = hasTurned || (next == WindowsNodeState.DRAINING && state != next);
        // Drover never pauses a node without draining it.
        Optional<WindowsOrder> cause =
                hasChanged && next != WindowsNodeState.PAUSED ? take(next.isPaused()) : Optional.empty();
        if (hasTurned) {
            late = cause.filter(order -> !standing.equals(Optional.of(order)));
        }
        state = next;
        calls.removeIf(call -> clock.instant().isAfter(call.endsAt));
        store();
        return hasTurned && late.isPresent();
    }

    /** Removes the call that best explains a change. The choice leaves a call without an answer open if it can. */
    private Optional<WindowsOrder> take(boolean isDrain) {
        Optional<Call> found = calls.reversed().stream()
                .filter(call -> call.order.isDrain() == isDrain)
                .min(Comparator.comparing(call -> !call.isAnswered));
        found.ifPresent(calls::remove);
        return found.map(call -> call.order);
    }

    private void store() {
        List<WindowsOrder> unanswered = calls.stream()
                .filter(call -> !call.isAnswered)
                .map(call -> call.order)
                .toList();
        UnansweredCalls next = new UnansweredCalls(unanswered, state.isPaused(), late);
        if (!next.equals(stored)) {
            stored = next;
            disk.keep(next);
        }
    }
}
