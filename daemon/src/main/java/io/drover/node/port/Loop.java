package io.drover.node.port;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/**
 * Runs the tasks of one part of a node serially and in order, so that its state needs no locks. Tasks never block. A
 * host uses a thread and the simulator uses virtual time. Thread-safe.
 *
 * <p>{@link #instant} is the time a node uses for decisions. It follows the monotonic clock and never goes back.
 */
public interface Loop extends InstantSource {
    /** Returns the time that the host shows, which may jump. No wait may depend on it. */
    default Instant wallTime() {
        return instant();
    }

    /** Returns the monotonic time shared by all processes on a host, in nanoseconds from an arbitrary origin. */
    long nanos();

    /** Returns how much of {@link #nanos} the host has spent asleep. Only differences have a meaning. */
    long sleptNanos();

    /** Runs a task after those already queued. */
    void execute(Runnable task);

    /** Runs a task once after a delay. */
    void after(Duration delay, Runnable task);

    /**
     * Runs a deadline check once after a delay. The check may run late when nothing else is happening, so it must read
     * the clock rather than rely on when it is called.
     */
    void pollAfter(Duration delay, Runnable poll);

    /** Runs a task repeatedly, with this pause between runs. */
    Repeated every(Duration pause, Runnable task);

    /** Calls back on this loop with a completed stage's value or failure. One of the two is null. */
    default <T> void when(CompletionStage<T> stage, BiConsumer<T, Throwable> then) {
        var _ = stage.whenComplete((value, failure) -> execute(() -> then.accept(value, failure)));
    }

    /** A task that is repeated until it is cancelled. */
    interface Repeated {
        void cancel();
    }
}
