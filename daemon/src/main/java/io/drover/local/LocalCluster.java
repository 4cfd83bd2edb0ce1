package io.drover.local;

import io.drover.client.AgentList;
import io.drover.client.ClusterClient;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.shell.Surroundings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Starts a local cluster. If startup fails or is interrupted, stops the processes it has started. */
public final class LocalCluster {
    private static final int LINES_OF_LOG = 5;
    private static final int GREATEST_LOG_TAIL = 64 << 10;

    private final Surroundings surroundings;
    private final Consumer<String> notes;
    private final Launcher launcher;
    private final List<LocalProcess> started = new ArrayList<>();
    private boolean stopping;

    /**
     * The requested cluster.
     *
     * @param directory its folder; empty for the default
     * @param nodes number of nodes, 1 to {@value #GREATEST_NODES}
     * @param witness whether to add a witness
     * @param tls whether to require mutual TLS
     * @param locale language of emulated Hyper-V hosts; empty for their default
     * @param basePort as for {@link Ports#choose}
     * @param guests number of guests to create
     * @param guestMemory bytes per guest
     * @param roles number of roles, if the emulated Hyper-V hosts form a Windows failover cluster
     * @param updates empty if the hosts take no rolling updates
     * @param settings cluster settings by name, already checked
     * @param timeout the startup timeout for the cluster, and again for its guests
     */
    public record Wish(
            Optional<Path> directory,
            int nodes,
            boolean witness,
            boolean tls,
            LocalHypervisor hypervisor,
            Optional<String> locale,
            int basePort,
            int guests,
            long guestMemory,
            OptionalInt roles,
            Optional<LocalUpdates> updates,
            Map<String, String> settings,
            Duration timeout) {
        /** The port ranges of two services leave one digit for the node number. */
        public static final int GREATEST_NODES = 9;
    }

    /**
     * A started cluster.
     *
     * @param pages URLs of the agents' pages
     */
    public record Up(Path directory, AgentList agents, List<String> pages, GetStatusResponse status) {}

    /** Starts nothing yet. Each later step is reported to {@code notes}. */
    public LocalCluster(Surroundings surroundings, Consumer<String> notes) {
        this.surroundings = surroundings;
        this.notes = notes;
        this.launcher = new Launcher(surroundings.variable("PATH"));
    }

    /**
     * Starts the cluster and waits until it is quorate and its guests are running.
     *
     * @throws CommandException if startup fails; any started processes are stopped
     */
    public Up up(Wish wish, GuestImages images) {
        LocalDirectory directory = LocalDirectory.find(wish.directory, surroundings);
        refuseIfUsed(directory);
        List<LocalNode> nodes = Ports.choose(wish.nodes, wish.witness, wish.basePort);
        LocalPlan plan = new LocalPlan(
                directory.path(),
                nodes,
                wish.hypervisor,
                Map.of(),
                wish.tls,
                wish.settings,
                wish.roles.isPresent(),
                wish.updates);
        Thread cleaner = new Thread(() -> endAll(directory), "local-up-cleaner");
        Runtime.getRuntime().addShutdownHook(cleaner);
        boolean done = false;
        try {
            plan = prepare(directory, plan, wish);
            start(plan);
            Up up = complete(wish, images, plan, directory.agents());
            directory.noteChildren();
            directory.point(plan);
            done = true;
            return up;
        } catch (IOException e) {
            throw CommandException.of(
                    ExitCode.FAILED,
                    "the local cluster could not be started",
                    e.getClass().getSimpleName() + ": " + e.getMessage(),
                    "check the folder " + directory.path() + ", or specify another with --directory");
        } finally {
            // During JVM shutdown the hook cleans up and can no longer be removed.
            if (removed(cleaner) && !done) {
                endAll(directory);
            }
        }
    }

    private static void refuseIfUsed(LocalDirectory directory) {
        if (!LocalProcess.alive(directory.processes()).isEmpty()) {
            throw CommandException.of(
                    ExitCode.REFUSED,
                    "a local cluster is already running",
                    "its folder is " + directory.path(),
                    "show its status: drover status",
                    "stop the cluster: drover local down");
        }
        try {
            if (directory.holdsOther()) {
                throw CommandException.of(
                        ExitCode.USAGE,
                        "folder '" + directory.path() + "' contains files that do not belong to a local cluster",
                        "the folder was not changed",
                        "specify an empty or new folder with --directory");
            }
        } catch (IOException e) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "folder '" + directory.path() + "' cannot be read",
                    String.valueOf(e.getMessage()),
                    "specify another folder with --directory");
        }
    }

    private LocalPlan prepare(LocalDirectory directory, LocalPlan wanted, Wish wish) throws IOException {
        LocalPlan plan = wanted;
        if (directory.holdsCluster()) {
            directory.remove();
            notes.accept("removed the remains of an earlier local cluster from " + directory.path());
        }
        directory.claim(plan);
        if (plan.hyperv()) {
            plan = plan.with(startHosts(plan, wish));
        }
        plan.writeConfigurations(surroundings.clock().instant());
        if (plan.simulated()) {
            Files.createDirectories(plan.directory().resolve("simulated"));
        }
        return plan;
    }

    private Map<String, HypervHosts.Host> startHosts(LocalPlan plan, Wish wish) throws IOException {
        Files.writeString(plan.directory().resolve("hyperv-password"), HypervHosts.USER);
        Optional<Path> keytab =
                surroundings.variable(HypervHosts.KEYTAB_VARIABLE).map(Path::of).map(Path::toAbsolutePath);
        Process child;
        synchronized (this) {
            if (stopping) {
                throw new IOException("interrupted");
            }
            child = HypervHosts.start(plan.directory(), wish, keytab, surroundings.variable("PATH"));
            LocalProcess process = LocalProcess.of(HypervHosts.NAME, child.toHandle());
            started.add(process);
            process.write(plan.directory());
        }
        Map<String, HypervHosts.Host> addresses = HypervHosts.addresses(plan.directory(), child, keytab);
        notes.accept("emulated Hyper-V hosts started, process " + child.pid() + ": " + addresses);
        return addresses;
    }

    private void start(LocalPlan plan) throws IOException {
        for (LocalNode node : plan.nodes()) {
            LocalProcess process = start(plan, node);
            notes.accept(node.name() + (node.witness() ? ": started" : ": agent started") + ", process " + process.pid()
                    + ", gRPC " + node.grpcAddress() + ", web UI " + plan.pageOf(node));
        }
    }

    private synchronized LocalProcess start(LocalPlan plan, LocalNode node) throws IOException {
        if (stopping) {
            throw new IOException("interrupted");
        }
        Process child = launcher.start(
                node.witness() ? "witness" : "agent",
                plan.configOf(node),
                plan.directory().resolve(node.name() + ".log"));
        LocalProcess process = LocalProcess.of(node.name(), child.toHandle());
        started.add(process);
        process.write(plan.directory());
        return process;
    }

    private Up complete(Wish wish, GuestImages images, LocalPlan plan, AgentList agents) throws IOException {
        try (ClusterClient client = new ClusterClient(agents, wish.timeout, notes)) {
            LocalStartup startup = new LocalStartup(
                    client, surroundings.account(), wish.settings, wish.timeout, () -> failIfDead(plan), notes);
            startup.awaitNodes(plan.nodes().size());
            wish.roles.ifPresent(roles -> startup.awaitWindowsCluster(wish.nodes, roles));
            if (wish.guests > 0) {
                startup.runGuests(
                        new LocalGuests(plan).prepare(wish.guests, wish.guestMemory, images),
                        plan.withGuests().stream().map(LocalNode::name).toList());
            }
            List<String> pages = plan.nodes().stream().map(plan::pageOf).toList();
            return new Up(plan.directory(), agents, pages, startup.finish());
        }
    }

    private void failIfDead(LocalPlan plan) {
        List<LocalProcess> processes;
        synchronized (this) {
            if (stopping) {
                throw CommandException.of(ExitCode.FAILED, "the start of the local cluster was interrupted", "");
            }
            processes = List.copyOf(started);
        }
        for (LocalProcess process : processes) {
            if (process.alive().isEmpty()) {
                Path log = plan.directory().resolve(process.node() + ".log");
                throw CommandException.of(
                        ExitCode.FAILED,
                        "the agent of " + process.node() + " exited unexpectedly",
                        tail(log),
                        "read the whole log: " + log);
            }
        }
    }

    private static String tail(Path log) {
        try {
            byte[] bytes = Files.readAllBytes(log);
            int from = Math.max(0, bytes.length - GREATEST_LOG_TAIL);
            List<String> lines = new String(bytes, from, bytes.length - from, StandardCharsets.UTF_8)
                    .lines()
                    // The frames of a stack trace would push its cause out of sight.
                    .filter(line -> !line.startsWith("\t"))
                    .toList();
            return String.join("\n", lines.subList(Math.max(0, lines.size() - LINES_OF_LOG), lines.size()));
        } catch (IOException e) {
            return "its log cannot be read: " + e.getMessage();
        }
    }

    private void endAll(LocalDirectory directory) {
        List<LocalProcess> processes;
        synchronized (this) {
            stopping = true;
            processes = List.copyOf(started);
        }
        notes.accept("stopping the processes that were started; the logs remain in " + directory.path());
        List<ProcessHandle> left = new Reaper(directory.path()).end(LocalProcess.alive(processes), List.of());
        left.forEach(process -> notes.accept("process " + process.pid() + " could not be stopped"));
    }

    private static boolean removed(Thread hook) {
        try {
            return Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            return false;
        }
    }

    /** Returns where the last local cluster has the configuration of a node, if it has such a node. */
    public static Path configOf(String node, Surroundings surroundings) {
        return LocalDirectory.find(Optional.empty(), surroundings).path().resolve(node + ".yaml");
    }
}
