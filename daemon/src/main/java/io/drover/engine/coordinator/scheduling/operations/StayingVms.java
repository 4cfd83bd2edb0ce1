package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.LeavingSteps;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.update.Immovable;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.Optional;

/** Finds the VMs that a drain has not moved, and says whether its {@link Immovable} is a way out for them. Pure. */
final class StayingVms {
    private StayingVms() {}

    /** Returns whether the drain can complete although this step fails. */
    static boolean canKeep(Round round, Operation drain, OperationStep step) {
        return drain.policy().immovable() != Immovable.FAIL
                && of(round, drain, step)
                        .filter(vm ->
                                LeavingSteps.objectionToStop(round, drain, vm).isEmpty())
                        .isPresent();
    }

    /** Returns the VM of a step if it is still placed on the host, and is not kept yet. */
    static Optional<VmRecord> of(Round round, Operation drain, OperationStep step) {
        return round.vm(step.vm())
                .filter(vm -> !step.isKept() && !vm.failed())
                .filter(vm ->
                        vm.phase() instanceof Phase.Placed && vm.phase().node().equals(drain.node()));
    }
}
