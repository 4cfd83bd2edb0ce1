package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.FencingEvidence;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.engine.lease.ReleaseProof;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.PowerState;
import io.drover.model.settings.LeaseTerms;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Proves that suspected nodes are dead. The incarnation is first recorded as being fenced, and only evidence gathered
 * after that counts ({@link EvidenceCollector}). There are two proofs: the node's fencing device reports that power is
 * off, or the last promises of a majority of voters have expired. The third way, an operator's confirmation, is handled
 * as a request.
 */
public final class Fencing {
    private Fencing() {}

    public static void advance(Round round) {
        ClusterView view = round.view();
        for (FencingEvidence evidence : view.fencingEvidence().values()) {
            // A power-off is sent only while the node is being fenced, so the proof waits for that one write.
            Optional<NodeRecord> record = round.node(evidence.node())
                    .filter(node -> isOf(evidence, node))
                    .filter(node ->
                            !PowerCycles.isUnrecorded(view.node(node.id()).orElseThrow(), view));
            record.ifPresent(node -> proof(evidence, view).ifPresent(proof -> prove(round, node, proof)));
        }
        List<Suspicion> suspected =
                Suspicion.all(view).stream().filter(Suspicion::isDue).toList();
        if (!suspected.isEmpty() && Suspicion.hindrance(view).isEmpty()) {
            begin(round, suspected);
        }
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
                                            Severity.WARNING,
                                            EventKind.FENCING,
                                            node.id(),
                                            "is unresponsive and is being fenced: " + suspicion.why())
                                    .silentFor(Suspicion.unheardFor(
                                            view.node(node.id()).orElseThrow(), view))));
        }
    }

    private static boolean isOf(FencingEvidence evidence, NodeRecord node) {
        return node.fencing() == FencingState.FENCING && node.incarnation() == evidence.incarnation();
    }

    /** Describes the proof that the incarnation runs no VMs, or returns empty if there is none yet. */
    public static Optional<String> proof(FencingEvidence evidence, ClusterView view) {
        Optional<String> power = evidence.power()
                .filter(said -> said.state() == PowerState.OFF && !said.at().isBefore(evidence.since()))
                .map(said -> "its fencing device, asked at " + time(said.at()) + ", says that it has no power");
        return power.or(() -> release(evidence, view));
    }

    private static Optional<String> release(FencingEvidence evidence, ClusterView view) {
        LeaseTerms lease = view.settings().longestLease();
        boolean isMarked = view.node(evidence.node())
                .filter(node -> node.record().mayHoldEarlierLease())
                .isPresent();
        if (isMarked || evidence.votersVersion() != view.voters().version()) {
            return Optional.empty();
        }
        return ReleaseProof.at(view.voters(), evidence.promiseEnds(), lease)
                .filter(at -> !view.now().isBefore(at))
                .map(at -> words(evidence, view, at));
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
                + " to turn VMs off and a margin for clocks, it has run no VM since " + time(at);
    }

    private static void prove(Round round, NodeRecord node, String proof) {
        round.put(fenced(node, proof, round.view().now()), told(node, proof));
    }

    /** Returns the event that reports a node as fenced. */
    public static Reason told(NodeRecord node, String proof) {
        return Reason.of(
                Severity.WARNING,
                EventKind.NODE_FENCED,
                node.id(),
                "is fenced: it runs no highly available VMs: " + proof);
    }

    /** Returns the node's record with its incarnation marked as proved gone. */
    public static NodeRecord fenced(NodeRecord node, String proof, Instant now) {
        return node.withFencing(FencingState.FENCED, proof).departed(now);
    }

    private static String time(Instant at) {
        return at.truncatedTo(ChronoUnit.MILLIS).toString();
    }
}
