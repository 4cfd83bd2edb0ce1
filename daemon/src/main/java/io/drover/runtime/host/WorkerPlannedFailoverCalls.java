package io.drover.runtime.host;

import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.HostPlannedFailovers;
import io.drover.model.vm.ReplicatedCopy;
import io.drover.node.port.PlannedFailoverCalls;
import io.drover.runtime.process.Workers;
import java.util.concurrent.CompletionStage;

/** Runs a host's blocking calls for planned failovers on workers. */
record WorkerPlannedFailoverCalls(HostPlannedFailovers host, Workers workers) implements PlannedFailoverCalls {
    @Override
    public CompletionStage<ReplicatedCopy> read(String guid) {
        return workers.call(() -> host.read(guid));
    }

    @Override
    public CompletionStage<Void> testReverseConnection(String guid) {
        return workers.run(() -> host.testReverseConnection(guid));
    }

    @Override
    public CompletionStage<Void> resumeReplication(String guid) {
        return workers.run(() -> host.resumeReplication(guid));
    }

    @Override
    public CompletionStage<Integer> prepareFailover(String guid, long attempt) {
        return workers.call(() -> host.prepareFailover(guid, attempt));
    }

    @Override
    public CompletionStage<Void> cancelPreparation(String guid) {
        return workers.run(() -> host.cancelPreparation(guid));
    }

    @Override
    public CompletionStage<Void> reverseReplication(String guid, Announcer acts) {
        return workers.run(() -> host.reverse(guid, acts));
    }
}
