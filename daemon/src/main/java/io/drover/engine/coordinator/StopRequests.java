package io.drover.engine.coordinator;

import io.drover.model.DesiredState;
import io.drover.model.NodeId;
import io.drover.model.Operation;
import io.drover.model.Phase;
import io.drover.model.Reason;
import io.drover.model.Severity;
import io.drover.model.StopRequest;
import io.drover.model.Topic;
import io.drover.model.VmRecord;
import java.util.Optional;

/**
 * Takes back requests to stop a VM for which there is no reason any more: the move that needed it was cancelled, or given up,
 * or its host does not shut down after all. The VM runs on where it is.
 */
final class StopRequests {
    private StopRequests() {}

    static void advance(Draft draft) {
        for (VmRecord vm : draft.vms().unsettled()) {
            Optional<StopRequest> request = vm.stopRequest();
            if (request.isPresent()
                    && vm.desired() == DesiredState.RUNNING
                    && vm.phase() instanceof Phase.Placed placed
                    && !isNeeded(draft, vm, request.get(), placed.owner())) {
                draft.put(
                        vm.withoutStopRequest(),
                        Reason.of(Severity.INFO, Topic.VM, vm.id(), "is not to be stopped any more")
                                .in(request.get().operation()));
            }
        }
    }

    private static boolean isNeeded(Draft draft, VmRecord vm, StopRequest request, NodeId owner) {
        Optional<Operation> operation = draft.operation(request.operation());
        if (operation.filter(Leaving::isOfShutdown).isPresent()) {
            return !isStaying(draft, owner);
        }
        return operation
                .filter(known -> !known.state().isFinal() && !known.cancelRequested())
                .flatMap(known -> known.step(vm.id()))
                .filter(step -> !step.state().isFinal() && !step.cancelRequested())
                .isPresent();
    }

    /** Whether a node says that its host does not shut down. */
    private static boolean isStaying(Draft draft, NodeId node) {
        return draft.view()
                .node(node)
                .filter(known -> NodeStates.isHeard(known, draft.view().now()))
                .flatMap(NodeView::report)
                .filter(report -> !report.isLeaving())
                .isPresent();
    }
}
