package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.GetOperationRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.ListOperationsRequest;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.SetConfigRequest;
import io.drover.proto.v1.VmPriority;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/** A {@link LabCluster} on loopback in a folder of its own, with the command and what else tests ask of it. */
final class Lab implements AutoCloseable {
    /** Time between two ticks. */
    static final Duration TICK = Duration.ofSeconds(1).dividedBy(GuestFiles.HZ);

    /** Long enough for a machine that does much else; nothing waits for it when all goes well. */
    static final Duration LIMIT = Duration.ofSeconds(90);

    /**
     * A lease that a busy machine does not end, also when an agent is started again meanwhile: for all that is not
     * about the end of leases.
     */
    static final Duration LONG_LEASE = Duration.ofSeconds(20);

    /** A lease that ends when a test has it end and waits for that, and not because the machine is busy. */
    static final Duration SHORT_LEASE = Duration.ofSeconds(7);

    private static final Duration STATUS_LIMIT = Duration.ofSeconds(10);

    static {
        for (String noisy : List.of("org.apache.zookeeper", "org.apache.curator", "io.drover", "io.grpc")) {
            ((Logger) LoggerFactory.getLogger(noisy)).setLevel(Level.OFF);
        }
    }

    private final Path root;
    private final LabCluster cluster;
    private final LabAgents agents;
    private final List<Command> commands = new ArrayList<>();

    Lab(Path root, LabCluster cluster) {
        this.root = root;
        this.cluster = cluster;
        this.agents = cluster.agents();
        try {
            Files.writeString(
                    clientFile(),
                    "agents: " + nodes().stream().map(LabNode::address).toList() + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The lab's folder. */
    Path root() {
        return root;
    }

    /** A node by its name. */
    LabNode node(String name) {
        return agents.node(name);
    }

    /** All nodes. */
    List<LabNode> nodes() {
        return List.copyOf(agents.nodes());
    }

    /** Nodes other than these. */
    List<LabNode> nodesBut(String... names) {
        return nodes().stream()
                .filter(node -> !List.of(names).contains(node.name()))
                .toList();
    }

    // The command.

    /** Runs a command to its end, in this process: what is tested is what the cluster does about it. */
    Command.Result drover(String... arguments) {
        return Command.run(root, environment(), List.of(arguments));
    }

    /** Runs a command that must exit with 0. */
    void succeeds(String... arguments) {
        Command.Result result = drover(arguments);
        assertThat(result.code()).as(result.all()).isZero();
    }

    /** Runs a command to its end as people do, in a process of its own. */
    Command.Result droverProcess(String... arguments) {
        return begin(arguments).result();
    }

    /** Runs a command in the background. */
    Command begin(String... arguments) {
        Command command = Command.start(root, environment(), List.of(arguments));
        commands.add(command);
        return command;
    }

    Path clientFile() {
        return root.resolve("client.yaml");
    }

    private Map<String, String> environment() {
        return Map.of("DROVER_CLIENT_CONFIG", clientFile().toString(), "NO_COLOR", "1");
    }

    // What the cluster says.

    /** How the cluster stands, by the first agent that can say it; empty while none can. */
    Optional<GetStatusResponse> tryStatus() {
        return agents.names().stream()
                .flatMap(name -> agents.statusOf(name, STATUS_LIMIT).stream())
                .findFirst();
    }

    /** How the cluster stands. */
    GetStatusResponse status() {
        return await("an answer")
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(100))
                .until(this::tryStatus, Optional::isPresent)
                .orElseThrow();
    }

    /** Waits until the cluster stands so, and fails with how it stood last. */
    GetStatusResponse awaitStatus(String what, Predicate<GetStatusResponse> wanted) {
        GetStatusResponse[] last = {GetStatusResponse.getDefaultInstance()};
        try {
            await(what)
                    .atMost(LIMIT)
                    .pollDelay(Duration.ofMillis(50))
                    .pollInterval(Duration.ofMillis(200))
                    .until(() -> {
                        last[0] = tryStatus().orElse(last[0]);
                        return wanted.test(last[0]);
                    });
        } catch (org.awaitility.core.ConditionTimeoutException e) {
            throw new AssertionError(
                    "not within " + LIMIT + ": " + what + "\n" + Statuses.summary(last[0]) + last[0].getProblemsList(),
                    e);
        }
        return last[0];
    }

    /** Waits until every node is up and votes, and these guests count. */
    void awaitReady(List<String> vms) {
        awaitAllUp();
        awaitVoters();
        Guests.assertCounting(this, vms);
    }

    /** Returns a node with guests, preferably the coordinator. */
    String nodeWithGuests() {
        GetStatusResponse status = status();
        return Statuses.on(status, status.getCoordinator()).isEmpty()
                ? status.getVms(0).getNode()
                : status.getCoordinator();
    }

    /** Returns how often each guest was started. */
    List<Integer> boots(List<String> vms) {
        return vms.stream().map(vm -> truth(vm).said().boots()).toList();
    }

    /** Resumes frozen agents and ZooKeeper servers, and starts the agents that have exited. */
    void reviveNodes() {
        for (LabNode node : nodes()) {
            node.zookeeper().ifPresent(server -> Signals.send("CONT", List.of(server)));
            if (node.agentRuns()) {
                node.thawAgent();
            } else {
                node.startAgent();
            }
        }
    }

    /** Waits until every node votes. */
    void awaitVoters() {
        awaitStatus(
                "all nodes vote",
                status -> status.getQuorum().getVotersCount() == nodes().size()
                        && status.getQuorum().getAlive() == nodes().size()
                        && status.getQuorum().getKnown());
    }

    /** Cuts every way between agents, or opens them again. */
    void setCut(boolean cut) {
        nodes().forEach(node -> node.proxy().setCut(cut));
    }

    /** Waits until every node is up and every VM runs. */
    GetStatusResponse awaitAllUp() {
        return awaitStatus(
                "all nodes up, all VMs running",
                status -> Statuses.isAllUp(status, nodes().size())
                        && status.getVmsList().stream().allMatch(vm -> vm.getState() == VmState.VM_STATE_RUNNING));
    }

    /** An operation as it stands. */
    OperationRecord operation(String id) {
        return ask(stub -> stub.getOperation(
                        GetOperationRequest.newBuilder().setId(id).build()))
                .getOperation();
    }

    /** All operations that the cluster remembers. */
    List<OperationRecord> operations() {
        return ask(stub -> stub.listOperations(ListOperationsRequest.getDefaultInstance()))
                .getOperationsList();
    }

    /** All events of the nodes whose agents run, the oldest first. */
    List<Event> events() {
        return cluster.events();
    }

    /** Asks the coordinator, and the next one if it has gone. */
    <T> T ask(Function<ClusterServiceBlockingStub, T> question) {
        return cluster.ask(question);
    }

    // What the lab does to it.

    /** Adds a guest that runs and counts, once a node takes it. All of its working set has to be sent when it moves. */
    void addGuest(String name, String node, int memoryMiB, int workingSetMiB) {
        await("a node that takes " + name)
                .atMost(LIMIT)
                .ignoreExceptionsMatching(
                        refusal -> String.valueOf(refusal.getMessage()).contains("no node can take it"))
                .untilAsserted(() -> cluster.addGuest(
                        guest(name, memoryMiB), node, DesiredState.DESIRED_STATE_RUNNING, (long) workingSetMiB << 20));
    }

    /** Turns a guest off and deletes all its files, so that its name can be used again. */
    void removeGuest(String name) throws IOException {
        succeeds("vm", "stop", name, "--off", "--wait", "--yes");
        succeeds("vm", "remove", name, "--yes");
        Files.delete(new GuestFiles(root).disk(name));
        for (LabNode node : nodes()) {
            Path folder = node.guests().resolve(name);
            // The agent may be deleting some of these files too.
            await("the removal of " + folder)
                    .atMost(LIMIT)
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptions()
                    .untilAsserted(() -> {
                        assertThat(node.guest(name)).isEmpty();
                        if (Files.exists(folder)) {
                            LabRunCommand.remove(folder);
                        }
                    });
        }
    }

    static VmSpec guest(String name, int memoryMiB) {
        return VmSpec.newBuilder()
                .setName(name)
                .setMemory((long) memoryMiB << 20)
                .setCpus(1)
                .setPriority(VmPriority.VM_PRIORITY_MEDIUM)
                .setLiveMigratable(true)
                .setFailback(FailbackMode.FAILBACK_MODE_POLICY)
                .setMaxRestarts(3)
                .build();
    }

    /** Sets the bandwidth of one migration, in MiB a second; 0: no limit. */
    void setBandwidth(long mebibytesPerSecond) {
        if (status().getSettings().getMigrationBandwidth() == mebibytesPerSecond << 20) {
            return;
        }
        setSetting("migrationBandwidth", mebibytesPerSecond == 0 ? "" : mebibytesPerSecond + " MiB");
        awaitStatus(
                "settings known", status -> status.getSettings().getMigrationBandwidth() == mebibytesPerSecond << 20);
    }

    /** Changes a setting of the cluster; an empty value: the default. */
    void setSetting(String name, String value) {
        SetConfigRequest request = SetConfigRequest.newBuilder()
                .setContext(LabCluster.context())
                .putValues(name, value)
                .build();
        var _ = ask(stub -> stub.setConfig(request));
    }

    /** Makes leases longer, and waits until every node has got such a one. */
    void setLease(Duration duration) {
        setSetting("lease.duration", duration.toSeconds() + "s");
        await("leases of " + duration)
                .atMost(LIMIT)
                .until(() -> nodes().stream()
                        .allMatch(node -> node.leaseLeft()
                                        .compareTo(duration.multipliedBy(3).dividedBy(4))
                                > 0));
    }

    /** The ZooKeeper ensemble of the nodes. */
    LabZooKeeper zookeeper() {
        return new LabZooKeeper(nodes());
    }

    /** Begins to watch all guests. */
    GuestWatch watchGuests() {
        return new GuestWatch(root);
    }

    /** What a guest has left behind since it was added. */
    GuestTruth truth(String vm) {
        return cluster.truth(vm);
    }

    /** Ends the commands that still run in the background. */
    @Override
    public void close() {
        commands.forEach(Command::close);
    }
}
