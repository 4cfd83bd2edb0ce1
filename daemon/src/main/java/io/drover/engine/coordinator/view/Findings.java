package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * This coordinator's own observations, as opposed to stored records and node reports. Never stored or inherited: a new
 * coordinator starts with {@link #NONE}. Maintained by {@code EvidenceCollector}.
 *
 * @param self the node this coordinator runs on
 * @param fenceable the nodes that have a fencing device
 * @param powers the last report from each node's fencing device
 * @param poweredAt when each device was last asked and reported power, unless it has reported off since
 * @param powerAskedAt since when each device has owed an answer
 * @param orderedOff the nodes whose devices may still carry out an order to switch off, even if they have joined again
 * @param knownSince when this coordinator learned of each node's current incarnation
 * @param reportingSince when the first report of each node's current incarnation was seen; absent until then
 * @param sessionlessSince for each node that has no session now, when that was first seen
 * @param leaselessSince for each node that reports having no lease while another has one, when that was first seen
 * @param startingSince for each VM that is starting or due to start, when that was first seen
 * @param warmingUp the VMs that were seen to start, and have not run for their {@code readyAfter} yet
 * @param votersKnownSince when the current voter set was first seen to be known; empty while it is not
 * @param leaseKnownSince since when every node that is not gone has reported using the current lease terms; empty while
 *     some do not
 * @param cutOffAt the last time this coordinator's node had no lease and could not hear the voters; empty if never
 * @param rebootEndedAt when a host last returned from the reboot of a rolling update; empty if none has
 * @param votersOnDisk the newest voter set version each voter has reported having on disk; 0 if it reported none
 * @param revocations for each voter, the highest revoked incarnation of each node that it has reported having on disk,
 *     once its last promise to that node has expired
 * @param health what it has concluded about failing hosts and guests
 */
@RecordBuilder
public record Findings(
        Optional<NodeId> self,
        SortedSet<NodeId> fenceable,
        SortedMap<NodeId, FencingEvidence.Power> powers,
        SortedMap<NodeId, Instant> poweredAt,
        SortedMap<NodeId, Instant> powerAskedAt,
        Set<NodeId> orderedOff,
        SortedMap<NodeId, Instant> knownSince,
        SortedMap<NodeId, Instant> reportingSince,
        SortedMap<NodeId, Instant> sessionlessSince,
        SortedMap<NodeId, Instant> leaselessSince,
        SortedMap<VmId, Instant> startingSince,
        Set<VmId> warmingUp,
        Optional<Instant> votersKnownSince,
        Optional<Instant> leaseKnownSince,
        Optional<Instant> cutOffAt,
        Optional<Instant> rebootEndedAt,
        SortedMap<NodeId, Long> votersOnDisk,
        SortedMap<NodeId, SortedMap<NodeId, Long>> revocations,
        HealthFindings health) {

    /** The findings of a newly elected coordinator. */
    public static final Findings NONE = new Findings(
            Optional.empty(),
            new TreeSet<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            Set.of(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            Set.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            new TreeMap<>(),
            new TreeMap<>(),
            HealthFindings.NONE);

    public Findings {
        fenceable = Collections.unmodifiableSortedSet(new TreeSet<>(fenceable));
        powers = sorted(powers);
        poweredAt = sorted(poweredAt);
        powerAskedAt = sorted(powerAskedAt);
        orderedOff = Set.copyOf(orderedOff);
        knownSince = sorted(knownSince);
        reportingSince = sorted(reportingSince);
        sessionlessSince = sorted(sessionlessSince);
        leaselessSince = sorted(leaselessSince);
        startingSince = sorted(startingSince);
        warmingUp = Set.copyOf(warmingUp);
        votersOnDisk = sorted(votersOnDisk);
        SortedMap<NodeId, SortedMap<NodeId, Long>> copies = new TreeMap<>();
        revocations.forEach((voter, known) -> copies.put(voter, sorted(known)));
        revocations = Collections.unmodifiableSortedMap(copies);
    }

    /** Whether a voter has reported revoking a node's incarnation, and its earlier promises have expired. */
    public boolean isRevoked(NodeId voter, NodeId node, long incarnation) {
        Map<NodeId, Long> known = revocations.getOrDefault(voter, Collections.emptySortedMap());
        return known.getOrDefault(node, 0L) >= incarnation;
    }

    private static <K extends Comparable<K>, V> SortedMap<K, V> sorted(Map<K, V> map) {
        return map.isEmpty() ? Collections.emptySortedMap() : Collections.unmodifiableSortedMap(new TreeMap<>(map));
    }
}
