package io.drover.sim.bench;

import io.drover.disk.WatchdogMemory;
import io.drover.model.node.VoterSet;
import io.drover.platform.supervision.JavaCommand;
import io.drover.proto.client.DroverClient;
import io.drover.runtime.watchdog.WatchdogProcess;
import io.drover.sim.lab.DroverProgram;
import io.drover.tls.AuthorityNames;
import io.drover.tls.LocalKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A large cluster on loopback, with TLS, default cluster settings and simulated hypervisors. The first five nodes are started by
 * the launcher. They vote and run ZooKeeper, and coordinate because they enter the election first. The rest are
 * {@link SharedAgents}. Linux only; not thread-safe.
 */
final class ScaleCluster implements AutoCloseable {
    static final int VOTERS = VoterSet.MOST;

    private static final int PORTS_OF_NODE = 5;
    private static final Pattern COLLECTION = Pattern.compile("(\\d+)M->\\d+M\\(\\d+M\\) (\\d+)");

    private final Path program;
    private final Path folder;
    private final List<String> nodes;
    private final int[] ports;
    private final Map<String, Process> processes = new HashMap<>();

    /** Writes the keys and the configuration files, and starts nothing. */
    ScaleCluster(Path program, Path folder, int hosts) throws IOException {
        this.program = program;
        this.folder = Files.createDirectories(folder);
        this.nodes = IntStream.rangeClosed(1, hosts)
                .mapToObj(number -> "node" + number)
                .toList();
        // Below the range of outgoing connections, which would take the port of a node that has yet to start.
        this.ports = IntStream.range(ThreadLocalRandom.current().nextInt(17_000, 22_000), 32_768)
                .filter(ScaleCluster::isFree)
                .limit((long) hosts * PORTS_OF_NODE)
                .toArray();
        LocalKeys.write(
                "scale", AuthorityNames.LOCAL, nodes.stream().map(this::data).toList(), credentials(), Instant.now());
        for (String node : nodes) {
            Files.writeString(config(node), """
                cluster: scale
                node: %s
                dataDirectory: '%s'
                grpc: %s
                http: %s
                tls: {mode: require}
                zookeeper: {%s}
                hypervisor: {type: simulated, directory: '%s', memory: 1024GiB, cpus: 256}
                probes: []
                """.formatted(
                            node, data(node), address(node, 0), address(node, 1), zookeeper(node), guests()));
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    private String zookeeper(String node) {
        if (!voters().contains(node)) {
            // A fifth of the timeout is allowed for a TLS handshake, and all of these agents wait for the same
            // processors.
            return voters().stream()
                    .map(server -> address(server, 2))
                    .collect(Collectors.joining(",", "sessionTimeout: 20s, connect: '", "'"));
        }
        return voters().stream()
                .map(server -> "%s: {host: 127.0.0.1, clientPort: %s, quorumPort: %s, electionPort: %s}"
                        .formatted(nodes.indexOf(server) + 1, port(server, 2), port(server, 3), port(server, 4)))
                .collect(
                        Collectors.joining(", ", "embedded: {id: " + (nodes.indexOf(node) + 1) + ", servers: {", "}}"));
    }

    private int port(String node, int service) {
        return ports[nodes.indexOf(node) * PORTS_OF_NODE + service];
    }

    private String address(String node, int service) {
        return "127.0.0.1:" + port(node, service);
    }

    private Path config(String node) {
        return folder.resolve(node + ".yaml");
    }

    Path credentials() {
        return folder.resolve("admin.pem");
    }

    Path data(String node) {
        return folder.resolve(node);
    }

    /** Returns the folder of the simulated hypervisors. */
    Path guests() {
        return folder.resolve("simulated");
    }

    List<String> nodes() {
        return nodes;
    }

    List<String> voters() {
        return nodes.subList(0, Math.min(VOTERS, nodes.size()));
    }

    Client client(String node) throws IOException {
        return new Client(address(node, 0), DroverClient.credentials(credentials()));
    }

    /** Returns the address of a node's HTTP API and web UI. */
    URI web(String node) {
        return URI.create("https://" + address(node, 1));
    }

    /** Prepares a drover command against a node. */
    ProcessBuilder drover(String node, List<String> arguments) {
        ProcessBuilder builder = DroverProgram.of(program, folder).drover(arguments);
        builder.environment().put("DROVER_AGENTS", address(node, 0));
        builder.environment().put("DROVER_CREDENTIALS", credentials().toString());
        return builder;
    }

    /** Runs a drover command against a node, discards its output, and requires an exit code. */
    void command(String node, String arguments, int exitCode) throws IOException, InterruptedException {
        DroverProgram.run(
                drover(node, List.of(arguments.split(" ", -1))).redirectOutput(ProcessBuilder.Redirect.DISCARD),
                folder.resolve("commands.log"),
                Duration.ofMinutes(2),
                exitCode);
    }

    void startVoters() throws IOException {
        for (String node : voters()) {
            ProcessBuilder builder = new ProcessBuilder(
                    program.toString(), "agent", "--config", config(node).toString());
            builder.environment().put("DROVER_JAVA_OPTS", "-Xlog:gc");
            start(node, builder);
        }
    }

    void startOthers() throws IOException {
        List<String> files =
                nodes.stream().skip(VOTERS).map(node -> config(node).toString()).toList();
        if (!files.isEmpty()) {
            start(
                    "shared",
                    new ProcessBuilder(new ArrayList<>(JavaCommand.of(
                            List.of(

                                    // Each agent would have network threads of its own.
                                    "-Dio.grpc.netty.shaded.io.netty.eventLoopThreads=" + 2 * files.size(),
                                    "-Xms2g",
                                    "-Xmx6g",
                                    "-Xmn768m",
                                    "-XX:MetaspaceSize=256m",
                                    "-XX:ReservedCodeCacheSize=128m"),
                            SharedAgents.class.getName(),
                            files))));
        }
    }

    private void start(String name, ProcessBuilder builder) throws IOException {
        // Linux shares the processors equally among sessions, so the many threads of one JVM cannot starve a voter.
        builder.command().add(0, "setsid");
        processes.put(
                name,
                builder.redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(
                                folder.resolve(name + ".log").toFile()))
                        .start());
    }

    /** Throws if an agent has ended by itself, as it does when its heap is full. */
    void requireAlive() {
        processes.forEach((name, process) -> {
            if (!process.isAlive()) {
                throw new IllegalStateException(name + " has ended with " + process.exitValue());
            }
        });
    }

    /** Returns the processor time of a node's agent so far. */
    Duration cpu(String node) {
        return process(node).info().totalCpuDuration().orElseThrow();
    }

    private Process process(String node) {
        return Optional.ofNullable(processes.get(node))
                .orElseThrow(() -> new IllegalStateException(node + " has no process of its own"));
    }

    /** Returns the most heap that a voter's agent has used, in MiB and including garbage. */
    int peakHeap() throws IOException {
        return mostOfCollections(1);
    }

    /** Returns the longest garbage collection of a voter's agent, in milliseconds. */
    int longestCollection() throws IOException {
        return mostOfCollections(2);
    }

    private int mostOfCollections(int group) throws IOException {
        int most = 0;
        for (String node : voters()) {
            most = COLLECTION
                    .matcher(Files.readString(folder.resolve(node + ".log")))
                    .results()
                    .mapToInt(found -> Integer.parseInt(found.group(group)))
                    .reduce(most, Math::max);
        }
        return most;
    }

    /** Kills a voter's agent, guard, ZooKeeper server and guests. */
    void cutPower(String node) throws IOException {
        BenchProcesses.killTree(process(node).toHandle());
        processes.remove(node);
        loseMemory(node);
    }

    void cutAllPower() throws IOException {
        processes.values().forEach(process -> BenchProcesses.killTree(process.toHandle()));
        processes.clear();
        BenchProcesses.endAll(folder);
        for (String node : nodes) {
            loseMemory(node);
        }
    }

    private void loseMemory(String node) throws IOException {
        BenchFolders.remove(
                WatchdogMemory.find(WatchdogProcess.folder(data(node))).folder());
        BenchFolders.remove(guests().resolve(node));
    }

    @Override
    public void close() throws IOException {
        cutAllPower();
    }
}
