package io.drover.sim.bench;

import io.drover.config.ConfigFile;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.Limits;
import io.drover.model.NodeId;
import io.drover.model.operation.Operation;
import io.drover.model.update.DrainPolicy;
import io.drover.sim.lab.TestCluster;
import io.drover.sim.shell.LargeCluster;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.zookeeper.ZooKeeperCoordination;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what draining the largest host writes, and shows that the embedded ZooKeeper servers accept it. */
@Command(
        name = "drain",
        description = "Drains a large host of a simulated cluster, once with just enough room on the other hosts and"
                + " once with none. Every write is repeated on three real ZooKeeper servers that agents have started.",
        mixinStandardHelpOptions = true)
final class DrainBench extends Bench {
    private static final long SECOND = 1_000_000_000L;
    private static final long LIMIT = 7_200 * SECOND;

    /** With the defaults the cluster then has nearly 8,000 VMs. */
    private static final int VMS_OF_OTHERS = 110;

    @Option(names = "--nodes", defaultValue = "64", description = "Hosts. Default: 64.")
    private int nodes;

    @Option(names = "--vms", defaultValue = "1024", description = "VMs on the drained host. Default: 1024.")
    private int vms;

    @Override
    void measure(Path folder, RawFile figures) throws IOException, InterruptedException {
        require(nodes >= 3 && nodes <= 200, "--nodes", nodes, "3 to 200");
        require(vms > 0 && vms <= Limits.VMS_PER_NODE, "--vms", vms, "1 to " + Limits.VMS_PER_NODE);
        try (TestCluster real = Bench.startCluster(program(), folder, 3, "sim", 0)) {
            String connect = ConfigFile.read(real.config("node1")).zookeeper().connect();
            for (int room : List.of((vms + nodes - 2) / (nodes - 1), 0)) {
                try (ZooKeeperCoordination zookeeper = new ZooKeeperCoordination(
                        connect, "drain" + room, new NodeId("bench"), Duration.ofSeconds(20), InstantSource.system())) {
                    zookeeper.start();
                    drain(room, zookeeper.records(), figures);
                }
            }
        }
    }

    private void drain(int room, RecordStore store, RawFile figures) throws IOException {
        SimCluster cluster = new LargeCluster()
                .hosts(nodes - 1, VMS_OF_OTHERS, room)
                .hosts(1, vms, 0)
                .start(1);
        Ensemble ensemble = cluster.world().ensemble();
        cluster.runUntil(20 * SECOND);
        Replay replay = new Replay(ensemble, store);
        cluster.console()
                .submit(
                        new Request.Drain(
                                new Request.Context("bench", "", false, ""),
                                LargeCluster.host(nodes),
                                Optional.empty(),
                                Optional.empty(),
                                DrainPolicy.DEFAULT),
                        refusal -> {
                            if (!refusal.isEmpty()) {
                                out().println(refusal);
                            }
                        });
        while (ensemble.truth(RecordKind.OPERATIONS).stream()
                .noneMatch(drain -> drain.state().isFinal())) {
            if (cluster.world().kernel().now() > LIMIT) {
                throw new IllegalStateException("the drain has not ended after two simulated hours");
            }
            cluster.runUntil(cluster.world().kernel().now() + SECOND);
        }
        Operation drain = store.list(RecordKind.OPERATIONS)
                .toCompletableFuture()
                .join()
                .get(0)
                .value();
        Sample bytes = replay.operationBytes();
        out().printf(
                        Locale.ROOT,
                        "room for %d VMs on each host: %s%n  %d writes of the operation: %.1f kB at the median, %.1f kB at most%n",
                        room,
                        drain.message(),
                        bytes.size(),
                        bytes.median() / 1e3,
                        bytes.max() / 1e3);
        out().flush();
        figures.write(figures.line("drain")
                .put("nodes", nodes)
                .put("vms", vms)
                .put("room", room)
                .put("state", drain.state().name())
                .put("writes", bytes.size())
                .put("median_bytes", bytes.median())
                .put("max_bytes", bytes.max()));
    }
}
