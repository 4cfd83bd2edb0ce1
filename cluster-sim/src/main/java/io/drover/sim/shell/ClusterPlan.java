package io.drover.sim.shell;

import io.drover.model.ClusterSettings;
import io.drover.model.NodeId;
import io.drover.model.VmSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The cluster at the start of a run.
 *
 * @param nodes ordered by number
 * @param vms all clustered VMs
 * @param servers how many nodes, from the first, run a ZooKeeper server and vote; odd
 * @param driftPpm the maximum drift between clocks
 * @param hasRegistrations whether, as with Hyper-V, a live host that last ran a VM blocks others from starting it until
 *     it hands over the registration
 * @param replaceAfter how long a node may be down before the agents replace its server; empty if the servers are fixed
 */
public record ClusterPlan(
        List<Node> nodes,
        List<Vm> vms,
        ClusterSettings settings,
        int servers,
        int driftPpm,
        boolean hasRegistrations,
        Optional<Duration> replaceAfter) {
    /** Plans a cluster whose servers are fixed. */
    public ClusterPlan(
            List<Node> nodes,
            List<Vm> vms,
            ClusterSettings settings,
            int servers,
            int driftPpm,
            boolean hasRegistrations) {
        this(nodes, vms, settings, servers, driftPpm, hasRegistrations, Optional.empty());
    }

    public ClusterPlan withNodes(List<Node> others) {
        return new ClusterPlan(others, vms, settings, servers, driftPpm, hasRegistrations, replaceAfter);
    }

    public ClusterPlan withVms(List<Vm> others) {
        return new ClusterPlan(nodes, others, settings, servers, driftPpm, hasRegistrations, replaceAfter);
    }

    public ClusterPlan replacingServersAfter(Duration time) {
        return new ClusterPlan(nodes, vms, settings, servers, driftPpm, hasRegistrations, Optional.of(time));
    }

    /**
     * A node.
     *
     * @param memory bytes
     * @param isPowered whether it starts powered on; if not, it left the cluster cleanly before the run
     * @param hasFencing whether it has a fencing device
     * @param isWitness whether it only votes
     */
    public record Node(NodeId id, long memory, int cpus, boolean isPowered, boolean hasFencing, boolean isWitness) {}

    /**
     * A VM.
     *
     * @param owner its current or last owner
     * @param isRunning whether it should run; it runs from the start if its owner has power
     */
    public record Vm(VmSpec spec, Optional<NodeId> owner, boolean isRunning) {}

    public ClusterPlan {
        nodes = List.copyOf(nodes);
        vms = List.copyOf(vms);
    }

    /** Returns the default number of servers for this many nodes: one, three or five. */
    public static int usualServers(int nodes) {
        return nodes >= 5 ? 5 : nodes >= 3 ? 3 : 1;
    }
}
