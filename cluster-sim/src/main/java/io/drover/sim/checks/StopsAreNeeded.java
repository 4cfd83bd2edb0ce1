package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.operation.Operation;
import io.drover.model.operation.Purpose;
import io.drover.model.update.Immovable;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmRecord;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.Machine;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The coordinator has a working guest stopped or saved only if a person has allowed that, its host is failing or shutting
 * down, or a VM of higher priority is down. If the VM is to run again, that must be possible. What counts is the time
 * before the decision. {@link StoppedForAReason} checks that agents stop nothing without such a decision.
 */
final class StopsAreNeeded extends Invariant {
    private static final long POLL_EVERY = 1_000_000_000L;

    private final Ensemble records;
    private final RestartChances restarts;
    private final RecentFacts<VmId> notWorking;
    private final RecentFacts<VmId> outranked;
    private final RecentFacts<NodeId> failing;
    private final RecentFacts<NodeId> shuttingDown;
    private final RecentFacts<NodeId> silent;

    /** Each operation as it was accepted. The coordinator may later change how its steps move a VM. */
    private final Map<OperationId, Operation> accepted = new HashMap<>();

    /** A request may be stored just before its operation. */
    private final Map<VmId, VmRecord> unjudged = new TreeMap<>();

    private long lookedAt = -POLL_EVERY;

    StopsAreNeeded(SimCluster cluster, Judgements judgements) {
        super("stops are needed", cluster, judgements);
        Kernel kernel = cluster.world().kernel();
        this.records = cluster.world().ensemble();
        this.restarts = new RestartChances(cluster);
        this.notWorking = new RecentFacts<>(kernel);
        this.outranked = new RecentFacts<>(kernel);
        this.failing = new RecentFacts<>(kernel);
        this.shuttingDown = new RecentFacts<>(kernel);
        this.silent = new RecentFacts<>(kernel);
    }

    @Override
    void poll(long now) {
        if (now - lookedAt >= POLL_EVERY) {
            lookedAt = now;
            observe();
        }
    }

    private void observe() {
        for (Machine host : cluster.world().machines()) {
            failing.observe(host.id(), host.isFailing() || !host.reachesStorage());
            shuttingDown.observe(host.id(), host.isShuttingDown());
            silent.observe(host.id(), !cluster.isRenewing(host.id()));
        }
        Collection<VmRecord> vms = records.truth(RecordKind.VMS);
        Optional<Priority> highestDown = vms.stream()
                .filter(vm -> vm.desired() == DesiredState.RUNNING && (!cluster.isWorking(vm.id()) || isLeftBehind(vm)))
                .map(vm -> vm.spec().priority())
                .min(Comparator.naturalOrder());
        for (VmRecord vm : vms) {
            notWorking.observe(vm.id(), !cluster.isWorking(vm.id()));
            outranked.observe(
                    vm.id(),
                    highestDown
                            .filter(other -> other.compareTo(vm.spec().priority()) < 0)
                            .isPresent());
        }
        restarts.observe(vms);
    }

    /** Such a guest is about to lose its disks. {@link OwnerExecutes} judges whether its VM was allowed to fail over. */
    private boolean isLeftBehind(VmRecord vm) {
        return cluster.world().machines().stream()
                .anyMatch(host -> host.isUnguarded()
                        && host.hypervisor().isExecuting(vm.id())
                        && !vm.phase().nodes().contains(host.id()));
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.after() instanceof Operation operation && change.before() == null) {
                accepted.put(operation.id(), operation);
            } else if (change.before() instanceof VmRecord before && change.after() instanceof VmRecord after) {
                if (after.stopRequest().isEmpty()) {
                    unjudged.remove(after.id());
                } else if (before.stopRequest().isEmpty() && cluster.isWorking(after.id())) {
                    unjudged.put(after.id(), after);
                }
            } else if (change.before() instanceof NodeRecord before
                    && change.after() instanceof NodeRecord after
                    && before.fencing() == FencingState.CLEAR
                    && isFencedForItsHealth(after)) {
                judgeFencing(after.id());
            }
        }
        for (VmRecord vm : List.copyOf(unjudged.values())) {
            Operation operation = accepted.get(vm.stopRequest().orElseThrow().operation());
            if (operation != null) {
                unjudged.remove(vm.id());
                judge(vm, operation);
            }
        }
    }

    private void judge(VmRecord vm, Operation operation) {
        judges();
        observe();
        NodeId host = vm.phase().node().orElseThrow();
        Optional<String> objection = isNeeded(vm, host, operation)
                ? obstacleToRestart(vm, operation)
                : Optional.of("nobody has allowed that, and nothing needs it");
        objection.ifPresent(why -> broken(vm.id() + " is working on " + host + " and is stopped by " + operation.id()
                + " (" + operation.kind() + ", " + operation.purpose() + "), although " + why));
    }

    private boolean isNeeded(VmRecord record, NodeId host, Operation operation) {
        VmId vm = record.id();
        return switch (operation.purpose()) {
            case REQUEST, CLUSTER_STOP, ROLLING_UPDATE -> allowsDowntime(operation, vm) || isPermittedFailover(record);
            case HOST_SHUTDOWN ->
                excuses(Excuse.HOST_SHUTS_DOWN, shuttingDown.wasTrue(host) && !isLeftToHyperV(record));
            case FAILING_HOST -> failing.wasTrue(host) || notWorking.wasTrue(vm);
            case PREEMPTION -> outranked.wasTrue(vm);
            case PLACEMENT, HOST_RETURN -> isPermittedFailover(record);
        };
    }

    private static boolean isPermittedFailover(VmRecord vm) {
        return vm.spec().plannedFailover() && vm.replica().underWay().isPresent();
    }

    /** Such a VM would not start on another host, so a stop gains nothing over Hyper-V's own stop action. */
    private boolean isLeftToHyperV(VmRecord vm) {
        return cluster.world().hasRegistrations() && !vm.spec().isProtected();
    }

    private static boolean allowsDowntime(Operation order, VmId vm) {
        return switch (order.kind()) {
            case STOP -> true;
            case START -> order.isRestart();
            case MIGRATE ->
                order.step(vm).filter(step -> step.kind() != MoveKind.LIVE).isPresent();
            case DRAIN, EVACUATE -> order.policy().force() || stopsInPlace(order);
            case RESUME, REPLICA_FAILOVER, REPLICA_TEST -> false;
        };
    }

    private static boolean stopsInPlace(Operation drain) {
        return drain.policy().immovable() == Immovable.SAVE || drain.policy().immovable() == Immovable.SHUT_DOWN;
    }

    private Optional<String> obstacleToRestart(VmRecord vm, Operation operation) {
        if (vm.desired() == DesiredState.OFF
                || operation.isForShutdown()
                || operation.purpose() == Purpose.CLUSTER_STOP) {
            return Optional.empty();
        }
        if (vm.isParked() || operation.purpose() == Purpose.PREEMPTION) {
            return restarts.obstacleToRestore(vm.id());
        }
        return operation.isRestart()
                        || stopsInPlace(operation)
                        || vm.replica().underWay().isPresent()
                ? restarts.obstacleToStart(vm.id())
                : restarts.obstacleToMove(vm.id());
    }

    private boolean isFencedForItsHealth(NodeRecord node) {
        return node.fencing() == FencingState.FENCING
                && node.fencingProof().isEmpty()
                && node.powerOffRequestedAt().isEmpty()
                && cluster.machine(node.id()).isFailing()
                && !silent.wasTrue(node.id())
                && records.truth(RecordKey.VOTERS).orElse(VoterSet.NONE).members().stream()
                        .allMatch(voter -> cluster.network().carriesRenewals(node.id(), voter));
    }

    private void judgeFencing(NodeId host) {
        for (VmRecord vm : records.truth(RecordKind.VMS)) {
            if (!vm.spec().isUnleased()
                    && vm.desired() == DesiredState.RUNNING
                    && cluster.machine(host).hypervisor().hasWorkingDisks(vm.id())) {
                judges();
                Optional<String> obstacle = vm.spec().priority() == Priority.NO_AUTO_START
                        ? Optional.of("only a person starts it")
                        : restarts.obstacleToMove(vm.id());
                obstacle.ifPresent(why -> broken(
                        vm.id() + " is working on " + host + ", which is fenced for its health, although " + why));
            }
        }
    }
}
