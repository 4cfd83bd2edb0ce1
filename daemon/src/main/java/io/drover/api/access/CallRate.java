package io.drover.api.access;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Limits the rate of each caller by the generic cell rate algorithm. A refused call does not count. Thread-safe. */
public final class CallRate {
    /** Beyond this, the caller that has been quiet longest is forgotten. */
    private static final int CALLERS_MAX = 10_000;

    private final long intervalNanos;
    private final long burstNanos;
    private final LongSupplier nanoTime;

    /** When each caller has its whole burst again. */
    private final Map<String, Long> restedAt = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * Starts with a whole burst for everybody.
     *
     * @param burst the calls that may be made at once after a pause; at least 1
     * @param nanoTime a monotonic clock
     */
    public CallRate(int perSecond, int burst, LongSupplier nanoTime) {
        this(Duration.ofSeconds(1).dividedBy(perSecond), burst, nanoTime);
    }

    /** Takes the time between two calls in place of their number in a second. */
    public CallRate(Duration interval, int burst, LongSupplier nanoTime) {
        this.intervalNanos = interval.toNanos();
        this.burstNanos = (burst - 1) * intervalNanos;
        this.nanoTime = nanoTime;
    }

    /** Returns how long a call must wait for its turn, or empty if that would exceed {@code timeout}. */
    public synchronized Optional<Duration> reserve(String caller, Duration timeout) {
        long now = nanoTime.getAsLong();
        long debt = Math.max(0, restedAt.getOrDefault(caller, now) - now);
        long wait = Math.max(0, debt - burstNanos);
        if (wait > timeout.toNanos()) {
            return Optional.empty();
        }
        restedAt.put(caller, now + debt + intervalNanos);
        if (restedAt.size() > CALLERS_MAX) {
            restedAt.remove(restedAt.keySet().iterator().next());
        }
        return Optional.of(Duration.ofNanos(wait));
    }
}
