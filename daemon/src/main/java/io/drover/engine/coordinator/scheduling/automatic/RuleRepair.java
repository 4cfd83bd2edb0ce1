package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.OperationHistory;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.CheckedPlan;
import io.drover.engine.coordinator.scheduling.targets.ShutdownRules;
import io.drover.engine.coordinator.scheduling.targets.SpareCapacity;
import io.drover.engine.coordinator.scheduling.targets.StartPolicy;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.placement.Affinity;
import io.drover.engine.placement.Demand;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.PlacementGroup;
import io.drover.engine.placement.PlanChecker;
import io.drover.engine.placement.Repair;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.operation.Operation;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.Racks;
import io.drover.model.settings.RuleScope;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Live-migrates VMs that violate an enforced rule or run on a node that may not own them. Each round reevaluates from
 * scratch. Among VMs linked by rules, only one set moves at a time, so the next evaluation sees the result. No VM is
 * ever stopped to satisfy a rule.
 */
public final class RuleRepair {
    private RuleRepair() {}

    /** Begins the next moves. */
    public static void advance(Round round) {
        if (NodeStates.isGathering(round.view()) || !round.isEnabled()) {
            return;
        }
        Set<VmId> concerned = concerned(round);
        if (concerned.isEmpty()) {
            return;
        }
        List<List<Demand>> stuck = new ArrayList<>();
        for (SortedSet<VmId> component : Repair.components(linked(round, concerned), round.affinity())) {
            if (component.stream().anyMatch(concerned::contains) && !repair(round, round.hosts(), component)) {
                stuck.add(component.stream()
                        .filter(concerned::contains)
                        .flatMap(vm -> waysOut(round, vm))
                        .distinct()
                        .sorted(Comparator.comparingLong(
                                demand -> demand.group().memory()))
                        .toList());
            }
        }
        RoomMaking.clearWayFor(round, stuck);
    }

    /** Returns the moves of a VM or its group that would help if there were room. Members that wait need room too. */
    private static Stream<Demand> waysOut(Round round, VmId vm) {
        List<VmRecord> members = round.affinity().group(vm).stream()
                .flatMap(name -> round.vm(name).stream())
                .filter(member -> !(member.phase() instanceof Phase.Stopped) || waits(round, member))
                .toList();
        SortedSet<NodeId> nodes = new TreeSet<>();
        members.forEach(member -> nodes.addAll(member.phase().nodes()));
        if (nodes.isEmpty() || members.stream().anyMatch(member -> hasPlace(round, member))) {
            return Stream.empty();
        }
        Stream<Demand> joining = nodes.stream()
                .flatMap(node -> demand(
                        round,
                        members.stream()
                                .filter(member -> !member.phase().nodes().contains(node))
                                .toList(),
                        Set.of(),
                        Set.of(node))
                        .stream());
        return Stream.concat(joining, demand(round, members, nodes, Set.of()).stream());
    }

    private static Optional<Demand> demand(Round round, List<VmRecord> movers, Set<NodeId> barred, Set<NodeId> only) {
        return !movers.isEmpty()
                        && movers.stream().allMatch(mover -> waits(round, mover) || AutoMoves.isSteady(round, mover))
                ? Optional.of(new Demand(
                        new PlacementGroup(movers.stream().map(VmRecord::spec).toList(), Set.of()), barred, only))
                : Optional.empty();
    }

    /** Returns the VMs that need repair. Avoids building the host list, because there are usually none. */
    private static Set<VmId> concerned(Round round) {
        Set<VmId> found = new HashSet<>();
        for (VmRecord vm : round.vms().misplaced()) {
            if (vm.phase() instanceof Phase.Placed placed
                    && !vm.spec().mayRunOn(placed.owner())
                    && vm.desired() == DesiredState.RUNNING) {
                found.add(vm.id());
            }
        }
        if (round.affinity().isFree()) {
            return found;
        }
        for (VmRecord vm : round.vms().unsettled()) {
            boolean isNamed = round.affinity().isGrouped(vm.id())
                    || round.affinity().paired().contains(vm.id());
            if (isNamed && waits(round, vm) && !hasPlace(round, vm)) {
                found.add(vm.id());
            }
        }
        for (AffinityRule rule : round.view().settings().rules()) {
            if (rule.enforced() && rule.kind() == AffinityRule.Kind.SEPARATE) {
                byPlace(round, rule.scope(), rule.vms()).stream()
                        .filter(near -> near.size() > 1)
                        .forEach(found::addAll);
            } else if (rule.enforced()
                    && rule.scope() != RuleScope.HOST
                    && byPlace(round, rule.scope(), rule.vms()).size() > 1) {
                found.addAll(rule.vms());
            }
        }
        for (Set<VmId> group : round.affinity().groups()) {
            Collection<List<VmId>> parts = byPlace(round, RuleScope.HOST, group);
            if (parts.size() > 1) {
                parts.forEach(found::addAll);
            }
        }
        return found;
    }

    private static Set<VmId> named(Affinity affinity) {
        Set<VmId> named = new TreeSet<>(affinity.paired());
        affinity.groups().forEach(named::addAll);
        return named;
    }

    /** Groups VMs by the host, rack or site that they are on or moving to. */
    private static Collection<List<VmId>> byPlace(Round round, RuleScope scope, Collection<VmId> vms) {
        Racks racks = round.view().settings().placement().racks();
        Map<String, List<VmId>> found = new HashMap<>();
        for (VmId vm : vms) {
            round.vm(vm)
                    .flatMap(RuleRepair::destination)
                    .ifPresent(node -> found.computeIfAbsent(racks.place(scope, node), _ -> new ArrayList<>())
                            .add(vm));
        }
        return found.values();
    }

    private static Optional<NodeId> destination(VmRecord vm) {
        if (vm.phase() instanceof Phase.Migrating migrating) {
            return Optional.of(migrating.target());
        }
        return vm.phase() instanceof Phase.Stopped
                ? Optional.empty()
                : vm.phase().node();
    }

    /** The hosts count a VM whose place is held already, and would have to find room for it twice. */
    private static boolean hasPlace(Round round, VmRecord vm) {
        return round.memoryKept(vm.id()).isPresent();
    }

    private static boolean waits(Round round, VmRecord vm) {
        return StartPolicy.waitsForHost(round, vm)
                && ShutdownRules.awaited(round, vm).isEmpty();
    }

    /** Returns the running or waiting VMs among those given and those named in rules. */
    private static Collection<VmId> linked(Round round, Set<VmId> given) {
        Set<VmId> found = named(round.affinity());
        found.addAll(given);
        found.removeIf(name -> round.vm(name)
                .filter(vm -> !(vm.phase() instanceof Phase.Stopped) || waits(round, vm))
                .isEmpty());
        return found;
    }

    /**
     * Returns whether there are moves that would help. An enforced rule may take the spare room if nothing else helps.
     */
    private static boolean repair(Round round, List<Host> hosts, SortedSet<VmId> component) {
        List<Repair.Step> steps = steps(round, hosts, component);
        if (!steps.isEmpty()
                && !AutoMoves.rest(round, component)
                && !hasJustMoved(round, component)
                && component.stream().noneMatch(vm -> isRejoining(round, vm))) {
            Repair.Step step = SpareCapacity.sparing(
                    round,
                    steps.get(0),
                    Repair.Step::moves,
                    spared -> steps(round, full(hosts, spared), component).stream()
                            .findFirst());
            AutoMoves.begin(round, step.moves(), EventKind.MIGRATION, "the cluster's rules require it");
        }
        return !steps.isEmpty();
    }

    /**
     * Returns whether a VM runs on a host that has rejoined and is about to claim it. The VM cannot move until then, so
     * the best repair may not be among the choices yet.
     */
    private static boolean isRejoining(Round round, VmId vm) {
        return round.vm(vm).orElseThrow().phase() instanceof Phase.Placed placed
                && Reports.isHeard(round.view(), placed.owner())
                && Reports.isRunningOn(round.view(), vm, placed.owner())
                && round.node(placed.owner())
                        .filter(node -> node.incarnation() != placed.incarnation())
                        .isPresent();
    }

    /** Only a host's next measurement shows the room that a VM has left there, and the next VMs would avoid that host. */
    private static boolean hasJustMoved(Round round, Set<VmId> component) {
        Instant since = round.view().now().minus(Reports.NEXT_REPORT);
        return round.operations().stream()
                .filter(operation -> operation.isForPlacement()
                        && operation.finishedAt().filter(since::isBefore).isPresent())
                .flatMap(operation -> operation.steps().stream())
                .anyMatch(step -> component.contains(step.vm()));
    }

    private static List<Host> full(List<Host> hosts, Set<NodeId> spared) {
        return hosts.stream()
                .map(host -> spared.contains(host.id()) ? host.closedFor("is reserved as spare capacity") : host)
                .toList();
    }

    /** Returns the moves that would help. Empty while any of the VMs is in transit or part of an operation. */
    private static List<Repair.Step> steps(Round round, List<Host> hosts, SortedSet<VmId> component) {
        List<Repair.Piece> pieces = new ArrayList<>();
        for (VmId name : component) {
            VmRecord vm = round.vm(name).orElseThrow();
            boolean settles = vm.phase() instanceof Phase.Migrating || vm.phase() instanceof Phase.Assigned;
            if (settles || (!waits(round, vm) && round.operationOn(name).isPresent())) {
                return List.of();
            }
            pieces.add(new Repair.Piece(
                    vm.spec(), destination(vm), AutoMoves.isSteady(round, vm), AutoMoves.barred(round, vm)));
        }
        List<Repair.Step> steps = best(round, hosts, pieces).steps();
        if (!steps.isEmpty() || pieces.stream().allMatch(piece -> piece.barred().isEmpty())) {
            return steps;
        }
        // As a last resort, retry nodes that refused one of the VMs.
        List<Repair.Piece> anywhere = pieces.stream()
                .map(piece -> new Repair.Piece(piece.vm(), piece.at(), piece.movable(), Set.of()))
                .toList();
        return Repair.find(hosts, anywhere, round.affinity()).steps();
    }

    /** Returns the fewest moves, but none that would be in vain. */
    private static Repair.Answer best(Round round, List<Host> hosts, List<Repair.Piece> all) {
        List<Repair.Piece> pieces = all;
        Repair.Answer fewest = Repair.find(hosts, pieces, round.affinity());
        if (fewest.steps().size() > 1) {
            // No VM clears the way for a move that the checker is going to veto.
            List<PlanChecker.Veto> vetoes = CheckedPlan.vetoes(round, hosts, fewest.moves());
            if (!vetoes.isEmpty()) {
                pieces = pinned(
                        pieces, vetoes.stream().map(PlanChecker.Veto::move).toList());
                fewest = Repair.find(hosts, pieces, round.affinity());
            }
        }
        List<PlanChecker.Move> undone = fewest.moves().stream()
                .filter(move -> FailbackPolicy.wouldUndo(round, move))
                .toList();
        if (undone.isEmpty()) {
            return fewest;
        }
        Repair.Answer lasting = Repair.find(hosts, pinned(pieces, undone), round.affinity());
        return lasting.after() <= fewest.after() ? lasting : fewest;
    }

    /** Returns the pieces with the VMs of these moves held in place. */
    private static List<Repair.Piece> pinned(List<Repair.Piece> pieces, List<PlanChecker.Move> moves) {
        return pieces.stream()
                .map(piece -> moves.stream().anyMatch(move -> move.vm().equals(piece.vm()))
                        ? new Repair.Piece(piece.vm(), piece.at(), false, piece.barred())
                        : piece)
                .toList();
    }

    /** Returns whether VMs linked by rules would move to make room for a VM that fits nowhere. */
    public static boolean makesRoom(ClusterView view, VmRecord vm) {
        Round round = new Round(view);
        // This start was explicitly requested, so ignore the VM's priority.
        round.put(vm.withSpec(vm.spec().withPriority(Priority.MEDIUM)));
        return round.isEnabled() && !NodeStates.isSettling(view) && hasAnswer(round, round.hosts(), Set.of(vm.id()));
    }

    /** Returns whether a waiting VM's group is moving, or will move to where it fits as a whole. */
    static boolean movesGroupOf(Round round, VmId vm) {
        return round.affinity().isGrouped(vm)
                && (round.affinity().group(vm).stream()
                                .flatMap(member -> round.operationOn(member).stream())
                                .anyMatch(Operation::isForPlacement)
                        || hasAnswer(round, round.hosts(), Set.of(vm)));
    }

    /**
     * Returns whether an unfinished repair may involve this VM. Either it has just moved, perhaps to make room, or a rule
     * near it is broken, and VMs linked to it are moving or have just moved. The next step of a repair waits for the
     * reports of the last one.
     */
    static boolean mayInvolve(Round round, VmId vm) {
        Set<VmId> concerned = concerned(round);
        if (concerned.isEmpty()) {
            return false;
        }
        Set<VmId> moved = OperationHistory.movedAutomatically(round, Operation.IDLE_LIMIT);
        return moved.contains(vm)
                || Repair.components(linked(round, concerned), round.affinity()).stream()
                        .filter(component ->
                                component.contains(vm) && component.stream().anyMatch(concerned::contains))
                        .flatMap(Set::stream)
                        .anyMatch(member -> moved.contains(member)
                                || round.operationOn(member).isPresent());
    }

    /** Returns whether any move would help the VMs named in a rule. */
    public static boolean hasAnswer(Round round, List<Host> hosts, Set<VmId> named) {
        return Repair.components(linked(round, named), round.affinity()).stream()
                .filter(component -> component.stream().anyMatch(named::contains))
                .anyMatch(component -> !steps(round, hosts, component).isEmpty());
    }
}
