package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.failover.Voters;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeState;
import io.drover.model.node.VoterSet;
import io.drover.model.report.NodeReport;
import io.drover.model.text.Summaries;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Shows which failures would stop the cluster now.
 *
 * @param voters the voters, sorted by name
 * @param version the voter set's version, or 0 if there is no set yet
 * @param known whether a majority of the previous set has this one on disk
 * @param majority how many voters must answer
 * @param alive how many voters are alive
 * @param spare how many more may fail; negative if there is no quorum
 * @param text a one-sentence summary
 * @param change a description of the pending change, if any
 */
public record QuorumView(
        List<Voter> voters,
        long version,
        boolean known,
        int majority,
        int alive,
        int spare,
        String text,
        Optional<String> change) {
    /**
     * One voter.
     *
     * @param witness whether it is a witness, which runs no VMs
     * @param alive whether it answers
     * @param why why it does not answer; empty if it does
     */
    public record Voter(NodeId node, boolean witness, boolean alive, String why) {}

    public QuorumView {
        voters = List.copyOf(voters);
    }

    public static QuorumView of(ClusterView view) {
        VoterSet set = view.voters();
        List<Voter> voters =
                set.members().stream().map(member -> voter(member, view)).toList();
        int alive = (int) voters.stream().filter(Voter::alive).count();
        int spare = alive - set.majority();
        Optional<String> change = set.version() > 0 && !set.known()
                ? Optional.of("version " + set.version() + " is being distributed to the voters")
                : Voters.next(view).map(Voters.Change::why);
        return new QuorumView(
                voters,
                set.version(),
                set.known(),
                set.majority(),
                alive,
                spare,
                text(voters, set, spare) + fatalPlaces(view, spare) + besideWindows(view, spare),
                change);
    }

    /**
     * Whether current failures have used up the set's fault tolerance. A set that is small only because the cluster is
     * small is not at risk: a new cluster adds its voters one by one.
     */
    public boolean isAtRisk() {
        return spare < 0 || (spare == 0 && !silent(voters).isEmpty());
    }

    private static Voter voter(NodeId member, ClusterView view) {
        NodeView node = view.nodes().get(member);
        if (node == null) {
            return new Voter(member, false, false, "is not a node of the cluster any more");
        }
        boolean witness = node.record().witness();
        if (NodeStates.isHeard(node, view.now())) {
            boolean isLost = Voters.isLost(member, view);
            return new Voter(member, witness, !isLost, isLost ? "has lost its data, and cannot vote yet" : "");
        }
        boolean isDown = NodeStates.of(node, view) == NodeState.DOWN;
        return new Voter(member, witness, false, isDown ? "is down" : "does not report");
    }

    private static String text(List<Voter> voters, VoterSet set, int spare) {
        if (set.members().isEmpty()) {
            return "there are no voters yet: no node holds a lease, and none can be failed over";
        }
        String figures = voters.size() - silent(voters).size() + " of " + voters.size() + " voters answer, "
                + set.majority() + " are needed";
        if (spare < 0) {
            return "there is no quorum: " + figures + "; bring back " + -spare + " of " + Summaries.all(silent(voters));
        }
        if (spare == 0) {
            List<NodeId> alive =
                    voters.stream().filter(Voter::alive).map(Voter::node).toList();
            return figures + ": the loss of any one of " + Summaries.all(alive) + " stops the cluster";
        }
        return figures + ": " + spare
                + (spare == 1 ? " more may fail" : " more may fail, one after the other or together");
    }

    private static String besideWindows(ClusterView view, int spare) {
        return spare <= 0 && view.nodes().values().stream().anyMatch(WindowsClusters::isMember)
                ? "; this is Drover's quorum, and Windows runs its roles without it"
                : "";
    }

    /** Names the racks and sites whose loss would stop the cluster, unless the loss of any one voter would. */
    private static String fatalPlaces(ClusterView view, int spare) {
        List<String> fatal = view
                .settings()
                .placement()
                .racks()
                .places(view.nodes().keySet())
                .entrySet()
                .stream()
                .filter(place -> spare > 0 && !survives(view, place.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        return fatal.isEmpty() ? "" : "; the loss of " + String.join(" or ", fatal) + " stops the cluster";
    }

    /**
     * Returns whether a majority of the voters, and of the cluster's own ZooKeeper servers, is left without these nodes.
     * Hosts that are shutting down or being powered off do not count either.
     */
    public static boolean survives(ClusterView view, Collection<NodeId> lost) {
        List<NodeView> rest = view.nodes().values().stream()
                .filter(node -> !lost.contains(node.id()) && NodeStates.isHeard(node, view.now()))
                .filter(node -> !view.findings().orderedOff().contains(node.id()))
                .filter(node -> node.record().mode() != NodeMode.LEAVING)
                .toList();
        int ensemble = view.nodes().values().stream()
                .filter(node -> NodeStates.isHeard(node, view.now()))
                .mapToInt(QuorumView::ensembleSize)
                .max()
                .orElse(0);
        long servers = rest.stream().filter(node -> ensembleSize(node) > 0).count();
        List<NodeId> voters = rest.stream()
                .map(NodeView::id)
                .filter(node -> view.voters().members().contains(node) && Voters.canVote(node, view))
                .toList();
        // A removal that is under way may be stored just before the loss is noticed.
        List<NodeId> staying = Voters.staying(view);
        return voters.size() >= view.voters().majority()
                && voters.stream().filter(staying::contains).count() > staying.size() / 2
                && (ensemble == 0 || servers > ensemble / 2);
    }

    private static int ensembleSize(NodeView node) {
        return node.report().map(NodeReport::ensembleSize).orElse(0);
    }

    static List<NodeId> silent(List<Voter> voters) {
        return voters.stream().filter(voter -> !voter.alive()).map(Voter::node).toList();
    }
}
