package io.drover.engine.history;

import io.drover.model.TimeOrder;
import io.drover.model.history.GuestRun;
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
        NavigableMap<Instant, GuestRun> runs = byHost.computeIfAbsent(fact.host(), host -> new TreeMap<>());
        Optional<GuestRun> first =
                runs.subMap(since.minus(UnseenTime.TOLERANCE), since.plus(UnseenTime.TOLERANCE)).values().stream()
                        .filter(known -> isSameRun(known, since, until))
                        .findFirst();
        if (first.filter(known -> known.end().isPresent()).isEmpty()) {
            Instant start = first.map(GuestRun::since).orElse(since);
            Instant end =
                    first.map(known -> extended(known.until(), until, fact)).orElse(until);
            if (fact.end().isEmpty()) {
                seenUnfinished.add(start);
            }
            runs.put(start, fact.withSince(start).withUntil(end));
        }
    }

    /** An outage may have been told from the end of the earlier copy, and a last poll or two do not move it. */
    private static Instant extended(Instant known, Instant until, GuestRun later) {
        boolean isLastPoll = later.end().isPresent() && until.isBefore(known.plus(VmTimeline.UNREPORTED));
        return isLastPoll ? known : TimeOrder.later(until, known);
    }

    /** Either copy may be the shorter. Two runs of one guest overlap at most at their ends, by the clocks' drift. */
    private static boolean isSameRun(GuestRun known, Instant since, Instant until) {
        return hasMiddleIn(known.since(), known.until(), since, until)
                || hasMiddleIn(since, until, known.since(), known.until());
    }

    private static boolean hasMiddleIn(Instant since, Instant until, Instant from, Instant to) {
        Instant middle = since.plus(Duration.between(since, until).dividedBy(2));
        return !middle.isBefore(from) && !middle.isAfter(to);
    }

    /** Returns whether one of {@link #all} was first fetched before its end, when it might have lasted for any time. */
    boolean wasSeenUnfinished(GuestRun run) {
        return seenUnfinished.contains(run.since());
    }

    List<GuestRun> all() {
        return byHost.values().stream().flatMap(runs -> runs.values().stream()).toList();
    }
}
