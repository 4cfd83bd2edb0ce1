package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.health.HealthTracker;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.FencingEvidence;
import io.drover.engine.coordinator.view.Findings;
import io.drover.engine.coordinator.view.HealthFindings;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.engine.coordinator.view.StartSlots;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.engine.lease.Drift;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.LeaseState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.PowerState;
import io.drover.model.node.VoterSet;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Collects evidence during one coordinator's term and decides what counts towards a proof. The shell passes it every
 * view ({@link #seen}), performs the duties derived from the returned view ({@link FencingDuties}) and reports the
 * responses. Each term starts with a new collector.
 *
 * <p>A response counts towards fencing only if its request was sent after this coordinator saw the {@code FENCING}
 * record for that same incarnation, and while the same voter set was stored. All times come from the coordinator's
 * monotonic clock. Not thread-safe.
 *
 * <p>Modelled by {@code io.drover.sim.model.CoordinatorRules}; docs/design/model.md explains what breaks
 * without each rule.
 */
public final class EvidenceCollector {
    /** The power-off command is resent if the device still reports on after this long. */
    static final Duration OFF_TIMEOUT = Duration.ofSeconds(15);

    /** How long findings are kept without news. Loads and the times of shares are judged this often. */
    private static final Duration KEPT = Duration.ofSeconds(1);

    private final NodeId self;
    private final TreeSet<NodeId> fenceable;
    private final TreeMap<NodeId, FencingEvidence> fencingEvidence = new TreeMap<>();
    private final TreeMap<NodeId, FencingEvidence.Power> powers = new TreeMap<>();
    private final TreeMap<NodeId, Instant> poweredAt = new TreeMap<>();
    private final TreeMap<NodeId, Instant> powerAskedAt = new TreeMap<>();

    /** Until when each order to switch off may be carried out. Unlike the fencing, an order outlasts a new join. */
    private final TreeMap<NodeId, Instant> ordersEnd = new TreeMap<>();

    private final TreeMap<NodeId, Known> known = new TreeMap<>();
    private final TreeMap<NodeId, Instant> reportingSince = new TreeMap<>();
    private final TreeMap<NodeId, Instant> sessionlessSince = new TreeMap<>();
    private final TreeMap<NodeId, Instant> leaselessSince = new TreeMap<>();
    private Map<VmId, Starting> starting = Map.of();
    private final Map<VmId, Instant> readyAt = new HashMap<>();
    private final TreeMap<NodeId, Long> votersOnDisk = new TreeMap<>();
    private final TreeMap<NodeId, TreeMap<NodeId, Revocation>> revocations = new TreeMap<>();

    private final HealthTracker health = new HealthTracker();

    private VoterSet voters = VoterSet.NONE;
    private Optional<Instant> votersKnownSince = Optional.empty();
    private Optional<Instant> leaseKnownSince = Optional.empty();
    private Optional<Instant> cutOffAt = Optional.empty();
    private Optional<Instant> rebootEndedAt = Optional.empty();
    private boolean wasBackFromReboot;
    private Drift drift = new Drift(0);

    /** The latest findings; null once a response has outdated them. */
    private @Nullable Kept kept;

    /** A view with its findings, and when time alone may change them. */
    private record Kept(ClusterView view, Instant until) {
        boolean holdsFor(ClusterView next) {
            return !next.now().isBefore(view.now()) && next.now().isBefore(until) && next.saysTheSameAs(view);
        }
    }

    /** An incarnation that a voter has revoked, and when the voter's last promise to it expires. */
    private record Revocation(long incarnation, Instant from) {
        /** Merges two responses. Each bounds the same promise; one for a later incarnation bounds all earlier. */
        Revocation and(Revocation other) {
            if (incarnation != other.incarnation) {
                return incarnation > other.incarnation ? this : other;
            }
            return from.isBefore(other.from) ? this : other;
        }
    }

    /** A node's incarnation and when it was first seen. */
    private record Known(long incarnation, Instant since) {}

    /** The generation in which a VM is starting, and when the start was first seen. */
    private record Starting(long generation, Instant since) {}

    /**
     * Creates a collector for a newly elected coordinator.
     *
     * @param self the coordinator's node
     * @param fenceable nodes that have a fencing device
     */
    public EvidenceCollector(NodeId self, Collection<NodeId> fenceable) {
        this.self = self;
        this.fenceable = new TreeSet<>(fenceable);
    }

    /**
     * Processes the stored state. Starts collecting evidence for incarnations being fenced, and discards it if the
     * incarnation, fencing state or voter set has changed.
     *
     * @param view a view without findings
     * @return the same view with all findings added
     */
    public ClusterView seen(ClusterView view) {
        if (SignsOfLife.isCutOff(self, view)) {
            wasCutOff(view.now());
        }
        if (kept != null && kept.holdsFor(view)) {
            return view.with()
                    .fencingEvidence(kept.view.fencingEvidence())
                    .findings(kept.view.findings())
                    .build();
        }
        ClusterView found = examine(view);
        kept = new Kept(found, nextChange(found));
        return found;
    }

    private Instant nextChange(ClusterView view) {
        HealthFindings found = view.findings().health();
        if (!found.suspicions().isEmpty()) {
            return view.now();
        }
        List<Instant> deadlines = new ArrayList<>(readyAt.values());
        revocations.values().forEach(of -> of.values().forEach(revocation -> deadlines.add(revocation.from)));
        deadlines.addAll(ordersEnd.values());
        deadlines.removeIf(at -> !at.isAfter(view.now()));
        deadlines.add(view.now().plus(KEPT));
        return Collections.min(deadlines);
    }

    private ClusterView examine(ClusterView view) {
        drift = new Drift(view.settings().longestLease().driftPpm());
        seen(view.voters(), view.now());
        leaseKnownSince =
                LeaseChanges.isKnown(view) ? leaseKnownSince.or(() -> Optional.of(view.now())) : Optional.empty();
        known.keySet().retainAll(view.nodes().keySet());
        fencingEvidence.keySet().retainAll(view.nodes().keySet());
        reportingSince.keySet().retainAll(view.nodes().keySet());
        sessionlessSince.keySet().retainAll(view.nodes().keySet());
        view.nodes().values().forEach(node -> seen(node, view.now()));
        ordersEnd.values().removeIf(end -> !end.isAfter(view.now()));
        noteLeases(view);
        noteStarts(view);
        noteReboot(view);
        return view.with()
                .fencingEvidence(fencingEvidence)
                .findings(findings(view))
                .build();
    }

    /** Sets the nodes that have a fencing device from now on. */
    public void fenceableAre(Collection<NodeId> nodes) {
        kept = null;
        fenceable.clear();
        fenceable.addAll(nodes);
    }

    /** Records an outage of this coordinator's own node, which may predate its term. */
    public void wasCutOff(Instant until) {
        kept = null;
        cutOffAt = Optional.of(until);
    }

    private void seen(VoterSet stored, Instant now) {
        if (stored.version() != voters.version()) {
            fencingEvidence.clear();
            votersKnownSince = Optional.empty();
            // Ask voters that lost their disk again: this set may add them, and their response may be lost.
            votersOnDisk.values().removeIf(version -> version == 0);
        }
        voters = stored;
        if (stored.known() && votersKnownSince.isEmpty()) {
            votersKnownSince = Optional.of(now);
        }
    }

    private void seen(NodeView node, Instant now) {
        NodeRecord record = node.record();
        Known before = known.get(node.id());
        if (before == null || before.incarnation != record.incarnation()) {
            known.put(node.id(), new Known(record.incarnation(), now));
            // The node may have restarted on a different disk, so ask again what it has stored.
            votersOnDisk.remove(node.id());
            revocations.remove(node.id());
            leaselessSince.remove(node.id());
            reportingSince.remove(node.id());
        }
        if (node.report().isPresent()) {
            reportingSince.putIfAbsent(node.id(), now);
        }
        if (node.live().isPresent()) {
            sessionlessSince.remove(node.id());
        } else {
            sessionlessSince.putIfAbsent(node.id(), now);
        }
        FencingEvidence evidence = fencingEvidence.get(node.id());
        if (record.fencing() != FencingState.FENCING) {
            fencingEvidence.remove(node.id());
        } else if (evidence == null || evidence.incarnation() != record.incarnation()) {
            fencingEvidence.put(
                    node.id(),
                    new FencingEvidence(
                            node.id(), record.incarnation(), now, new TreeMap<>(), voters.version(), Optional.empty()));
        }
        boolean isBlank = node.heard()
                .filter(heard -> heard.report().lease().votersVersion() == 0)
                .isPresent();
        if (isBlank && votersOnDisk.getOrDefault(node.id(), 0L) > 0) {
            // Either the report predates the response or the disk was lost, so ask again.
            votersOnDisk.remove(node.id());
            revocations.remove(node.id());
        }
    }

    /** While no node has a lease, the fault is the voters', and no VM could start elsewhere. */
    private void noteLeases(ClusterView view) {
        boolean isAnyHeld = false;
        List<NodeId> without = new ArrayList<>();
        for (NodeView node : view.nodes().values()) {
            if (!node.record().witness() && NodeStates.isHeard(node, view.now())) {
                isAnyHeld |= node.report().orElseThrow().lease().state() == LeaseState.HELD;
                if (NodeStates.isWithoutLease(node)) {
                    without.add(node.id());
                }
            }
        }
        if (!isAnyHeld) {
            without.clear();
        }
        leaselessSince.keySet().retainAll(without);
        without.forEach(node -> leaselessSince.putIfAbsent(node, view.now()));
    }

    private void noteReboot(ClusterView view) {
        boolean isBack =
                view.nodes().values().stream().anyMatch(node -> new UpdatedHost(view, node).isBackFromReboot());
        if (isBack && !wasBackFromReboot) {
            rebootEndedAt = Optional.of(view.now());
        }
        wasBackFromReboot = isBack;
    }

    private void noteStarts(ClusterView view) {
        Map<VmId, Starting> next = new HashMap<>();
        for (VmRecord vm : view.vms().unsettledOrAbsent()) {
            if (StartSlots.isStarting(vm, view)) {
                Starting before = starting.get(vm.id());
                boolean isKnown = before != null && before.generation == vm.generation();
                next.put(vm.id(), isKnown ? before : new Starting(vm.generation(), view.now()));
            }
        }
        starting.keySet().stream()
                .filter(vm -> !next.containsKey(vm))
                .flatMap(vm -> view.vm(vm).stream())
                .filter(vm -> vm.phase() instanceof Phase.Placed)
                .forEach(vm -> readyAt.put(vm.id(), view.now().plus(vm.spec().readyAfter())));
        readyAt.values().removeIf(at -> !at.isAfter(view.now()));
        starting = next;
    }

    private Findings findings(ClusterView view) {
        TreeMap<NodeId, Instant> knownSince = new TreeMap<>();
        known.forEach((node, incarnation) -> knownSince.put(node, incarnation.since));
        TreeMap<VmId, Instant> startingSince = new TreeMap<>();
        starting.forEach((vm, start) -> startingSince.put(vm, start.since));
        return new Findings(
                Optional.of(self),
                fenceable,
                powers,
                poweredAt,
                powerAskedAt,
                ordersEnd.keySet(),
                knownSince,
                reportingSince,
                sessionlessSince,
                leaselessSince,
                startingSince,
                readyAt.keySet(),
                votersKnownSince,
                leaseKnownSince,
                cutOffAt,
                rebootEndedAt,
                votersOnDisk,
                ended(view.now()),
                health.seen(view));
    }

    /** Returns, by voter, the revoked incarnations whose promises have all expired. */
    private SortedMap<NodeId, SortedMap<NodeId, Long>> ended(Instant now) {
        SortedMap<NodeId, SortedMap<NodeId, Long>> ended = new TreeMap<>();
        revocations.forEach((voter, of) -> of.forEach((node, revocation) -> {
            if (!now.isBefore(revocation.from)) {
                ended.computeIfAbsent(voter, key -> new TreeMap<>()).put(node, revocation.incarnation);
            }
        }));
        return ended;
    }

    /**
     * Records that a voter has durably revoked an incarnation.
     *
     * @param node the lease holder
     * @param incarnation the incarnation in the request
     * @param sentAt when the request was sent
     * @param receivedAt when the response arrived
     * @param promiseEndsIn time from the response until the voter's last promise to this incarnation expires, on the
     *     voter's clock; negative if it has already expired
     */
    public void revoked(
            NodeId voter, NodeId node, long incarnation, Instant sentAt, Instant receivedAt, Duration promiseEndsIn) {
        kept = null;
        Instant end = receivedAt.plus(drift.latest(promiseEndsIn));
        revocations
                .computeIfAbsent(voter, key -> new TreeMap<>())
                .merge(node, new Revocation(incarnation, end), Revocation::and);
        FencingEvidence evidence = fencingEvidence.get(node);
        if (evidence == null || evidence.incarnation() != incarnation || sentAt.isBefore(evidence.since())) {
            return;
        }
        TreeMap<NodeId, Instant> ends = new TreeMap<>(evidence.promiseEnds());
        ends.merge(voter, end, TimeOrder::earlier);
        fencingEvidence.put(
                node,
                new FencingEvidence(
                        node, incarnation, evidence.since(), ends, evidence.votersVersion(), evidence.power()));
    }

    /**
     * Records a fencing device's response or timeout.
     *
     * @param sentAt when the request was sent
     * @param state the reported state; {@code UNKNOWN} if there was no response
     */
    public void power(NodeId node, Instant sentAt, PowerState state) {
        kept = null;
        powerAskedAt.remove(node);
        if (state == PowerState.ON) {
            poweredAt.put(node, sentAt);
        } else if (state == PowerState.OFF) {
            poweredAt.remove(node);
            // An answer to an earlier question does not show that the order has been carried out.
            ordersEnd.computeIfPresent(
                    node, (_, end) -> sentAt.plus(OFF_TIMEOUT).isBefore(end) ? end : null);
        }
        FencingEvidence.Power power = new FencingEvidence.Power(state, sentAt);
        powers.put(node, power);
        FencingEvidence evidence = fencingEvidence.get(node);
        if (evidence != null && !sentAt.isBefore(evidence.since())) {
            put(evidence, power);
        }
    }

    /** Records that a fencing device was asked for the power state. */
    public void powerAsked(NodeId node, Instant at) {
        kept = null;
        powerAskedAt.putIfAbsent(node, at);
    }

    /** Records that a power-off command was sent. An acknowledgement does not mean that the node is off. */
    public void offSent(NodeId node, Instant at) {
        kept = null;
        ordersEnd.put(node, at.plus(OFF_TIMEOUT));
    }

    /** Returns whether a power-off command for the node was sent and may still take effect. */
    public boolean isOrderedOff(NodeId node) {
        return ordersEnd.containsKey(node);
    }

    private void put(FencingEvidence evidence, FencingEvidence.Power power) {
        fencingEvidence.put(
                evidence.node(),
                new FencingEvidence(
                        evidence.node(),
                        evidence.incarnation(),
                        evidence.since(),
                        evidence.promiseEnds(),
                        evidence.votersVersion(),
                        Optional.of(power)));
    }

    /**
     * Records a voter's response to an announcement.
     *
     * @param asked the set that was announced
     * @param onDisk the newest voter set version on the voter's disk; 0 if none, because it lost its disk or does not
     *     vote
     */
    public void announced(NodeId voter, VoterSet asked, long onDisk) {
        kept = null;
        if (onDisk == 0) {
            revocations.remove(voter);
        }
        if (onDisk == 0 && asked.version() != voters.version()) {
            // The voter may have been added since, and may know the current set by now.
            votersOnDisk.remove(voter);
        } else {
            votersOnDisk.put(voter, onDisk);
        }
    }
}
