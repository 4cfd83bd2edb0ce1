package io.drover.api.history;

import com.google.protobuf.Timestamp;
import io.drover.model.TimeOrder;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.GuestRun;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The runs of one VM. Each coordinator fetches the hosts' whole logs, and converts their times with the clocks' offset of
 * that day. The first copy of a run counts, so that a later one does not move the ends of an outage. Not thread-safe.
 */
final class ReportedRuns {
    private final Map<String, NavigableMap<Instant, GuestRun>> byHost = new TreeMap<>();
    private final Set<Instant> seenUnfinished = new HashSet<>();

    /** Takes the runs in the order in which they were stored. */
    void add(GuestRun fact, Instant since, Instant until) {
        NavigableMap<Instant, GuestRun> runs = byHost.computeIfAbsent(fact.getHost(), host -> new TreeMap<>());
        Optional<GuestRun> first =
                runs.subMap(since.minus(UnseenTime.TOLERANCE), since.plus(UnseenTime.TOLERANCE)).values().stream()
                        .filter(known -> isSameRun(known, since, until))
                        .findFirst();
        if (first.filter(known -> !known.getEnd().isEmpty()).isEmpty()) {
            Timestamp start = first.map(GuestRun::getSince).orElse(Times.toProto(since));
            Instant end = first.map(known -> extended(Times.fromProto(known.getUntil()), until, fact))
                    .orElse(until);
            if (fact.getEnd().isEmpty()) {
                seenUnfinished.add(Times.fromProto(start));
            }
            runs.put(
                    Times.fromProto(start),
                    fact.toBuilder()
                            .setSince(start)
                            .setUntil(Times.toProto(end))
                            .build());
        }
    }

    /** An outage may have been told from the end of the earlier copy, and a last poll or two do not move it. */
    private static Instant extended(Instant known, Instant until, GuestRun later) {
        boolean isLastPoll = !later.getEnd().isEmpty() && until.isBefore(known.plus(VmTimeline.UNREPORTED));
        return isLastPoll ? known : TimeOrder.later(until, known);
    }

    /** Either copy may be the shorter. Two runs of one guest overlap at most at their ends, by the clocks' drift. */
    private static boolean isSameRun(GuestRun known, Instant since, Instant until) {
        Instant knownSince = Times.fromProto(known.getSince());
        Instant knownUntil = Times.fromProto(known.getUntil());
        return hasMiddleIn(knownSince, knownUntil, since, until) || hasMiddleIn(since, until, knownSince, knownUntil);
    }

    private static boolean hasMiddleIn(Instant since, Instant until, Instant from, Instant to) {
        Instant middle = since.plus(Duration.between(since, until).dividedBy(2));
        return !middle.isBefore(from) && !middle.isAfter(to);
    }

    /** Returns whether one of {@link #all} was first fetched before its end, when it might have lasted for any time. */
    boolean wasSeenUnfinished(GuestRun run) {
        return seenUnfinished.contains(Times.fromProto(run.getSince()));
    }

    List<GuestRun> all() {
        return byHost.values().stream().flatMap(runs -> runs.values().stream()).toList();
    }
}
