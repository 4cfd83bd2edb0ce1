package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.ProbeStatus;
import io.drover.model.VmId;
import io.soabase.recordbuilder.core.RecordBuilder;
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
 * @param ailingSince for each guest that is silent or stalled on its owner, since when
 * @param lostSince for each share that a host does not reach, since when another host reaches it; now if none does
 * @param busy the hosts whose guests use most of their processors, while another host is half idle
 * @param overloadedSince for each overloaded host, since when
 */
@RecordBuilder
public record HealthFindings(
        Map<NodeId, ProbeStatus> suspicions,
        Set<String> common,
        Set<NodeId> beyondBudget,
        Map<NodeId, Instant> closedSince,
        Map<VmId, Instant> ailingSince,
        Map<LostShare, Instant> lostSince,
        Set<NodeId> busy,
        Map<NodeId, Instant> overloadedSince)
        implements HealthFindingsBuilder.With {

    public static final HealthFindings NONE =
            new HealthFindings(Map.of(), Set.of(), Set.of(), Map.of(), Map.of(), Map.of(), Set.of(), Map.of());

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
        busy = Set.copyOf(busy);
        overloadedSince = inOrder(overloadedSince);
    }

    private static <K> Map<K, Instant> inOrder(Map<K, Instant> map) {
        return map.isEmpty() ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(map));
    }
}
