package io.drover.sim.scenario;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.engine.coordinator.status.VmStates;
import io.drover.engine.ensemble.ServerChoice;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.LeaseState;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.Operation;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.Racks;
import io.drover.model.text.Words;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmState;
import io.drover.model.windows.StoppedRole;
import io.drover.model.windows.WindowsNodeState;
import io.drover.sim.checks.Seating;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.shell.SimAgent;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Machine;
import io.drover.sim.world.SimWindowsCluster;
import io.drover.sim.world.StoreMembers;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks that a fault-free cluster has a coordinator, all its nodes, and every VM in its desired state. */
public final class LivenessCheck {
    private LivenessCheck() {}

    /** Returns the first problem, or empty if the cluster is healthy. */
    public static Optional<String> objection(SimCluster cluster) {
        if (cluster.coordinator().isEmpty()) {
            return Optional.of("nobody coordinates");
        }
        for (SimAgent agent : cluster.agents()) {
            Optional<String> node = node(cluster, agent);
            if (node.isPresent()) {
                return node;
            }
        }
        if (cluster.agents().size() < cluster.plan().nodes().size()) {
            return Optional.of("an agent does not run");
        }
        Optional<String> servers = servers(cluster);
        if (servers.isPresent()) {
            return servers;
        }
        for (VmRecord vm : cluster.world().ensemble().truth(RecordKind.VMS)) {
            Optional<String> objection = vm(cluster, vm).or(() -> replica(cluster, vm));
            if (objection.isPresent()) {
                return objection;
            }
        }
        if (cluster.world()
                .ensemble()
                .truth(RecordKey.CONFIG)
                .flatMap(ClusterSettings::openOrder)
                .isPresent()) {
            return Optional.of("the rolling update has not ended");
        }
        SimWindowsCluster windows = cluster.world().windows();
        for (NodeId node : windows.nodes()) {
            if (windows.state(node) != WindowsNodeState.UP) {
                return Optional.of(node + " is " + windows.state(node).text() + " in Windows");
            }
        }
        for (NodeRecord node : cluster.world().ensemble().truth(RecordKind.NODES)) {
            for (StoppedRole role : node.stoppedRoles()) {
                if (role.stage() != StoppedRole.Stage.STOPPING) {
                    return Optional.of("the role " + role.role().vm() + " is "
                            + role.stage().text() + " on " + node.id());
                }
            }
        }
        List<VmSpec> missing = missing(cluster);
        if (!missing.isEmpty()) {
            return Optional.of(missing.get(0).id() + " cannot be put into the cluster");
        }
        return cluster.world().ensemble().truth(RecordKind.OPERATIONS).stream()
                .filter(operation -> !operation.state().isFinal())
                .findFirst()
                .map(LivenessCheck::text);
    }

    /** Where the agents choose the servers, as many members as possible must be alive, and no other server. */
    public static Optional<String> servers(SimCluster cluster) {
        if (cluster.plan().replaceAfter().isEmpty()) {
            return Optional.empty();
        }
        StoreMembers members = cluster.world().ensemble().members();
        List<Integer> running = cluster.agents().stream()
                .map(agent -> agent.machine().number())
                .filter(members::isOnDuty)
                .toList();
        int most = Math.min(ServerChoice.MOST, cluster.agents().size());
        boolean isKept = members.servers().containsAll(running)
                && (running.size() == most || (running.size() == most - 1 && most % 2 == 0 && hasRacks(cluster)));
        return isKept
                ? Optional.empty()
                : Optional.of("the ensemble is " + members.servers() + ", and the servers " + running + " run");
    }

    private static boolean hasRacks(SimCluster cluster) {
        return cluster.world()
                .ensemble()
                .truth(RecordKey.CONFIG)
                .filter(settings -> !settings.placement().racks().equals(Racks.NONE))
                .isPresent();
    }

    /** Returns the initial VMs that are no longer in the cluster. */
    static List<VmSpec> missing(SimCluster cluster) {
        return cluster.plan().vms().stream()
                .map(ClusterPlan.Vm::spec)
                .filter(vm ->
                        cluster.world().ensemble().truth(RecordKey.of(vm.id())).isEmpty())
                .toList();
    }

    private static String text(Operation operation) {
        return "operation " + operation.id() + " has not ended: " + operation.kind() + " " + operation.steps();
    }

    private static Optional<String> node(SimCluster cluster, SimAgent agent) {
        NodeId id = agent.machine().id();
        Optional<NodeRecord> record = cluster.world().ensemble().truth(RecordKey.of(id));
        boolean isMember = agent.incarnation() > 0
                && record.filter(stored ->
                                stored.incarnation() == agent.incarnation() && stored.fencing() == FencingState.CLEAR)
                        .isPresent();
        if (!isMember || agent.leaseState() != LeaseState.HELD) {
            return Optional.of(cluster.console().describe(id));
        }
        return agent.machine().hypervisor().replicas().testCopies().stream()
                .findFirst()
                .map(copy -> id + " still has " + copy.vm());
    }

    private static Optional<String> replica(SimCluster cluster, VmRecord vm) {
        if (vm.replica().isFailoverPending()) {
            return Optional.of(vm.id() + " has not failed over to its replica");
        } else if (vm.replica().underWay().isPresent()) {
            return Optional.of(vm.id() + " " + vm.replica().underWay().get().text());
        }
        return cluster.world().replication().sides(vm.id()).stream()
                .filter(side -> side.startAction() != StartAction.NOTHING)
                .filter(side -> vm.spec().prepareReplica()
                        || (vm.isReplicated() && !vm.spec().isWatched() && side.isRunning() && !side.isDelayed()))
                .findFirst()
                .map(side -> vm.id() + " is not prepared on " + side.node());
    }

    /**
     * Returns whether the status shows that a VM meant to be off is running. An operator must then decide, unless the
     * cluster follows others.
     */
    private static boolean isTold(SimCluster cluster, VmRecord vm) {
        return !cluster.world().hasRegistrations()
                && cluster.coordinator()
                        .flatMap(agent -> agent.node().seat().view())
                        .filter(view -> VmStates.of(vm, view).state() == VmState.RUNNING)
                        .isPresent();
    }

    /** A host that has lost its power does not know who saved a VM, and starts none that is only watched. */
    private static boolean isSavedThroughPowerLoss(SimCluster cluster, VmRecord vm) {
        Machine host = cluster.machine(vm.phase().node().orElseThrow());
        return vm.spec().isWatched()
                && host.powerCycles() > 0
                && host.hypervisor().state(vm.id()).equals(Optional.of(GuestState.SAVED));
    }

    private static Optional<String> vm(SimCluster cluster, VmRecord vm) {
        Set<NodeId> hosts = cluster.ledger().account(vm.id()).hosts();
        if (vm.phase() instanceof Phase.Stopped) {
            boolean runs = vm.desired() == DesiredState.RUNNING && !vm.spec().isWatched() && couldStart(cluster, vm);
            return runs
                    ? Optional.of(vm.id() + " should run and is " + vm.phase() + ", failures " + vm.failures())
                    : hosts.isEmpty() || isTold(cluster, vm)
                            ? Optional.empty()
                            : Optional.of(vm.id() + " is off and executes on " + hosts);
        }
        boolean isThere = vm.phase() instanceof Phase.Placed placed && hosts.equals(Set.of(placed.owner()));
        if (isThere && vm.desired() == DesiredState.RUNNING && vm.stopRequest().isEmpty()) {
            return protectionLevel(cluster, vm)
                    .or(() -> cluster.staleHostOf(vm).map(host -> host + " still has a registration of " + vm.id()));
        } else if (hosts.isEmpty()
                && vm.phase() instanceof Phase.Placed
                && vm.desired() == DesiredState.RUNNING
                && (isHeldBack(cluster, vm) || isSavedThroughPowerLoss(cluster, vm) || cluster.runsAsCopy(vm.id()))) {
            return Optional.empty();
        }
        return Optional.of(vm.id() + " is " + vm.phase() + ", wanted " + vm.desired() + ", executes on " + hosts
                + vm.stopRequest().map(request -> ", is to stop").orElse(""));
    }

    /**
     * Whether a host has room for a VM that is off and no rule forbids it, and the same is true of its dependencies.
     */
    private static boolean couldStart(SimCluster cluster, VmRecord vm) {
        Optional<NodeId> home =
                vm.spec().isProtected() ? Optional.empty() : vm.phase().node();
        return vm.spec().priority() != Priority.NO_AUTO_START
                && new Seating(cluster).canStart(vm.id(), home)
                && !isHeldBack(cluster, vm);
    }

    /** Whether it starts after a VM that is wanted and cannot start. It waits for that one, with or without a host. */
    private static boolean isHeldBack(SimCluster cluster, VmRecord vm) {
        return vm.spec().startAfter().stream()
                .flatMap(needed -> cluster.world().ensemble().truth(RecordKey.of(needed)).stream())
                .filter(needed -> needed.desired() == DesiredState.RUNNING && !needed.failed())
                .anyMatch(needed -> needed.phase() instanceof Phase.Stopped
                        ? !couldStart(cluster, needed)
                        : cluster.ledger().account(needed.id()).hosts().isEmpty() && isHeldBack(cluster, needed));
    }

    /** A VM that runs must be under its host's lease exactly if it is protected. */
    private static Optional<String> protectionLevel(SimCluster cluster, VmRecord vm) {
        boolean isListed = cluster.machine(vm.phase().node().orElseThrow())
                .disk()
                .protectedGuests()
                .filter(list -> list.contains(vm.id()))
                .isPresent();
        boolean isProtected = vm.spec().isProtected();
        return isListed == isProtected
                        && vm.spec().isUnleased() != isProtected
                        && vm.outsideAct().isEmpty()
                ? Optional.empty()
                : Optional.of(vm.id() + " is " + Words.of(vm.spec().effectiveLevel()) + ", listed " + isListed
                        + ", unleased " + vm.spec().isUnleased() + ", outside act " + vm.outsideAct());
    }
}
