package io.drover.sim.lab;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A cluster of real processes that {@code drover local up} starts on free ports, for benchmarks and tests alike. Its
 * nodes are named {@code node1} and so on, and {@code witness}. Thread-safe.
 */
public final class TestCluster implements AutoCloseable {
    /** The name of the cluster's folder. */
    static final String FOLDER = "cluster";

    static final String WITNESS = "witness";

    private static final Duration UP_LIMIT = Duration.ofMinutes(4);
    private static final Duration DOWN_LIMIT = Duration.ofMinutes(2);

    private final Path parent;
    private final Path folder;
    private final DroverProgram program;
    private final Set<ProcessHandle> started = new CopyOnWriteArraySet<>();

    /** The agents that {@link #startAgent} has started, by node. */
    private final Map<String, ProcessHandle> restarted = new ConcurrentHashMap<>();

    /** The watchdog processes and servers that have outlived their agents, by node. */
    private final Map<String, List<ProcessHandle>> orphans = new ConcurrentHashMap<>();

    private volatile List<String> addresses = List.of();

    /**
     * Starts nothing yet.
     *
     * @param parent an existing folder for the cluster's folder and the output of its commands
     */
    public TestCluster(Path parent, DroverProgram program) {
        this.parent = parent;
        this.folder = parent.resolve(FOLDER);
        this.program = program;
    }

    /**
     * Starts the cluster, and waits until its VMs run.
     *
     * @param hypervisor as for {@code drover local up --hypervisor}
     * @param options further options of {@code drover local up}
     * @throws IOException with the command's messages, if it fails
     */
    public void up(int nodes, String hypervisor, int vms, List<String> options)
            throws IOException, InterruptedException {
        Path answer = parent.resolve("up.json");
        ProcessBuilder up = program.drover(upArguments(nodes, hypervisor, vms, options));
        try {
            DroverProgram.run(up.redirectOutput(answer.toFile()), parent.resolve("up.log"), UP_LIMIT, 0);
        } finally {
            // A command that has failed may have left its processes running.
            rememberProcesses();
        }
        JsonNode agents = new JsonMapper().readTree(answer.toFile()).path("agents");
        List<String> found = new ArrayList<>();
        agents.forEach(agent -> found.add(agent.asString("")));
        addresses = List.copyOf(found);
    }

    /** Returns the command of {@link #up}, for a caller that interrupts it and then calls {@link #rememberProcesses}. */
    List<String> upArguments(int nodes, String hypervisor, int vms, List<String> options) {
        List<String> arguments = new ArrayList<>(List.of("local", "up", "--directory", folder.toString()));
        arguments.addAll(List.of("--nodes", Integer.toString(nodes), "--vms", Integer.toString(vms)));
        arguments.addAll(List.of("--hypervisor", hypervisor, "--base-port", "0", "--output", "json"));
        arguments.addAll(options);
        return arguments;
    }

    /** Notes the processes that the command has started so far, for {@link #kill}. */
    void rememberProcesses() throws IOException {
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.{pid,children}")) {
                for (Path file : files) {
                    started.addAll(processesIn(file));
                }
            }
        }
    }

    private static List<ProcessHandle> processesIn(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .flatMap(line -> ProcessHandle.of(Long.parseLong(line.split(" ", -1)[0])).stream())
                .toList();
    }

    public Path folder() {
        return folder;
    }

    /** Returns the host:port of the agent of a node that is not the witness. */
    public String address(String node) {
        return addresses.get(Integer.parseInt(node.substring("node".length())) - 1);
    }

    /** Returns the configuration file of a node's agent. */
    public Path config(String node) {
        return folder.resolve(node + ".yaml");
    }

    Path log(String node) {
        return folder.resolve(node + ".log");
    }

    /** Returns the emulated Hyper-V hosts of a cluster that has them. */
    public EmulatorControl emulator() throws IOException {
        return new EmulatorControl(folder);
    }

    /**
     * Returns the process of a node's agent.
     *
     * @throws IllegalStateException if it was started with the cluster, and has ended
     */
    public ProcessHandle agent(String node) throws IOException {
        ProcessHandle known = restarted.get(node);
        return known != null
                ? known
                : processesIn(folder.resolve(node + ".pid")).stream()
                        .findFirst()
                        .orElseThrow(() -> new IllegalStateException("the agent of " + node + " has ended"));
    }

    /** Returns the living processes of a node, also those that its agent has adopted. */
    List<ProcessHandle> processes(String node) throws IOException {
        ProcessHandle agent = agent(node);
        return Stream.of(Stream.of(agent), agent.descendants(), orphans.getOrDefault(node, List.of()).stream())
                .flatMap(some -> some)
                .filter(ProcessHandle::isAlive)
                .toList();
    }

    /** Kills a node's agent. Its watchdog process and its ZooKeeper server go on. */
    void killAgent(String node) throws IOException {
        ProcessHandle agent = agent(node);
        List<ProcessHandle> all = processes(node);
        orphans.put(node, all);
        started.addAll(all);
        agent.destroyForcibly();
    }

    /** Kills all processes of a node at once. An emulated host keeps its power. */
    public void crash(String node) throws IOException {
        killAgent(node);
        orphans.getOrDefault(node, List.of()).forEach(ProcessHandle::destroyForcibly);
        orphans.remove(node);
    }

    /** Starts the agent of a node whose last one has ended. */
    void startAgent(String node) throws IOException {
        ProcessHandle agent = JavaProcess.start(service(node.equals(WITNESS) ? "witness" : "agent", node))
                .toHandle();
        restarted.put(node, agent);
        started.add(agent);
    }

    /** Kills a node's processes, and starts its agent again. */
    public void restart(String node) throws IOException {
        ProcessHandle agent = agent(node);
        crash(node);
        Waits.until("the agent of " + node + " exits", DOWN_LIMIT, () -> LabNode.hasExited(agent));
        startAgent(node);
        // For drover local down.
        Files.writeString(
                folder.resolve(node + ".pid"), Long.toString(agent(node).pid()));
    }

    /** Prepares a drover command that finds this cluster as an operator's would. */
    public ProcessBuilder command(String... arguments) {
        return program.drover(List.of(arguments));
    }

    /** Prepares a node's service, such as {@code agent} or {@code zookeeper}, without starting it. */
    public ProcessBuilder service(String name, String node) {
        return command(name, "--config", config(node).toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log(node).toFile()));
    }

    /** Kills all processes, and keeps the folder. {@link #close} would first wait for the guests of crashed nodes. */
    void kill() {
        Waits.until("the processes of the cluster exit", DOWN_LIMIT, () -> {
            List<ProcessHandle> left = started.stream()
                    .filter(process -> !LabNode.hasExited(process))
                    .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                    .toList();
            started.addAll(left);
            left.forEach(ProcessHandle::destroyForcibly);
            return left.isEmpty();
        });
    }

    /** Stops the cluster in order, and removes its folder. */
    @Override
    public void close() {
        try {
            ProcessBuilder down = command("local", "down", "--directory", folder.toString());
            DroverProgram.run(down, parent.resolve("down.log"), DOWN_LIMIT, 0);
        } catch (IOException e) {
            throw new IllegalStateException("the cluster in " + folder + " could not be taken down", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
