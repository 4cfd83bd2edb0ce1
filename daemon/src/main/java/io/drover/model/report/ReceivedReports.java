package io.drover.model.report;

import java.util.Optional;
import java.util.TreeMap;

/** The receiver's side of {@link PartialReport}s, for one sender. Not thread-safe. */
public final class ReceivedReports {
    private final TreeMap<Long, NodeReport> recent = new TreeMap<>();

    /**
     * Returns the whole report; empty if its base is not known, in which case the sender has to send a whole one.
     *
     * @throws IllegalArgumentException if it does not fit its base
     */
    public Optional<NodeReport> complete(PartialReport partial) {
        NodeReport rest = partial.rest();
        if (!recent.isEmpty() && !isOfSameAgent(recent.lastEntry().getValue(), rest)) {
            recent.clear();
        }
        Optional<NodeReport> whole = partial.isWhole()
                ? Optional.of(rest)
                : Optional.ofNullable(recent.get(partial.base())).map(partial::completedBy);
        whole.ifPresent(report -> {
            recent.put(report.sequence(), report);
            recent.headMap(recent.lastKey() - SentReports.AHEAD_MAX).clear();
        });
        return whole;
    }

    private static boolean isOfSameAgent(NodeReport one, NodeReport other) {
        return one.incarnation() == other.incarnation() && one.node().equals(other.node());
    }
}
