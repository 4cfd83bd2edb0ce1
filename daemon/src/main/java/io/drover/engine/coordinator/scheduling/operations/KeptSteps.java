package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.scheduling.targets.ShutdownRules;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.maintenance.Immovable;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.Optional;

/**
 * Saves, shuts down or just leaves the VMs that a drain could not move, as its {@link Immovable} says. That waits until
 * all other moves have ended, those of a Windows cluster too, so that they are down as briefly as possible.
 */
final class KeptSteps {

    private KeptSteps() {}

    /** Turns the failed steps of a drain that has nothing else to do into steps that keep their VMs. */
    static Operation begin(Round round, Operation drain) {
        if (drain.policy().immovable() == Immovable.FAIL
                || drain.steps().stream().anyMatch(step -> !step.state().isFinal())
                || WindowsDrains.progress(round.view(), drain) instanceof WindowsDrains.Progress.Pending) {
            return drain;
        }
        NodeId node = drain.node().orElseThrow();
        return drain.mapSteps(step -> round.vm(step.vm())
                .filter(vm -> step.state() == StepState.FAILED && !step.isKept() && !vm.failed())
                .filter(vm -> !ShutdownRules.isOverridden(round, drain, vm.id()))
                .filter(vm -> vm.phase() instanceof Phase.Placed placed
                        && placed.owner().equals(node))
                .map(vm -> MovePlanner.objectionToStop(round, drain, vm)
                        .map(obstacle -> step.saying(obstacle.why(), obstacle.remedy()))
                        .orElseGet(() -> begin(round, drain, step, vm)))
                .orElse(step));
    }

    private static OperationStep begin(Round round, Operation drain, OperationStep step, VmRecord vm) {
        NodeId node = drain.node().orElseThrow();
        Instant now = round.view().now();
        String text = drain.policy().immovable().outcome(node) + ", because it cannot leave: " + step.message();
        OperationStep kept = step.by(MoveKind.RESTART).begun(node, now).saying(text, "");
        if (drain.policy().immovable() == Immovable.RUN) {
            return kept.ended(StepState.DONE, now, text, "", Optional.empty());
        }
        VmRecord asked = drain.policy().immovable() == Immovable.SAVE
                ? vm.withStopRequest(new StopRequest(drain.id(), StopRequest.Way.PARK))
                : vm.withStopRequest(StopRequest.of(drain.id(), false)).withDrainedFrom(Optional.of(node));
        if (vm.desired() == DesiredState.RUNNING) {
            round.put(
                    asked,
                    Reason.of(Severity.WARNING, EventKind.VM, vm.id(), text).in(drain.id()));
        }
        return kept;
    }

    /** Ends a running step once its guest no longer needs the host's power. */
    static OperationStep settle(Round round, Operation drain, OperationStep step, VmRecord vm) {
        Instant now = round.view().now();
        NodeId node = drain.node().orElseThrow();
        // A guest that is reported off may be starting. If it stays off, its host gives the VM up.
        boolean isSaved = vm.isParked()
                && Reports.guest(round.view(), vm.id(), node)
                        .filter(guest -> guest.state() == GuestState.SAVED)
                        .isPresent();
        if (isSaved || !vm.phase().nodes().contains(node)) {
            return step.ended(StepState.DONE, now, step.message(), "", Optional.empty());
        }
        if (vm.stopRequest().isPresent() && !RestartSteps.isOverdue(round, step, vm)) {
            return step;
        }
        return step.ended(
                StepState.FAILED,
                now,
                drain.policy().immovable() == Immovable.SAVE ? "it was not saved" : "it has not shut down",
                "drover events --vm " + vm.id().argument(),
                Optional.empty());
    }
}
