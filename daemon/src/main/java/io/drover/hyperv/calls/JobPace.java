package io.drover.hyperv.calls;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/** Remembers how long the latest jobs of one kind took, so that the next is not polled before it is likely to end. Thread-safe. */
public final class JobPace {
    private static final int REMEMBERED = 4;

    /** Limits how late the end of an unusually short job is noticed. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(1);

    private final Deque<Duration> waits = new ArrayDeque<>();

    /** Returns how long to wait before the first poll of a job; zero until one has succeeded. */
    synchronized Duration firstWait() {
        return waits.stream().min(Comparator.naturalOrder()).orElse(Duration.ZERO);
    }

    /**
     * Notes a job that has succeeded.
     *
     * @param length as the host reports it. Without it, a wait that is too long would never shrink
     * @param polledAfter the job's age when the last poll was sent
     * @param roundTrip of that poll
     */
    synchronized void succeeded(Duration length, Duration polledAfter, Duration roundTrip) {
        Duration wait = Collections.min(List.of(length.minus(roundTrip.dividedBy(2)), polledAfter, WAIT_MAX));
        waits.addLast(wait.isNegative() ? Duration.ZERO : wait);
        if (waits.size() > REMEMBERED) {
            waits.removeFirst();
        }
    }
}
