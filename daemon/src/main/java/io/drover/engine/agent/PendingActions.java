package io.drover.engine.agent;

import io.drover.model.TimeOrder;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What is under way for one VM: at most one write, one hypervisor call, and one turn-off that does not wait for that call.
 * Beginning a second one throws {@link IllegalStateException}, because the answer to the first would be lost.
 */
final class PendingActions {
    private @Nullable PendingWrite write;
    private @Nullable PendingCall call;
    private @Nullable PendingCall cut;

    void begin(PendingWrite next) {
        write = inPlaceOf(write, next);
    }

    void begin(PendingCall next) {
        if (next.call().kind() == GuestCall.Kind.TURN_OFF_FOR_LEASE) {
            cut = inPlaceOf(cut, next);
        } else {
            call = inPlaceOf(call, next);
        }
    }

    private static <T> T inPlaceOf(@Nullable T pending, T next) {
        if (pending != null) {
            throw new IllegalStateException(next + " during " + pending + " (expected: one at a time)");
        }
        return next;
    }

    /** Ends the call or turn-off that an answer belongs to. Returns it, or null if it has ended before. */
    @Nullable
    PendingCall endCall(long id) {
        PendingCall ended = null;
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

    @Nullable
    PendingCall cut() {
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
        return call != null && call.call().isStop();
    }

    boolean isStarting() {
        return call != null && call.call().isStart();
    }

    /** Returns when the first request times out, or {@link Instant#MAX} if there is none. */
    Instant dueAt() {
        Instant calls = TimeOrder.earlier(timesOutAt(call), timesOutAt(cut));
        return write == null ? calls : TimeOrder.earlier(write.timesOutAt(), calls);
    }

    private static Instant timesOutAt(@Nullable PendingCall pending) {
        return pending == null ? Instant.MAX : pending.timesOutAt();
    }
}
