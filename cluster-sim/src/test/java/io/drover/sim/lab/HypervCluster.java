package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.sim.DroverSim;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.storage.GuestTicks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A {@link TestCluster} on emulated Hyper-V hosts, with the commands that people type and assertions on their results. HV1 is the
 * host of node1.
 */
final class HypervCluster implements AutoCloseable {
    static final List<String> NODES = List.of("node1", "node2", "node3");
    static final String WITNESS = TestCluster.WITNESS;
    static final String FOLDER = TestCluster.FOLDER;

    private static final String HYPERVISOR = "hyperv-emulated";
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path home;
    private final Path directory;
    private final Map<String, String> environment;
    private final TestCluster cluster;

    private volatile boolean usesLauncher;

    /**
     * Not brought up yet.
     *
     * @param home an empty folder that takes the place of the account's
     */
    HypervCluster(Path home) throws IOException {
        this(home, Map.of());
    }

    /** Gives the cluster's commands and its emulator further environment variables. */
    HypervCluster(Path home, Map<String, String> variables) throws IOException {
        this.home = home;
        cluster = new TestCluster(home, arguments -> usesLauncher ? launcher(arguments) : withTestClasses(arguments));
        directory = cluster.folder();
        Path program = Files.createDirectory(home.resolve("bin")).resolve("drover-sim");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Files.writeString(
                program,
                "#!/bin/sh\nCLASSPATH='%s' exec '%s' %s %s \"$@\"\n"
                        .formatted(
                                System.getProperty("java.class.path"),
                                java,
                                String.join(" ", JavaProcess.FLAGS),
                                DroverSim.class.getName()));
        assertThat(program.toFile().setExecutable(true)).isTrue();
        environment = new HashMap<>(variables);
        environment.put("PATH", program.getParent() + ":" + System.getenv("PATH"));
        environment.put("JDK_JAVA_OPTIONS", "-Duser.home='" + home + "'");
    }

    /** Starts the cluster, with further options of {@code drover local up}. */
    void up(int vms, String... more) throws IOException {
        List<String> options = new ArrayList<>(List.of(more));
        int nodes = options.contains("--witness") ? 2 : NODES.size();
        int given = options.indexOf("--nodes");
        if (given >= 0) {
            nodes = Integer.parseInt(options.remove(given + 1));
            options.remove(given);
        }
        try {
            cluster.up(nodes, HYPERVISOR, vms, options);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /**
     * Lets {@code drover local up} configure three nodes and start their hosts, but kills it and its agents before they
     * form a cluster.
     */
    void configure(String... more) throws IOException {
        try (Command up =
                Command.start(home, environment, cluster.upArguments(NODES.size(), HYPERVISOR, 0, List.of(more)))) {
            await().atMost(LIMIT).untilAsserted(() -> assertThat(up.errSoFar()).contains("node3: agent started"));
        } finally {
            cluster.rememberProcesses();
        }
        for (String node : NODES) {
            killAgent(node);
        }
        environment.put(
                "DROVER_CLIENT_CONFIG", directory.resolve("cluster.yaml").toString());
    }

    /** Like {@link #configure}. From then on, {@link #startAgent} uses the built jar and the shipped launcher. */
    void install(String... more) throws IOException {
        configure(more);
        usesLauncher = true;
        // Ctrl-C does not reach other sessions.
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /** Sets the lease, and waits until every node has it. */
    void setLease(Duration lease) {
        Duration half = lease.dividedBy(2);
        Duration threeQuarters = lease.multipliedBy(3).dividedBy(4);
        succeeds(
                "config",
                "set",
                "lease.duration=" + lease.toMillis() + "ms",
                "lease.pauseBefore=3s",
                "failover.suspectAfter=" + half.toMillis() + "ms");
        await("leases of " + lease)
                .atMost(Lab.LIMIT)
                .ignoreException(NoSuchElementException.class)
                .until(() -> NODES.stream()
                        .filter(node -> Files.exists(configOf(node)))
                        .allMatch(node -> leaseEnd(node).isAfter(Instant.now().plus(threeQuarters))));
    }

    /** A command that ends with 0. */
    Command.Result succeeds(String... arguments) {
        Command.Result result = drover(arguments);
        assertThat(result.code()).as(result.all()).isZero();
        return result;
    }

    /** Runs a command to its end, in this process: what is tested is what the cluster does about it. */
    Command.Result drover(String... arguments) {
        return Command.run(home, environment, List.of(arguments));
    }

    /** Runs a command to its end as people do, in a process of its own. */
    Command.Result droverProcess(String... arguments) {
        try (Command command = start(arguments)) {
            return command.result();
        }
    }

    /** A command in the background, in a process of its own. */
    Command start(String... arguments) {
        return Command.start(home, environment, List.of(arguments));
    }

    /** The VMs as {@code drover status -o json} tells of them. */
    JsonNode vms() throws IOException {
        Command.Result status = drover("status", "-o", "json");
        // 1: something is degraded, as after a crash.
        assertThat(status.code()).as(status.all()).isIn(0, 1);
        return JSON.readTree(status.out()).path("vms");
    }

    /** What the guests wrote to their own disks. */
    GuestTicks truth() {
        return GuestTicks.read(directory.resolve("hyperv-hosts").resolve("storage"));
    }

    /** Deletes every disk to which a VM's guest has written. */
    void deleteDisksOf(String vm) throws IOException {
        String id = EmulatedHosts.spec(vm).id();
        try (Stream<Path> files = Files.walk(directory.resolve("hyperv-hosts").resolve("storage"))) {
            for (Path disk :
                    files.filter(file -> file.toString().endsWith("vhdx")).toList()) {
                if (Files.readString(disk, StandardCharsets.ISO_8859_1).contains(id)) {
                    Files.delete(disk);
                }
            }
        }
    }

    /** Where the emulated hosts are: {@code hosts} and {@code control}. */
    JsonNode addresses() throws IOException {
        return cluster.emulator().addresses();
    }

    /** Asks for something at the emulated hosts' control, such as {@code power-off?host=hv1}. */
    void control(String request) throws IOException, InterruptedException {
        cluster.emulator().ask("POST", request);
    }

    /** Returns the lines of one of the emulated hosts' reports, such as {@code touches}. */
    List<String> report(String name) throws IOException, InterruptedException {
        return cluster.emulator().ask("GET", name).lines().toList();
    }

    /** Returns the configuration file of a node's agent. */
    Path configOf(String node) {
        return cluster.config(node);
    }

    /** Brings back a node that has crashed: first its host, and then its agent. */
    void revive(String node) throws IOException, InterruptedException {
        switchHost("power-on", node);
        startAgent(node);
    }

    /** Reboots a node's host as Windows does, which runs the shutdown script and goes on whatever its result. */
    void reboot(String node) throws IOException, InterruptedException {
        var _ = drover("node", "leave", "--config", configOf(node).toString(), "--limit", "1m");
        crash(node);
        WorkedHosts.forgetBoot(dataFolder(node));
        revive(node);
    }

    /** Starts the agent of a node whose last one has ended. */
    void startAgent(String node) throws IOException {
        cluster.startAgent(node);
    }

    private ProcessBuilder withTestClasses(List<String> arguments) {
        return JavaProcess.drover(arguments, environment);
    }

    /** Linux shares the processors evenly between sessions, so a host that boots does not starve the others. */
    private ProcessBuilder launcher(List<String> arguments) {
        ProcessBuilder builder = new ProcessBuilder("setsid", "../deploy/bin/drover");
        builder.command().addAll(arguments);
        builder.environment().putAll(environment);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder;
    }

    Path dataFolder(String node) {
        return directory.resolve(node);
    }

    /** Returns the process that a node's agent last started as its {@code guard} or its {@code zookeeper}, if alive. */
    Optional<ProcessHandle> service(String node, String name) {
        return LabNode.living(dataFolder(node).resolve(name).resolve("server.pid"));
    }

    /** Returns the process of a node's agent. */
    ProcessHandle agent(String node) throws IOException {
        return cluster.agent(node);
    }

    /** Returns when a node's lease ends unless it is renewed. */
    Instant leaseEnd(String node) {
        long end = WatchdogDeadlines.read(directory.resolve(node)).orElseThrow().killAt();
        return Instant.now().plusNanos(end - System.nanoTime());
    }

    String log(String node) throws IOException {
        return Files.readString(cluster.log(node));
    }

    /** Kills a node's agent. Its watchdog process and its ZooKeeper server go on. */
    void killAgent(String node) throws IOException {
        cluster.killAgent(node);
    }

    /** See {@link WatchdogDeadlines#forbidStandIn}. */
    void forbidStandIn(String node) {
        WatchdogDeadlines.forbidStandIn(directory.resolve(node));
    }

    /** Freezes agents, and lets their leases run out as if their hosts were cut off. Returns their processes. */
    @CanIgnoreReturnValue
    List<ProcessHandle> silence(String... nodes) throws IOException {
        List<ProcessHandle> agents = new ArrayList<>();
        for (String node : nodes) {
            agents.add(agent(node));
        }
        Signals.send("STOP", agents);
        Stream.of(nodes).forEach(this::forbidStandIn);
        return agents;
    }

    /** Returns the processes of a node, also those that its agent has adopted. */
    List<ProcessHandle> processes(String node) throws IOException {
        return cluster.processes(node);
    }

    /** A node goes, from one moment to the next: its agent, its ZooKeeper server, and its host with the guests. */
    void crash(String node) throws IOException, InterruptedException {
        cluster.crash(node);
        switchHost("power-off", node);
    }

    /** Shuts a host down as Windows does: its agent has five seconds after the shutdown script. */
    void shutDown(String node) throws IOException, InterruptedException {
        succeeds("node", "leave", "--config", configOf(node).toString(), "--limit", "2m");
        ProcessHandle agent = agent(node);
        List<ProcessHandle> processes = processes(node);
        agent.destroy();
        agent.onExit().completeOnTimeout(agent, 5, TimeUnit.SECONDS).join();
        agent.destroyForcibly();
        processes.forEach(ProcessHandle::destroyForcibly);
        switchHost("power-off", node);
    }

    private void switchHost(String request, String node) throws IOException, InterruptedException {
        if (!node.equals(WITNESS)) {
            control(request + "?host=" + node.replace("node", "hv"));
        }
    }

    static String hostOf(String node) {
        return node.replace("node", "HV");
    }

    /** Makes a running VM on a node's host, with further parameters such as {@code &with=tpm}. */
    void create(String vm, String node, String more) throws IOException, InterruptedException {
        control("vm/create?vm=" + vm + "&host=" + hostOf(node) + more);
    }

    /** Like {@link #create}, and adds the VM to the cluster. */
    void add(String vm, String node, String more) throws IOException, InterruptedException {
        create(vm, node, more);
        awaitUnclustered(vm, node);
        run("vm add " + vm);
        awaitRunning(vm, node);
    }

    /** Runs a command whose arguments have no spaces. */
    Command.Result tryRun(String line) {
        return drover(line.split(" ", -1));
    }

    /** Like {@link #tryRun}, for a command that must end with 0. Returns all that it printed. */
    @CanIgnoreReturnValue
    String run(String line) {
        Command.Result result = tryRun(line);
        assertThat(result.code()).as(() -> result.all() + story()).isZero();
        return result.all();
    }

    String status() {
        return tryRun("status").out();
    }

    String events(String vm) {
        return run("events --vm " + vm);
    }

    /** Returns a field of a VM's status. */
    String field(String vm, String name) throws IOException {
        for (JsonNode each : vms()) {
            if (each.path("name").asString().equals(vm)) {
                return each.path(name).asString();
            }
        }
        return "";
    }

    void awaitField(String vm, String name, String part) {
        until(() -> assertThat(field(vm, name)).as(name + " of " + vm).containsIgnoringCase(part));
    }

    void awaitRunning(String vm, String node) {
        until(() -> assertThat(field(vm, "state") + " on " + field(vm, "node"))
                .as(vm)
                .isEqualTo("Running on " + node));
    }

    void awaitStatus(String pattern) {
        until(() -> assertThat(status()).containsPattern(pattern));
    }

    void awaitUnclustered(String vm, String node) {
        until(() -> assertThat(tryRun("node show " + node + " -o json").out()).contains("\"" + vm + "\""));
    }

    void awaitAllUp() {
        awaitStatus("(?s)3 of 3 answer.*nodes +3: 3 Up");
    }

    /** Waits until assertions hold, and fails with what the cluster says of itself. */
    void until(ThrowingRunnable assertions) {
        until(LIMIT, assertions);
    }

    void until(Duration limit, ThrowingRunnable assertions) {
        try {
            await().atMost(limit)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(500))
                    .untilAsserted(assertions);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(e.getMessage() + story(), e);
        }
    }

    String story() {
        return "\n" + status() + tryRun("events --limit 40").out();
    }

    /**
     * Returns who has changed a VM, how, and how often, such as {@code CALLER RequestStateChange 2}. Leaves out the
     * changes of the two automatic actions, which every highly available VM gets.
     */
    List<String> touches(String vm) throws IOException, InterruptedException {
        return report("touches").stream()
                .filter(line -> line.startsWith(vm + " "))
                .map(line -> line.substring(vm.length() + 1))
                .filter(line -> !line.matches("CALLER ModifySystemSettings [12]"))
                .toList();
    }

    /** Returns what a guest has done by its own account, such as {@code restarts 0 hosts HV1>HV2}. */
    String truth(String vm) {
        GuestTicks truth = truth();
        assertThat(truth.doubles()).isEmpty();
        String id = EmulatedHosts.spec(vm).id();
        return "restarts " + truth.restarts(id) + " hosts " + String.join(">", truth.hosts(id));
    }

    void awaitTruth(String vm, String expected) {
        until(() -> assertThat(truth(vm)).as(vm).isEqualTo(expected));
    }

    /** Kills all processes. */
    @Override
    public void close() {
        cluster.kill();
    }

    /** Returns what Hyper-V says of a VM on each host that has it registered, such as HV1. */
    Map<String, JsonNode> registrations(String vm) throws IOException, InterruptedException {
        Map<String, JsonNode> found = new HashMap<>();
        JSON.readTree(report("vms").getFirst())
                .forEachEntry((host, vms) -> vms.valueStream()
                        .filter(each -> each.path("Name").asString().equals(vm))
                        .forEach(each -> found.put(host, each)));
        return found;
    }

    /** Returns the automatic start action of each of these VMs on a host, as Hyper-V numbers it: 2 means nothing. */
    List<String> startActions(String host, Collection<String> vms) throws IOException, InterruptedException {
        return new ObjectMapper()
                .readTree(report("vms").getFirst())
                .path(host)
                .valueStream()
                .filter(vm -> vms.contains(vm.path("Name").asString()))
                .map(vm -> vm.path("AutomaticStartupAction").asString())
                .toList();
    }
}
