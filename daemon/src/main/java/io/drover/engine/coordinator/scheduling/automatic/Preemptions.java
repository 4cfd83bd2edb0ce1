package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.OperationHistory;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Destinations;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.coordinator.scheduling.targets.TemporaryStop;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.StartSlots;
import io.drover.engine.placement.Demand;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.Placement;
import io.drover.engine.placement.Preemption;
import io.drover.engine.placement.Solution;
import io.drover.engine.placement.Victims;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.NodeMode;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shuts down VMs of lower priority for a VM that is to start and finds no room, if {@code placement.preempt} is set.
 * They are still meant to run, so they start again as soon as there is room.
 */
final class Preemptions {

    private static final Duration REPORTED = Reports.NEXT_REPORT.multipliedBy(3);

    private Preemptions() {}

    /**
     * Makes room for the VMs of the highest priority that a plan leaves out and that can be helped.
     *
     * @param hosts those that the plan began with
     * @return whether VMs are shut down, so that the plan is outdated
     */
    static boolean advance(Round round, List<Host> hosts, Solution plan) {
        if (!isAllowed(round) || plan.left().isEmpty() || isRoomUnreported(round)) {
            return false;
        }
        if (!OperationHistory.movedAutomatically(round, REPORTED).isEmpty() || hasJustLeftAHostInService(round)) {
            // The memory that a move has taken on one of its hosts may still be in that host's report.
            return false;
        }
        if (round.vms().unsettled().stream().anyMatch(vm -> isAboutToGiveRoom(round, vm))) {
            return false;
        }
        Map<Priority, List<Demand>> waiting = new EnumMap<>(Priority.class);
        plan.left().stream()
                .filter(demand -> isStart(round, demand))
                // No VM is shut down for a start that is likely to fail.
                .map(demand -> Destinations.avoidingStale(round, demand))
                .filter(demand -> Placement.isPossible(demand, plan.hosts(), round.affinity()))
                .forEach(demand -> waiting.computeIfAbsent(demand.first().priority(), _ -> new ArrayList<>())
                        .add(demand));
        for (Map.Entry<Priority, List<Demand>> ofPriority : waiting.entrySet()) {
            Set<VmId> spared = spared(round, ofPriority.getKey());
            // A lesser VM that only waits gives up its place before one that runs does.
            List<Demand> placed = plan.placed().stream()
                    .map(Solution.Placed::demand)
                    .filter(demand ->
                            !isStart(round, demand) || demand.first().priority().compareTo(ofPriority.getKey()) <= 0)
                    .toList();
            List<Victims.Victim> victims = new Victims(hosts, round.affinity(), placed)
                    .toPlace(ofPriority.getValue(), (demand, node) -> stoppable(round, demand, node, spared));
            if (victims.stream().anyMatch(victim -> isLesserVmStarting(round, victim.vm()))) {
                return false;
            } else if (!victims.isEmpty()) {
                victims.forEach(victim -> shutDown(round, victim.vm().id(), victim.beneficiary()));
                return true;
            }
        }
        return false;
    }

    /** Such a VM can be shut down only once it runs, and may then make this victim needless. */
    private static boolean isLesserVmStarting(Round round, VmSpec victim) {
        return round.vms().unsettledOrAbsent().stream()
                .filter(vm -> vm.spec().priority().compareTo(victim.priority()) > 0)
                .anyMatch(vm -> StartSlots.holdsSlot(vm, round.view()));
    }

    /** Returns whether a host has more room than it reports, because a VM has just been shut down for another. */
    static boolean isRoomUnreported(Round round) {
        return !unreported(round).isEmpty();
    }

    /** Returns whether VMs could be shut down for a demand. */
    static boolean helps(Round round, Demand demand, List<Host> hosts) {
        if (!isAllowed(round)) {
            return false;
        }
        Set<VmId> spared = spared(round, demand.first().priority());
        return Preemption.find(demand, hosts, round.affinity(), node -> stoppable(round, demand, node, spared))
                .isPresent();
    }

    /** The room on a drained host helps nobody, so a long drain holds no preemption up. */
    private static boolean hasJustLeftAHostInService(Round round) {
        Instant lately = round.view().now().minus(REPORTED);
        return round.operations().stream()
                .flatMap(operation -> operation.steps().stream())
                .filter(step -> step.kind() == MoveKind.LIVE
                        && step.finishedAt().filter(lately::isBefore).isPresent())
                .flatMap(step -> step.source().flatMap(round::node).stream())
                .anyMatch(node -> node.mode() == NodeMode.ACTIVE && !NodeStates.isGone(node));
    }

    private static boolean isAllowed(Round round) {
        return round.view().settings().placement().preempt() && round.isEnabled();
    }

    /** Whether a VM has shut down as it was asked to, and only its record still holds its room. */
    private static boolean isAboutToGiveRoom(Round round, VmRecord vm) {
        return vm.stopRequest().isPresent()
                && vm.phase() instanceof Phase.Placed placed
                && Reports.isHeard(round.view(), placed.owner())
                && Reports.guest(round.view(), vm.id(), placed.owner())
                        .filter(guest -> guest.state() == GuestState.OFF)
                        .isPresent();
    }

    private static boolean isStart(Round round, Demand demand) {
        return round.vm(demand.first().id()).orElseThrow().phase() instanceof Phase.Stopped;
    }

    /**
     * Reserves the hosts whose new room is unreported for the VMs that a plan leaves out meanwhile. Otherwise a lesser
     * VM could take the part of that room that was free before.
     */
    static void holdRoom(Round round, Solution plan) {
        List<VmSpec> waiting = new ArrayList<>(plan.left().stream()
                .filter(demand -> isStart(round, demand))
                .map(Demand::first)
                .sorted(VmSpec.MOST_IMPORTANT_FIRST)
                .toList());
        for (OperationStep step : unreported(round)) {
            Optional<VmRecord> victim = round.vm(step.vm());
            if (!waiting.isEmpty()
                    && victim.isPresent()
                    && waiting.get(0).priority().compareTo(victim.get().spec().priority()) < 0) {
                step.source().ifPresent(node -> round.reserve(waiting.remove(0).id(), node));
            }
        }
    }

    /**
     * Returns the stops that have just taken effect. A host reports that a guest is off before it reports that its
     * memory is free. The room is there all the same.
     */
    private static List<OperationStep> unreported(Round round) {
        Instant lately = round.view().now().minus(REPORTED);
        return preemptions(round)
                .filter(operation -> operation
                        .finishedAt()
                        .map(lately::isBefore)
                        .orElseGet(() -> operation.steps().stream().noneMatch(step -> isStillRunning(round, step))))
                .flatMap(operation -> operation.steps().stream())
                .toList();
    }

    private static boolean isStillRunning(Round round, OperationStep step) {
        return step.source()
                .filter(node -> Reports.isRunningOn(round.view(), step.vm(), node))
                .isPresent();
    }

    /** Returns the VMs that have lately not stopped when they should. */
    private static Set<VmId> stubborn(Round round) {
        Instant lately = round.view().now().minus(AutoMoves.LONGEST_REST);
        return preemptions(round)
                .filter(operation -> operation.state() == OperationState.FAILED)
                .filter(operation ->
                        operation.finishedAt().filter(lately::isBefore).isPresent())
                .flatMap(operation -> operation.vm().stream())
                .collect(Collectors.toSet());
    }

    private static Stream<Operation> preemptions(Round round) {
        return round.operations().stream().filter(operation -> operation.purpose() == Purpose.PREEMPTION);
    }

    private static List<VmSpec> stoppable(Round round, Demand demand, NodeId node, Set<VmId> spared) {
        Set<VmId> needed = StartOrder.dependencies(round.view(), demand.first());
        return round.vms().placedOn(node).stream()
                .filter(vm -> vm.spec().priority().compareTo(demand.first().priority()) > 0)
                .filter(vm -> !needed.contains(vm.id()) && !spared.contains(vm.id()))
                .filter(vm -> vm.spec().isProtected() && AutoMoves.isUndisturbed(round, vm))
                .filter(vm -> TemporaryStop.PREEMPTION.obstacle(round, vm).isEmpty())
                .map(VmRecord::spec)
                .toList();
    }

    private static void shutDown(Round round, VmId name, VmId beneficiary) {
        VmRecord vm = round.vm(name).orElseThrow();
        String why = beneficiary + " has a higher priority and needs the capacity";
        Operation operation = Operation.begun(
                        round.nextOperation(),
                        OperationKind.STOP,
                        Purpose.PREEMPTION,
                        round.view().now())
                .vm(name)
                .reason(why)
                .steps(List.of(
                        OperationStep.waiting(name, MoveKind.RESTART, vm.phase().node(), "stopping")))
                .build();
        round.put(operation);
        round.put(
                vm.withStopRequest(StopRequest.of(operation.id(), false)),
                Reason.of(
                                Severity.WARNING,
                                EventKind.VM_PREEMPTED,
                                name,
                                "is shut down until there is capacity again: " + why)
                        .in(operation.id()));
    }

    /**
     * Returns the VMs that are not shut down for one of this priority. A VM that waits would give up its room without its
     * dependency, and the victim start again in it. For the dependency of a VM that runs, that VM's priority counts.
     */
    private static Set<VmId> spared(Round round, Priority priority) {
        Set<VmId> spared = new HashSet<>(stubborn(round));
        for (VmRecord vm : round.vms().values()) {
            if (vm.spec().startAfter().isEmpty() || vm.desired() != DesiredState.RUNNING || vm.failed()) {
                continue;
            }
            Priority own = vm.spec().priority();
            if (vm.phase() instanceof Phase.Stopped || own.compareTo(priority) < 0) {
                StartOrder.dependencies(round.view(), vm.spec()).stream()
                        .flatMap(needed -> round.vm(needed).stream())
                        .filter(needed -> needed.spec().priority().compareTo(own) > 0)
                        .forEach(needed -> spared.add(needed.id()));
            }
        }
        return spared;
    }
}
