package io.drover.runtime.process;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A bounded thread pool for blocking hypervisor calls. At most {@link #QUEUE} calls wait, and further ones are
 * rejected. Thread-safe.
 */
public final class Workers implements Executor, AutoCloseable {
    /** The default number of concurrent calls. */
    public static final int THREADS = 16;

    /** Enough to pause or turn off all guests of a typical host at once. Any more have to queue. */
    public static final int URGENT_THREADS = 256;

    /** The maximum number of queued calls. */
    public static final int QUEUE = 4096;

    private static final long IDLE_SECONDS = 10;

    private static final Logger LOG = LoggerFactory.getLogger(Workers.class);

    private final ThreadPoolExecutor executor;
    private final Backlog backlog = new Backlog();

    /** Creates a pool of {@link #THREADS} threads. */
    public Workers(String name) {
        this(name, THREADS);
    }

    /** Creates a pool that starts a thread only if none is idle. All but one expire. */
    public Workers(String name, int threads) {
        executor = new ThreadPoolExecutor(
                1,
                threads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                backlog,
                Thread.ofPlatform().name(name + "-", 1).daemon().factory(),
                backlog::keep);
    }

    /** An executor grows only when its queue refuses a task, so this one refuses whatever no idle thread takes. */
    private static final class Backlog extends LinkedTransferQueue<Runnable> {
        private static final long serialVersionUID = 1;

        @Override
        public boolean offer(Runnable task) {
            return tryTransfer(task);
        }

        /** Queues a task for which the executor has no thread left. */
        synchronized void keep(Runnable task, ThreadPoolExecutor executor) {
            if (executor.isShutdown() || size() >= QUEUE) {
                throw new RejectedExecutionException(
                        executor.isShutdown() ? "the workers are closed" : QUEUE + " calls wait for a worker");
            }
            put(task);
        }
    }

    @Override
    public void execute(Runnable task) {
        executor.execute(task);
    }

    /** Runs a blocking call. The stage completes with its result or exception. */
    public <T> CompletionStage<T> call(Callable<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        try {
            executor.execute(() -> {
                try {
                    result.complete(task.call());
                } catch (Exception | Error e) {
                    result.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(e);
        }
        return result;
    }

    /** The same for a task without a result. */
    public CompletionStage<Void> run(Runnable task) {
        return call(() -> {
            task.run();
            return null;
        });
    }

    /** Interrupts running calls and waits up to two seconds for them. */
    @Override
    public void close() {
        executor.shutdownNow();
        try {
            if (!executor.awaitTermination(2, TimeUnit.SECONDS)) {
                LOG.warn("a call to the hypervisor did not end within 2 s; it is left behind");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
