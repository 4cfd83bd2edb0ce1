package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.FencingEvidence;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OwnQuorum;
import io.drover.engine.coordinator.view.PowerReadings;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.engine.lease.ReleaseProof;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeRecordBuilder;
import io.drover.model.node.PowerState;
import io.drover.model.node.ProofKind;
import io.drover.model.settings.LeaseTerms;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Fences suspected nodes. The incarnation is first recorded as being fenced, and only evidence gathered
 * after that counts ({@link EvidenceCollector}). There are two proofs: the node's fencing device reports that power is
 * off, or the last promises of a majority of voters have expired. The third way, an operator's confirmation, is handled
 * as a request. The {@link FencingRule} says what each kind of proof allows.
 */
public final class Fencing {
    private Fencing() {}

    /** The evidence that a node is fenced. Only people read its text. */
    public record Proof(ProofKind kind, String text) {}

    public static void advance(Round round) {
        ClusterView view = round.view();
        for (FencingEvidence evidence : view.fencingEvidence().values()) {
            round.node(evidence.node())
                    .filter(node -> isOf(evidence, node))
                    .ifPresent(node -> proof(evidence, view).ifPresent(proof -> prove(round, node, proof)));
        }
        for (NodeView node : view.nodes().values()) {
            if (node.record().proof() == ProofKind.LEASE_EXPIRED && PowerReadings.says(PowerState.OFF, node, view)) {
                prove(
                        round,
                        node.record(),
                        powerOff(Objects.requireNonNull(view.findings().powers().get(node.id()))));
            }
        }
        begin(
                round,
                Suspicion.unhindered(view).stream().filter(Suspicion::isDue).toList());
        begin(round, LostMajority.suspects(view));
    }

    private static void begin(Round round, List<Suspicion> suspected) {
        ClusterView view = round.view();
        for (Suspicion suspicion : suspected) {
            round.node(suspicion.node())
                    .filter(node -> node.fencing() == FencingState.CLEAR)
                    .ifPresent(node -> round.put(
                            node.withFencing(FencingState.FENCING, ""),
                            Reason.of(
                                            // A drained host is expected to reboot.
                                            node.isDrained() ? Severity.INFO : Severity.WARNING,
                                            EventKind.FENCING,
                                            node.id(),
                                            OwnQuorum.isUnneeded(view)
                                                    ? "is unresponsive; its Windows cluster decides about its roles"
                                                    : "is unresponsive and is being fenced: " + suspicion.why())
                                    .silentFor(Suspicion.unheardFor(
                                            view.node(node.id()).orElseThrow(), view))));
        }
    }

    private static boolean isOf(FencingEvidence evidence, NodeRecord node) {
        return node.fencing() == FencingState.FENCING && node.incarnation() == evidence.incarnation();
    }

    /** Returns the proof that the incarnation is fenced, or empty if there is none yet. */
    public static Optional<Proof> proof(FencingEvidence evidence, ClusterView view) {
        Optional<Proof> power = evidence.power()
                .filter(said -> said.state() == PowerState.OFF && !said.at().isBefore(evidence.since()))
                .map(Fencing::powerOff);
        return power.or(() -> release(evidence, view));
    }

    private static Proof powerOff(FencingEvidence.Power said) {
        return new Proof(
                ProofKind.POWER_OFF, "its fencing device, asked at " + time(said.at()) + ", says that it has no power");
    }

    private static Optional<Proof> release(FencingEvidence evidence, ClusterView view) {
        LeaseTerms lease = view.settings().longestLease();
        boolean isMarked = view.node(evidence.node())
                .filter(node -> node.record().mayHoldEarlierLease())
                .isPresent();
        if (isMarked || evidence.votersVersion() != view.voters().version()) {
            return Optional.empty();
        }
        return ReleaseProof.at(view.voters(), evidence.promiseEnds(), lease)
                .filter(at -> !view.now().isBefore(at))
                .map(at -> new Proof(ProofKind.LEASE_EXPIRED, words(evidence, view, at)));
    }

    private static String words(FencingEvidence evidence, ClusterView view, Instant at) {
        LeaseTerms lease = view.settings().longestLease();
        List<NodeId> voters = evidence.promiseEnds().entrySet().stream()
                .filter(entry -> view.voters().members().contains(entry.getKey()))
                .sorted(Comparator.comparing(entry -> entry.getValue()))
                .map(entry -> entry.getKey())
                .limit(view.voters().majority())
                .sorted()
                .toList();
        return voters.size() + " of " + view.voters().members().size() + " voters ("
                + voters.stream().map(NodeId::value).collect(Collectors.joining(", "))
                + ") refuse to renew its lease, which has expired; allowing " + Suspicion.seconds(lease.killTime())
                + " to turn VMs off and a margin for clocks, it had to stop its VMs by " + time(at);
    }

    private static void prove(Round round, NodeRecord node, Proof proof) {
        NodeRecord fenced = fenced(node, proof, round.view().now());
        String down = "is down: " + (fenced.proof().isOff() ? fenced.fencingProof() : "its agent no longer answers");
        round.put(fenced, OwnQuorum.isUnneeded(round.view()) ? told(fenced, down) : told(fenced));
    }

    /** Returns the event that reports a node as fenced. */
    public static Reason told(NodeRecord node) {
        return told(
                node,
                "is fenced: " + (node.proof().isOff() ? "it runs no highly available VMs: " : "")
                        + node.fencingProof());
    }

    private static Reason told(NodeRecord node, String text) {
        return Reason.of(node.isDrained() ? Severity.WARNING : Severity.ERROR, EventKind.NODE_FENCED, node.id(), text);
    }

    /** Returns the node's record with its incarnation marked as proved gone. */
    public static NodeRecord fenced(NodeRecord node, Proof proof, Instant now) {
        // A better proof of the same failure does not count towards quarantine again.
        NodeRecord counted = node.fencing() == FencingState.FENCED ? node : node.departed(now);
        return NodeRecordBuilder.builder(counted)
                .fencing(FencingState.FENCED)
                .fencingProof(proof.text)
                .proof(proof.kind)
                .build();
    }

    private static String time(Instant at) {
        return at.truncatedTo(ChronoUnit.MILLIS).toString();
    }
}
