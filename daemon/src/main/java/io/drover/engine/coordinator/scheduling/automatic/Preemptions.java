package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.placement.Demand;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.Placement;
import io.drover.engine.placement.Preemption;
import io.drover.engine.placement.Solution;
import io.drover.model.MoveKind;
import io.drover.model.NodeId;
import io.drover.model.Operation;
import io.drover.model.OperationKind;
import io.drover.model.OperationStep;
import io.drover.model.Phase;
import io.drover.model.Priority;
import io.drover.model.Purpose;
import io.drover.model.Reason;
import io.drover.model.Severity;
import io.drover.model.StopRequest;
import io.drover.model.Topic;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * Shuts down VMs of lower priority for a VM that is to start and finds no room, if {@code placement.preempt} is set.
 * They are still meant to run, so they start again as soon as there is room.
 */
final class Preemptions {

    private Preemptions() {}

    /**
     * Makes room for the most important VM that a plan leaves out. The next one follows once that room is in the plan.
     */
    static void advance(Round round, Solution plan) {
        if (!round.view().settings().placement().preempt()) {
            return;
        }
        // Within a priority, the smallest VM is the one that most likely can be helped.
        Map<Priority, Demand> smallest = new EnumMap<>(Priority.class);
        plan.left().stream()
                .filter(demand -> round.vm(demand.first().id()).orElseThrow().phase() instanceof Phase.Stopped)
                .filter(demand -> Placement.isPossible(demand, plan.hosts(), round.affinity()))
                .forEach(demand -> smallest.merge(
                        demand.first().priority(),
                        demand,
                        BinaryOperator.minBy(
                                Comparator.comparingLong(each -> each.party().memory()))));
        for (Demand demand : smallest.values()) {
            Optional<Preemption> found = find(round, demand, plan.hosts());
            if (found.isPresent()) {
                NodeId node = found.get().host().id();
                found.get()
                        .victims()
                        .forEach(vm -> shutDown(round, vm.id(), demand.first().id()));
                demand.party().movers().forEach(vm -> round.reserve(vm.id(), node));
                return;
            }
        }
    }

    static Optional<Preemption> find(Round round, Demand demand, List<Host> hosts) {
        if (!round.view().settings().placement().preempt() || !round.isArmed()) {
            return Optional.empty();
        }
        Set<VmId> needed = StartOrder.dependencies(round.view(), demand.first());
        return Preemption.find(
                demand,
                hosts,
                round.affinity(),
                node -> round.vms().placedOn(node).stream()
                        .filter(vm ->
                                vm.spec().priority().compareTo(demand.first().priority()) > 0)
                        .filter(vm -> vm.spec().isProtected()
                                && !needed.contains(vm.id())
                                && AutoMoves.isUndisturbed(round, vm))
                        .map(VmRecord::spec)
                        .toList());
    }

    private static void shutDown(Round round, VmId name, VmId beneficiary) {
        VmRecord vm = round.vm(name).orElseThrow();
        String why = beneficiary + " has a higher priority and needs its room";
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
                Reason.of(Severity.WARNING, Topic.VM, name, "is shut down until there is room again: " + why)
                        .in(operation.id()));
    }
}
