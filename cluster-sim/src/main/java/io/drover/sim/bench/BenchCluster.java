package io.drover.sim.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.drover.proto.client.DroverClient;
import io.drover.sim.lab.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A local cluster, brought up and taken down by the drover command itself, on free ports. */
final class BenchCluster implements AutoCloseable {
    private static final Duration UP_LIMIT = Duration.ofMinutes(4);
    private static final Duration DOWN_LIMIT = Duration.ofMinutes(2);

    private final Path program;
    private final Path folder;
    private final Path home;
    private final List<String> agents;

    private BenchCluster(Path program, Path folder, Path home, List<String> agents) {
        this.program = program;
        this.folder = folder;
        this.home = home;
        this.agents = List.copyOf(agents);
    }

    /**
     * Starts a cluster.
     *
     * @param parent where the cluster's folder is created
     * @param hypervisor as for {@code drover local up --hypervisor}
     * @param guests the number of small guests
     * @param options further options of {@code drover local up}
     */
    static BenchCluster up(Path program, Path parent, int nodes, String hypervisor, int guests, String... options)
            throws IOException, InterruptedException {
        return up(program, parent, nodes, hypervisor, guests, Map.of(), options);
    }

    /** The same, with further environment variables for all of the cluster's processes. */
    static BenchCluster up(
            Path program,
            Path parent,
            int nodes,
            String hypervisor,
            int guests,
            Map<String, String> environment,
            String... options)
            throws IOException, InterruptedException {
        Path folder = parent.resolve("cluster");
        Path home = Files.createDirectories(parent.resolve("home"));
        Path answer = parent.resolve("up.json");
        ProcessBuilder up = command(
                program,
                home,
                List.of(
                        "local",
                        "up",
                        "--directory",
                        folder.toString(),
                        "--nodes",
                        Integer.toString(nodes),
                        "--hypervisor",
                        hypervisor,
                        "--vms",
                        Integer.toString(guests),
                        "--base-port",
                        "0",
                        "--output",
                        "json"));
        up.command().addAll(List.of(options));
        up.environment().putAll(environment);
        useOwnEmulator(up, program);
        run(up.redirectOutput(answer.toFile()), parent.resolve("up.log"), UP_LIMIT);
        JsonNode tree = new JsonMapper().readTree(answer.toFile());
        List<String> agents = new ArrayList<>();
        tree.path("agents").forEach(agent -> agents.add(agent.asText()));
        return new BenchCluster(program, folder, home, agents);
    }

    /** Builds are comparable only on the same emulated hosts, and each would start the emulator beside its launcher. */
    private static void useOwnEmulator(ProcessBuilder up, Path program) {
        String own = System.getProperty(Bench.COMMAND_PROPERTY, program.toString());
        if (!program.equals(Path.of(own))) {
            // Only this variable overrides the launcher's command line.
            up.environment().put("_JAVA_OPTIONS", "\"-D" + Bench.COMMAND_PROPERTY + "=" + own + "\"");
        }
    }

    /** Connects to the first agent, with the cluster's credentials if it has any. */
    Client client() throws IOException {
        Path credentials = folder.resolve("admin.pem");
        return Files.exists(credentials)
                ? new Client(agents.get(0), DroverClient.credentials(credentials))
                : new Client(agents.get(0));
    }

    Path folder() {
        return folder;
    }

    /** Returns the agents' addresses, starting with {@code node1}. */
    List<String> agents() {
        return agents;
    }

    /** Returns the address of a node's agent. */
    String agent(String node) {
        return agents.get(Integer.parseInt(node.substring("node".length())) - 1);
    }

    Path config(String node) {
        return folder.resolve(node + ".yaml");
    }

    /** Returns the agent process that was started with the cluster. */
    ProcessHandle process(String node) throws IOException {
        String pid = Files.readString(folder.resolve(node + ".pid")).split(" ", -1)[0];
        return ProcessHandle.of(Long.parseLong(pid))
                .orElseThrow(() -> new IllegalStateException("the agent of " + node + " has ended by itself"));
    }

    /** Kills a node's agent with all that it has started. */
    void crash(String node) throws IOException {
        BenchProcesses.killTree(process(node));
    }

    /** Kills a node's processes, and starts its agent again. */
    void restart(String node) throws IOException {
        ProcessHandle agent = process(node);
        crash(node);
        Waits.until("the agent of " + node + " exits", Duration.ofMillis(100), DOWN_LIMIT, () -> !agent.isAlive());
        Files.writeString(
                folder.resolve(node + ".pid"),
                Long.toString(service("agent", node).start().pid()));
    }

    /** Prepares a drover command that finds this cluster as an operator's would. */
    ProcessBuilder command(String... arguments) {
        return command(program, home, List.of(arguments));
    }

    /** Prepares a drover service without starting it. */
    ProcessBuilder service(String name, String node) {
        ProcessBuilder builder =
                command(program, home, List.of(name, "--config", config(node).toString()));
        return builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve(node + ".log").toFile()));
    }

    /** Stops the cluster and removes its folder. */
    @Override
    public void close() {
        try {
            ProcessBuilder down = command(program, home, List.of("local", "down", "--directory", folder.toString()));
            run(down, home.resolve("down.log"), DOWN_LIMIT);
        } catch (IOException e) {
            throw new IllegalStateException("the cluster in " + folder + " could not be taken down", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Uses a separate home folder, so the operator's commands still find their own local cluster. */
    static ProcessBuilder command(Path program, Path home, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(program.toString());
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("DROVER_JAVA_OPTS", "-Duser.home=" + home);
        return builder;
    }

    static void run(ProcessBuilder builder, Path log, Duration limit) throws IOException, InterruptedException {
        run(builder, log, limit, 0);
    }

    static void run(ProcessBuilder builder, Path log, Duration limit, int exitCode)
            throws IOException, InterruptedException {
        Process process = builder.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
            process.destroy();
            throw new IOException(builder.command() + " has not ended after " + limit.toSeconds() + " s");
        }
        if (process.exitValue() != exitCode) {
            throw new IOException(
                    builder.command() + " ended with " + process.exitValue() + ": " + Files.readString(log));
        }
    }
}
