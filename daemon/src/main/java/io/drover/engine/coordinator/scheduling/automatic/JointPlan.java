package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Destinations;
import io.drover.engine.coordinator.scheduling.targets.LeavingSteps;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.scheduling.targets.ShutdownRules;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.coordinator.scheduling.targets.StartPolicy;
import io.drover.engine.coordinator.scheduling.targets.Starts;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.placement.Demand;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.Planner;
import io.drover.engine.placement.Solution;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.report.GuestReport;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Plans all VMs that wait to start or to leave a node together. While placing them one after the other finds room for
 * all, it does nothing. Otherwise it reserves each VM's place for this round, and moves or shuts down other VMs to make
 * room. Every round plans anew, from the hosts as they will be when the current moves end. A requested drain keeps to
 * the hosts of its preview, unless that costs a VM its place or urgent VMs need room.
 */
public final class JointPlan {

    private JointPlan() {}

    /** Reserves places and begins the moves that make room. */
    public static void advance(Round round) {
        if (NodeStates.isSettling(round.view())) {
            return;
        }
        List<VmRecord> starting = starting(round);
        List<Operation> emptying = emptying(round);
        if (starting.isEmpty() && emptying.isEmpty()) {
            return;
        }
        List<Host> hosts = round.hosts();
        List<Demand> leaving = new ArrayList<>();
        emptying.forEach(operation -> leaving.addAll(leaving(round, hosts, operation)));
        boolean isUrgent = !starting.isEmpty() || emptying.stream().anyMatch(Operation::isAutomatic);
        if (!isUrgent && followsPreviews(round, hosts, emptying, leaving)) {
            return;
        }
        List<Demand> all = with(round, hosts, leaving, starting);
        List<Demand> sure = all.stream()
                .map(demand -> Destinations.avoidingStale(round, demand))
                .toList();
        Solution spread = spread(round, hosts, sure);
        if (spread.left().isEmpty() || sure.equals(all)) {
            plan(round, leaving, starting, spread);
            return;
        }
        reserveSurePlaces(round, starting);
        List<VmRecord> rest =
                starting.stream().filter(vm -> Starts.isDue(round, vm)).toList();
        plan(round, leaving, rest, spread(round, round.hosts(), with(round, round.hosts(), leaving, rest)));
    }

    /**
     * Reserves the hosts that the previews named, or healthier ones. Returns false if a new plan is needed, because it
     * finds a place for a VM that would otherwise stay.
     */
    private static boolean followsPreviews(
            Round round, List<Host> hosts, List<Operation> emptying, List<Demand> leaving) {
        Map<VmId, NodeId> previewed = new HashMap<>();
        emptying.stream()
                .flatMap(operation -> operation.steps().stream())
                .forEach(step -> step.previewed().ifPresent(node -> previewed.put(step.vm(), node)));
        if (previewed.isEmpty()) {
            return false;
        }
        List<Host> settled = settled(round, hosts);
        Solution kept = spread(
                round,
                settled,
                leaving.stream()
                        .map(demand -> Optional.ofNullable(
                                        previewed.get(demand.first().id()))
                                .map(node -> demand.narrowedTo(node, hosts))
                                .orElse(demand))
                        .toList());
        List<Solution.Placed> places = new ArrayList<>(kept.placed());
        for (Demand demand : kept.left()) {
            // A host understates its free memory while VMs arrive, so only a later round can tell that it is full.
            Optional.ofNullable(previewed.get(demand.first().id()))
                    .filter(node -> demand.only().contains(node) && round.migrationsOf(node) > 0)
                    .ifPresent(node -> places.add(new Solution.Placed(demand, node)));
        }
        boolean isWhole = places.size() == leaving.size();
        if (!isWhole && !placed(kept).containsAll(placed(RoomMaking.plan(round, settled, leaving)))) {
            return false;
        }
        places.forEach(placed -> reserve(round, placed));
        return true;
    }

    private static List<VmRecord> starting(Round round) {
        return round.vms().unsettled().stream()
                .filter(vm -> Starts.isDue(round, vm))
                .toList();
    }

    private static List<Operation> emptying(Round round) {
        return round.running().stream()
                .filter(operation -> operation.emptiesNode() && !operation.cancelRequested())
                .filter(operation ->
                        operation.node().filter(round::isLastResort).isEmpty())
                .filter(operation -> !ShutdownRules.freezes(round, operation))
                .filter(operation -> ShutdownRules.overriding(round, operation).isEmpty())
                .map(operation -> LeavingSteps.withLeavingVms(round, operation))
                .toList();
    }

    /** Returns whether the open hosts lack room for a VM that is down, or whose host is failing or shutting down. */
    static boolean lacksRoomForUrgentVms(Round round) {
        List<Host> hosts = round.hosts();
        List<Demand> leaving = emptying(round).stream()
                .filter(Operation::isAutomatic)
                .flatMap(operation -> leaving(round, hosts, operation).stream())
                .toList();
        List<Demand> urgent = with(round, hosts, leaving, ready(round, starting(round))).stream()
                .map(demand -> Destinations.avoidingStale(round, demand))
                .toList();
        return !spread(round, hosts, urgent).left().isEmpty();
    }

    /** Gives out the places that a forecast has promised, before a start that is likely to fail can take one. */
    private static void reserveSurePlaces(Round round, List<VmRecord> starting) {
        List<Host> hosts = round.hosts();
        List<VmRecord> ready = ready(round, starting);
        Function<List<VmRecord>, Solution> planner = vms -> RoomMaking.plan(
                round,
                settled(round, hosts),
                with(round, hosts, List.of(), vms).stream()
                        .map(demand -> Destinations.avoidingStale(round, demand))
                        .toList());
        Solution plan = planner.apply(ready);
        List<VmRecord> able = able(round, ready, plan);
        carryOut(round, able.size() < ready.size() ? planner.apply(able) : plan);
    }

    private static List<VmRecord> ready(Round round, List<VmRecord> starting) {
        return starting.stream()
                .filter(vm -> Starts.isFree(round, vm) && !RuleRepair.movesGroupOf(round, vm.id()))
                .toList();
    }

    private static void plan(Round round, List<Demand> leaving, List<VmRecord> starting, Solution spread) {
        List<Host> hosts = round.hosts();
        if (spread.left().isEmpty()) {
            // Those that start meanwhile must not take the place of a VM that waits for its dependencies.
            Set<VmId> placed = placed(spread);
            spread.placed().stream()
                    .filter(each -> isHeldBack(round, each.demand())
                            && arePlacedBefore(round, each.demand().first(), placed))
                    .forEach(each -> reserve(round, each));
            return;
        }
        List<VmRecord> ready = ready(round, starting);
        List<Host> settled = settled(round, hosts);
        Solution plan = RoomMaking.plan(round, settled, with(round, hosts, leaving, ready));
        List<VmRecord> able = able(round, ready, plan);
        List<Demand> demands = with(round, hosts, leaving, able);
        if (able.size() < ready.size()) {
            plan = RoomMaking.plan(round, settled, demands);
        }
        if (!plan.shifts().isEmpty() && Preemptions.isRoomUnreported(round)) {
            // A move would make the same room a second time, and the VM would have been shut down in vain.
            plan = spread(round, settled, demands);
        } else if (plan.shifts().isEmpty() && Preemptions.advance(round, settled, plan)) {
            Solution before = plan;
            plan = RoomMaking.plan(round, settled(round, hosts), demands);
            if (startDisplaced(round, before, plan)) {
                List<VmRecord> rest = able.stream()
                        .filter(vm -> Starts.isDue(round, round.vm(vm.id()).orElseThrow()))
                        .toList();
                plan = RoomMaking.plan(round, settled(round, round.hosts()), with(round, round.hosts(), leaving, rest));
            }
            startUnaffected(round, before, plan);
        }
        carryOut(round, plan);
        Preemptions.holdRoom(round, plan);
    }

    /**
     * Starts the VMs that have the same place with and without a preemption. If they waited for it, a later plan could give
     * their place away, although the forecast has called them safe.
     */
    private static void startUnaffected(Round round, Solution before, Solution after) {
        startAsPlanned(
                round,
                before,
                placed -> after.shifts().isEmpty() && after.placed().contains(placed));
    }

    /**
     * Starts the VMs that had a place before a preemption, and would now lose it to VMs that are no more important.
     *
     * @return whether there were any, so that the later plan is outdated
     */
    private static boolean startDisplaced(Round round, Solution before, Solution after) {
        List<Priority> gaining = before.left().stream()
                .filter(demand -> !after.left().contains(demand))
                .map(demand -> demand.first().priority())
                .toList();
        return startAsPlanned(
                round,
                before,
                placed -> after.left().contains(placed.demand())
                        && gaining.stream()
                                .noneMatch(other ->
                                        other.compareTo(placed.demand().first().priority()) < 0));
    }

    /** Starts the chosen VMs of a plan that are off, and returns whether there were any. */
    private static boolean startAsPlanned(Round round, Solution plan, Predicate<Solution.Placed> isChosen) {
        boolean isAny = false;
        for (Solution.Placed placed : plan.placed()) {
            VmRecord vm = round.vm(placed.demand().first().id()).orElseThrow();
            if (vm.phase() instanceof Phase.Stopped && isChosen.test(placed)) {
                reserve(round, placed);
                Starts.assignReserved(round, vm);
                isAny = true;
            }
        }
        return isAny;
    }

    private static List<VmRecord> able(Round round, List<VmRecord> ready, Solution plan) {
        Set<VmId> placed = placed(plan);
        return ready.stream()
                .filter(vm -> arePlacedBefore(round, vm.spec(), placed))
                .toList();
    }

    private static Set<VmId> placed(Solution plan) {
        return plan.placed().stream()
                .flatMap(placed -> placed.demand().group().movers().stream())
                .map(VmSpec::id)
                .collect(Collectors.toSet());
    }

    /**
     * Whether all that a VM waits for have a place. If it held the room that one of them lacks, neither would ever
     * start.
     */
    private static boolean arePlacedBefore(Round round, VmSpec vm, Set<VmId> placed) {
        return StartOrder.dependencies(round.view(), vm).stream()
                .filter(name -> !placed.contains(name))
                .flatMap(name -> round.vm(name).stream())
                .noneMatch(other -> StartPolicy.waitsForHost(round, other)
                        && round.memoryKept(other.id()).isEmpty());
    }

    private static List<Demand> with(Round round, List<Host> hosts, List<Demand> leaving, List<VmRecord> starting) {
        List<Demand> all = new ArrayList<>(leaving);
        all.addAll(Demand.of(starting.stream().map(VmRecord::spec).toList(), hosts, round.affinity()));
        return all;
    }

    private static void carryOut(Round round, Solution plan) {
        RoomMaking.begin(round, plan);
        plan.placed().forEach(placed -> reserve(round, placed));
    }

    private static void reserve(Round round, Solution.Placed placed) {
        placed.demand().group().movers().forEach(vm -> round.reserve(vm.id(), placed.target()));
    }

    private static boolean isHeldBack(Round round, Demand demand) {
        return demand.group().movers().stream()
                .map(vm -> round.vm(vm.id()).orElseThrow())
                .allMatch(vm -> vm.phase() instanceof Phase.Stopped
                        && StartOrder.awaited(round, vm.spec()).isPresent());
    }

    /** Returns whether other VMs would move or shut down for a VM that is to start and fits nowhere now. */
    public static boolean makesRoom(Round round, VmSpec vm) {
        List<Host> hosts = round.hosts();
        Solution plan = RoomMaking.plan(round, hosts, Demand.of(List.of(vm), hosts, round.affinity()));
        boolean preempts = plan.left().stream()
                .anyMatch(demand -> Preemptions.helps(round, Destinations.avoidingStale(round, demand), hosts));
        return !NodeStates.isSettling(round.view())
                && (preempts || !plan.shifts().isEmpty());
    }

    private static Solution spread(Round round, List<Host> hosts, List<Demand> demands) {
        return new Planner(hosts, round.affinity(), node -> List.of(), 0).spread(demands);
    }

    /** Returns the demands of the VMs that still wait to leave an operation's node. */
    private static List<Demand> leaving(Round round, List<Host> hosts, Operation operation) {
        Map<VmId, OperationStep> waiting = new HashMap<>();
        List<VmSpec> vms = new ArrayList<>();
        for (OperationStep step : operation.steps()) {
            round.vm(step.vm())
                    .filter(vm -> step.state() == StepState.WAITING && vm.desired() == DesiredState.RUNNING)
                    // A replica leaves no choice of host.
                    .filter(vm -> !step.isPlannedFailover())
                    .filter(vm -> vm.phase() instanceof Phase.Placed placed
                            && operation.node().equals(Optional.of(placed.owner())))
                    // Another operation may have planned a place for it already.
                    .filter(vm -> round.operationOn(vm.id())
                            .filter(other -> !other.id().equals(operation.id()))
                            .isEmpty())
                    .ifPresent(vm -> {
                        waiting.put(vm.id(), step);
                        vms.add(MovePlanner.moving(vm.spec(), step));
                    });
        }
        List<Demand> demands = new ArrayList<>();
        for (Demand demand : Demand.of(vms, hosts, round.affinity())) {
            OperationStep step =
                    Objects.requireNonNull(waiting.get(demand.first().id()));
            demands.add(new Demand(
                    demand.group(),
                    Destinations.refusedBy(round, operation, step),
                    operation.target().map(Set::of).orElse(demand.only())));
        }
        return demands;
    }

    /** Returns the hosts without the VMs that are leaving them, or have just left and are still in their reports. */
    private static List<Host> settled(Round round, List<Host> hosts) {
        Set<VmId> unsettled = new TreeSet<>();
        round.vms().unsettled().forEach(vm -> unsettled.add(vm.id()));
        round.running().stream()
                .filter(operation -> operation.kind() == OperationKind.MIGRATE)
                .flatMap(operation -> operation.steps().stream())
                .forEach(step -> unsettled.add(step.vm()));
        Map<NodeId, Set<VmId>> candidates = new HashMap<>();
        for (VmId vm : unsettled) {
            round.vm(vm)
                    .flatMap(record -> record.phase().node())
                    .ifPresent(node -> candidates
                            .computeIfAbsent(node, _ -> new TreeSet<>())
                            .add(vm));
        }
        List<Host> settled = new ArrayList<>();
        for (Host host : hosts) {
            Set<VmId> names = new TreeSet<>(candidates.getOrDefault(host.id(), Set.of()));
            names.addAll(round.vms().node(host.id()).unplaced());
            Host next = host;
            for (VmId name : names) {
                Optional<VmRecord> vm = round.vm(name).filter(record -> frees(round, record, host.id()));
                next = vm.isPresent() ? next.without(vm.get().spec()) : next;
            }
            settled.add(next);
        }
        return settled;
    }

    private static boolean frees(Round round, VmRecord vm, NodeId node) {
        boolean isOwner =
                vm.phase() instanceof Phase.Placed placed && placed.owner().equals(node);
        if (isOwner && vm.stopRequest().isPresent() && !vm.failed()) {
            // Its record still holds the room for a moment after its guest has stopped.
            return true;
        }
        if (Reports.guest(round.view(), vm.id(), node)
                .filter(GuestReport::isInMemory)
                .isEmpty()) {
            return false;
        }
        if (vm.phase() instanceof Phase.Migrating migrating) {
            return migrating.source().equals(node);
        }
        if (isOwner) {
            return round.operationOn(vm.id())
                    .filter(Operation::isForPlacement)
                    .flatMap(operation -> operation.step(vm.id()))
                    .filter(step -> step.source().equals(Optional.of(node)))
                    .isPresent();
        }
        return vm.phase() instanceof Phase.Stopped
                ? vm.desired() == DesiredState.RUNNING
                : vm.lastMigration().filter(last -> last.source().equals(node)).isPresent();
    }
}
