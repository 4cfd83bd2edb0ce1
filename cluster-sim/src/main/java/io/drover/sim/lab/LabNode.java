package io.drover.sim.lab;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.config.ZooKeeperConfig.ServerAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One node of a {@link LabCluster}: its configuration, its agent process, and the processes that outlive the agent. */
final class LabNode {
    /** Reports the probe file's contents and logs each run. With "flap", every other check is critical. */
    private static final String PROBE_PROGRAM = """
            echo ran >> "$1.runs"
            test -f "$1" || exit 0
            read -r code words < "$1"
            echo "$words"
            if [ "$code" = flap ]; then
                if [ -f "$1.flip" ]; then rm "$1.flip"; exit 0; fi
                : > "$1.flip"
                exit 2
            fi
            exit "$code"
            """;

    private final Path root;
    private final String name;
    private final int id;
    private final int grpc;
    private final int http;
    private final Map<Integer, ServerAddress> servers;
    private final long memoryMiB;
    private boolean probed;
    private boolean checksBridges;
    private boolean hasLocalFolder;
    private List<String> mountPrefix = List.of();
    private String updateCommands = "";
    private boolean hasShortLease = true;
    private boolean hasSecondNetwork;
    private final LabSite site;
    private String fencing = "";
    private Optional<String> hypervisor = Optional.empty();
    private volatile @Nullable Process agent;
    private @Nullable LabProxy proxy;

    LabNode(Path root, LabSite site, int id, int grpc, int http, Map<Integer, ServerAddress> servers, long memoryMiB) {
        this.root = root;
        this.site = site;
        this.name = "node" + id;
        this.id = id;
        this.grpc = grpc;
        this.http = http;
        this.servers = new TreeMap<>(servers);
        this.memoryMiB = memoryMiB;
    }

    String name() {
        return name;
    }

    /** Returns its place among the nodes, from 1. */
    int number() {
        return id;
    }

    /** Returns whether the node only votes, because it has no guest memory. */
    boolean isWitness() {
        return memoryMiB == 0;
    }

    /** Gives the node a probe that reads {@link #probeFile()}. Applies to the next config written. */
    void setProbed() {
        probed = true;
    }

    void setBridgeProbe() {
        checksBridges = true;
    }

    /** Routes other agents to this one through a proxy that can be cut. Applies to the next config written. */
    void setProxied() {
        proxy = new LabProxy(grpc);
    }

    /** Returns the proxy through which other agents reach this one. */
    LabProxy proxy() {
        if (proxy == null) {
            throw new IllegalStateException(name + " has no proxy");
        }
        return proxy;
    }

    /** Sets the config section that lists all nodes' fencing devices. Applies to the next config written. */
    void setFencing(String section) {
        fencing = section;
    }

    /** Sets the config section of another hypervisor than QEMU. Applies to the next config written. */
    void setHypervisor(String section) {
        hypervisor = Optional.of(section);
    }

    LabSite site() {
        return site;
    }

    /** Returns the address of the agent's web page. */
    String pageAddress() {
        return site.address() + ":" + http;
    }

    /** Returns the address of the agent's operator API. */
    String address() {
        return site.address() + ":" + grpc;
    }

    /** Returns the ZooKeeper client port. */
    int zookeeperPort() {
        return Optional.ofNullable(servers.get(id)).orElseThrow().clientPort();
    }

    /** The agent's configuration file. */
    Path config() {
        return root.resolve(name + ".yaml");
    }

    /** Returns the file with the probe's exit code and message. The probe passes if it is absent. */
    Path probeFile() {
        return root.resolve(name + ".probe");
    }

    /** Sets what the node's probe reports from now on. */
    void setProbe(String code, String words) {
        try {
            Path draft = root.resolve(name + ".probe.new");
            Files.writeString(draft, code + " " + words + "\n");
            Files.move(draft, probeFile(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns how many times the probe has run. */
    int probeRuns() {
        try {
            Path runs = root.resolve(name + ".probe.runs");
            return Files.exists(runs) ? Files.readAllLines(runs).size() : 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the directory of the node's guests. */
    Path guests() {
        return root.resolve(name).resolve("guests");
    }

    /** The agent's output. */
    Path log() {
        return root.resolve(name + ".log");
    }

    /** Sets a command prefix that gives the agent, and all that it starts, mounts of their own. */
    void setMountPrefix(List<String> prefix) {
        mountPrefix = List.copyOf(prefix);
    }

    /** Gives the host a folder for disks that only it is to use. */
    void setLocalFolder() {
        hasLocalFolder = true;
    }

    /**
     * Gives it commands for rolling updates, which leave files in this folder: {@code updating.NODE} and {@code
     * rebooting.NODE}. The update waits for {@code updated.NODE}, and needs one reboot.
     */
    void setUpdateCommands(Path folder) {
        updateCommands = """

                maintenance:
                  update: [sh, -c, 'cd "$0"; touch updating.$1; until test -e updated.$1; do sleep 0.1; done; echo 3 upgraded; test -e rebooting.$1 || exit 194', '%1$s', %2$s]
                  reboot: [touch, '%1$s/rebooting.%2$s']
                """.formatted(folder, name);
    }

    Path dataFolder() {
        return root.resolve(name);
    }

    Path localFolder() {
        return root.resolve(name).resolve("local");
    }

    /** Also renews leases at a second loopback address, which no proxy stands before. */
    void setSecondNetwork() {
        hasSecondNetwork = true;
    }

    /** Founds the cluster with the defaults, rather than with the short lease that scenario files have. */
    void setUsualLease() {
        hasShortLease = false;
    }

    /** Writes the configuration. If there is a probe, it reads {@link #probeFile()}. */
    void writeConfig() throws IOException {
        Files.createDirectories(root.resolve(name));
        Files.writeString(probeProgram(), PROBE_PROGRAM);
        String servers = this.servers.entrySet().stream()
                .map(server -> "      %d: {host: %s, quorumPort: %d, electionPort: %d, clientPort: %d}%n"
                        .formatted(
                                server.getKey(),
                                server.getValue().host(),
                                server.getValue().quorumPort(),
                                server.getValue().electionPort(),
                                server.getValue().clientPort()))
                .collect(Collectors.joining());
        String host = isWitness()
                ? "role: witness\n"
                : hypervisor.orElse("""
                hypervisor:
                  type: qemu
                  directory: %s
                  migrationHost: %s
                  memory: %dMiB%s
                memoryReserve: 1MiB
                """.formatted(
                        guests(), site.host(), memoryMiB, hasLocalFolder ? "\n  localFolder: " + localFolder() : ""));
        Files.writeString(config(), """
                cluster: lab
                node: %s
                dataDirectory: %s
                grpc: %s:%d
                advertisedGrpc: %s:%d
                http: %s:%d
                zookeeper:
                  sessionTimeout: 5s
                %s%sbuiltInProbes: false
                %s
                %s
                %s
                """.formatted(
                        name,
                        root.resolve(name),
                        site.host(),
                        grpc,
                        site.host(),
                        proxy == null ? grpc : proxy.port(),
                        site.host(),
                        http,
                        zookeeper(servers),
                        host,
                        probed ? probe() : "probes: [" + (checksBridges ? "{name: switches}" : "") + "]",
                        fencing + updateCommands,
                        (hasShortLease ? "initialSettings: {lease.blip: 1250ms}\n" : "")
                                + (hasSecondNetwork ? "leaseAddresses: [127.0.0.2]" : "")));
    }

    /** Returns the config for an embedded server, or a connect string if the node runs none. */
    private String zookeeper(String all) {
        if (servers.containsKey(id)) {
            return "  embedded:%n    id: %d%n    servers:%n%s".formatted(id, all);
        }
        return servers.values().stream()
                .map(server -> server.host() + ":" + server.clientPort())
                .collect(Collectors.joining(",", "  connect: \"", "\"\n"));
    }

    /**
     * Returns a probe config that degrades after three matching checks and recovers after two seconds of better ones.
     */
    private String probe() {
        return """
                probes:
                  - name: lab
                    type: command
                    command: [/bin/sh, %s, %s]
                    interval: 1s
                    timeout: 1s
                    failures: 3
                    window: 3
                    holdOff: 2s
                """.formatted(probeProgram(), probeFile());
    }

    private Path probeProgram() {
        return root.resolve("probe.sh");
    }

    void startAgent() {
        startAgent(Map.of());
    }

    void startAgent(Map<String, String> environment) {
        if (agent != null && agent.isAlive()) {
            throw new IllegalStateException("the agent of " + name + " runs already");
        }
        try {
            ProcessBuilder builder = JavaProcess.drover(
                    List.of(isWitness() ? "witness" : "agent", "--config", config().toString()), environment);
            builder.command().addAll(0, mountPrefix);
            builder.command().addAll(0, site.prefix());
            agent = JavaProcess.start(
                    builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Process agent() {
        if (agent == null) {
            throw new IllegalStateException("the agent of " + name + " was never started");
        }
        return agent;
    }

    boolean agentRuns() {
        Process known = agent;
        return known != null && known.isAlive();
    }

    /** Announces the host's shutdown as the installed hook does, and waits until its VMs have left. */
    void leave() {
        ProcessBuilder builder = JavaProcess.drover(
                List.of("node", "leave", "--config", config().toString(), "--limit", "10m"), Map.of());
        builder.command().addAll(0, site.prefix());
        try {
            JavaProcess.start(builder.redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile())))
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Asks the agent to stop and waits for it to exit. */
    void stopAgent() {
        agent().destroy();
        agent().onExit().join();
    }

    CompletableFuture<Process> agentExit() {
        return agent().onExit();
    }

    /** Kills only the agent. */
    void killAgent() {
        agent().destroyForcibly();
        agent().onExit().join();
    }

    /** Returns the node's ZooKeeper server process, if any. */
    Optional<ProcessHandle> zookeeper() {
        return living(root.resolve(name).resolve("zookeeper").resolve("server.pid"));
    }

    /** Returns the node's watchdog process, if any. */
    Optional<ProcessHandle> watchdog() {
        return living(root.resolve(name).resolve("guard").resolve("server.pid"));
    }

    /** Returns how long the node's guests may keep running without a renewal; zero if they may not run. */
    Duration leaseLeft() {
        long left = WatchdogDeadlines.read(root.resolve(name))
                .map(deadlines -> deadlines.holdAt() - System.nanoTime())
                .orElse(0L);
        return Duration.ofNanos(Math.max(0, left));
    }

    String watchdogLog() {
        try {
            return Files.readString(root.resolve(name).resolve("guard").resolve("server.log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Simulates a power failure by killing all of the node's processes at once.
     *
     * @return the {@link System#nanoTime()} just before the crash
     */
    @CanIgnoreReturnValue
    long crash() {
        List<ProcessHandle> all = processes();
        long before = System.nanoTime();
        // A child that was being spawned when the list was taken shows up in the next list.
        while (!all.isEmpty()) {
            // Stop them first, so that none sees another die.
            Signals.send("STOP", all);
            all.forEach(ProcessHandle::destroyForcibly);
            all.forEach(process -> process.onExit().join());
            all = processes();
        }
        return before;
    }

    /** Kills the agent and then all other processes. Unlike {@link #crash}, it needs no Unix signals. */
    void kill() {
        if (agentRuns()) {
            killAgent();
        }
        Waits.until("the processes of " + name + " exit", LabCluster.LIMIT, () -> {
            List<ProcessHandle> left = processes();
            left.forEach(ProcessHandle::destroyForcibly);
            return left.stream().allMatch(LabNode::hasExited);
        });
    }

    /** An orphan counts as alive until it is reaped, which in a container may be never. It has no command by then. */
    static boolean hasExited(ProcessHandle process) {
        return !process.isAlive() || process.info().command().isEmpty();
    }

    /** Freezes only the agent. */
    void freezeAgent() {
        Signals.send("STOP", List.of(agent().toHandle()));
    }

    /** See {@link WatchdogDeadlines#forbidStandIn}. */
    void forbidStandIn() {
        WatchdogDeadlines.forbidStandIn(dataFolder());
    }

    /** Resumes the agent. */
    void thawAgent() {
        Signals.send("CONT", List.of(agent().toHandle()));
    }

    /** Returns a guest's QEMU process on this node, if any. */
    Optional<ProcessHandle> guest(String vm) {
        return living(guests().resolve(vm).resolve("pid"));
    }

    /** Returns the node's live processes. */
    List<ProcessHandle> processes() {
        if (site.namespace().isPresent()) {
            return LabNetwork.processes(site.namespace().get());
        }
        Stream<ProcessHandle> own = agent == null ? Stream.empty() : Stream.of(agent.toHandle());
        Stream<ProcessHandle> helpers = Stream.concat(watchdog().stream(), zookeeper().stream());
        return Stream.concat(Stream.concat(own, helpers), guestProcesses())
                .filter(ProcessHandle::isAlive)
                .toList();
    }

    private Stream<ProcessHandle> guestProcesses() {
        String folder = guests().toString();
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().command().orElse("").contains("qemu-system"))
                .filter(process -> Stream.of(process.info().arguments().orElse(new String[0]))
                        .anyMatch(argument -> argument.contains(folder)));
    }

    static Optional<ProcessHandle> living(Path pidFile) {
        try {
            if (!Files.exists(pidFile)) {
                return Optional.empty();
            }
            return Files.readAllLines(pidFile).stream()
                    .findFirst()
                    .map(line -> Long.parseLong(line.strip()))
                    .flatMap(ProcessHandle::of)
                    .filter(ProcessHandle::isAlive);
        } catch (IOException | NumberFormatException e) {
            // The file is being written or deleted.
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
