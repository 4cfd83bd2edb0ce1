package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.LeavingSteps;
import io.drover.engine.coordinator.scheduling.targets.ShutdownRules;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacles;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.update.Immovable;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Saves, shuts down or just leaves the VMs that a drain could not move, as its {@link Immovable} says. That waits until
 * all other moves have ended, those of a Windows cluster too, so that they are down as briefly as possible. A paused VM is
 * saved in any case, and stays saved.
 */
final class KeptSteps {

    /** An agent resumes a guest well within this time if it has paused it for its lease or for a migration. */
    private static final Duration PAUSED_BY_A_PERSON = Duration.ofSeconds(10);

    private KeptSteps() {}

    /**
     * Keeps a rolling update's reboot from being taken for the reason why somebody has just saved or shut down a guest.
     *
     * @return a VM for which the drain has to wait instead
     */
    static Optional<VmId> settleOutsideActs(Round round, Operation drain) {
        Optional<VmId> awaited = Optional.empty();
        for (VmRecord vm : round.vms().unsettled()) {
            OutsideAct act = vm.outsideAct()
                    .filter(found -> found.at().isPresent() && drain.node().equals(Optional.of(found.node())))
                    .orElse(null);
            if (act == null) {
                continue;
            }
            if (act.kind() != OutsideAct.Kind.SAVED) {
                round.put(vm.withoutOutsideAct());
            } else if (awaitsBackup(round.view().now(), drain, act)) {
                awaited = Optional.of(vm.id());
            } else {
                round.put(vm.withOutsideAct(act.kind(), act.node()));
            }
        }
        return awaited;
    }

    /** A backup saves a guest for a moment. A reboot would end the backup, and nobody would restore the guest. */
    private static boolean awaitsBackup(Instant now, Operation drain, OutsideAct save) {
        return save.isRecent(now)
                && !drain.cancelRequested()
                && !drain.isPastDeadline(now)
                && drain.steps().stream().noneMatch(step -> step.state() == StepState.FAILED);
    }

    /** Asks the owner to save a guest that has been paused since the step's start time. */
    static OperationStep savePaused(Round round, Operation drain, OperationStep step, VmRecord vm) {
        Instant now = round.view().now();
        Instant since =
                TimeOrder.later(step.startedAt().orElse(now), round.view().since());
        Optional<String> refusal = DrainStops.refusal(round, drain, vm.id());
        Optional<String> awaited = DrainStops.awaited(round, drain, vm.id());
        if (now.isBefore(since.plus(PAUSED_BY_A_PERSON))) {
            return round.holdUp(drain, step, Obstacles.paused(vm.id()));
        } else if (refusal.isPresent()) {
            return DrainStops.refused(round, drain, step, refusal.get());
        } else if (awaited.isPresent()) {
            return round.holdUp(drain, step, Obstacles.busy(vm.id(), awaited.get()));
        }
        round.put(
                vm.withStopRequest(new StopRequest(drain.id(), StopRequest.Way.PARK)),
                Reason.of(Severity.INFO, EventKind.VM, vm.id(), Immovable.PAUSED_IS_SAVED)
                        .in(drain.id()));
        return step.begun(drain.node().orElseThrow(), now).saying(Immovable.PAUSED_IS_SAVED, Remedy.NONE);
    }

    /** Turns the failed steps of a drain that has nothing else to do into steps that keep their VMs. */
    static Operation begin(Round round, Operation drain) {
        if (drain.policy().immovable() == Immovable.FAIL
                || drain.steps().stream().anyMatch(step -> !step.state().isFinal())
                || WindowsDrains.progress(round.view(), drain) instanceof WindowsDrains.Progress.Pending) {
            return drain;
        }
        return drain.mapSteps(step -> StayingVms.of(round, drain, step)
                .filter(vm -> step.state() == StepState.FAILED && !ShutdownRules.isOverridden(round, drain, vm.id()))
                .map(vm -> LeavingSteps.objectionToStop(round, drain, vm)
                        .map(obstacle -> step.saying(obstacle.why(), obstacle.remedy()))
                        .or(() -> DrainStops.refusal(round, drain, vm.id())
                                .filter(why -> drain.policy().immovable().stopsVm())
                                .map(why -> step.saying(DrainStops.notStopped(why), DrainStops.remedy(drain))))
                        .orElseGet(() -> begin(round, drain, step, vm)))
                .orElse(step));
    }

    private static OperationStep begin(Round round, Operation drain, OperationStep step, VmRecord vm) {
        NodeId node = drain.node().orElseThrow();
        Instant now = round.view().now();
        String text = drain.policy().immovable().outcome(node) + ", because it cannot leave: " + step.message();
        OperationStep kept = step.by(MoveKind.RESTART).begun(node, now).saying(text, Remedy.NONE);
        if (drain.policy().immovable() == Immovable.RUN) {
            return kept.ended(StepState.DONE, now, text, Remedy.NONE, Optional.empty());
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
        boolean wasPaused = step.kind() == MoveKind.QUICK;
        if (isSaved && wasPaused) {
            // Whoever has paused it decides when it runs again, not the host's resume.
            round.put(vm.withoutStopRequest().withOutsideAct(OutsideAct.Kind.SAVED, node));
            return step;
        } else if (isSaved
                || (wasPaused && vm.has(OutsideAct.Kind.SAVED))
                || !vm.phase().nodes().contains(node)) {
            return step.ended(StepState.DONE, now, step.message(), Remedy.NONE, Optional.empty());
        }
        if (vm.stopRequest().isPresent() && !RestartSteps.isOverdue(round, step, vm)) {
            return step;
        }
        return step.ended(
                StepState.FAILED,
                now,
                wasPaused || drain.policy().immovable() == Immovable.SAVE ? "it was not saved" : "it has not shut down",
                Remedy.of(ActionKind.SHOW_VM_EVENTS, vm.id()),
                Optional.empty());
    }
}
