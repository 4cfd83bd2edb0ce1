package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Destinations;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.placement.Choice;
import io.drover.engine.placement.Host;
import io.drover.model.DesiredState;
import io.drover.model.EventKind;
import io.drover.model.HealthPolicy;
import io.drover.model.MoveKind;
import io.drover.model.NodeId;
import io.drover.model.Operation;
import io.drover.model.OperationKind;
import io.drover.model.OperationStep;
import io.drover.model.Purpose;
import io.drover.model.Reason;
import io.drover.model.Severity;
import io.drover.model.ShareReach;
import io.drover.model.Vitals;
import io.drover.model.VmRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Restarts the VMs whose host has lost their storage on a host that reaches it. A live migration is not tried: it needs
 * the disks, and could hang where nothing can cancel it. While no host reaches the storage, the guests keep their
 * memory.
 */
public final class CutOffVms {
    private CutOffVms() {}

    public static void advance(Round round) {
        ClusterView view = round.view();
        if (!round.isArmed() || NodeStates.isSettling(view)) {
            return;
        }
        view.findings().health().lostSince().forEach((loss, since) -> {
            if (HealthPolicy.isOver(view.settings().health().storageWait(), since, view.now())) {
                NodeView owner = view.node(loss.node()).orElseThrow();
                List<VmRecord> affected = round.vms().placedOn(owner.id()).stream()
                        .filter(vm -> standsStill(vm, owner, loss.share()) && mayRestart(round, vm))
                        .toList();
                MovePlanner.inOrder(round, affected).forEach(vm -> restart(round, vm, owner.id(), loss.share()));
            }
        });
    }

    /** A guest that has its disks open may work on, although the host no longer finds them. */
    private static boolean standsStill(VmRecord vm, NodeView owner, String share) {
        boolean isHung = owner.abilities().reach(share).state() == ShareReach.State.HUNG;
        return owner.abilities().sharesOf(vm.spec()).contains(share)
                && owner.guest(vm.id())
                        .filter(guest -> isHung || guest.vitals() == Vitals.STALLED || !guest.isInMemory())
                        .isPresent();
    }

    private static boolean mayRestart(Round round, VmRecord vm) {
        Instant lately = round.view().now().minus(Evacuations.PAUSE);
        return vm.spec().failsOver()
                && vm.desired() == DesiredState.RUNNING
                && vm.stopRequest().isEmpty()
                && vm.outsideAct().isEmpty()
                && round.operationOn(vm.id()).isEmpty()
                && round.operations().stream()
                        .noneMatch(operation -> operation.vm().equals(Optional.of(vm.id()))
                                && operation.purpose() == Purpose.FAILING_HOST
                                && operation
                                        .finishedAt()
                                        .filter(lately::isBefore)
                                        .isPresent());
    }

    private static void restart(Round round, VmRecord vm, NodeId owner, String share) {
        // The guest's memory is given up only for a host that is known to do better.
        List<Host> hosts = round.hosts().stream()
                .map(host -> round.view()
                                .node(host.id())
                                .orElseThrow()
                                .abilities()
                                .reach(share)
                                .isReached()
                        ? host
                        : host.closedFor("is not known to reach " + share))
                .toList();
        Choice choice =
                Destinations.toMove(round, hosts, vm.withSpec(vm.spec().atRest()), owner, List.of(), Optional.empty());
        if (choice instanceof Choice.Chosen chosen) {
            String why = owner + " does not reach " + share;
            Operation operation = Operation.begun(
                            round.nextOperation(),
                            OperationKind.MIGRATE,
                            Purpose.FAILING_HOST,
                            round.view().now())
                    .vm(vm.id())
                    .target(chosen.target())
                    .reason(why)
                    .steps(List.of(OperationStep.queued(vm.id(), MoveKind.RESTART, Optional.of(owner))))
                    .build();
            round.plan(vm.id(), chosen.target());
            round.put(
                    operation,
                    Reason.of(
                                    Severity.WARNING,
                                    EventKind.EVACUATION,
                                    vm.id(),
                                    "is to restart on " + chosen.target() + ": " + why)
                            .in(operation.id()));
        }
    }
}
