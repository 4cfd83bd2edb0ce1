package io.drover.node.port;

import io.drover.hypervisor.Announcer;
import io.drover.model.vm.ReplicatedCopy;
import java.util.concurrent.CompletionStage;

/** A node's interface to {@code hypervisor.HostPlannedFailovers}. Stages fail as those of {@link Guests} do. */
public interface PlannedFailoverCalls {
    CompletionStage<ReplicatedCopy> read(String guid);

    CompletionStage<Void> testReverseConnection(String guid);

    CompletionStage<Void> resumeReplication(String guid);

    CompletionStage<Integer> prepareFailover(String guid, long attempt);

    CompletionStage<Void> cancelPreparation(String guid);

    CompletionStage<Void> reverseReplication(String guid, Announcer acts);
}
