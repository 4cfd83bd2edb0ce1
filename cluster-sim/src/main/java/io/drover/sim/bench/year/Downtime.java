package io.drover.sim.bench.year;

import io.drover.coordination.Change;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.vm.GuestState;
import io.drover.sim.kernel.Journal;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.Machine;
import io.drover.sim.world.SimShares;
import io.drover.sim.world.Truth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Measures the time in which VMs do not serve: they do not run, lack their disks, or their host has no network. Beside
 * that it keeps two figures for the same events. All times are virtual nanoseconds.
 *
 * <p><em>Without Drover</em>, each VM stays on its first host, and is down while that host is. Its starts
 * cost nothing there.
 *
 * <p>The <em>least</em> time of an outage is what no cluster could have spared: the time in which no host could have run
 * the VM, plus what its cause takes. A host that has died or is cut off takes the end of its lease, lost storage the end
 * of that host's locks, and a guest that has lost its memory a start. An outage without such a cause has none.
 */
final class Downtime implements Truth {
    private static final long POLL_EVERY = 100_000_000L;

    /** The simulated hypervisors' average. */
    private static final long START = 800_000_000L;

    /** The ways in which a guest loses its memory without Drover. */
    private final SimCluster cluster;

    private final long endOfLease;
    private final Map<VmId, Watch> vms = new TreeMap<>();
    private final List<String> needlessRestarts = new ArrayList<>();
    private long lookedAt;
    private long lookAt;
    private boolean wasAnyHostAble = true;

    private long withDrover;
    private long withoutDrover;
    private long least;

    /** The part of the first and the last figure in which no host could have run any VM. */
    private long ofAll;

    /** One VM, as it was at the last look. */
    private static final class Watch {
        private final NodeId home;
        private NodeId host;
        private boolean serves = true;
        private boolean servesAtHome = true;

        /** What is left of the time that the cause of its outage takes. */
        private long allowance;

        /** Its present outage so far, and the least of that. */
        private long outage;

        private long leastOfOutage;

        private boolean isLeaseAllowed;
        private boolean areLocksAllowed;

        /** Whether its memory is lost, or on a host that cannot serve while another could. */
        private boolean needsRestart;

        Watch(NodeId home) {
            this.home = home;
            this.host = home;
        }
    }

    Downtime(SimCluster cluster) {
        this.cluster = cluster;
        LeaseTerms lease = cluster.terms();
        this.endOfLease = lease.duration().plus(lease.killTime()).toNanos();
        for (ClusterPlan.Vm vm : cluster.plan().vms()) {
            vms.put(vm.spec().id(), new Watch(vm.owner().orElseThrow()));
        }
        cluster.ledger().observe(this);
    }

    /** Call between any two events. */
    void poll() {
        long now = cluster.world().kernel().now();
        // Hours may be skipped right after a change, and must not count as what was before it.
        if (now < lookAt && cluster.disturbedAt() < lookedAt) {
            return;
        }
        long passed = now - lookedAt;
        lookedAt = now;
        lookAt = now + POLL_EVERY;
        vms.values().forEach(vm -> count(vm, passed));
        wasAnyHostAble = isAnyHostAble();
        vms.forEach(this::see);
    }

    private void count(Watch vm, long passed) {
        withoutDrover += vm.servesAtHome ? 0 : passed;
        if (vm.serves) {
            return;
        }
        withDrover += passed;
        long unavoidable = wasAnyHostAble ? Math.min(passed, vm.allowance) : passed;
        vm.allowance -= wasAnyHostAble ? unavoidable : 0;
        least += unavoidable;
        vm.outage += passed;
        vm.leastOfOutage += unavoidable;
        ofAll += wasAnyHostAble ? 0 : passed;
    }

    private void see(VmId id, Watch vm) {
        Machine host = cluster.machine(vm.host);
        boolean serves =
                isConnected(host) && host.reachesStorage() && host.hypervisor().hasWorkingDisks(id);
        vm.serves = serves;
        vm.servesAtHome = isAble(cluster.machine(vm.home));
        if (serves) {
            if (vm.outage > 0) {
                cluster.world()
                        .journal()
                        .note("* " + id + " was down for " + Journal.seconds(vm.outage) + ", the least was "
                                + Journal.seconds(vm.leastOfOutage));
            }
            vm.outage = 0;
            vm.leastOfOutage = 0;
            vm.allowance = 0;
            vm.isLeaseAllowed = false;
            vm.areLocksAllowed = false;
            vm.needsRestart = false;
        } else if (wasAnyHostAble && !isAble(host)) {
            vm.needsRestart = true;
            allowForLoss(vm, host);
        }
    }

    private void allowForLoss(Watch vm, Machine host) {
        if (!isConnected(host) && !vm.isLeaseAllowed) {
            vm.isLeaseAllowed = true;
            vm.allowance += endOfLease + START;
        } else if (isConnected(host) && !vm.areLocksAllowed) {
            vm.areLocksAllowed = true;
            vm.allowance += SimShares.HANDLES_KEPT + START;
        }
    }

    /** A host may run a VM only if it is in contact with a majority of the nodes. */
    private boolean isAnyHostAble() {
        List<ClusterPlan.Node> nodes = cluster.plan().nodes();
        long connected = nodes.stream()
                .filter(node -> isConnected(cluster.machine(node.id())))
                .count();
        return connected > nodes.size() / 2
                && nodes.stream().anyMatch(node -> !node.isWitness() && isAble(cluster.machine(node.id())));
    }

    private boolean isAble(Machine host) {
        return isConnected(host) && host.reachesStorage();
    }

    private boolean isConnected(Machine host) {
        return host.isUp() && cluster.world().network().isAttached(host.number());
    }

    @Override
    public void changes(Change change) {
        lookAt = 0;
        Watch vm = vms.get(change.vm());
        if (vm != null
                && change.after() == GuestState.OFF
                && change.why().isBy(GuestEvent.Source.WORLD)
                && change.host().equals(vm.host)) {
            vm.needsRestart = true;
            vm.allowance += START;
        }
    }

    @Override
    public void executes(VmId id, NodeId host, boolean isExecuting, GuestEvent why, boolean isLate) {
        lookAt = 0;
        Watch vm = vms.get(id);
        if (vm == null || !isExecuting) {
            return;
        }
        if (why == GuestEvent.STARTS && !vm.needsRestart) {
            needlessRestarts.add(id + " on " + host + " at "
                    + Journal.seconds(cluster.world().kernel().now()));
        }
        vm.host = host;
    }

    @Override
    public void refusedByLock(VmId vm, NodeId host, NodeId holder, GuestEvent what, boolean isLate) {}

    boolean doAllServe() {
        return vms.values().stream().allMatch(vm -> vm.serves);
    }

    long withDrover() {
        return withDrover;
    }

    long withoutDrover() {
        return withoutDrover;
    }

    long least() {
        return least;
    }

    long ofAll() {
        return ofAll;
    }

    List<String> needlessRestarts() {
        return List.copyOf(needlessRestarts);
    }
}
