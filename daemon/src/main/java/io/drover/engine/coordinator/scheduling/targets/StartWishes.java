package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.model.DesiredState;
import io.drover.model.OperationKind;
import io.drover.model.Priority;
import io.drover.model.VmId;
import io.drover.model.VmRecord;

/** Says whether a VM that is off is to be started, wherever that may be. */
public final class StartWishes {
    private StartWishes() {}

    /** Returns whether an operator or a move has requested the start, so no automatic decision is needed. */
    static boolean isAskedFor(Round round, VmId vm) {
        return round.operationOn(vm)
                .filter(operation -> operation.kind() != OperationKind.STOP)
                .isPresent();
    }

    /** Returns whether the VM starts automatically as soon as there is room. */
    public static boolean startsByItself(Round round, VmRecord vm) {
        return vm.desired() == DesiredState.RUNNING
                && !vm.failed()
                && (vm.spec().priority() != Priority.NO_AUTO_START || isAskedFor(round, vm.id()));
    }
}
