package io.drover.sim.shell;

import io.drover.model.NodeId;
import io.drover.node.port.Power;
import io.drover.sim.kernel.Program;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The fencing devices of the other hosts.
 *
 * @param program the calling process
 * @param nodes the nodes that have a device
 */
record AgentPower(SimCluster cluster, Program program, Collection<NodeId> nodes) implements Power {
    @Override
    public CompletionStage<Reading> read(NodeId node) {
        CompletableFuture<Reading> answer = new CompletableFuture<>();
        int life = program.life();
        cluster.machine(node)
                .baseboard()
                .status(state -> program.run(life, () -> answer.complete(new Reading(state, ""))));
        return answer;
    }

    @Override
    public CompletionStage<Reading> switchOn(NodeId node) {
        CompletableFuture<Boolean> taken = new CompletableFuture<>();
        int life = program.life();
        cluster.machine(node).baseboard().powerOn(isTaken -> program.run(life, () -> taken.complete(isTaken)));
        return taken.thenCompose(_ -> read(node));
    }

    @Override
    public CompletionStage<Reading> switchOff(NodeId node) {
        cluster.ledger().ordersPowerOff(node);
        CompletableFuture<Boolean> taken = new CompletableFuture<>();
        int life = program.life();
        cluster.machine(node).baseboard().powerOff(isTaken -> program.run(life, () -> taken.complete(isTaken)));
        return taken.thenCompose(_ -> read(node));
    }
}
