package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.scheduling.targets.TemporaryStop;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.FailureHistory;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.problem.Obstacle;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;

/**
 * Handles requests to restart a VM. A restart is a start operation with a stop request. The VM's desired state remains
 * running, so it starts again even if the client or the coordinator is lost.
 */
final class RestartRequests {
    private RestartRequests() {}

    static Verdict restart(ClusterView view, Request.RestartVm request) {
        Optional<VmRecord> found = view.vm(request.vm());
        if (found.isEmpty()) {
            return Verdicts.unknownVm(view, request.vm());
        }
        VmRecord vm = found.get();
        Round round = new Round(view);
        String what = "VM '" + vm.id() + "' is not restarted";
        return ProtectionLevels.unlessManaged(what, vm.spec())
                .or(() -> Verdicts.unlessRunning(view, what))
                .or(() -> round.operationOn(vm.id())
                        .map(other -> Verdicts.refused(
                                what,
                                "operation " + other.id() + " is working on it",
                                Remedy.of(ActionKind.WATCH_OPERATION, other.id()))))
                .or(() -> unlessStoppable(view, what, vm))
                .or(() -> unlessStartable(round, what, vm))
                .orElseGet(() -> begin(round, vm, request.context()));
    }

    private static Optional<Verdict> unlessStoppable(ClusterView view, String what, VmRecord vm) {
        Remedy show = Remedy.of(ActionKind.SHOW_VM, vm.id());
        if (vm.desired() == DesiredState.OFF || vm.failed() || vm.isKeptSaved()) {
            return Optional.of(
                    Verdicts.refused(what, "it is stopped, saved or failed", Remedy.of(ActionKind.START_VM, vm.id())));
        }
        if (!(vm.phase() instanceof Phase.Placed placed)
                || vm.stopRequest().isPresent()
                || !Reports.isHeard(view, placed.owner())
                || !Reports.isRunningOn(view, vm.id(), placed.owner())) {
            return Optional.of(Verdicts.refused(what, "it is not known to be running", show));
        }
        return Reports.guest(view, vm.id(), placed.owner())
                .filter(guest -> guest.awaited().isWaiting())
                .map(guest -> Verdicts.refused(
                        what,
                        "its host is busy with it: " + guest.waitsFor(),
                        Remedy.of("try again afterwards"),
                        show));
    }

    /** A restart must not shut down a VM that would then stay off. */
    private static Optional<Verdict> unlessStartable(Round round, String what, VmRecord vm) {
        Optional<Obstacle> obstacle = TemporaryStop.RESTART.obstacle(round, vm);
        if (obstacle.isPresent()) {
            return obstacle.map(found -> Verdicts.refused(what, found.why(), found.remedy()));
        }
        NodeView host = round.view().node(vm.phase().node().orElseThrow()).orElseThrow();
        return NodeStates.closed(host, round.view())
                .map(why -> Verdicts.refused(
                        what,
                        "it could not start again on " + host.id() + ", which " + why,
                        Remedy.of(ActionKind.SHOW_NODE, host.id()),
                        Remedy.of(
                                "or restart it on another host",
                                Action.of(ActionKind.MIGRATE_VM, vm.id()).with(ActionOption.TYPE, "restart"))));
    }

    private static Verdict begin(Round round, VmRecord vm, Request.Context context) {
        ClusterView view = round.view();
        NodeId host = vm.phase().node().orElseThrow();
        // A running step reserves the VM's memory on its target.
        Operation operation = VmRequests.operation(view, OperationKind.START, vm, context, Optional.empty())
                .withSteps(List.of(OperationStep.queued(vm.id(), MoveKind.RESTART, Optional.of(host))
                        .begun(host, view.now())));
        VmRecord startable = FailureHistory.areTooMany(vm, view) ? vm.forgiven() : vm;
        round.put(
                startable.withStopRequest(StopRequest.of(operation.id(), false)),
                VmRequests.reason(operation, "is restarted as requested"));
        round.put(operation);
        return Verdicts.accepted(round, operation, Plan.EMPTY);
    }
}
