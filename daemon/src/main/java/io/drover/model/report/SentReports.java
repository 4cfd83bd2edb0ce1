package io.drover.model.report;

import java.util.Optional;
import java.util.TreeMap;

/**
 * The sender's side of {@link PartialReport}s, for one receiver. A report is based only on one that the receiver has
 * acknowledged, so any report and any answer may be lost, repeated or overtaken. Not thread-safe.
 */
public final class SentReports {
    /** How far a report may be ahead of its base. After a longer time without an answer, reports are whole. */
    static final int AHEAD_MAX = 8;

    private final TreeMap<Long, NodeReport> recent = new TreeMap<>();
    private long acknowledged;

    /** Returns what is to be sent for a report. */
    public PartialReport next(NodeReport report) {
        if (!recent.isEmpty() && recent.lastEntry().getValue().incarnation() != report.incarnation()) {
            forget();
        }
        recent.put(report.sequence(), report);
        recent.headMap(report.sequence() - AHEAD_MAX).clear();
        return Optional.ofNullable(recent.get(acknowledged))
                .map(base -> PartialReport.between(base, report))
                .orElseGet(() -> PartialReport.whole(report));
    }

    /** Notes that the receiver has a report, and takes partial ones. */
    public void acknowledged(long incarnation, long sequence) {
        NodeReport sent = recent.get(sequence);
        if (sent != null && sent.incarnation() == incarnation) {
            acknowledged = Math.max(acknowledged, sequence);
        }
    }

    /** Makes reports whole until a later one is acknowledged, because the receiver may have lost the earlier ones. */
    public void forget() {
        recent.clear();
        acknowledged = 0;
    }
}
