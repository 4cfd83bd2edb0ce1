package io.drover.sim.shell;

import io.drover.node.Node;
import io.drover.sim.world.Machine;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Cleanly stops an agent and its ZooKeeper server, for the service manager or a host shutdown. */
final class OrderlyStop {
    /** How long a service manager waits for an agent to stop. */
    private static final long LIMIT = 90_000_000_000L;

    private OrderlyStop() {}

    /**
     * Asks the agent to stop.
     *
     * @param ended receives a description of the outcome while the process still exists
     */
    static void begin(SimCluster cluster, Machine machine, Node node, Consumer<String> ended) {
        int life = machine.agent().life();
        BooleanSupplier isOver =
                () -> !machine.agent().isRunning() || machine.agent().life() != life;
        var unused = node.stop().thenAccept(stopped -> {
            if (isOver.getAsBoolean()) {
                return;
            }
            if (stopped.othersStay()) {
                cluster.world().ensemble().members().leave(machine);
            }
            machine.page().setStopped(true);
            ended.accept(stopped.isOnRecord() ? "it has left" : "without a record that it has left");
        });
        cluster.world().kernel().after(LIMIT, () -> {
            if (!isOver.getAsBoolean()) {
                ended.accept("its agent does not end");
            }
        });
    }
}
