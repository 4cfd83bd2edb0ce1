package io.drover.sim.shell;

import io.drover.node.Node;
import io.drover.sim.world.Machine;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Cleanly stops an agent and its ZooKeeper server, for the service manager or a host shutdown. */
final class OrderlyStop {
    /** How long a service manager waits for an agent to stop. */
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** How long Windows waits for a service at a system shutdown, whatever the service asks for. */
    private static final Duration SHUTDOWN_LIMIT = Duration.ofSeconds(5);

    private OrderlyStop() {}

    /**
     * Asks the agent to stop.
     *
     * @param ended receives a description of the outcome while the process still exists
     */
    static void begin(SimCluster cluster, Machine machine, Node node, Consumer<String> ended) {
        stop(
                cluster,
                machine,
                node,
                LIMIT,
                () -> cluster.world().eras().of(machine).members().leave(machine),
                ended);
    }

    /** Stops the agent as a system shutdown does, which may end the ZooKeeper server before it can leave. */
    static void atShutdown(SimCluster cluster, Machine machine, Node node, Consumer<String> ended) {
        stop(cluster, machine, node, SHUTDOWN_LIMIT, () -> {}, ended);
    }

    private static void stop(
            SimCluster cluster,
            Machine machine,
            Node node,
            Duration limit,
            Runnable leaveEnsemble,
            Consumer<String> ended) {
        int life = machine.agent().life();
        BooleanSupplier isOver =
                () -> !machine.agent().isRunning() || machine.agent().life() != life;
        var _ = node.stop().thenAccept(stopped -> {
            if (isOver.getAsBoolean()) {
                return;
            }
            if (stopped.othersStay()) {
                leaveEnsemble.run();
            }
            machine.page().setStopped(true);
            ended.accept(stopped.isOnRecord() ? "it has left" : "without a record that it has left");
        });
        cluster.world().kernel().after(limit.toNanos(), () -> {
            if (!isOver.getAsBoolean()) {
                ended.accept("its agent does not end");
            }
        });
    }
}
