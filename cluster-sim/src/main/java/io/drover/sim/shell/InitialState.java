package io.drover.sim.shell;

import io.drover.coordination.RecordKey;
import io.drover.engine.lease.VoterMemory;
import io.drover.engine.watchdog.Deadlines;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeHome;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeRecordBuilder;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.FeatureLevel;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.Disk;
import io.drover.sim.world.Machine;
import io.drover.sim.world.SimShares;
import io.drover.sim.world.WindowsStorage;
import io.drover.sim.world.World;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;

/** Writes the records, disks and guests with which a simulated cluster begins. */
final class InitialState {
    private final SimCluster cluster;
    private final World world;

    InitialState(SimCluster cluster, World world) {
        this.cluster = cluster;
        this.world = world;
    }

    void seed(SortedSet<NodeId> voters) {
        world.ensemble().seed(RecordKey.CONFIG, cluster.plan().settings());
        VoterSet set = new VoterSet(1, voters, voters, true);
        world.ensemble().seed(RecordKey.VOTERS, set);
        TreeMap<NodeId, String> addresses = new TreeMap<>();
        cluster.plan().nodes().forEach(node -> addresses.put(node.id(), AgentCalls.addressOf(node.id())));
        for (ClusterPlan.Node node : cluster.plan().nodes()) {
            boolean votes = cluster.votes(node.id());
            NodeRecord record =
                    node.isWitness() ? NodeRecord.unseenWitness(node.id()) : NodeRecord.unseen(node.id(), votes);
            NodeRecord joined = NodeRecordBuilder.builder(record.joined())
                    .home(home(node.id()))
                    .build();
            world.ensemble()
                    .seed(
                            RecordKey.of(node.id()),
                            node.isPowered() ? joined : joined.withFencing(FencingState.LEFT, ""));
            Disk.LeaseRecord lease = new Disk.LeaseRecord(
                    joined.incarnation(), joined.incarnation(), set, cluster.terms(), addresses, List.of());
            cluster.machine(node.id()).disk().seed(votes ? VoterMemory.EMPTY.knowing(set) : VoterMemory.EMPTY, lease);
        }
        cluster.plan()
                .vms()
                .forEach(vm -> seed(
                        vm.replica().map(replica -> replicated(vm, replica)).orElse(vm)));
        cluster.plan().windows().ifPresent(this::seed);
        // As if the agents had held their leases until just now.
        for (Machine machine : world.machines()) {
            long now = machine.clock().read();
            long ends = now + cluster.terms().duration().toNanos();
            long delay = cluster.terms().watchdogDelay().toNanos();
            machine.page()
                    .write(new Deadlines(
                            1,
                            ends - cluster.terms().pauseBefore().toNanos() + delay,
                            ends,
                            ends + cluster.terms().keepPaused().toNanos() + 2 * delay));
        }
    }

    private void seed(ClusterPlan.Windows windows) {
        world.windows()
                .form(
                        windows.nodes(),
                        windows.hasWitness(),
                        windows.storage().orElse(WindowsStorage.Kind.SAN),
                        windows.storageRepair().toNanos());
        for (ClusterPlan.Role role : windows.roles()) {
            VmSpec spec = world.windows()
                    .roles()
                    .add(VmSpec.of(role.id(), role.memory()), role.owner(), role.possibleOwners());
            if (role.isMonitored()) {
                ClusterPlan.Vm watched = new ClusterPlan.Vm(
                        spec.withProtectionLevel(ProtectionLevel.WATCHED), Optional.of(role.owner()), true);
                seedRunning(VmRecord.added(recorded(watched), DesiredState.RUNNING), role.owner());
            }
            cluster.ledger().added(role.id(), true);
        }
    }

    private void seedRunning(VmRecord added, NodeId owner) {
        VmRecord record = added.assignedTo(owner).claimedBy(owner, 1);
        world.ensemble().seed(RecordKey.of(record.id()), record);
        world.ensemble().seedAssignment(record, owner);
    }

    /** An agent lists a guest before its record relies on the lease. */
    private static void list(VmSpec vm, Disk disk) {
        if (!vm.isUnleased()) {
            disk.keep(disk.protectedGuests().orElse(ProtectedGuests.NONE).with(vm.id(), ProtectedGuests.Entry.of(vm)));
        }
    }

    private ClusterPlan.Vm replicated(ClusterPlan.Vm vm, ClusterPlan.Replica replica) {
        NodeId owner = vm.owner().orElseThrow();
        VmSpec local = world.replication()
                .add(
                        vm.spec(),
                        owner,
                        replica.host(),
                        replica.startAction(),
                        replica.hasSamePath(),
                        replica.startDelay());
        return new ClusterPlan.Vm(
                cluster.machine(owner).hypervisor().definitions().described(local),
                vm.owner(),
                vm.isRunning(),
                vm.replica());
    }

    private void seed(ClusterPlan.Vm vm) {
        SimShares.nameOf(vm.spec()).ifPresent(share -> world.storage().addShares());
        VmRecord record = VmRecord.added(recorded(vm), vm.isRunning() ? DesiredState.RUNNING : DesiredState.OFF);
        Optional<Machine> host = vm.owner().map(cluster::machine).filter(Machine::isPowered);
        if (vm.isRunning() && host.isPresent()) {
            seedRunning(record, host.get().id());
            host.get().hypervisor().place(vm.spec());
            list(record.spec(), host.get().disk());
        } else {
            record = vm.owner().map(record::stopped).orElse(record);
            world.ensemble().seed(RecordKey.of(record.id()), record);
        }
        cluster.ledger().added(record.id(), vm.isRunning());
    }

    private VmSpec recorded(ClusterPlan.Vm vm) {
        VmSpec spec = vm.spec().withUnleased(!vm.spec().isProtected());
        // The first release stored no traits.
        boolean isDescribed =
                world.hasRegistrations() && cluster.plan().settings().featureLevel() > FeatureLevel.FIRST;
        return vm.owner()
                .filter(owner -> isDescribed)
                .map(owner -> cluster.machine(owner).hypervisor().definitions().described(spec))
                .orElse(spec);
    }

    private NodeHome home(NodeId node) {
        return new NodeHome(cluster.folder(node).id(), SimCluster.cards(node), AgentCalls.addressOf(node));
    }
}
