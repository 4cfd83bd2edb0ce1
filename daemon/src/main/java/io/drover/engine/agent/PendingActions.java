package io.drover.engine.agent;

import io.drover.model.TimeOrder;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What is under way for one VM: at most one write and one hypervisor call.
 * Beginning a second one throws {@link IllegalStateException}, because the answer to the first would be lost.
 */
final class PendingActions {
    private @Nullable PendingWrite write;
    private @Nullable PendingCall call;

    void begin(PendingWrite next) {
        write = inPlaceOf(write, next);
    }

    void begin(PendingCall next) {
        call = inPlaceOf(call, next);
    }

    private static <T> T inPlaceOf(@Nullable T pending, T next) {
        if (pending != null) {
            throw new IllegalStateException(next + " during " + pending + " (expected: one at a time)");
        }
        return next;
    }

    /** Ends the call that an answer belongs to. Returns it, or null if it has ended before. */
    @Nullable
    PendingCall endCall(long id) {
        PendingCall ended = null;
        if (call != null && call.id() == id) {
            ended = call;
            call = null;
        }
        return ended;
    }

    /** Ends the write that an answer belongs to. Returns it, or null if it has ended before. */
    @Nullable
    PendingWrite endWrite(long id) {
        PendingWrite ended = null;
        if (write != null && write.id() == id) {
            ended = write;
            write = null;
        }
        return ended;
    }

    @Nullable
    PendingWrite write() {
        return write;
    }

    @Nullable
    PendingCall call() {
        return call;
    }

    /** Returns whether the hypervisor is doing anything to the guest. */
    boolean isCalling() {
        return call != null;
    }

    boolean isBusy() {
        return write != null || isCalling();
    }

    boolean isShuttingDown() {
        return call != null && call.call().isStop();
    }

    boolean awaitsShutdown() {
        return call != null && call.call().kind() == GuestCall.Kind.SHUT_DOWN;
    }

    boolean isStarting() {
        return call != null && call.call().isStart();
    }

    /** Returns when the first request times out, or {@link Instant#MAX} if there is none. */
    Instant dueAt() {
        Instant calls = call == null ? Instant.MAX : call.timesOutAt();
        return write == null ? calls : TimeOrder.earlier(write.timesOutAt(), calls);
    }
}
