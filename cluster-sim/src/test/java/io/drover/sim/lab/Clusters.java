package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.sim.os.Shell;
import io.drover.sim.samba.SambaAssumptions;
import io.drover.zookeeper.ensemble.TestPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;

/**
 * Starts the one cluster of a test or a test class, and stops it afterwards. With {@code -Ddrover.lab.keep=true} its
 * folder is kept.
 */
final class Clusters implements AutoCloseable {
    /** Clusters start one at a time: nine starting JVMs are all that two processors can take. */
    static final Object STARTING = new Object();

    private static final int LOG_LINES = 40;

    private final Path folder;
    private final Deque<AutoCloseable> resources = new ConcurrentLinkedDeque<>();

    Clusters() {
        try {
            folder = Files.createTempDirectory("drover-lab");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!Boolean.getBoolean("drover.lab.keep")) {
            resources.push(() -> LabRunCommand.remove(folder));
        }
    }

    /** Returns the folder of the cluster. */
    Path folder() {
        return folder;
    }

    /** Closes a resource at the end, before all that were registered earlier. */
    @CanIgnoreReturnValue
    <T extends AutoCloseable> T closeLater(T resource) {
        resources.push(resource);
        return resource;
    }

    /**
     * Starts QEMU nodes on loopback, and waits until they are up.
     *
     * @param memoryMiB the guest memory of each node; 0 for a witness
     */
    Lab lab(long... memoryMiB) {
        return lab(node -> {}, memoryMiB);
    }

    /** Lets {@code prepare} change each node before its configuration is written. */
    Lab lab(Consumer<LabNode> prepare, long... memoryMiB) {
        return lab(Map.of(), prepare, memoryMiB);
    }

    /** Also gives the agents these environment variables. */
    Lab lab(Map<String, String> environment, Consumer<LabNode> prepare, long... memoryMiB) {
        Lab lab = closeLater(new Lab(folder, configure(false, prepare, memoryMiB)));
        synchronized (STARTING) {
            lab.nodes().forEach(node -> node.startAgent(environment));
            lab.awaitAllUp();
        }
        return lab;
    }

    /** Configures QEMU nodes on loopback without starting them. */
    LabCluster configure(long... memoryMiB) {
        return configure(false, node -> {}, memoryMiB);
    }

    private LabCluster configure(boolean isNamespaced, Consumer<LabNode> prepare, long... memoryMiB) {
        LabCluster.Layout layout = new LabCluster.Layout(
                LongStream.of(memoryMiB).boxed().toList(), memoryMiB.length, isNamespaced, Set.of());
        return closeLater(LabCluster.of(folder, layout, TestPorts::of, prepare));
    }

    /** Configures QEMU nodes in network namespaces without starting them. Skips the test unless it runs as root. */
    LabCluster configureInNamespaces(long... memoryMiB) {
        assumeNamespaces();
        return configure(true, node -> {}, memoryMiB);
    }

    /** Returns a node that the test configures and starts itself. */
    LabNode node(LabSite site, int id, int grpc, int http) {
        LabNode node = new LabNode(folder, site, id, grpc, http, Map.of(), 1);
        closeLater(node::kill);
        return node;
    }

    /** Starts three nodes with a Linux guest. Skips the test unless it runs as root. */
    DatabaseLab database(boolean hasTls, Map<String, String> settings) throws IOException, InterruptedException {
        return database(hasTls, settings, node -> {});
    }

    /** Also lets {@code prepare} change each node before it starts. */
    DatabaseLab database(boolean hasTls, Map<String, String> settings, Consumer<LabNode> prepare)
            throws IOException, InterruptedException {
        assumeNamespaces();
        return closeLater(DatabaseLab.start(folder, Path.of("../deploy/guest/build"), hasTls, settings, prepare));
    }

    /** Starts three nodes on emulated Hyper-V without VMs, with a lease that no load of the machine ends. */
    HypervCluster hyperv() throws IOException {
        return hyperv(0, Duration.ofSeconds(30));
    }

    /**
     * Starts three nodes on emulated Hyper-V.
     *
     * @param lease at least {@link Lab#SHORT_LEASE}
     * @param options further options of {@code drover local up}
     */
    HypervCluster hyperv(int vms, Duration lease, String... options) throws IOException {
        synchronized (STARTING) {
            HypervCluster cluster = hypervWithDefaultLease(vms, options);
            cluster.setLease(lease);
            return cluster;
        }
    }

    /** Returns a cluster on a Samba share without starting it. Skips the test unless it runs as root. */
    HypervCluster configureOnSamba(boolean hasLeases, long shareMiB, Map<String, String> variables) throws IOException {
        SambaAssumptions.assumeSamba();
        // Samba cleans up after the emulator is killed. The folder can be deleted only after that.
        closeLater(() -> await("Samba's mounts are gone")
                .atMost(Lab.LIMIT)
                .until(() -> !Files.readString(Path.of("/proc/self/mounts")).contains(folder + "/")));
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("DROVER_SIM_SAMBA", hasLeases ? "leases" : "no-leases");
        environment.put("DROVER_SIM_SAMBA_MIB", Long.toString(shareMiB));
        return closeLater(new HypervCluster(folder, environment));
    }

    /** Only for isolated tests: a busy machine delays the pause of an emulated guest until the watchdog process turns it off. */
    HypervCluster hypervWithDefaultLease(int vms, String... options) throws IOException {
        assumeTrue(!OS.WINDOWS.isCurrentOs(), "drover local up starts the emulator through a shell script");
        HypervCluster cluster = closeLater(new HypervCluster(folder));
        cluster.up(vms, options);
        return cluster;
    }

    static void assumeNamespaces() {
        assumeTrue(Shell.output("id", "-u").strip().equals("0"), "network namespaces need root");
        assertThat(LabSetup.namespaceHindrance())
                .as("what prevents network namespaces")
                .isEmpty();
    }

    /** Attaches the logs of agents, guards and emulator to a failure. */
    void failed(Throwable failure) {
        try {
            Throwable logs = new AssertionError(
                    "the cluster's logs end with:" + logs(folder) + logs(folder.resolve(HypervCluster.FOLDER)));
            logs.setStackTrace(new StackTraceElement[0]);
            failure.addSuppressed(logs);
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    private static String logs(Path root) throws IOException {
        if (!Files.isDirectory(root)) {
            return "";
        }
        StringBuilder text = new StringBuilder();
        try (Stream<Path> entries = Files.list(root)) {
            for (Path entry : entries.sorted().toList()) {
                Path log = entry.toString().endsWith(".log") ? entry : entry.resolve("guard/server.log");
                if (Files.exists(log)) {
                    List<String> lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                            .lines()
                            .toList();
                    text.append("\n--- ").append(root.relativize(log)).append('\n');
                    text.append(String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size())));
                }
            }
        }
        return text.toString();
    }

    @Override
    public void close() {
        // Goes on after a failure, and reports all failures.
        assertAll("releasing the cluster", resources.stream().<Executable>map(resource -> resource::close));
    }
}
