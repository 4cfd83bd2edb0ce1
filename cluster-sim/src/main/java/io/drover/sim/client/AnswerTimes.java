package io.drover.sim.client;

import java.time.Duration;
import java.util.Arrays;

/** When answers arrived, in nanoseconds of one clock. Forgets the older half when it is full. Not thread-safe. */
final class AnswerTimes {
    private final int limit;
    private long[] times = new long[2];
    private int count;
    private boolean hasForgotten;

    AnswerTimes(int limit) {
        this.limit = limit;
    }

    void add(long nanos) {
        if (count == limit) {
            count = limit / 2;
            System.arraycopy(times, limit - count, times, 0, count);
            hasForgotten = true;
        } else if (count == times.length) {
            times = Arrays.copyOf(times, Math.min(limit, 2 * count));
        }
        times[count++] = nanos;
    }

    boolean hasAnyAfter(long nanos) {
        return count > 0 && times[count - 1] - nanos > 0;
    }

    /** Returns the times within a period, both ends included. */
    long[] between(long from, long to) {
        requireRemembered(from);
        return Arrays.stream(times, 0, count)
                .filter(time -> time - from >= 0 && to - time >= 0)
                .toArray();
    }

    /** Returns the whole length of the longest silence that overlaps a period. The last one lasts until now. */
    Duration longestSilence(long from, long to, long now) {
        requireRemembered(from);
        long longest = 0;
        long end = now;
        for (int i = count - 1; i >= -1 && end - from > 0; i--) {
            // Nothing was expected before the period, if no answer came before it.
            long begin = i >= 0 ? times[i] : from;
            if (to - begin > 0) {
                longest = Math.max(longest, end - begin);
            }
            end = begin;
        }
        return Duration.ofNanos(longest);
    }

    private void requireRemembered(long from) {
        if (hasForgotten && from - times[0] < 0) {
            throw new IllegalArgumentException("the period begins before the last " + count + " answers");
        }
    }
}
