package io.drover.sim.hyperv.wire;

import java.time.Duration;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the requests to one host, and delays and queues them in real time. Thread-safe. */
public final class CallMeter {
    private static final Duration LENGTH_MAX = Duration.ofMinutes(10);

    private final AtomicLong count = new AtomicLong();
    private final long createdNanos = System.nanoTime();

    /**
     * When each place in use becomes free, in nanoseconds since creation. Turns are booked ahead, so that threads which wake
     * late on a busy machine do not slow the host down further.
     */
    private final PriorityQueue<Long> freeAt = new PriorityQueue<>();

    private volatile Duration delay = Duration.ZERO;
    private CallQueue queue = CallQueue.NONE;

    /** Starts without a delay or a queue. */
    public CallMeter() {}

    public void setDelay(Duration length) {
        checkLength("delay", length);
        delay = length;
    }

    /** Calls that are already waiting keep their turns. */
    public synchronized void setQueue(CallQueue changed) {
        queue = changed;
        freeAt.clear();
    }

    static void checkLength(String what, Duration length) {
        if (length.isNegative() || length.compareTo(LENGTH_MAX) > 0) {
            throw new IllegalArgumentException(
                    what + ": " + length.toMillis() + " ms (expected: 0 to " + LENGTH_MAX.toMillis() + ")");
        }
    }

    public long count() {
        return count.get();
    }

    /** Counts a request and waits until it is served. Returns false if the host has stopped listening meanwhile. */
    boolean admit() {
        count.incrementAndGet();
        try {
            TimeUnit.NANOSECONDS.sleep(delay.toNanos());
            TimeUnit.NANOSECONDS.sleep(bookTurn());
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the nanoseconds until the turn ends. */
    private synchronized long bookTurn() {
        long now = System.nanoTime() - createdNanos;
        long begins = freeAt.size() < queue.callsAtOnce() ? now : Math.max(now, freeAt.remove());
        long ends = begins + queue.callTime().toNanos();
        freeAt.add(ends);
        return ends - now;
    }
}
