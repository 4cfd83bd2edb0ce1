package io.drover.hyperv.files;

import io.drover.hyperv.files.ShareException.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A file operation on a thread of its own, so that the caller can stop waiting for it. One that hangs keeps its thread
 * until the system disconnects the share.
 */
final class ShareCall<T> {
    private static final Executor THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("drover-shares").daemon().factory());

    private final SharePath path;
    private final FutureTask<T> task;
    private final CountDownLatch ended = new CountDownLatch(1);

    private ShareCall(SharePath path, Callable<T> operation) {
        this.path = path;
        this.task = new FutureTask<>(operation);
    }

    static <T> ShareCall<T> start(SharePath path, Callable<T> operation) {
        ShareCall<T> call = new ShareCall<>(path, operation);
        THREADS.execute(() -> {
            call.task.run();
            call.ended.countDown();
        });
        return call;
    }

    /** Starts another operation when this one has succeeded or failed. */
    <U> ShareCall<U> followedBy(Callable<U> operation) {
        return start(path, () -> {
            ended.await();
            return operation.call();
        });
    }

    boolean endsWithin(Duration time) throws ShareException {
        try {
            return ended.await(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    T result(Duration limit) throws IOException {
        try {
            return task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            ShareException failure = path.failure(Kind.UNKNOWN, String.valueOf(e.getCause()));
            failure.initCause(e.getCause());
            throw failure;
        } catch (TimeoutException e) {
            throw path.failure(Kind.SLOW, "the share has not answered for " + limit.toSeconds() + " s");
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private ShareException interrupted() {
        Thread.currentThread().interrupt();
        return path.failure(Kind.UNKNOWN, "the wait for the share was interrupted");
    }
}
