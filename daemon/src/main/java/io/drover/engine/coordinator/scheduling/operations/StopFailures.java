package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationState;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.Optional;

/**
 * Marks VMs that cannot be stopped as failed, because they need an operator. Their records still name the node they run
 * on, and its agent keeps trying.
 */
public final class StopFailures {
    private StopFailures() {}

    public static void advance(Round round) {
        for (VmRecord vm : round.vms().unsettled()) {
            if (isOver(vm)) {
                round.put(vm.withFailed(false));
            } else if (vm.stopRequest().isPresent() && !vm.failed() && hasFailed(round, vm)) {
                NodeId owner = ((Phase.Placed) vm.phase()).owner();
                round.put(
                        vm.withFailed(true),
                        Reason.of(Severity.ERROR, EventKind.VM, vm.id(), "cannot be stopped; it still runs on " + owner)
                                .in(vm.stopRequest().get().operation()));
            }
        }
    }

    /** Whether the VM finally stopped. Excludes VMs that failed to start: their desired state is running. */
    private static boolean isOver(VmRecord vm) {
        return vm.failed() && vm.desired() == DesiredState.OFF && vm.phase() instanceof Phase.Stopped;
    }

    private static boolean hasFailed(Round round, VmRecord vm) {
        Optional<Operation> stop = round.operation(
                        vm.stopRequest().orElseThrow().operation())
                .filter(operation ->
                        operation.kind() == OperationKind.STOP && operation.state() == OperationState.FAILED);
        return stop.isPresent()
                && vm.phase() instanceof Phase.Placed placed
                && Reports.isHeard(round.view(), placed.owner());
    }
}
