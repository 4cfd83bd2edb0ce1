package io.drover.engine.history;

import io.drover.model.NodeId;
import io.drover.model.history.HostLog;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Decides when a coordinator fetches each host's {@link GuestLog}, and which part of it is new. Not thread-safe. */
final class GuestLogRequests {
    /** Lets the host's log catch up with its reports. */
    private static final Duration DELAY = Duration.ofSeconds(2);

    private static final Duration RETRY = Duration.ofSeconds(10);

    /** Limits the size of a shift after an election in a large cluster. */
    private static final int AT_ONCE_MAX = 4;

    private final Map<NodeId, Instant> dueAt = new TreeMap<>();
    private final Map<NodeId, HostLog> fetched = new HashMap<>();
    private Set<NodeId> members = Set.of();

    /** Notes that the host may have seen something that the coordinator has missed. */
    void missed(NodeId host, Instant now) {
        dueAt.putIfAbsent(host, now.plus(DELAY));
    }

    /** Notes that the host is out of contact, so that it is asked after its return. */
    void silent(NodeId host, Instant now) {
        dueAt.put(host, now.plus(DELAY));
    }

    /** Follows the cluster's nodes. One that joins may have been a member before. */
    void hostsAre(Set<NodeId> hosts, Instant now) {
        hosts.stream().filter(host -> !members.contains(host)).forEach(host -> missed(host, now));
        members = Set.copyOf(hosts);
        dueAt.keySet().retainAll(hosts);
        fetched.keySet().retainAll(hosts);
    }

    /** Returns the hosts to ask now. */
    List<NodeId> due(Instant now) {
        List<NodeId> due = dueAt.entrySet().stream()
                .filter(each -> !each.getValue().isAfter(now))
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .limit(AT_ONCE_MAX)
                .toList();
        due.forEach(dueAt::remove);
        return due;
    }

    void failed(NodeId host, Instant now) {
        dueAt.putIfAbsent(host, now.plus(RETRY));
    }

    /** Returns the entries that the host's previous answer did not have, by a clock that is ahead of the host's by so much. */
    HostLog answered(NodeId host, HostLog log, Duration offset) {
        HostLog known = Objects.requireNonNullElse(fetched.put(host, log), HostLog.EMPTY);
        return log.without(known).receivedFrom(host, offset);
    }
}
