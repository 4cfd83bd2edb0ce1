package io.drover.sim.hyperv.host;

import java.util.List;

/**
 * The witness and the dynamic votes of a Windows cluster. While it has quorum, it takes the votes from the nodes that
 * are out, and keeps the total odd. Used under the site's lock.
 */
public final class ClusterVotes {
    /** A file share witness, with the State of its resource. */
    public enum Witness {
        NONE(-1),
        ONLINE(2),
        OFFLINE(3),
        FAILED(4);

        final long code;

        Witness(long code) {
            this.code = code;
        }
    }

    private final EmulatedCluster cluster;
    String share = "\\\\witness.drover.test\\quorum";
    private Witness witness = Witness.ONLINE;
    private List<ClusterNode> voters = List.of();
    private boolean isForced;

    ClusterVotes(EmulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Starts a cluster without its majority, as Start-ClusterNode -FixQuorum does, or ends that state. */
    void force(boolean isOn) {
        isForced = isOn;
    }

    void setWitness(Witness wanted) {
        boolean isReconfigured = (witness == Witness.NONE) != (wanted == Witness.NONE);
        witness = wanted;
        if (isReconfigured) {
            reset();
        }
    }

    /** Deals the votes out anew, after a change of the configuration. */
    void reset() {
        voters = dealt(cluster.nodes());
    }

    /** Moves the votes to these nodes, if the cluster has the quorum to decide that. */
    void adjust(List<ClusterNode> present) {
        voters = mayDeal(present) ? dealt(present) : voters;
    }

    /** With a witness, the total never falls below three. */
    private boolean mayDeal(List<ClusterNode> present) {
        return hasQuorum() && present.size() >= (witness == Witness.NONE ? 1 : 2);
    }

    private List<ClusterNode> dealt(List<ClusterNode> nodes) {
        boolean witnessBreaksTie = witness == Witness.ONLINE || (witness != Witness.NONE && nodes.size() == 2);
        boolean isTied = !nodes.isEmpty() && nodes.size() % 2 == 0 && !witnessBreaksTie;
        return List.copyOf(isTied ? nodes.subList(0, nodes.size() - 1) : nodes);
    }

    boolean hasQuorum() {
        return isForced || isMajority(cluster.activeNodes(), voters);
    }

    private boolean isMajority(List<ClusterNode> present, List<ClusterNode> voting) {
        int witnessVote = witnessVotes(voting) ? 1 : 0;
        long votes = present.stream().filter(voting::contains).count() + (witness == Witness.ONLINE ? witnessVote : 0);
        return votes * 2 > voting.size() + witnessVote;
    }

    boolean witnessVotes() {
        return witnessVotes(voters);
    }

    private boolean witnessVotes(List<ClusterNode> voting) {
        return witness != Witness.NONE && voting.size() % 2 == 0;
    }

    boolean hasVote(ClusterNode node) {
        return voters.contains(node);
    }

    /** Returns whether the cluster would stop if this node shut down in order. */
    boolean needs(ClusterNode node) {
        List<ClusterNode> others =
                cluster.activeNodes().stream().filter(other -> other != node).toList();
        return !isMajority(others, mayDeal(others) ? dealt(others) : voters);
    }

    Witness witness() {
        return witness;
    }

    boolean isForced() {
        return isForced;
    }
}
