package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.engine.lease.Drift;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.report.NodeReport;
import io.drover.model.settings.LeaseTerms;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Changes the voter set one member at a time. Each change must be known before it counts, and the next waits a full
 * lease period as measured by this coordinator, unless it adds a voter and all nodes have reported a lease from this set. {@link EarlierLeases} covers longer leases, and {@link
 * VoterChoice} chooses the members.
 *
 * <p>A set is <em>known</em> once every majority of the previous set includes a voter with the new set on disk. The
 * added member must have it too, unless that member is gone and not needed to preserve revocations. A voter that lost
 * its disk grants nothing, so it cannot be part of a majority.
 *
 * <p>Revocations must be preserved, and sets two changes apart need not share a voter. So before a set is stored, every
 * majority of it must include a voter that has durably revoked the incarnations of all nodes that are gone or being
 * fenced. An added voter receives the revocations together with the set, so a disk failure in between loses both.
 *
 * <p>Modelled by {@code io.drover.sim.model.VoterRules}; docs/design/model.md explains what breaks without
 * each rule.
 */
public final class Voters {
    private Voters() {}

    /**
     * A change to the voter set.
     *
     * @param next the set to store
     * @param why describes the change and its reason
     */
    public record Change(VoterSet next, String why) {}

    /**
     * Returns the voter change to store now, if any.
     *
     * @param view a view returned by {@link EvidenceCollector#seen}
     */
    public static Optional<Change> next(ClusterView view) {
        Optional<Change> repair = RememberedVoters.repair(view)
                .or(() -> LostMajority.replacement(view).filter(change -> keepsRevocations(change.next(), view)));
        if (repair.isPresent()) {
            return repair;
        }
        VoterSet voters = view.voters();
        if (voters.known()) {
            return ready(view).filter(change -> EarlierLeases.areMarked(view));
        }
        return isKnown(view)
                ? Optional.of(new Change(
                        voters.nowKnown(), names(voters.members()) + " vote from now on, version " + voters.version()))
                : Optional.empty();
    }

    /** Stores the next change, if any, or the marks that it waits for. */
    public static void advance(Round round) {
        EarlierLeases.clear(round);
        Optional<Change> change = next(round.view());
        if (change.isPresent()) {
            // A node that has joined since the view was taken has read the voters of the old era.
            boolean isNewEra = change.get().next().era() > round.view().voters().era();
            round.put(
                    change.get().next(),
                    isNewEra ? round.view().nodes().keySet() : countedAsAway(round.view()),
                    Reason.of(
                            Severity.INFO,
                            EventKind.QUORUM,
                            "voters",
                            change.get().why()));
        } else if (round.view().voters().known() && ready(round.view()).isPresent()) {
            EarlierLeases.mark(round);
        }
    }

    /**
     * Returns the nodes that an early change takes to hold no lease because they are no members. One of them may have
     * joined since the view was taken, and got a lease from the previous set.
     */
    private static Set<NodeId> countedAsAway(ClusterView view) {
        return !view.voters().known() || hasRested(view)
                ? Set.of()
                : view.nodes().values().stream()
                        .filter(node -> !NodeStates.isMember(node.record()))
                        .map(NodeView::id)
                        .collect(Collectors.toSet());
    }

    /** Returns the desired change if it is due and preserves revocations. */
    private static Optional<Change> ready(ClusterView view) {
        return wanted(view).filter(change -> keepsRevocations(change.next(), view));
    }

    /** Adds the voter requests needed for the current or next change. */
    static void duties(ClusterView view, List<FencingDuty> duties) {
        VoterSet voters = view.voters();
        SortedSet<NodeId> untold = new TreeSet<>();
        for (Set<NodeId> set : List.of(voters.members(), voters.previous())) {
            for (NodeId node : set) {
                if (!hasOnDisk(node, view) && !isLost(node, view) && (isThere(node, view) || isForcedOn(node, view))) {
                    untold.add(node);
                }
            }
        }
        if (!untold.isEmpty()) {
            duties.add(new FencingDuty.Announce(voters, revoked(view), untold));
        }
        List<NodeRecord> revoked = new ArrayList<>();
        for (NodeView node : view.nodes().values()) {
            if (node.record().fencing() != FencingState.CLEAR) {
                revoked.add(node.record());
            }
        }
        for (NodeRecord node : revoked) {
            // Every voter revokes a gone node, even if the proof did not come from the voters.
            if (NodeStates.isGone(node)) {
                revokeAt(voters, node, view, duties);
            }
        }
        if (!revoked.isEmpty()) {
            LostMajority.replacement(view)
                    .or(() -> voters.known() ? wanted(view) : Optional.empty())
                    .ifPresent(change -> revoked.stream()
                            .filter(node -> !keeps(change.next(), node, view))
                            .forEach(node -> revokeAt(change.next(), node, view, duties)));
        }
    }

    /** Returns the revoked incarnation of each node that is gone or being fenced. */
    private static SortedMap<NodeId, Long> revoked(ClusterView view) {
        SortedMap<NodeId, Long> revoked = new TreeMap<>();
        view.nodes().values().stream()
                .map(NodeView::record)
                .filter(node -> node.fencing() != FencingState.CLEAR)
                .forEach(node -> revoked.put(node.id(), node.incarnation()));
        return revoked;
    }

    /**
     * Returns the desired change if it is due, without checking that it preserves revocations. A set that is too small
     * survives fewer failures, so it grows as soon as no node relies on the previous one.
     */
    private static Optional<Change> wanted(ClusterView view) {
        if (!view.fencingEvidence().isEmpty()) {
            // Rounds are frequent during a fencing, and no change is due then.
            return Optional.empty();
        }
        return VoterChoice.next(view)
                .filter(change -> hasRested(view)
                        || (change.next().members().size()
                                        > view.voters().members().size()
                                && EarlierLeases.areOver(view)))
                .filter(change -> !isFencing(view));
    }

    /** A change would restart the count for a node that is being fenced, or mark one that is about to be. */
    private static boolean isFencing(ClusterView view) {
        return view.nodes().values().stream().anyMatch(node -> node.record().fencing() == FencingState.FENCING)
                || !Suspicion.unhindered(view).isEmpty();
    }

    /** Returns whether all promises of the usual length that were counted under the previous set have expired. */
    private static boolean hasRested(ClusterView view) {
        return isKnownFor(view.settings().longestLease().duration(), view);
    }

    /** Returns whether the set has been known for this long on every node's clock, or is the first of its era. */
    static boolean isKnownFor(Duration length, ClusterView view) {
        if (view.voters().previous().isEmpty()) {
            return true;
        }
        LeaseTerms lease = view.settings().longestLease();
        Duration rest = new Drift(lease.driftPpm()).longest(length).plus(lease.granularity());
        return view.findings()
                .votersKnownSince()
                .filter(since -> Duration.between(since, view.now()).compareTo(rest) >= 0)
                .isPresent();
    }

    private static boolean isKnown(ClusterView view) {
        VoterSet voters = view.voters();
        SortedSet<NodeId> previous = voters.previous();
        long open = previous.stream()
                .filter(voter -> !hasOnDisk(voter, view) && !isLost(voter, view))
                .count();
        boolean isAddedTold = voters.members().stream()
                .filter(member -> !previous.contains(member))
                .allMatch(member -> hasOnDisk(member, view) || isNotNeeded(member, view));
        boolean isForced = previous.isEmpty() && voters.era() > 0;
        return isAddedTold && open < previous.size() / 2 + 1 && (!isForced || isEarlierEraOver(view));
    }

    /**
     * Returns whether no node relies on the voters of an earlier era. Those may have returned and promised again
     * while the write was under way, and the new voters cannot revoke that.
     */
    private static boolean isEarlierEraOver(ClusterView view) {
        return view.nodes().values().stream()
                .filter(node -> NodeStates.isMember(node.record()))
                .allMatch(node -> node.report()
                        .filter(report -> hasLeftEarlierEra(node.record(), report, view.voters()))
                        .isPresent());
    }

    /**
     * Knowing the new voters is not enough, because a host's guests may run on under its previous agent's lease. A witness has none.
     */
    private static boolean hasLeftEarlierEra(NodeRecord node, NodeReport report, VoterSet voters) {
        if (!node.witness()) {
            return report.lease().leaseVotersVersion() >= voters.version();
        }
        VoterSet used = report.lease().voters();
        return used.version() == 0 || used.era() == voters.era();
    }

    /**
     * Returns whether an unresponsive added voter can be skipped because revocations hold without it. Otherwise no node
     * could be proved gone until that voter returned.
     */
    private static boolean isNotNeeded(NodeId added, ClusterView view) {
        return !VoterChoice.isAlive(added, view) && keepsRevocations(view.voters(), view);
    }

    /** Returns whether a voter has told this coordinator that it has the stored set on disk. */
    static boolean hasOnDisk(NodeId voter, ClusterView view) {
        return view.findings().votersOnDisk().getOrDefault(voter, 0L)
                >= Math.max(1, view.voters().version());
    }

    /** Returns whether a voter has reported losing its saved state. */
    public static boolean isLost(NodeId voter, ClusterView view) {
        return view.findings().votersOnDisk().getOrDefault(voter, 1L) == 0 && !isAdded(voter, view.voters());
    }

    /** Returns whether a voter is known to have its saved state, or is new to the set and needs none. */
    public static boolean canVote(NodeId voter, ClusterView view) {
        return view.findings().votersOnDisk().getOrDefault(voter, 0L) > 0 || isAdded(voter, view.voters());
    }

    /** Returns whether the current set added this voter and it has not confirmed having the set on disk. */
    static boolean isAddedUntold(NodeId voter, ClusterView view) {
        return isAdded(voter, view.voters()) && !hasOnDisk(voter, view);
    }

    private static boolean isAdded(NodeId voter, VoterSet voters) {
        return !voters.previous().contains(voter);
    }

    /** A fenced node that is the only voter left must learn of its own revocation, so that it joins anew. */
    private static boolean isForcedOn(NodeId node, ClusterView view) {
        return view.voters().previous().isEmpty() && Reports.isHeard(view, node);
    }

    private static boolean isThere(NodeId node, ClusterView view) {
        NodeView known = view.nodes().get(node);
        return known != null && !NodeStates.isGone(known.record());
    }

    private static boolean keepsRevocations(VoterSet next, ClusterView view) {
        return view.nodes().values().stream().allMatch(node -> keeps(next, node.record(), view));
    }

    private static boolean keeps(VoterSet next, NodeRecord node, ClusterView view) {
        return node.fencing() == FencingState.CLEAR || open(next, node, view).size() < next.majority();
    }

    /** Returns the members that have not confirmed revoking the node. */
    private static SortedSet<NodeId> open(VoterSet next, NodeRecord node, ClusterView view) {
        SortedSet<NodeId> open = new TreeSet<>();
        for (NodeId voter : next.members()) {
            if (!view.findings().isRevoked(voter, node.id(), node.incarnation())) {
                open.add(voter);
            }
        }
        return open;
    }

    private static void revokeAt(VoterSet voters, NodeRecord node, ClusterView view, List<FencingDuty> duties) {
        SortedSet<NodeId> open = open(voters, node, view);
        open.removeIf(voter -> !isThere(voter, view));
        if (!open.isEmpty()) {
            duties.add(new FencingDuty.Revoke(node.id(), node.incarnation(), open));
        }
    }

    public static String names(SortedSet<NodeId> nodes) {
        return nodes.isEmpty() ? "nobody" : nodes.stream().map(NodeId::value).collect(Collectors.joining(", "));
    }

    /** Returns the voters that are left once a removal that somebody has asked for is done. */
    public static List<NodeId> staying(ClusterView view) {
        List<NodeId> staying = new ArrayList<>(view.voters().members());
        VoterChoice.dismissed(view).ifPresent(staying::remove);
        return staying;
    }
}
