package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.scheduling.targets.ShutdownRules;
import io.drover.model.NodeId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.Optional;

/**
 * Stops a VM that does not leave a host live before that host shuts down. The first of these that is possible applies:
 *
 * <ol>
 *   <li>it is saved, and restored on another host;
 *   <li>it is shut down, and started on another host that could not restore it;
 *   <li>it is saved, and waits for a host;
 *   <li>it is shut down, and waits for a host.
 * </ol>
 *
 * <p>A step of the kind {@link MoveKind#RESTART} is never saved. A step becomes that once its save has failed.
 */
final class ShutdownSteps {
    private ShutdownSteps() {}

    /** Begins the stop of a VM, or has its step wait for room. */
    static OperationStep start(Round round, Operation drain, OperationStep step, VmRecord vm, Phase.Placed placed) {
        OperationStep saved = step.by(MoveKind.QUICK);
        OperationStep restarted = step.by(MoveKind.RESTART);
        NodeId owner = placed.owner();
        if (step.kind() == MoveKind.RESTART
                || !vm.spec().isProtected()
                || ShutdownRules.withoutMigration(round.view(), vm, owner) == MoveKind.RESTART) {
            return RestartSteps.start(round, drain, restarted, vm, placed);
        }
        if (!(MovePlanner.next(round, drain, saved, vm, owner) instanceof MovePlanner.Blocked blocked)) {
            return RestartSteps.start(round, drain, saved, vm, placed);
        }
        if (blocked.obstacle().kind() == ObstacleKind.NO_HOST
                && MovePlanner.next(round, drain, restarted, vm, owner) instanceof MovePlanner.Target) {
            return RestartSteps.start(round, drain, restarted, vm, placed);
        }
        return RestartSteps.hasWaitedEnough(round, drain, blocked)
                ? RestartSteps.saveInPlace(
                        round, drain, saved, vm, owner, blocked.obstacle().why())
                : round.holdUp(drain, saved, blocked.obstacle());
    }

    /** Ends the step of a VM that is saved in place once its owner has given it up. */
    static OperationStep settleSavedInPlace(Round round, OperationStep step, VmRecord vm) {
        if (vm.phase() instanceof Phase.Placed placed && step.source().equals(Optional.of(placed.owner()))) {
            return vm.stopRequest().isPresent() ? step : RestartSteps.afterFailedSave(round, step.withoutTarget(), vm);
        }
        return step.withoutTarget()
                .ended(
                        StepState.FAILED,
                        round.view().now(),
                        step.message(),
                        Remedy.of("it is restored when its host is back, or starts once another node can run it"),
                        Optional.empty());
    }
}
