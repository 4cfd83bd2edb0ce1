package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.engine.lease.LongPromise;
import io.drover.model.node.NodeRecord;
import io.drover.model.settings.LeaseTerms;
import java.time.Instant;
import java.util.List;

/**
 * Tracks leases that may outlast two voter changes. Changes are only one usual lease apart, but a stopping agent or a
 * slow host gets longer promises. A majority of the current voters may know nothing of those.
 *
 * <p>Before the voters change, each node must have reported a lease from the current set, or be {@linkplain
 * NodeRecord#mayHoldEarlierLease marked} in its record. The voters cannot prove a marked node gone. The mark is cleared
 * when the node reports such a lease, or when the longest possible promise has expired.
 *
 * <p>Modelled by {@code io.drover.sim.model.VoterRules}.
 */
final class EarlierLeases {
    private EarlierLeases() {}

    /** Returns whether every node that may hold a lease from earlier voters is marked. */
    static boolean areMarked(ClusterView view) {
        return unmarked(view).isEmpty() && (!view.hasUnreadableNode() || haveExpired(view));
    }

    /** Returns whether no node may hold a lease from earlier voters. */
    static boolean areOver(ClusterView view) {
        return !view.hasUnreadableNode() && view.nodes().values().stream().noneMatch(node -> mayHoldOne(node, view));
    }

    /**
     * Marks the nodes that may hold a lease from earlier voters. The change waits for a node that has just joined: it is
     * about to report its lease, and a mark would delay its failover by a minute if it died now.
     */
    static void mark(Round round) {
        ClusterView view = round.view();
        Instant lately = view.now().minus(view.settings().lease().duration());
        unmarked(view).stream()
                .filter(node -> !SignsOfLife.knownSince(node, view).isAfter(lately))
                .forEach(node -> store(round, node, true));
    }

    /** Clears the marks that are no longer needed. */
    static void clear(Round round) {
        round.view().nodes().values().stream()
                .filter(node -> node.record().mayHoldEarlierLease() && !mayHoldOne(node, round.view()))
                .forEach(node -> store(round, node, false));
    }

    private static void store(Round round, NodeView node, boolean isMarked) {
        round.node(node.id()).ifPresent(record -> round.put(record.withEarlierLease(isMarked)));
    }

    private static List<NodeView> unmarked(ClusterView view) {
        return view.nodes().values().stream()
                .filter(node -> !node.record().mayHoldEarlierLease() && mayHoldOne(node, view))
                .toList();
    }

    private static boolean mayHoldOne(NodeView node, ClusterView view) {
        boolean isCurrent = node.report()
                .filter(report ->
                        report.lease().leaseVotersVersion() >= view.voters().version())
                .isPresent();
        return NodeStates.isMember(node.record()) && !node.record().witness() && !isCurrent && !haveExpired(view);
    }

    /** Returns whether all leases from earlier voters have expired, and their holders have had time to self-fence. */
    private static boolean haveExpired(ClusterView view) {
        LeaseTerms lease = view.settings().longestLease();
        return Voters.isKnownFor(lease.duration().plus(LongPromise.LONGER_MOST).plus(lease.killTime()), view);
    }
}
