package io.drover.fencing;

import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * A device and its level. Requests run one at a time, because controllers are slow and allow few sessions. Each
 * request's timeout includes its time in the queue. The device's thread exists only while there is work, and a hung one
 * blocks no other device.
 */
final class PlacedDevice implements AutoCloseable {
    private static final int WAITING_MAX = 16;
    private static final long IDLE_SECONDS = 5;

    /** A device that honors its deadline answers within this margin. Otherwise the request is abandoned. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private static final String CLOSED = "it is no longer used";

    private final FencingDevice device;
    private final int level;
    private final Duration timeout;
    private final ThreadPoolExecutor line;

    PlacedDevice(FencingDevice device, int level, Duration timeout) {
        this.device = device;
        this.level = level;
        this.timeout = timeout;
        line = new ThreadPoolExecutor(
                1,
                1,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING_MAX),
                Thread.ofPlatform().name("fencing " + device.name()).daemon().factory());
        line.allowCoreThreadTimeOut(true);
    }

    int level() {
        return level;
    }

    String name() {
        return device.name();
    }

    /** Returns the longest a request can take. */
    Duration longest() {
        return timeout.plus(GRACE);
    }

    /** Reads the power state. The future never fails. */
    CompletableFuture<PowerReading> read() {
        return inTurn(device::read)
                .thenApply(reading -> new PowerReading(reading.power(), name() + ": " + reading.words()))
                .exceptionally(failure -> PowerReading.unknown(words(failure)));
    }

    /** Sends a command. The future never fails; it holds an error message if the device did not confirm. */
    CompletableFuture<Optional<String>> order(Order order) {
        return inTurn(deadline -> {
                    switch (order) {
                        case OFF -> device.requestOff(deadline);
                        case ON -> device.requestOn(deadline);
                    }
                    return Optional.<String>empty();
                })
                .exceptionally(failure -> Optional.of(words(failure)));
    }

    /** A power command. */
    enum Order {
        /** Hard off. */
        OFF,
        /** On. */
        ON
    }

    private <T> CompletableFuture<T> inTurn(Function<Deadline, T> request) {
        Deadline deadline = MonotonicClock.SYSTEM.in(timeout);
        try {
            return CompletableFuture.supplyAsync(
                            () -> {
                                if (line.isShutdown()) {
                                    throw new FencingException(CLOSED);
                                }
                                if (deadline.isOver()) {
                                    throw new FencingException("it is still busy with an earlier request");
                                }
                                return request.apply(deadline);
                            },
                            line)
                    .orTimeout(longest().toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            String why = line.isShutdown()
                    ? CLOSED
                    : "too many requests wait for it (expected: at most " + WAITING_MAX + ")";
            return CompletableFuture.failedFuture(new FencingException(why, e));
        }
    }

    private String words(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof TimeoutException) {
            return name() + ": no answer within " + timeout.toMillis() + " ms";
        }
        return cause instanceof FencingException ? name() + ": " + cause.getMessage() : name() + ": " + cause;
    }

    @Override
    public void close() {
        // Run the queued requests so that they fail at once, because callers are waiting for them.
        List<Runnable> waiting = line.shutdownNow();
        device.close();
        waiting.forEach(Runnable::run);
    }
}
