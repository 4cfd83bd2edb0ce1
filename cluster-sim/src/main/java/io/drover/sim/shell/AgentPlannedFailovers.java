package io.drover.sim.shell;

import io.drover.hypervisor.Announcer;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.event.Grounds;
import io.drover.model.vm.ReplicatedCopy;
import io.drover.node.port.Permit;
import io.drover.node.port.PlannedFailoverCalls;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.SimHypervisor.Done;
import io.drover.sim.world.SimPlannedFailovers;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * An agent's calls for planned failovers.
 *
 * @param worker makes a call as a worker thread does
 */
record AgentPlannedFailovers(
        SimPlannedFailovers host, Program program, Function<Consumer<Done>, CompletionStage<Void>> worker)
        implements PlannedFailoverCalls {
    @Override
    public CompletionStage<ReplicatedCopy> read(String guid) {
        CompletableFuture<ReplicatedCopy> found = new CompletableFuture<>();
        return worker.apply(done -> host.read(program, guid, found::complete, done))
                .thenCompose(done -> found);
    }

    @Override
    public CompletionStage<Void> testReverseConnection(String guid) {
        return worker.apply(done -> host.testReverseConnection(program, guid, done));
    }

    @Override
    public CompletionStage<Void> resumeReplication(String guid) {
        return worker.apply(done -> host.resumeReplication(program, guid, done));
    }

    @Override
    public CompletionStage<Integer> prepareFailover(String guid, long attempt) {
        CompletableFuture<Integer> percent = new CompletableFuture<>();
        return worker.apply(done -> host.prepareFailover(program, guid, attempt, percent::complete, done))
                .thenCompose(done -> percent);
    }

    @Override
    public CompletionStage<Void> cancelPreparation(String guid) {
        return worker.apply(done -> host.cancelPreparation(program, guid, done));
    }

    @Override
    public CompletionStage<Void> reverseReplication(String guid, Announcer acts) {
        return worker.apply(done -> {
            try {
                acts.aboutTo("its old copy becomes its replica", Grounds.FAILOVER_WAS_PLANNED);
                host.reverse(program, guid, done);
            } catch (Permit.GoneException e) {
                done.accept(Optional.of(new HypervisorException(
                        HypervisorException.Kind.FAILED, "the order to reverse replication no longer stands", "")));
            }
        });
    }
}
