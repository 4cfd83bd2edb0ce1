package io.drover.engine.agent;

import io.drover.model.TimeOrder;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What is under way for one VM: at most one write, one hypervisor call, and one turn-off that does not wait for it. */
final class PendingActions {
    private @Nullable PendingAction write;
    private @Nullable PendingAction call;
    private @Nullable PendingAction cut;

    /**
     * Notes a request.
     *
     * @throws IllegalStateException if its place is taken, because the answer to the other request would be lost
     */
    void begin(PendingAction action) {
        switch (action.kind()) {
            case STORE, RECOVERY_WRITE -> write = inPlaceOf(write, action);
            case TURN_OFF -> cut = inPlaceOf(cut, action);
            default -> call = inPlaceOf(call, action);
        }
    }

    private static PendingAction inPlaceOf(@Nullable PendingAction pending, PendingAction next) {
        if (pending != null) {
            throw new IllegalStateException(next.kind() + " during " + pending.kind() + " (expected: one at a time)");
        }
        return next;
    }

    /** Ends the call or turn-off that an answer belongs to. Returns it, or null if it has ended before. */
    @Nullable
    PendingAction endCall(long id) {
        PendingAction ended = null;
        if (call != null && call.id() == id) {
            ended = call;
            call = null;
        } else if (cut != null && cut.id() == id) {
            ended = cut;
            cut = null;
        }
        return ended;
    }

    /** Ends the write that an answer belongs to. Returns it, or null if it has ended before. */
    @Nullable
    PendingAction endWrite(long id) {
        PendingAction ended = null;
        if (write != null && write.id() == id) {
            ended = write;
            write = null;
        }
        return ended;
    }

    @Nullable
    PendingAction write() {
        return write;
    }

    @Nullable
    PendingAction call() {
        return call;
    }

    @Nullable
    PendingAction cut() {
        return cut;
    }

    /** Returns whether the hypervisor is doing anything to the guest. */
    boolean isCalling() {
        return call != null || cut != null;
    }

    boolean isBusy() {
        return write != null || isCalling();
    }

    boolean isShuttingDown() {
        return call != null && call.isStop();
    }

    boolean isStarting() {
        return call != null && call.isStart();
    }

    /** Returns when the first request times out, or {@link Instant#MAX} if there is none. */
    Instant dueAt() {
        return TimeOrder.earlier(givenUpAt(write), TimeOrder.earlier(givenUpAt(call), givenUpAt(cut)));
    }

    private static Instant givenUpAt(@Nullable PendingAction action) {
        return action == null ? Instant.MAX : action.givenUpAt();
    }
}
