package io.drover.sim.shell;

import io.drover.node.Node;
import io.drover.sim.world.Machine;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** An agent that is told to end, by its service manager or since its host shuts down, and the ZooKeeper server that ends with it. */
final class OrderlyStop {
    /** As long as a service manager waits for an agent that stops. */
    private static final long LIMIT = 90_000_000_000L;

    private OrderlyStop() {}

    /**
     * Tells it to end.
     *
     * @param ended told how that went, in words; the process is still there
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
                cluster.world().ensemble().leave(machine);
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
