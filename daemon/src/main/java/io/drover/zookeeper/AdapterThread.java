package io.drover.zookeeper;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The single thread that changes the adapter's state and calls its listeners. After it is closed, tasks are dropped;
 * anything waiting for them has already been failed.
 */
final class AdapterThread implements Executor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AdapterThread.class);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(10);

    private final ScheduledThreadPoolExecutor executor;
    private volatile @Nullable Thread thread;

    AdapterThread(String name) {
        executor = new ScheduledThreadPoolExecutor(1, task -> {
            Thread made = new Thread(task, name);
            made.setDaemon(true);
            thread = made;
            return made;
        });
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        executor.setRejectedExecutionHandler(
                (task, pool) -> LOG.debug("task dropped: the connection to ZooKeeper has been closed"));
    }

    @Override
    public void execute(Runnable task) {
        executor.execute(guarded(task));
    }

    /** Runs a task after a delay, unless the returned future is cancelled. */
    Future<?> schedule(Duration delay, Runnable task) {
        return executor.schedule(guarded(task), delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Runs a task after a delay. The task must check whether it is still needed. */
    void later(Duration delay, Runnable task) {
        var _ = schedule(delay, task);
    }

    /** Starts an asynchronous task on this thread. The result fails if the thread is closed. */
    <T> CompletableFuture<T> submit(Supplier<? extends CompletionStage<T>> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        if (isClosed()) {
            result.completeExceptionally(AsyncClient.closed());
            return result;
        }
        execute(() -> {
            try {
                follow(task.get(), result);
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    /** Runs a task on this thread and waits. Runs it inline if already on the thread; skips it if closed. */
    void runAndWait(Runnable task) {
        if (isCurrent()) {
            task.run();
            return;
        }
        if (isClosed()) {
            return;
        }
        FutureTask<?> future = new FutureTask<>(task, null);
        execute(future);
        try {
            future.get(CLOSE_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            throw new RejectedExecutionException("adapter thread: a task did not end as it should", e);
        }
    }

    boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    private boolean isClosed() {
        return executor.isShutdown();
    }

    @Override
    public void close() {
        executor.shutdown();
    }

    /** Completes {@code follower} with the result of {@code stage}. */
    static <T> void follow(CompletionStage<T> stage, CompletableFuture<T> follower) {
        var _ = stage.whenComplete((value, error) -> {
            if (error != null) {
                follower.completeExceptionally(cause(error));
            } else {
                follower.complete(value);
            }
        });
    }

    /** Unwraps the exception that a stage failed with. */
    static Throwable cause(Throwable error) {
        return error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    }

    /** Calls a listener and keeps its exceptions from reaching the caller. */
    static void call(Runnable listener) {
        try {
            listener.run();
        } catch (RuntimeException e) {
            LOG.error("a listener of the coordination adapter failed", e);
        }
    }

    private static Runnable guarded(Runnable task) {
        return () -> call(task);
    }
}
