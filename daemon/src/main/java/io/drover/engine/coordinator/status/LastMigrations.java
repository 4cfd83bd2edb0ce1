package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.vm.MoveKind;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Finds when a live migration last arrived on each host. Only that shows what no reading does, such as a firewall. Pure. */
public final class LastMigrations {

    private LastMigrations() {}

    /** Leaves out the hosts for which the kept operations have none. A role counts only if Drover asked for its move. */
    public static Map<NodeId, Instant> of(ClusterView view) {
        Map<NodeId, Instant> last = new HashMap<>();
        for (Operation operation : view.operations().values()) {
            for (OperationStep step : operation.shownSteps()) {
                if (isArrival(step)) {
                    step.finishedAt().ifPresent(at -> last.merge(step.target().orElseThrow(), at, TimeOrder::later));
                }
            }
        }
        return last;
    }

    private static boolean isArrival(OperationStep step) {
        return step.state() == StepState.DONE
                && step.kind() == MoveKind.LIVE
                && step.attempts() > 0
                && step.source().isPresent()
                && step.target().isPresent()
                && !step.source().equals(step.target());
    }
}
