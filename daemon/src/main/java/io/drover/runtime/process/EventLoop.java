package io.drover.runtime.process;

import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A loop with its own thread. A task that throws is logged and the loop continues. Tasks submitted after it closes are
 * dropped.
 */
@SuppressWarnings("FutureReturnValueIgnored") // tasks go through run(), which catches failures
public final class EventLoop implements Loop, AutoCloseable {
    /** A longer queue means the agent is being flooded. Callers are then refused, but the node's own work is not. */
    public static final int QUEUE_LIMIT = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(EventLoop.class);

    private final InstantSource clock;
    private final LongSupplier nanos;
    private final LongSupplier slept;
    private final ScheduledThreadPoolExecutor executor;
    private volatile long lastTurnNanos = System.nanoTime();

    /** Starts the thread; {@link #nanos} is {@link System#nanoTime}. */
    public EventLoop(String name, InstantSource clock, int priority) {
        this(name, clock, System::nanoTime, priority);
    }

    /** Starts the thread with a source for {@link #nanos} that cannot tell sleep apart, so all of it may have been sleep. */
    public EventLoop(String name, InstantSource clock, LongSupplier nanos, int priority) {
        this(name, clock, nanos, nanos, priority);
    }

    /**
     * Starts the thread.
     *
     * @param clock the clock for decisions on this loop
     * @param nanos the source for {@link #nanos}; timers always use the process's own clock
     * @param slept the source for {@link #sleptNanos}
     * @param priority the thread priority, if the system honors it; nothing relies on it
     */
    @SuppressWarnings("ThreadPriorityCheck") // reduces the delay of urgent work on a loaded host
    public EventLoop(String name, InstantSource clock, LongSupplier nanos, LongSupplier slept, int priority) {
        this.clock = clock;
        this.nanos = nanos;
        this.slept = slept;
        executor = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            thread.setPriority(priority);
            return thread;
        });
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public Instant instant() {
        return clock.instant();
    }

    @Override
    public Instant wallTime() {
        return InstantSource.system().instant();
    }

    @Override
    public long nanos() {
        return nanos.getAsLong();
    }

    @Override
    public long sleptNanos() {
        return slept.getAsLong();
    }

    @Override
    public void execute(Runnable task) {
        unlessClosed(() -> executor.execute(() -> run(task)));
    }

    @Override
    public Repeated every(Duration pause, Runnable task) {
        AtomicBoolean isCancelled = new AtomicBoolean();
        unlessClosed(() -> executor.scheduleWithFixedDelay(
                () -> {
                    if (isCancelled.get()) {
                        throw new CancellationException();
                    }
                    run(task);
                },
                pause.toNanos(),
                pause.toNanos(),
                TimeUnit.NANOSECONDS));
        return () -> isCancelled.set(true);
    }

    @Override
    public void after(Duration delay, Runnable task) {
        unlessClosed(() -> executor.schedule(() -> run(task), delay.toNanos(), TimeUnit.NANOSECONDS));
    }

    @Override
    public void pollAfter(Duration delay, Runnable poll) {
        after(delay, poll);
    }

    private static void unlessClosed(Runnable submission) {
        try {
            submission.run();
        } catch (RejectedExecutionException e) {
            LOG.debug("the loop is closed");
        }
    }

    /**
     * Runs a caller's task on the loop and completes the returned future there, even if the task throws.
     *
     * @throws RejectedExecutionException if {@link #QUEUE_LIMIT} tasks are queued
     */
    public <T> CompletableFuture<T> ask(Supplier<CompletionStage<T>> task) {
        if (queueLength() > QUEUE_LIMIT) {
            throw new RejectedExecutionException("event loop: " + QUEUE_LIMIT + " tasks wait");
        }
        CompletableFuture<T> answer = new CompletableFuture<>();
        execute(() -> {
            try {
                when(task.get(), (value, failure) -> {
                    if (failure != null) {
                        answer.completeExceptionally(failure);
                    } else {
                        answer.complete(value);
                    }
                });
            } catch (RuntimeException | Error e) {
                answer.completeExceptionally(e);
                throw e;
            }
        });
        return answer;
    }

    /** Returns the number of queued tasks, including pending timers. */
    public int queueLength() {
        return executor.getQueue().size();
    }

    /** Returns the time since a task last began. If the loop has a periodic task, this grows only while it is blocked. */
    public Duration sinceLastTurn() {
        return Duration.ofNanos(System.nanoTime() - lastTurnNanos);
    }

    /** Stops the loop and drops queued tasks. Waits up to two seconds for the running one. */
    @Override
    public void close() {
        executor.shutdownNow();
        try {
            if (!executor.awaitTermination(2, TimeUnit.SECONDS)) {
                LOG.warn("the event loop did not end within 2 s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run(Runnable task) {
        lastTurnNanos = System.nanoTime();
        try {
            task.run();
        } catch (RuntimeException | AssertionError e) {
            // The executor would swallow these silently and never run a periodic task again.
            LOG.error("a task of the event loop failed; the loop goes on", e);
        } catch (Error e) {
            // An error may strike anywhere and each time, so the process decides whether to go on.
            Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), e);
        }
    }
}
