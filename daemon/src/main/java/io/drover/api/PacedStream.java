package io.drover.api;

import io.drover.model.Problem;
import io.drover.model.ProblemException;
import io.drover.model.ProblemKind;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A stream to a client that may be slow, or not read at all. Next to nothing is kept for it: whoever writes waits until it
 * is ready, or has it told the latest only. One that takes nothing for {@link #PATIENCE} is let go. Safe for any thread.
 */
final class PacedStream<T> {
    /** The command opens its streams anew more often than this: it is not let go while somebody pages through them. */
    static final Duration PATIENCE = Duration.ofMinutes(1);

    private final ServerCallStreamObserver<T> out;
    private final Duration patience;
    private Runnable onReady = () -> {};
    private Runnable onEnd = () -> {};

    /** What the client is told as soon as it is ready. */
    private @Nullable T latest;

    /** How often it was ready again. */
    private long taken;

    private boolean isWatched;
    private boolean isOver;

    /** To be made before the method of the service returns. */
    PacedStream(ServerCallStreamObserver<T> out, Duration patience) {
        this.out = out;
        this.patience = patience;
        out.setOnReadyHandler(this::ready);
        out.setOnCancelHandler(this::over);
    }

    /** Calls back when it is ready again, on a thread that may wait. Set before anything is sent. */
    void onReady(Runnable next) {
        onReady = next;
    }

    /** Calls back at least once when nothing can be sent any more. Set before anything is sent. */
    void onEnd(Runnable next) {
        onEnd = next;
    }

    /** Whether the client takes what it is sent. */
    synchronized boolean isReady() {
        return !isOver && out.isReady();
    }

    /** Sends one of many messages, all of which count: only to a client that is ready. */
    synchronized void send(T message) {
        if (!isOver) {
            out.onNext(message);
            watch();
        }
    }

    /** Sends a message that makes those before it needless: a client that is not ready is told the last one later. */
    synchronized void latest(T message) {
        if (isReady()) {
            send(message);
        } else {
            latest = message;
        }
    }

    /** Ends it after what is still to be told. */
    synchronized void end() {
        if (!isOver) {
            tellLatest();
            isOver = true;
            out.onCompleted();
        }
    }

    /** Ends it with a failure. */
    synchronized void fail(Throwable failure) {
        if (!isOver) {
            isOver = true;
            out.onError(ProblemTrailer.toStatus(failure));
        }
    }

    private void tellLatest() {
        T message = latest;
        latest = null;
        if (message != null) {
            send(message);
        }
    }

    private void ready() {
        synchronized (this) {
            taken++;
            tellLatest();
        }
        onReady.run();
    }

    private void over() {
        synchronized (this) {
            isOver = true;
            latest = null;
        }
        onEnd.run();
    }

    /** One look at a time is due while the client takes nothing. */
    private void watch() {
        if (isWatched || isOver || out.isReady()) {
            return;
        }
        isWatched = true;
        long before = taken;
        CompletableFuture.delayedExecutor(patience.toNanos(), TimeUnit.NANOSECONDS)
                .execute(() -> look(before));
    }

    private void look(long before) {
        synchronized (this) {
            isWatched = false;
            if (taken != before || out.isReady()) {
                watch();
                return;
            }
            fail(new ProblemException(Problem.of(
                    ProblemKind.REFUSED,
                    "the stream was closed",
                    "the client read nothing for " + patience.toSeconds() + " s",
                    "read it as it comes, or ask again")));
        }
        over();
    }
}
