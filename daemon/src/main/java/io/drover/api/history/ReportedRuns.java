package io.drover.api.history;

import com.google.protobuf.Timestamp;
import io.drover.model.TimeOrder;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.GuestRun;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The runs of one VM. Each coordinator fetches the hosts' whole logs, and converts their times with the clocks' offset of
 * that day. The first copy of a run counts, so that a later one does not move the ends of an outage. Not thread-safe.
 */
final class ReportedRuns {
    private final Map<String, NavigableMap<Instant, GuestRun>> byHost = new TreeMap<>();

    /** Takes the runs in the order in which they were stored. */
    void add(GuestRun fact, Instant since, Instant until) {
        NavigableMap<Instant, GuestRun> runs = byHost.computeIfAbsent(fact.getHost(), host -> new TreeMap<>());
        Optional<GuestRun> first =
                runs.subMap(since.minus(UnseenTime.TOLERANCE), since.plus(UnseenTime.TOLERANCE)).values().stream()
                        .filter(known ->
                                !middle(known).isBefore(since) && !middle(known).isAfter(until))
                        .findFirst();
        if (first.filter(known -> !known.getEnd().isEmpty()).isEmpty()) {
            Timestamp start = first.map(GuestRun::getSince).orElse(Times.toProto(since));
            Instant end = first.map(known -> TimeOrder.later(until, Times.fromProto(known.getUntil())))
                    .orElse(until);
            runs.put(
                    Times.fromProto(start),
                    fact.toBuilder()
                            .setSince(start)
                            .setUntil(Times.toProto(end))
                            .build());
        }
    }

    private static Instant middle(GuestRun run) {
        Instant since = Times.fromProto(run.getSince());
        return since.plus(
                Duration.between(since, Times.fromProto(run.getUntil())).dividedBy(2));
    }

    List<GuestRun> all() {
        return byHost.values().stream().flatMap(runs -> runs.values().stream()).toList();
    }
}
