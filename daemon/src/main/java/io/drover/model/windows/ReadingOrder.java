package io.drover.model.windows;

import io.drover.model.settings.IgnoredSignals;

/**
 * Tells an agent how to read the signals of its Windows failover cluster.
 *
 * @param occasion names the point at which a rolling update stands; empty while none runs. An agent reads again when it
 *     changes, and reports it with each reading. That shows, without comparing clocks, that a reading began after that point
 */
public record ReadingOrder(String occasion, IgnoredSignals ignored) {
    public static final ReadingOrder NONE = new ReadingOrder("", IgnoredSignals.NONE);
}
