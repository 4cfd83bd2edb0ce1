package io.drover.api;

import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A stream to a client that may be slow or stalled. Almost nothing is buffered: a writer either waits until the client
 * is ready or sends only the latest message. A client that reads nothing for {@link #STALL_TIMEOUT} is dropped. Thread-safe.
 */
final class PacedStream<T> {
    /** The CLI reopens its streams more often than this, so it is not dropped while a user pages through output. */
    static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

    private final ServerCallStreamObserver<T> out;
    private final Duration timeout;
    private Runnable onReady = () -> {};
    private Runnable onEnd = () -> {};

    /** The message to send as soon as the client is ready. */
    private @Nullable T latest;

    /** How many times the client has become ready again. */
    private long taken;

    private boolean isTimed;
    private boolean isOver;

    /** Must be called before the service method returns. */
    PacedStream(ServerCallStreamObserver<T> out, Duration timeout) {
        this.out = out;
        this.timeout = timeout;
        out.setOnReadyHandler(this::ready);
        out.setOnCancelHandler(this::over);
    }

    /** Sets the callback for when the client is ready again; it may block. Set it before sending. */
    void onReady(Runnable next) {
        onReady = next;
    }

    /** Sets a callback that runs at least once when no more can be sent. Set it before sending. */
    void onEnd(Runnable next) {
        onEnd = next;
    }

    /** Whether the client can accept a message. */
    synchronized boolean isReady() {
        return !isOver && out.isReady();
    }

    /** Sends a message that must not be skipped. Call only when the client is ready. */
    synchronized void send(T message) {
        if (!isOver) {
            out.onNext(message);
            timeStall();
        }
    }

    /** Sends a message that supersedes earlier ones. A client that is not ready gets the last one later. */
    synchronized void latest(T message) {
        if (isReady()) {
            send(message);
        } else {
            latest = message;
        }
    }

    /** Sends any pending message and ends the stream. */
    synchronized void end() {
        if (!isOver) {
            tellLatest();
            isOver = true;
            out.onCompleted();
        }
    }

    /** Ends the stream with a failure. */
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

    /** Keeps one stall check scheduled while the client is not reading. */
    private void timeStall() {
        if (isTimed || isOver || out.isReady()) {
            return;
        }
        isTimed = true;
        long before = taken;
        CompletableFuture.delayedExecutor(timeout.toNanos(), TimeUnit.NANOSECONDS)
                .execute(() -> poll(before));
    }

    private void poll(long before) {
        synchronized (this) {
            isTimed = false;
            if (taken != before || out.isReady()) {
                timeStall();
                return;
            }
            fail(new RequestException(RequestError.of(
                    ErrorKind.REFUSED,
                    "the stream was closed",
                    "the client read nothing for " + timeout.toSeconds() + " s",
                    "read it as it comes, or ask again")));
        }
        over();
    }
}
