package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.ProbeStatus;
import io.drover.model.problem.Doubt;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * What a coordinator has concluded about failing hosts and guests. It is never stored, so a new coordinator begins
 * every wait anew.
 *
 * @param suspicions what only a comparison of hosts shows, in the form of a probe's result
 * @param common the names of the probes that are critical on most hosts
 * @param beyondBudget the critical hosts that stay open, because {@code health.budget} others are closed
 * @param closedSince for each host that is closed for its health, since when
 * @param ailingSince for each guest that is silent or stalled on its owner, since when it has been so in the same way
 * @param lostSince for each share that a host does not reach, since when
 * @param cutOffSince for each VM whose owner has lost disks of it, since when another host reaches them
 * @param notRecovered the hosts that have not reached a share since all hosts lost it, or may have
 * @param doubtedSince for all that a host cannot find out, since when
 * @param busy the hosts whose guests use most of their processors, while another host is half idle
 * @param overloadedSince for each overloaded host, since when
 * @param improvedAt for each host that reports, when it last joined, recovered or gained something that VMs need
 * @param failingUnheardSince for each host that does not report, and tells the voters that it is critical, since when
 */
@RecordBuilder
public record HealthFindings(
        Map<NodeId, ProbeStatus> suspicions,
        Set<String> common,
        Set<NodeId> beyondBudget,
        Map<NodeId, Instant> closedSince,
        Map<VmId, Instant> ailingSince,
        Map<LostShare, Instant> lostSince,
        Map<VmId, Instant> cutOffSince,
        Set<LostShare> notRecovered,
        Map<HostDoubt, Instant> doubtedSince,
        Set<NodeId> busy,
        Map<NodeId, Instant> overloadedSince,
        Map<NodeId, Instant> improvedAt,
        Map<NodeId, Instant> failingUnheardSince)
        implements HealthFindingsBuilder.With {

    public static final HealthFindings NONE = new HealthFindings(
            Map.of(), Set.of(), Set.of(), Map.of(), Map.of(), Map.of(), Map.of(), Set.of(), Map.of(), Set.of(),
            Map.of(), Map.of(), Map.of());

    /** A host that has just started, or has had a few errors, needs no attention. */
    private static final Duration SHORT_DOUBT = Duration.ofSeconds(30);

    /** A doubt, and the host that has it. */
    public record HostDoubt(NodeId node, Doubt doubt) {}

    /** A share, and a host that does not reach it. */
    public record LostShare(NodeId node, String share) {}

    /** Keeps the order of the maps, because decisions follow it. */
    public HealthFindings {
        suspicions = Map.copyOf(suspicions);
        common = Set.copyOf(common);
        beyondBudget = Set.copyOf(beyondBudget);
        closedSince = inOrder(closedSince);
        ailingSince = inOrder(ailingSince);
        lostSince = inOrder(lostSince);
        cutOffSince = inOrder(cutOffSince);
        doubtedSince = inOrder(doubtedSince);
        notRecovered = Set.copyOf(notRecovered);
        busy = Set.copyOf(busy);
        overloadedSince = inOrder(overloadedSince);
        improvedAt = Map.copyOf(improvedAt);
        failingUnheardSince = inOrder(failingUnheardSince);
    }

    /** Returns whether a doubt is not likely to pass by itself. */
    public boolean lasts(HostDoubt doubt, Instant now) {
        return doubt.doubt().kind() == Doubt.Kind.ACCESS
                || !now.isBefore(doubtedSince.getOrDefault(doubt, now).plus(SHORT_DOUBT));
    }

    private static <K> Map<K, Instant> inOrder(Map<K, Instant> map) {
        return map.isEmpty() ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(map));
    }
}
