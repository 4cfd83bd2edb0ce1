package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.config.ConfigFile;
import io.drover.engine.coordinator.round.OperationHistory;
import io.drover.sim.bench.Growth;
import io.drover.sim.hyperv.storage.SharedStorage;
import io.drover.sim.os.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Samples what one node's processes, the cluster database and the share use. Not thread-safe. */
final class ResourceUse {
    private static final Pattern HEAP_TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

    /** Each VM keeps two earlier configurations of three files. */
    private static final long RETIRED_FILES_MAX = 2L * 3 * SoakCluster.VMS.size();

    private final HypervCluster cluster;
    private final String node;
    private final Map<String, ProcessHandle> processes = new LinkedHashMap<>();
    private final Map<String, Growth> quantities = new LinkedHashMap<>();

    /** The node's processes must live as long as this is used, because a restart would hide a leak. */
    ResourceUse(HypervCluster cluster, String node) throws IOException {
        this.cluster = cluster;
        this.node = node;
        processes.put("agent", cluster.agent(node));
        processes.put("watchdog", cluster.service(node, "guard").orElseThrow());
        processes.put("ZooKeeper", cluster.service(node, "zookeeper").orElseThrow());
    }

    Map<String, Growth> quantities() {
        return quantities;
    }

    /** Takes a sample of a cluster at rest, in which VMs have failed over at most so many times in total. */
    void sample(long failovers) throws IOException, InterruptedException {
        for (Map.Entry<String, ProcessHandle> entry : processes.entrySet()) {
            String name = entry.getKey();
            assertThat(LabNode.hasExited(entry.getValue()))
                    .as("the %s of %s has exited", name, node)
                    .isFalse();
            String pid = Long.toString(entry.getValue().pid());
            add(name + ", live heap in KiB", 1024, liveHeapBytes(pid) >> 10);
            add(name + ", threads", 4, entries(Path.of("/proc", pid, "task")));
            add(name + ", handles", 4, entries(Path.of("/proc", pid, "fd")));
        }
        ZooKeeper client = LabZooKeeper.clientOf(ConfigFile.read(cluster.configOf(node)));
        try {
            await("the cluster database")
                    .atMost(Lab.LIMIT)
                    .ignoreExceptionsInstanceOf(KeeperException.class)
                    .untilAsserted(() -> sampleDatabase(client));
        } finally {
            client.close();
        }
        sampleShare(failovers);
    }

    private void add(String name, long tolerance, long sample) {
        quantities.computeIfAbsent(name, _ -> new Growth(tolerance)).add(sample);
    }

    /** The histogram follows a full collection. */
    private static long liveHeapBytes(String pid) {
        String histogram = Shell.run(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(), pid, "GC.class_histogram");
        Matcher total = HEAP_TOTAL.matcher(histogram);
        assertThat(total.find()).as(histogram).isTrue();
        return Long.parseLong(total.group(1));
    }

    private static long entries(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.count();
        }
    }

    /** Finished operations are kept up to a limit, so only those above it count. */
    private void sampleDatabase(ZooKeeper client) throws KeeperException, InterruptedException {
        Map<Boolean, List<String>> byIsOperation = ZKUtil.listSubTreeBFS(client, "/drover").stream()
                .collect(Collectors.partitioningBy(path -> path.contains("/operations/")));
        List<String> paths = Stream.concat(
                        byIsOperation.get(false).stream(),
                        byIsOperation.get(true).stream().skip(OperationHistory.OPERATIONS_KEPT))
                .toList();
        long bytes = 0;
        for (String path : paths) {
            Stat stat = new Stat();
            client.getData(path, false, stat);
            bytes += stat.getDataLength();
        }
        add("database, records", 0, paths.size());
        // The records of nodes and VMs list their latest failures.
        add("database, bytes", 2048, bytes);
    }

    /** A failover copies a configuration up to twice, and each copy leaves two marker files for good. Only more count. */
    private void sampleShare(long failovers) throws IOException {
        List<Path> files = SharedStorage.filesUnder(
                Path.of(cluster.addresses().path("storage").asString()));
        add(
                "share, files",
                0,
                files.size()
                        - Math.min(count(files, ".retired"), RETIRED_FILES_MAX)
                        - Math.min(count(files, ".origin") + count(files, ".superseded"), 4 * failovers));
    }

    private static long count(List<Path> files, String ending) {
        return files.stream().filter(file -> file.toString().endsWith(ending)).count();
    }
}
