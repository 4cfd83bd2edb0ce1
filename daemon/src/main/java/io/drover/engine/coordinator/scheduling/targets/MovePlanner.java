package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.OperationHistory;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.placement.Choice;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.Placement;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.problem.Obstacles;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Decides where a waiting step takes its VM, or what holds it up. Each round, an operation begins its steps in the {@link
 * MoveOrder}, and skips those that are blocked or wait for a retry.
 */
public final class MovePlanner {

    private MovePlanner() {}

    /** Where a VM goes, or why it cannot go now. */
    public sealed interface Decision {}

    /** The VM can go to this node. */
    public record Target(NodeId node, String why) implements Decision {}

    /** The VM has to wait. */
    public record Blocked(Obstacle obstacle) implements Decision {}

    /** Decides whether a waiting step can begin now, and with which target. */
    public static Decision next(Round round, Operation operation, OperationStep step, VmRecord vm, NodeId source) {
        Decision decision = heldByGroup(round, operation, vm, source)
                .orElseGet(() -> step.kind() == MoveKind.LIVE
                        ? chooseWithSlot(round, operation, step, vm, source)
                        : choose(round, round.hosts(), operation, step, source, round.reserved(vm.id())));
        if (decision instanceof Target target) {
            round.explainChoice(vm.id(), target.why());
        }
        return decision;
    }

    private static Optional<Decision> heldByGroup(Round round, Operation operation, VmRecord vm, NodeId source) {
        return operation.emptiesNode()
                ? Destinations.tied(round, vm, source, operation.policy().force())
                        .map(Blocked::new)
                : Optional.empty();
    }

    /** Returns whether a live migration that no host takes gives way to a planned failover. */
    public static boolean yieldsToPlannedFailover(Round round, Operation operation, VmRecord vm, Decision live) {
        return live instanceof Blocked blocked
                && blocked.obstacle().kind() == ObstacleKind.NO_HOST
                && PlannedFailoverPermission.isPermitted(round.view(), operation, vm);
    }

    /** Returns whether a VM has a place in the joint plan, and other VMs are moving to make room. */
    public static boolean isRoomComing(Round round, VmId vm) {
        return round.reserved(vm).isPresent()
                && !OperationHistory.movedAutomatically(round, Operation.IDLE_LIMIT)
                        .isEmpty();
    }

    /** Chooses a target. It is the reserved one, unless that is known to have no room and none is being made. */
    private static Decision choose(
            Round round,
            List<Host> offered,
            Operation operation,
            OperationStep step,
            NodeId source,
            Optional<NodeId> reserved) {
        VmRecord stored = round.vm(step.vm()).orElseThrow();
        // A VM stops with a host that shuts down in any case.
        Optional<Obstacle> staysOff =
                step.kind() == MoveKind.LIVE || (operation.isForShutdown() && !stored.isBlockedByCopy())
                        ? Optional.empty()
                        : TemporaryStop.MOVE.obstacle(round, stored);
        if (staysOff.isPresent()) {
            return new Blocked(staysOff.get());
        }
        VmRecord vm = stored.withSpec(moving(stored.spec(), step));
        List<Host> hosts = LiveChecks.closing(round.view(), offered, vm.spec(), step.kind(), source);
        if (reserved.isPresent()
                && Destinations.toMove(round, hosts, vm, source, List.of(), reserved) instanceof Choice.Chosen there) {
            String why = reserved.equals(step.previewed()) ? "as previewed" : Destinations.RESERVED;
            return new Target(there.target(), operation.target().isPresent() ? there.why() : why);
        }
        if (reserved.isPresent() && isRoomComing(round, vm.id())) {
            return new Blocked(Obstacles.roomComing(vm.id(), reserved.get()));
        }
        if (reserved.isPresent() && reserved.equals(step.previewed()) && round.migrationsOf(reserved.get()) > 0) {
            return new Blocked(Obstacles.arrivalsFirst(reserved.get()));
        }
        Choice choice = Destinations.toMove(
                round, hosts, vm, source, Destinations.refusedBy(round, operation, step), wanted(operation, step));
        if (choice instanceof Choice.Nowhere nowhere) {
            return new Blocked(Remedies.noHost(round.view(), vm.spec(), nowhere));
        }
        Choice.Chosen chosen = (Choice.Chosen) choice;
        return new Target(chosen.target(), chosen.why());
    }

    /** Returns a VM as the target of a step has to take it. */
    public static VmSpec moving(VmSpec vm, OperationStep step) {
        return vm.takingAlong(step.storage()).arrivingBy(step.kind());
    }

    /** A live migration needs a slot in the cluster, one on its source and one on its target. */
    private static Decision chooseWithSlot(
            Round round, Operation operation, OperationStep step, VmRecord vm, NodeId source) {
        ClusterSettings settings = round.view().settings();
        if (round.migrations() >= settings.migrationsPerCluster()) {
            return new Blocked(Obstacles.noSlotInCluster(settings.migrationsPerCluster()));
        }
        if (!round.hasSlot(source)) {
            return new Blocked(Obstacles.noSlot(settings.migrationsPerNode(), source));
        }
        if (round.migrationsOf(source) > 0 && settings.migrationsPerCluster() - round.migrations() <= unserved(round)) {
            return new Blocked(Obstacles.slotsKept());
        }
        List<Host> hosts = round.hosts();
        Links links = new Links(round, vm, source);
        return links.blockade(hosts)
                .<Decision>map(Blocked::new)
                .orElseGet(() -> chooseReady(round, links, operation, step, vm, source));
    }

    /** Chooses among the hosts that have a slot and a free way. */
    private static Decision chooseReady(
            Round round, Links links, Operation operation, OperationStep step, VmRecord vm, NodeId source) {
        List<Host> hosts = round.hosts();
        Optional<NodeId> reserved = round.reserved(vm.id());
        Decision ideal = choose(round, hosts, operation, step, source, reserved);
        if (!(ideal instanceof Target best)) {
            return ideal;
        }
        // A node that refused the VM is not asked again while another node is merely busy.
        Set<NodeId> refusedBy = Destinations.refusedBy(round, operation, step);
        boolean othersOpen = !refusedBy.contains(best.node());
        Predicate<NodeId> isReady = node -> !node.equals(source)
                && round.hasSlot(node)
                && !(othersOpen && refusedBy.contains(node))
                && reserved.filter(best.node()::equals).map(node::equals).orElse(true)
                && links.hindrance(node).isEmpty();
        Optional<Target> ready = among(round, hosts, isReady, operation, step, source);
        if (ready.isEmpty()) {
            int slots = round.view().settings().migrationsPerNode();
            return new Blocked(links.hindrance(best.node()).orElseGet(() -> Obstacles.noSlot(slots, best.node())));
        }
        Target target = ready.get();
        // Bandwidth is worth more than an even spread, but less than anything that was asked for.
        if (links.isKnown() && !Placement.hasPreferences(vm.spec(), round.affinity())) {
            Function<Host, Optional<Obstacle>> objections =
                    Placement.objections(moving(vm.spec(), step), hosts, round.affinity());
            HealthLevel health = hosts.stream()
                    .filter(host -> host.id().equals(ready.get().node()))
                    .findFirst()
                    .orElseThrow()
                    .health();
            long rate = links.rate(target.node());
            long fastest = hosts.stream()
                    .filter(host -> host.health() == health && links.rate(host.id()) > rate)
                    .filter(host ->
                            isReady.test(host.id()) && objections.apply(host).isEmpty())
                    .mapToLong(host -> links.rate(host.id()))
                    .max()
                    .orElse(rate);
            if (fastest > rate) {
                target = among(round, hosts, isReady.and(node -> links.rate(node) >= fastest), operation, step, source)
                        .orElse(target);
            }
        }
        return CheckedPlan.veto(round, hosts, vm, source, target.node())
                .<Decision>map(Blocked::new)
                .orElse(target);
    }

    /**
     * Chooses a target among some hosts. The others stay open, because the VMs on them still attract their partners.
     */
    private static Optional<Target> among(
            Round round,
            List<Host> hosts,
            Predicate<NodeId> allowed,
            Operation operation,
            OperationStep step,
            NodeId source) {
        List<Host> some = hosts.stream()
                .map(host -> allowed.test(host.id()) ? host : host.full())
                .toList();
        Optional<NodeId> reserved = round.reserved(step.vm());
        return choose(round, some, operation, step, source, reserved) instanceof Target target
                        && allowed.test(target.node())
                ? Optional.of(target)
                : Optional.empty();
    }

    /** Counts the nodes that are being emptied, have VMs left, and take part in no migration. */
    private static long unserved(Round round) {
        return round.running().stream()
                .filter(Operation::emptiesNode)
                .flatMap(operation -> operation.node().stream())
                .filter(node ->
                        round.migrationsOf(node) == 0 && !round.vms().on(node).isEmpty())
                .count();
    }

    /** Returns the only node that a step may move its VM to, or empty for any. */
    public static Optional<NodeId> wanted(Operation operation, OperationStep step) {
        if (operation.isBalance()) {
            return step.target();
        }
        return operation.kind() == OperationKind.RESUME ? operation.node() : operation.target();
    }
}
