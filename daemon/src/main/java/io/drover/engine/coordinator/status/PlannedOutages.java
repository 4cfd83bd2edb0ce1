package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.operation.OperationStep;
import io.drover.model.vm.PlannedFailover.Stage;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.Optional;

/** Says when a VM is off by design, which is neither news nor unplanned downtime. Pure. */
public final class PlannedOutages {
    private PlannedOutages() {}

    /**
     * Returns whether a planned failover has asked the guest to shut down, and is still expected to start it. Its step
     * ends when the VM runs, when a host is lost, and when a stage takes too long.
     */
    public static boolean isInPlannedFailover(VmRecord vm, ClusterView view) {
        return plannedFailoverBegin(vm, view).isPresent();
    }

    /** Returns when the checks for such a planned failover began. */
    static Optional<Instant> plannedFailoverBegin(VmRecord vm, ClusterView view) {
        return vm.replica()
                .planned()
                .filter(planned -> planned.stage() != Stage.CHECKING && planned.stage() != Stage.NOT_BEGUN)
                .map(planned -> view.operations().get(planned.operation()))
                .flatMap(operation -> operation.step(vm.id()))
                .filter(step -> !step.state().isFinal())
                .flatMap(OperationStep::startedAt)
                .filter(begun -> !hasFailedSince(begun, vm));
    }

    private static boolean hasFailedSince(Instant time, VmRecord vm) {
        return vm.failed()
                || vm.failures().stream().anyMatch(failure -> failure.at().isAfter(time));
    }
}
