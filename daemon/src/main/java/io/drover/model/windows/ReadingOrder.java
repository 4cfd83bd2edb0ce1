package io.drover.model.windows;

import io.drover.model.settings.IgnoredSignals;
import java.util.List;

/**
 * Tells an agent how to read the signals of its Windows failover cluster.
 *
 * @param occasion names the point at which a rolling update stands; empty while none runs. An agent reads again when it
 *     changes, and reports it with each reading. That shows, without comparing clocks, that a reading began after that point
 * @param inquiry changes when a request needs the roles' possible owners, which are otherwise read rarely. An agent then
 *     reads them again, and reports it with that reading. Empty until there is such a request
 * @param withoutAgent the Windows nodes that have no agent, and whose roles the other agents therefore report
 */
public record ReadingOrder(String occasion, IgnoredSignals ignored, String inquiry, List<String> withoutAgent) {
    public static final ReadingOrder NONE = new ReadingOrder("", IgnoredSignals.NONE, "", List.of());

    public ReadingOrder {
        withoutAgent = List.copyOf(withoutAgent);
    }
}
