package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.PlannedFailoverRules;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.PlannedFailovers;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.vm.Phase;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.VmRecord;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what one VM or its two hosts lack for a planned failover, whatever the other VMs do. Pure. */
final class PlannedFailoverNeeds {
    private PlannedFailoverNeeds() {}

    /** Returns the first thing that lacks, worded to follow "waiting for". */
    static Optional<String> unmet(Round round, VmRecord vm, PlannedFailover planned) {
        ClusterView view = round.view();
        boolean isSteady = vm.phase() instanceof Phase.Stopped
                || (vm.phase() instanceof Phase.Placed
                        && vm.stopRequest().isEmpty()
                        && vm.storageMove().isEmpty()
                        && Reports.isRunningOn(view, vm.id(), planned.source()));
        return PlannedFailoverRules.catchingUp(view, vm)
                .map(why -> "replication to catch up: " + why)
                .or(() -> Stream.of(planned.source(), planned.target())
                        .filter(host -> !PlannedFailovers.hasPassedCheck(view, vm, host))
                        .findFirst()
                        .map(host -> host + " to find its copy replicating"
                                + PlannedFailovers.result(view, vm, host, ReplicaOrder.Kind.CHECK)
                                        .filter(result -> !result.isSuccess())
                                        .map(result -> ": " + result.text())
                                        .orElse("")))
                .or(() -> HostActivity.awaited(round, vm.id()))
                .or(() -> isSteady ? Optional.empty() : Optional.of("it to finish starting or stopping"));
    }
}
