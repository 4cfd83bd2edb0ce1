package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.FencingEvidence;
import io.drover.engine.coordinator.view.Findings;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.StartSlots;
import io.drover.engine.lease.Drift;
import io.drover.model.FencingState;
import io.drover.model.NodeId;
import io.drover.model.NodeRecord;
import io.drover.model.PowerState;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import io.drover.model.VoterSet;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What one coordinator finds out while it leads, and by which rules: what counts towards a proof, and what does not. The
 * shell shows it every view ({@link #seen}), does the duties that follow from the returned view ({@link FencingDuties}),
 * and tells it the answers. A new leadership begins with a new one.
 *
 * <p>An answer counts towards a takeover only if its request was sent after this coordinator had seen the record that
 * says {@code FENCING} for that very incarnation, and while the same set of voters was stored. All moments are readings
 * of the coordinator's clock, which is monotonic. Not safe for several threads.
 *
 * <p>Modelled by {@code io.drover.sim.model.CoordinatorRules}; docs/design/0009-formal-model.md says what breaks without
 * each rule.
 */
public final class EvidenceCollector {
    /** A device that still says on after this long is told again to switch off. */
    static final Duration OFF_PATIENCE = Duration.ofSeconds(15);

    private final NodeId self;
    private final TreeSet<NodeId> fenceable;
    private final TreeMap<NodeId, FencingEvidence> takeovers = new TreeMap<>();
    private final TreeMap<NodeId, FencingEvidence.Power> powers = new TreeMap<>();
    private final TreeMap<NodeId, Instant> offSentAt = new TreeMap<>();
    private final TreeMap<NodeId, Known> known = new TreeMap<>();
    private final TreeMap<NodeId, Instant> sessionlessSince = new TreeMap<>();
    private Map<VmId, Starting> starting = Map.of();
    private final TreeMap<NodeId, Long> votersOnDisk = new TreeMap<>();
    private final TreeMap<NodeId, TreeMap<NodeId, Revocation>> revocations = new TreeMap<>();

    private VoterSet voters = VoterSet.NONE;
    private Optional<Instant> votersKnownSince = Optional.empty();
    private Optional<Instant> leaseKnownSince = Optional.empty();
    private Drift drift = new Drift(0);

    /** What a voter promises nothing more to, and when the last of what it had promised has ended. */
    private record Revocation(long incarnation, Instant from) {
        /** Each answer bounds the same promise; that to a later incarnation bounds all before it. */
        Revocation and(Revocation other) {
            if (incarnation != other.incarnation) {
                return incarnation > other.incarnation ? this : other;
            }
            return from.isBefore(other.from) ? this : other;
        }
    }

    /** An incarnation of a node, and since when it has been known. */
    private record Known(long incarnation, Instant since) {}

    /** A VM that is starting where the record of a generation has given it to, and since when that has been known. */
    private record Starting(long generation, Instant since) {}

    /**
     * Of a coordinator that has just taken over.
     *
     * @param self the node on which it runs
     * @param fenceable nodes that have a fencing device
     */
    public EvidenceCollector(NodeId self, Collection<NodeId> fenceable) {
        this.self = self;
        this.fenceable = new TreeSet<>(fenceable);
    }

    /**
     * Takes in what is stored now: begins takeovers of incarnations that are being fenced, and drops those whose
     * incarnation, fencing state or set of voters is another.
     *
     * @param view without findings
     * @return the same view with all that has been found out
     */
    public ClusterView seen(ClusterView view) {
        drift = new Drift(view.settings().longestLease().driftPpm());
        seen(view.voters(), view.now());
        leaseKnownSince =
                LeaseChanges.isKnown(view) ? leaseKnownSince.or(() -> Optional.of(view.now())) : Optional.empty();
        known.keySet().retainAll(view.nodes().keySet());
        takeovers.keySet().retainAll(view.nodes().keySet());
        sessionlessSince.keySet().retainAll(view.nodes().keySet());
        view.nodes().values().forEach(node -> seen(node, view.now()));
        noteStarts(view);
        return view.with().takeovers(takeovers).findings(findings(view.now())).build();
    }

    private void seen(VoterSet stored, Instant now) {
        if (stored.version() != voters.version()) {
            takeovers.clear();
            votersKnownSince = Optional.empty();
            // Who has lost its disk may be added by this set, and its answer may be lost: it is asked again.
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
            // Its process may have begun anew, and on another disk: what it has on it is asked again.
            votersOnDisk.remove(node.id());
            revocations.remove(node.id());
        }
        if (node.live().isPresent()) {
            sessionlessSince.remove(node.id());
        } else {
            sessionlessSince.putIfAbsent(node.id(), now);
        }
        FencingEvidence evidence = takeovers.get(node.id());
        if (record.fencing() != FencingState.FENCING) {
            takeovers.remove(node.id());
            offSentAt.remove(node.id());
        } else if (evidence == null || evidence.incarnation() != record.incarnation()) {
            offSentAt.remove(node.id());
            takeovers.put(
                    node.id(),
                    new FencingEvidence(
                            node.id(), record.incarnation(), now, new TreeMap<>(), voters.version(), Optional.empty()));
        }
        boolean isBlank = node.heard()
                .filter(heard -> heard.report().votersVersion() == 0)
                .isPresent();
        if (isBlank && votersOnDisk.getOrDefault(node.id(), 0L) > 0) {
            // Either the report is older than the answer, or the disk is lost: it is asked again.
            votersOnDisk.remove(node.id());
            revocations.remove(node.id());
        }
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
        starting = next;
    }

    private Findings findings(Instant now) {
        TreeMap<NodeId, Instant> knownSince = new TreeMap<>();
        known.forEach((node, incarnation) -> knownSince.put(node, incarnation.since));
        TreeMap<VmId, Instant> startingSince = new TreeMap<>();
        starting.forEach((vm, start) -> startingSince.put(vm, start.since));
        return new Findings(
                Optional.of(self),
                fenceable,
                powers,
                knownSince,
                sessionlessSince,
                startingSince,
                votersKnownSince,
                leaseKnownSince,
                votersOnDisk,
                ended(now));
    }

    /** By voter: what it promises nothing more to, and has promised nothing that may still live. */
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
     * A voter has put on its disk that it promises nothing more to an incarnation.
     *
     * @param voter who answers
     * @param node whose lease
     * @param incarnation that the request named
     * @param sentAt when the request was sent
     * @param receivedAt when the answer came
     * @param promiseEndsIn how long after its answer the last promise ends that it ever made to this incarnation, by the
     *     voter's clock; negative: it ended so long before
     */
    public void revoked(
            NodeId voter, NodeId node, long incarnation, Instant sentAt, Instant receivedAt, Duration promiseEndsIn) {
        Instant end = receivedAt.plus(drift.latest(promiseEndsIn));
        revocations
                .computeIfAbsent(voter, key -> new TreeMap<>())
                .merge(node, new Revocation(incarnation, end), Revocation::and);
        FencingEvidence evidence = takeovers.get(node);
        if (evidence == null || evidence.incarnation() != incarnation || sentAt.isBefore(evidence.since())) {
            return;
        }
        TreeMap<NodeId, Instant> ends = new TreeMap<>(evidence.promiseEnds());
        ends.merge(voter, end, TimeOrder::earlier);
        takeovers.put(
                node,
                new FencingEvidence(
                        node, incarnation, evidence.since(), ends, evidence.votersVersion(), evidence.power()));
    }

    /**
     * A fencing device has answered, or has not answered in time.
     *
     * @param node whose device
     * @param sentAt when it was asked
     * @param receivedAt when the answer came
     * @param state what it says; {@code UNKNOWN} if it does not answer
     */
    public void power(NodeId node, Instant sentAt, Instant receivedAt, PowerState state) {
        Instant sent = offSentAt.get(node);
        boolean isStubborn = sent != null && state != PowerState.OFF && !receivedAt.isBefore(sent.plus(OFF_PATIENCE));
        if (isStubborn) {
            offSentAt.remove(node);
        }
        FencingEvidence.Power power = new FencingEvidence.Power(state, sentAt, offSentAt.containsKey(node));
        powers.put(node, power);
        FencingEvidence evidence = takeovers.get(node);
        if (evidence != null && !sentAt.isBefore(evidence.since())) {
            put(evidence, power);
        }
    }

    /** A fencing device has been told to switch its node off. That it says "done" is not yet off. */
    public void offSent(NodeId node, Instant at) {
        offSentAt.put(node, at);
        FencingEvidence evidence = takeovers.get(node);
        if (evidence != null) {
            FencingEvidence.Power before =
                    evidence.power().orElse(new FencingEvidence.Power(PowerState.UNKNOWN, at, false));
            put(evidence, new FencingEvidence.Power(before.state(), before.at(), true));
        }
    }

    /** Whether a fencing device has been told to switch its node off and may still be about to. */
    public boolean isOrderedOff(NodeId node) {
        return offSentAt.containsKey(node);
    }

    private void put(FencingEvidence evidence, FencingEvidence.Power power) {
        takeovers.put(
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
     * A voter has answered an announcement.
     *
     * @param voter who answers
     * @param asked the set that was announced
     * @param onDisk the newest version of the set of voters that it has on its disk; 0: none, so it has lost its disk, or
     *     does not vote
     */
    public void announced(NodeId voter, VoterSet asked, long onDisk) {
        if (onDisk == 0) {
            revocations.remove(voter);
        }
        if (onDisk == 0 && asked.version() != voters.version()) {
            // It may have been added since, and know the present set by now.
            votersOnDisk.remove(voter);
        } else {
            votersOnDisk.put(voter, onDisk);
        }
    }
}
