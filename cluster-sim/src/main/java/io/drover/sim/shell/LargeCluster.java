package io.drover.sim.shell;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.sim.world.Ensemble;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds simulated clusters with many running VMs of 1 GiB each, for benchmarks and tests of size. */
public final class LargeCluster {
    private static final long MEMORY = 1L << 30;
    private static final int DRIFT_PPM = 100;

    private final List<ClusterPlan.Node> nodes = new ArrayList<>();
    private final List<ClusterPlan.Vm> vms = new ArrayList<>();

    /** Starts without hosts. */
    public LargeCluster() {}

    /** Returns the name of a host. Hosts are numbered from 1 in the order in which they were added. */
    public static NodeId host(int number) {
        return new NodeId("node" + number);
    }

    /** Returns the name of a VM that starts on a host. VMs are numbered from 1 on each host. */
    public static VmId vm(NodeId host, int number) {
        return new VmId(host + "-vm" + number);
    }

    /**
     * Adds identical hosts.
     *
     * @param running VMs on each host
     * @param room additional VMs that each host has memory for
     */
    public LargeCluster hosts(int count, int running, int room) {
        for (int i = 0; i < count; i++) {
            NodeId host = host(nodes.size() + 1);
            nodes.add(new ClusterPlan.Node(host, (running + room) * MEMORY, 32, true, false, false, 0));
            for (int number = 1; number <= running; number++) {
                vms.add(new ClusterPlan.Vm(VmSpec.of(vm(host, number), MEMORY), Optional.of(host), true));
            }
        }
        return this;
    }

    /** Returns the cluster at time zero. Its agents are about to join. */
    public SimCluster start(long seed) {
        return start(nodes, vms, ClusterSettings.UNSTORED, seed);
    }

    /** Returns a cluster of any hosts and running VMs at time zero. */
    public static SimCluster start(
            List<ClusterPlan.Node> nodes, List<ClusterPlan.Vm> vms, ClusterSettings settings, long seed) {
        int servers = ClusterPlan.usualServers(nodes.size());
        SimCluster cluster =
                new SimCluster(new ClusterPlan(nodes, vms, settings.upToDate(), servers, DRIFT_PPM, false), seed, 0);
        Ensemble ensemble = cluster.world().ensemble();
        ensemble.writes().groupsWrites();
        // Otherwise every agent would claim all its VMs again as it joins.
        for (VmRecord vm : ensemble.truth(RecordKind.VMS)) {
            ensemble.seed(RecordKey.of(vm.id()), vm.claimedBy(vm.phase().node().orElseThrow(), 2));
        }
        return cluster;
    }
}
