package io.drover.sim.shell;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmTraits;
import io.drover.sim.world.SimLocalDisks;
import io.drover.sim.world.SimShares;
import io.drover.sim.world.WindowsStorage;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
 * @param isAtomic whether, as with Hyper-V, a migrated guest runs on its target without being told to
 * @param hasSecondNetwork whether the hosts also share a network that carries only renewals
 */
@RecordBuilder
public record ClusterPlan(
        List<Node> nodes,
        List<Vm> vms,
        ClusterSettings settings,
        int servers,
        int driftPpm,
        boolean hasRegistrations,
        Optional<Duration> replaceAfter,
        boolean isAtomic,
        boolean hasSecondNetwork,
        Optional<Windows> windows) {
    /** Plans a cluster whose hosts are in no Windows cluster. */
    public ClusterPlan(
            List<Node> nodes,
            List<Vm> vms,
            ClusterSettings settings,
            int servers,
            int driftPpm,
            boolean hasRegistrations,
            Optional<Duration> replaceAfter,
            boolean isAtomic,
            boolean hasSecondNetwork) {
        this(
                nodes,
                vms,
                settings,
                servers,
                driftPpm,
                hasRegistrations,
                replaceAfter,
                isAtomic,
                hasSecondNetwork,
                Optional.empty());
    }

    /** Plans a cluster with one network, whose servers are fixed and whose hosts hand over as QEMU does. */
    public ClusterPlan(
            List<Node> nodes,
            List<Vm> vms,
            ClusterSettings settings,
            int servers,
            int driftPpm,
            boolean hasRegistrations) {
        this(nodes, vms, settings, servers, driftPpm, hasRegistrations, Optional.empty(), false, false);
    }

    public ClusterPlan withNodes(List<Node> others) {
        return ClusterPlanBuilder.builder(this).nodes(others).build();
    }

    public ClusterPlan withVms(List<Vm> others) {
        return ClusterPlanBuilder.builder(this).vms(others).build();
    }

    /** Returns the same nodes, VMs and rules on Hyper-V, with the settings of a new cluster. */
    public ClusterPlan asNewHypervCluster() {
        return ClusterPlanBuilder.builder(this)
                .settings(ClusterSettings.initial(true, Map.of()).withRules(settings.rules()))
                .hasRegistrations(true)
                .isAtomic(true)
                .build();
    }

    public ClusterPlan replacingServersAfter(Duration time) {
        return ClusterPlanBuilder.builder(this).replaceAfter(Optional.of(time)).build();
    }

    /**
     * A node.
     *
     * @param memory bytes
     * @param isPowered whether it starts powered on; if not, it left the cluster cleanly before the run
     * @param hasFencing whether it has a fencing device
     * @param isWitness whether it only votes
     * @param disk the bytes of its local folder; 0 if it has none
     */
    public record Node(
            NodeId id, long memory, int cpus, boolean isPowered, boolean hasFencing, boolean isWitness, long disk) {}

    /**
     * A VM.
     *
     * @param owner its current or last owner
     * @param isRunning whether it should run; it runs from the start if its owner has power
     */
    public record Vm(VmSpec spec, Optional<NodeId> owner, boolean isRunning, Optional<Replica> replica) {
        public Vm {
            if (replica.isPresent()
                    && (owner.isEmpty() || owner.get().equals(replica.get().host()))) {
                throw new IllegalArgumentException("a VM with a replica needs an owner other than the replica's host");
            }
        }

        /** Plans a VM without a replica. */
        public Vm(VmSpec spec, Optional<NodeId> owner, boolean isRunning) {
            this(spec, owner, isRunning, Optional.empty());
        }

        /** Returns the VM with its disk on a share. */
        public Vm onShare(String share) {
            return new Vm(spec.withDisks(List.of(SimShares.diskOf(spec.id(), share))), owner, isRunning);
        }

        /**
         * Returns the VM with a disk of this many bytes in its owner's local folder, or as it is for 0.
         *
         * @throws IllegalArgumentException if it has no owner
         */
        public Vm withLocalDisk(long bytes) {
            if (bytes == 0) {
                return this;
            }
            NodeId host = owner.orElseThrow(() -> new IllegalArgumentException("a VM with a local disk has no owner"));
            DiskSpec disk =
                    new DiskSpec(SimLocalDisks.folderOf(host) + "/" + spec.id() + "/disk", "raw").withSize(bytes);
            VmTraits traits = new VmTraits(host.value(), 0, List.of(MobilityLimit.LOCAL_FILES), List.of(), bytes);
            return new Vm(spec.withDisks(List.of(disk)).withTraits(traits).withUnleased(true), owner, isRunning);
        }
    }

    /**
     * A VM's Hyper-V replica. Both copies are on their hosts' own disks, and begin with the same start action.
     *
     * @param hasSamePath whether both hosts use the same folder name
     * @param startDelay the automatic start delay that the VM's administrator has set
     */
    public record Replica(NodeId host, StartAction startAction, boolean hasSamePath, Duration startDelay) {}

    /**
     * A Windows failover cluster on some of the hosts.
     *
     * @param hasWitness whether a file share or disk witness votes in it
     * @param storage empty for a SAN
     * @param storageRepair how long the repair takes after a node's disks have returned
     */
    public record Windows(
            List<NodeId> nodes,
            boolean hasWitness,
            Optional<WindowsStorage.Kind> storage,
            Duration storageRepair,
            List<Role> roles) {
        public Windows {
            nodes = List.copyOf(nodes);
            roles = List.copyOf(roles);
        }
    }

    /**
     * A VM that the Windows cluster manages, and that runs from the start.
     *
     * @param memory bytes
     * @param isMonitored whether it is in Drover, as monitor only
     * @param possibleOwners the nodes that it may run on; empty for all
     */
    public record Role(VmId id, NodeId owner, long memory, boolean isMonitored, List<NodeId> possibleOwners) {
        public Role {
            possibleOwners = List.copyOf(possibleOwners);
            if (!possibleOwners.isEmpty() && !possibleOwners.contains(owner)) {
                throw new IllegalArgumentException(owner + " is no possible owner of the role");
            }
        }
    }

    public ClusterPlan {
        nodes = List.copyOf(nodes);
        vms = List.copyOf(vms);
    }

    /** Returns the default number of servers for this many nodes: one, three or five. */
    public static int usualServers(int nodes) {
        return nodes >= 5 ? 5 : nodes >= 3 ? 3 : 1;
    }
}
