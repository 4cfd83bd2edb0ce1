package io.drover.api;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.RecordedFailover;
import io.drover.model.problem.ReplicaOutcome;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.FailoverSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Sums up the failovers of the last day. It reads only the history, so what becomes of a VM later changes nothing. Pure. */
final class FailoverSummaries {
    private static final Duration SHOWN_FOR = Duration.ofDays(1);

    private static final int SHOWN_MAX = 10;

    /** A VM that fails over to its replica was first taken from its host, in the same outage. */
    private record OutageId(VmId vm, NodeId host, Instant since) {}

    private FailoverSummaries() {}

    /** Returns one for each loss of a host, and one for its VMs that have failed over to replicas; newest first. */
    static List<FailoverSummary> of(List<RecordedFailover> history, Instant now) {
        Map<OutageId, RecordedFailover> byOutage = new LinkedHashMap<>();
        history.stream()
                .sorted(Comparator.comparing(RecordedFailover::since).thenComparing(RecordedFailover::decidedAt))
                .forEach(each -> byOutage.put(new OutageId(each.vm(), each.host(), each.since()), each));
        return grouped(byOutage.values()).stream()
                .filter(group -> group.stream()
                        .anyMatch(each -> isCovered(each) && each.decidedAt().isAfter(now.minus(SHOWN_FOR))))
                .map(FailoverSummaries::summary)
                .filter(summary -> summary.getVms() > 0)
                .limit(SHOWN_MAX)
                .toList();
    }

    /** Takes the oldest first, and returns the newest first. */
    private static Deque<List<RecordedFailover>> grouped(Collection<RecordedFailover> failovers) {
        Deque<List<RecordedFailover>> groups = new ArrayDeque<>();
        for (RecordedFailover failover : failovers) {
            groups.stream()
                    .filter(group -> group.getFirst().isJoinedBy(failover))
                    .findFirst()
                    .ifPresentOrElse(
                            group -> group.add(failover), () -> groups.addFirst(new ArrayList<>(List.of(failover))));
        }
        return groups;
    }

    private static boolean isCovered(RecordedFailover failover) {
        return failover.wasHighlyAvailable() || failover.isToReplica();
    }

    /** A VM that somebody stopped or removed while it was down is neither down nor back. */
    private static int count(List<RecordedFailover> group, Predicate<RecordedFailover> isWanted) {
        return Math.toIntExact(group.stream()
                .filter(each -> !each.isOver() || each.backOn().isPresent())
                .filter(isWanted)
                .count());
    }

    private static FailoverSummary summary(List<RecordedFailover> group) {
        RecordedFailover first = group.get(0);
        FailoverSummary.Builder summary = FailoverSummary.newBuilder()
                .setNode(first.host().value())
                .setAt(Times.toProto(first.since()))
                .setVms(count(group, FailoverSummaries::isCovered))
                .setDown(count(group, each -> isCovered(each) && !each.isOver()))
                .setOtherVms(count(group, each -> !isCovered(each)))
                .setOthersDown(count(group, each -> !isCovered(each) && !each.isOver()))
                .setToReplicas(first.isToReplica());
        List<ReplicaOutcome.Loss> losses =
                group.stream().flatMap(each -> each.replicaLoss().stream()).toList();
        losses.stream()
                .min(ReplicaOutcome.EARLIEST_FIRST)
                .flatMap(ReplicaOutcome.Loss::safeUntil)
                .ifPresent(time -> summary.setSafeUntil(Times.toProto(time)));
        losses.forEach(loss ->
                loss.unreplicatedDisks().forEach(disk -> summary.addUnreplicatedDisks(loss.vm() + ": " + disk)));
        return summary.build();
    }
}
