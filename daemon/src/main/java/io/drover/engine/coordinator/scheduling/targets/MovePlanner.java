package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.OperationHistory;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.placement.Choice;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.Placement;
import io.drover.engine.placement.PlacementGroup;
import io.drover.model.Limits;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.maintenance.Immovable;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.NodeMode;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.problem.Obstacles;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailbackMode;
import io.drover.model.settings.FeatureLevel;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which VMs an operation moves, in what order, and where each one goes.
 *
 * <p>The order is priority, then largest memory, then name. A group counts as one VM, and late arrivals come
 * last. Each round, the operation begins the steps in that order and skips those that are blocked or wait for a
 * retry.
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

    /** Chooses a target. It is the reserved one, unless that has no room and none is being made. */
    private static Decision choose(
            Round round,
            List<Host> hosts,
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
        if (reserved.isPresent()
                && Destinations.toMove(round, hosts, vm, source, List.of(), reserved) instanceof Choice.Chosen there) {
            String why = reserved.equals(step.previewed()) ? "as previewed" : Destinations.RESERVED;
            return new Target(there.target(), operation.target().isPresent() ? there.why() : why);
        }
        if (reserved.isPresent() && isRoomComing(round, vm.id())) {
            return new Blocked(Obstacles.roomComing(vm.id(), reserved.get()));
        }
        Choice choice = Destinations.toMove(
                round, hosts, vm, source, Destinations.refusedBy(round, operation, step), wanted(operation, step));
        if (choice instanceof Choice.Nowhere nowhere) {
            return new Blocked(Remedies.noHost(round.view(), vm.spec(), nowhere));
        }
        Choice.Chosen chosen = (Choice.Chosen) choice;
        return new Target(chosen.target(), chosen.why());
    }

    /** Returns why a drain must not save or shut down a VM that cannot leave. */
    public static Optional<Obstacle> objectionToStop(Round round, Operation drain, VmRecord vm) {
        return objectionToStop(round, drain.policy().immovable(), vm);
    }

    private static Optional<Obstacle> objectionToStop(Round round, Immovable immovable, VmRecord vm) {
        return switch (immovable) {
            case FAIL, RUN -> Optional.empty();
            case SHUT_DOWN -> TemporaryStop.DRAIN_SHUT_DOWN.obstacle(round, vm);
            case SAVE ->
                vm.spec().traits().mobilityLimits().contains(MobilityLimit.ASSIGNED_DEVICE)
                        ? Optional.of(Obstacles.notSavable(vm.id()))
                        : TemporaryStop.DRAIN_SAVE.obstacle(round, vm);
        };
    }

    /** Returns whether a drain saves a VM because somebody has paused it. It then keeps its memory, and does not run. */
    public static boolean isPausedAndSavable(Round round, VmRecord vm) {
        ClusterView view = round.view();
        return Reports.isResumable(view, vm)
                && view.settings().featureLevel() >= FeatureLevel.PLANNED_STOPS
                // An agent that cannot resume a guest which it has paused itself says so.
                && Reports.guest(view, vm.id(), vm.phase().node().orElseThrow())
                        .filter(guest -> guest.message().isEmpty())
                        .isPresent()
                && objectionToStop(round, Immovable.SAVE, vm).isEmpty();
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

    /** Sorts VMs into move order, which is the order of a joint plan. A group counts as one VM of its whole size. */
    public static List<VmRecord> inOrder(Round round, List<VmRecord> vms) {
        List<VmRecord> sorted = inOrder(vms);
        if (round.affinity().isFree()) {
            return sorted;
        }
        Map<VmId, List<VmRecord>> groups = new LinkedHashMap<>();
        for (VmRecord vm : sorted) {
            VmId first = round.affinity().group(vm.id()).first();
            groups.computeIfAbsent(first, unused -> new ArrayList<>()).add(vm);
        }
        return groups.values().stream()
                .sorted(Comparator.comparing(
                        group -> new PlacementGroup(
                                group.stream().map(VmRecord::spec).toList(), Set.of()),
                        PlacementGroup.MOST_IMPORTANT_FIRST))
                .flatMap(List::stream)
                .toList();
    }

    /** Sorts VMs into move order: by priority, then largest memory first, then by name. */
    public static List<VmRecord> inOrder(List<VmRecord> vms) {
        List<VmRecord> sorted = new ArrayList<>(vms);
        sorted.sort(Comparator.comparing(VmRecord::spec, VmSpec.MOST_IMPORTANT_FIRST));
        return sorted;
    }

    /** Adds a step for each VM that is on the node and has none, or has come back to it. */
    public static Operation withLeavingVms(Round round, Operation operation) {
        NodeId node = operation.node().orElseThrow();
        Instant now = round.view().now();
        Map<VmId, OperationStep> steps = new LinkedHashMap<>();
        operation.steps().forEach(step -> steps.put(step.vm(), step));
        // A move may be in a VM's record although the write of its step was lost.
        List<VmRecord> newcomers = Stream.concat(
                        round.vms().placedOn(node).stream(), round.vms().movedBy(operation.id()).values().stream())
                .filter(vm -> !steps.containsKey(vm.id()) && !vm.spec().isWatched() && !vm.isParked())
                .filter(vm -> !operation.isRequestedDrain() || !Reports.isKeptSaved(round.view(), vm))
                .distinct()
                .toList();
        // A VM that arrived later gets the same waiting time as those already there.
        boolean isLate = now.isAfter(operation.createdAt().plus(Reports.NEXT_REPORT));
        for (VmRecord vm : inOrder(round, newcomers)) {
            OperationStep first = operation.isRequestedDrain() && isPausedAndSavable(round, vm)
                    ? OperationStep.queued(vm.id(), MoveKind.QUICK, operation.node())
                    : firstStep(round.view(), vm, operation);
            steps.put(vm.id(), isLate && !first.state().isFinal() ? first.from(now) : first);
        }
        for (VmRecord vm : round.vms().placedOn(node)) {
            if (vm.stopRequest().isEmpty()) {
                steps.computeIfPresent(
                        vm.id(),
                        (id, step) ->
                                followingPause(round, operation, reopened(round.view(), operation, step, vm), vm));
            }
        }
        return operation.withSteps(List.copyOf(steps.values()));
    }

    /** In a requested drain, a waiting step is a quick one for as long as its guest is paused, and notes since when. */
    private static OperationStep followingPause(Round round, Operation operation, OperationStep step, VmRecord vm) {
        if (!operation.isRequestedDrain() || step.state() != StepState.WAITING) {
            return step;
        }
        Instant now = round.view().now();
        if (isPausedAndSavable(round, vm)) {
            return step.kind() == MoveKind.QUICK && step.startedAt().isPresent()
                    ? step
                    : step.by(MoveKind.QUICK).waitingSince(now);
        } else if (step.kind() != MoveKind.QUICK) {
            return step;
        }
        OperationStep first = firstStep(round.view(), vm, operation);
        OperationStep usual = first.isPlannedFailover() ? step.byPlannedFailover() : step.by(first.kind());
        return first.state().isFinal()
                ? usual.ended(first.state(), now, first.message(), first.remedy(), Optional.empty())
                : usual;
    }

    /** Repeats a step that has ended if its VM still has to leave. Attempt numbers go on, because they must not repeat. */
    private static OperationStep reopened(ClusterView view, Operation operation, OperationStep step, VmRecord vm) {
        Remedy remedy = Remedy.of(ActionKind.SHOW_VM, vm.id());
        boolean wasLeftToHypervisor = operation.isForShutdown() && step.state() == StepState.DONE && step.isKept();
        if (wasLeftToHypervisor && vm.spec().isProtected()) {
            return step.by(ShutdownRules.kind(view, vm))
                    .retry(Optional.empty(), view.now(), "it has become highly available", remedy);
        }
        return hasComeBack(view, operation, step, vm)
                ? step.retry(Optional.empty(), view.now(), "it has come back", remedy)
                : step;
    }

    /** Whether a VM on the node had left it, or was passed over while it was saved or only watched. */
    private static boolean hasComeBack(ClusterView view, Operation operation, OperationStep step, VmRecord vm) {
        if (step.state() == StepState.CANCELLED && operation.kind() == OperationKind.DRAIN) {
            return !vm.spec().isWatched()
                    && !vm.isParked()
                    && Reports.isRunningOn(view, vm.id(), operation.node().orElseThrow());
        }
        return step.state() == StepState.DONE && !step.isKept();
    }

    /** Returns the first step for a VM that must leave the node. */
    private static OperationStep firstStep(ClusterView view, VmRecord vm, Operation operation) {
        Optional<NodeId> source = operation.node();
        if (operation.isForShutdown()) {
            return OperationStep.queued(vm.id(), ShutdownRules.kind(view, vm), source);
        }
        boolean isLastStep = operation.policy().force() && operation.purpose() == Purpose.FAILING_HOST;
        if (isLastStep && vm.spec().failsOver()) {
            return OperationStep.queued(vm.id(), MoveKind.RESTART, source);
        }
        if (vm.spec().leavesLive()) {
            return OperationStep.queued(vm.id(), MoveKind.LIVE, source);
        }
        if (PlannedFailoverPermission.isPermitted(view, operation, vm)) {
            return OperationStep.queued(vm.id(), MoveKind.RESTART, source).byPlannedFailover();
        }
        if (operation.policy().force()
                && !isLastStep
                && vm.spec().traits().pin().isEmpty()) {
            return OperationStep.queued(vm.id(), MoveKind.RESTART, source);
        }
        Obstacle notLive = PlannedFailoverPermission.notLive(view, vm);
        return OperationStep.waiting(vm.id(), MoveKind.RESTART, source, "")
                .ended(StepState.FAILED, view.now(), notLive.why(), notLive.remedy(), Optional.empty());
    }

    /** Returns the steps for the VMs that fail back to a node, in order. */
    public static List<OperationStep> returning(Round round, NodeId node, FailbackMode mode) {
        List<VmRecord> back = round.vms().displaced().stream()
                .filter(vm -> returns(round.view(), vm, node, mode))
                .filter(vm -> round.operationOn(vm.id())
                        .filter(operation -> !operation.node().equals(Optional.of(node)))
                        .isEmpty())
                .toList();
        return inOrder(round, back).stream()
                .limit(Limits.VMS_PER_NODE)
                .map(vm -> {
                    OperationStep step = OperationStep.queued(vm.id(), MoveKind.LIVE, destination(vm.phase()));
                    return returnsByPlannedFailover(round.view(), vm, node) ? step.byPlannedFailover() : step;
                })
                .toList();
    }

    /** A VM that does not start where a planned failover has taken it returns too. */
    private static boolean returnsByPlannedFailover(ClusterView view, VmRecord vm, NodeId node) {
        return vm.desired() == DesiredState.RUNNING
                && PlannedFailoverPermission.permittedTarget(view, vm).equals(Optional.of(node));
    }

    /** Returns the node that a VM is on, or will be on if its migration succeeds. */
    private static Optional<NodeId> destination(Phase phase) {
        return phase instanceof Phase.Migrating migrating ? Optional.of(migrating.target()) : phase.node();
    }

    private static boolean returns(ClusterView view, VmRecord vm, NodeId node, FailbackMode mode) {
        boolean runs = vm.phase() instanceof Phase.Placed || vm.phase() instanceof Phase.Migrating;
        Optional<NodeId> there = destination(vm.phase());
        boolean canMove = (runs && vm.spec().leavesLive()) || returnsByPlannedFailover(view, vm, node);
        if (!canMove || there.equals(Optional.of(node))) {
            return false;
        }
        return switch (mode) {
            case NONE -> false;
            case IMMEDIATE -> vm.drainedFrom().equals(Optional.of(node));
            case POLICY ->
                vm.spec().failback() != FailbackMode.NONE
                        && Placement.preferenceRank(vm.spec(), node)
                                < Placement.preferenceRank(vm.spec(), there.orElseThrow());
        };
    }

    /** Returns the VM's failback node: the first it was drained from that is not back in service. */
    public static Optional<NodeId> home(Round round, Operation operation, VmRecord vm, NodeId owner) {
        if (operation.kind() != OperationKind.DRAIN) {
            return Optional.empty();
        }
        Optional<NodeId> first = vm.drainedFrom()
                .filter(node -> round.node(node)
                        .filter(record -> record.mode() != NodeMode.ACTIVE)
                        .isPresent());
        return Optional.of(first.orElse(owner));
    }
}
