package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Destinations;
import io.drover.engine.coordinator.scheduling.targets.MoveOrder;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.scheduling.targets.RolePlans;
import io.drover.engine.coordinator.scheduling.targets.RoleTargets;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.coordinator.view.WindowsHost;
import io.drover.engine.placement.Choice;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.RoleStep;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmRecord;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsCluster.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Chooses the VM or role whose live migration tries an updated host. A trial moves no storage. Single use. */
final class TrialMigrations {
    private final Round round;
    private final ClusterView view;
    private final NodeView host;
    private final WindowsClusters windows;
    private final RoleTargets targets;

    /**
     * A live migration that could begin now.
     *
     * @param steps one for each member of the VM's group; empty for a role
     * @param failsBack whether the VM belongs on the updated host
     */
    record Move(VmId vm, NodeId target, List<OperationStep> steps, List<RoleStep> roles, boolean failsBack) {}

    private record Guest(VmId vm, boolean failsBack, Priority priority, long memory, Supplier<Optional<Move>> move) {}

    TrialMigrations(Round round, NodeView host) {
        this.round = round;
        this.view = round.view();
        this.host = host;
        this.windows = new WindowsClusters(view);
        this.targets = new RoleTargets(round, windows);
    }

    /** Returns the move of a VM that fails back anyway, or else of the smallest of the lowest priority. */
    Optional<Move> toHost() {
        return first(false, Optional.of(host.id()), _ -> true);
    }

    /** Returns such a move off the host, after which a VM can migrate to it. */
    Optional<Move> offHost() {
        return first(true, Optional.empty(), _ -> true);
    }

    /** Returns the move that takes the VM of a trial back to where it was. */
    Optional<Move> back(Operation trial) {
        OperationStep step = trial.shownSteps().getFirst();
        return first(true, step.source(), step.vm()::equals);
    }

    /** Returns whether one of the host's VMs could leave with its files, and so return with them. */
    boolean hasVmThatLeaves() {
        return view.vms().placedOn(host.id()).stream()
                .anyMatch(vm -> vm.spec().leavesLive()
                        && Destinations.toMove(
                                        round, vm.withSpec(vm.spec().carryingFiles()), MoveKind.LIVE, Optional.empty())
                                instanceof Choice.Chosen);
    }

    /** Returns whether it is known that no VM or role can migrate live to or from the host, even once it runs. */
    boolean isRuledOut() {
        List<NodeView> hosts = view.nodes().values().stream()
                .filter(node -> !node.record().witness())
                .toList();
        boolean areAllOpen =
                hosts.stream().allMatch(node -> NodeStates.closed(node, view).isEmpty());
        boolean hasUntriedVm = view.vms().values().stream()
                .filter(vm ->
                        vm.spec().movesLive() || (isOnHost(vm) && vm.spec().leavesLive()))
                .filter(vm -> vm.spec().mayRunOn(host.id())
                        && vm.spec().possibleOwners().size() != 1)
                .anyMatch(vm -> !areAllOpen || !AutoMoves.isUndisturbed(round, vm));
        boolean hasUntriedRole = roles().anyMatch(role -> !areAllOpen
                || step(role)
                        .filter(step -> role.state() == RoleState.ONLINE || isKeptInPlace(step, hosts))
                        .isEmpty());
        return !hasUntriedVm
                && !hasUntriedRole
                && !hasVmThatLeaves()
                && toHost().or(this::offHost).isEmpty();
    }

    private boolean isKeptInPlace(RoleStep step, List<NodeView> hosts) {
        return hosts.stream()
                .filter(node -> !node.id().equals(step.source()))
                .allMatch(node -> targets.objection(step, node).isPresent());
    }

    private Optional<Move> first(boolean leaves, Optional<NodeId> wanted, Predicate<VmId> isMeant) {
        Stream<Guest> vms = view.vms().values().stream()
                .filter(vm -> isOnHost(vm) == leaves && AutoMoves.isSteady(round, vm))
                .map(vm -> new Guest(
                        vm.id(), failsBack(vm), vm.spec().priority(), vm.spec().memory(), () -> move(vm, wanted)));
        List<Role> away = windows.awayFrom(host);
        Stream<Guest> roles = roles().filter(role -> role.state() == RoleState.ONLINE
                        && RolePlans.operationOn(round, role).isEmpty())
                .flatMap(role -> step(role)
                        .filter(step -> step.source().equals(host.id()) == leaves)
                        .map(step -> new Guest(
                                role.vm(),
                                away.contains(role),
                                view.vm(role.vm())
                                        .map(vm -> vm.spec().priority())
                                        .orElse(Priority.MEDIUM),
                                targets.memory(step),
                                () -> move(step, wanted, away.contains(role))))
                        .stream());
        return Stream.concat(vms, roles)
                .filter(guest -> isMeant.test(guest.vm()))
                .sorted(Comparator.comparing((Guest guest) -> !guest.failsBack())
                        .thenComparing(Guest::priority, Comparator.reverseOrder())
                        .thenComparingLong(Guest::memory))
                .flatMap(guest -> guest.move().get().stream())
                .findFirst();
    }

    private Optional<Move> move(VmRecord vm, Optional<NodeId> wanted) {
        List<VmRecord> members = FailbackPolicy.members(round, vm.id());
        boolean areReady = members.stream()
                .allMatch(member -> AutoMoves.isSteady(round, member)
                        && member.phase().node().equals(vm.phase().node()));
        if (!areReady || !(Destinations.toMove(round, vm, MoveKind.LIVE, wanted) instanceof Choice.Chosen chosen)) {
            return Optional.empty();
        }
        List<OperationStep> steps = MoveOrder.of(members).stream()
                .map(member -> OperationStep.queued(
                        member.id(), MoveKind.LIVE, member.phase().node()))
                .toList();
        return Optional.of(new Move(vm.id(), chosen.target(), steps, List.of(), failsBack(vm)));
    }

    private Optional<Move> move(RoleStep step, Optional<NodeId> wanted, boolean failsBack) {
        return targets.choose(step, wanted) instanceof MovePlanner.Target target
                ? Optional.of(new Move(step.step().vm(), target.node(), List.of(), List.of(step), failsBack))
                : Optional.empty();
    }

    private Stream<Role> roles() {
        return new WindowsHost(view, windows, host).allRoles().stream();
    }

    private Optional<RoleStep> step(Role role) {
        return windows.host(role.owner()).map(source -> RoleStep.queued(role.vm(), role.group(), source.id()));
    }

    private boolean failsBack(VmRecord vm) {
        return vm.drainedFrom().equals(Optional.of(host.id()));
    }

    private boolean isOnHost(VmRecord vm) {
        return vm.phase().nodes().contains(host.id());
    }
}
