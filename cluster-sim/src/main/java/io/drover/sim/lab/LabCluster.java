package io.drover.sim.lab;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.ListEventsRequest;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmState;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of real processes on this machine: agents with their watchdog processes and ZooKeeper servers, and QEMU guests that
 * count. Either each node has its own network namespace or all share loopback. {@link #close} kills all of the
 * cluster's processes and removes its networks. So does the exit of this process, unless it is killed.
 *
 * <p>Nodes are named {@code node1}, {@code node2} and so on. Queries are thread-safe; changes must come from one
 * thread.
 */
public final class LabCluster implements AutoCloseable {
    /** A timeout long enough for a busy machine. It never expires in a good run. */
    public static final Duration LIMIT = Duration.ofMinutes(2);

    private static final long WORKING_SET = 4L << 20;
    private static final int EVENTS = 10_000;
    private static final int LINES = 20;
    private static final Duration STATUS_LIMIT = Duration.ofSeconds(2);

    /** Polling interval for servers that must stay down. A JVM takes longer than this to start serving. */
    private static final Duration KEEP_DOWN_EVERY = Duration.ofMillis(20);

    private final Layout layout;
    private final @Nullable LabNetwork network;
    private final LabAgents agents = new LabAgents();
    private final GuestFiles guests;
    private final Map<String, PowerSwitch> switches = new TreeMap<>();
    private final Set<String> serversDown = new ConcurrentSkipListSet<>();
    private final Thread keeper = new Thread(this::keepServersDown, "lab-servers-down");
    private final Thread lastResort = new Thread(this::endAll, "lab-end");
    private volatile boolean isEnding;
    private volatile String lastAnswered = "";

    /**
     * The layout of a cluster.
     *
     * @param memoryMiB total guest memory of each node
     * @param servers how many nodes, from the first, run a ZooKeeper server
     * @param isNamespaced whether each node has its own network (see {@link LabNetwork}) instead of sharing loopback
     * @param devices 1-based numbers of the nodes with a fencing device; requires namespaces
     * @param redfishDelay how long each request to a device takes, if they speak Redfish; empty for IPMI
     */
    public record Layout(
            List<Long> memoryMiB,
            int servers,
            boolean isNamespaced,
            Set<Integer> devices,
            Optional<Duration> redfishDelay) {
        public Layout(List<Long> memoryMiB, int servers, boolean isNamespaced, Set<Integer> devices) {
            this(memoryMiB, servers, isNamespaced, devices, Optional.empty());
        }

        public Layout {
            memoryMiB = List.copyOf(memoryMiB);
            devices = Set.copyOf(devices);
            if (!devices.isEmpty() && !isNamespaced) {
                throw new IllegalArgumentException("fencing devices need network namespaces");
            }
        }
    }

    private LabCluster(Path root, Layout layout, @Nullable LabNetwork network) {
        this.guests = new GuestFiles(root);
        this.layout = layout;
        this.network = network;
        Runtime.getRuntime().addShutdownHook(lastResort);
        keeper.setDaemon(true);
        keeper.start();
    }

    /**
     * Sets up a cluster without starting its agents.
     *
     * @param root an empty directory
     * @throws IllegalStateException if this machine cannot host it; nothing is left behind
     */
    public static LabCluster of(Path root, Layout layout) {
        return of(root, layout, FreePorts::of, node -> {});
    }

    /** Like {@link #of}, but the cluster has the lease of a new one, rather than the short one of scenario files. */
    public static LabCluster withDefaults(Path root, Layout layout) {
        return of(root, layout, FreePorts::of, LabNode::setUsualLease);
    }

    /** Sets up a cluster, and lets {@code prepare} change each node before its configuration is written. */
    static LabCluster of(Path root, Layout layout, LabSetup.Ports ports, Consumer<LabNode> prepare) {
        int count = layout.memoryMiB().size();
        LabCluster lab = new LabCluster(root, layout, layout.isNamespaced() ? LabNetwork.of(count) : null);
        try {
            new LabSetup(root, layout, lab.network, lab.agents, lab.switches).configure(ports, prepare);
            return lab;
        } catch (IOException e) {
            lab.close();
            throw new UncheckedIOException(e);
        } catch (RuntimeException | Error e) {
            lab.close();
            throw e;
        }
    }

    /** Closes the cluster in this directory with mutual TLS. Call before the agents start. */
    public void requireTls(Path root) throws IOException {
        agents.requireTls(root);
    }

    /** Returns the node names. */
    public List<String> nodes() {
        return agents.names();
    }

    LabAgents agents() {
        return agents;
    }

    LabNode node(String name) {
        return agents.node(name);
    }

    private static int number(String node) {
        return Integer.parseInt(node.substring("node".length()));
    }

    /** Returns the tail of each agent's log. */
    public String logs() {
        return agents.logs(LINES);
    }

    /** Returns the status from the first agent that knows a coordinator; empty if none does. */
    public Optional<GetStatusResponse> tryStatus() {
        // Try the agent that answered last first: a frozen or isolated one costs a timeout each time.
        List<String> names = new ArrayList<>(agents.names());
        if (names.remove(lastAnswered)) {
            names.add(0, lastAnswered);
        }
        for (String name : names) {
            Optional<GetStatusResponse> status = agents.statusOf(name, STATUS_LIMIT)
                    .filter(known -> !known.getCoordinator().isEmpty());
            if (status.isPresent()) {
                lastAnswered = name;
                return status;
            }
        }
        return Optional.empty();
    }

    /**
     * Waits until the cluster status matches.
     *
     * @throws IllegalStateException on timeout, with the tail of the agents' logs
     */
    public GetStatusResponse awaitStatus(String what, Predicate<GetStatusResponse> wanted) {
        GetStatusResponse[] last = {GetStatusResponse.getDefaultInstance()};
        boolean isSo = Waits.within(LIMIT, () -> {
            Optional<GetStatusResponse> status = tryStatus();
            last[0] = status.orElse(last[0]);
            return status.filter(wanted).isPresent();
        });
        if (!isSo) {
            throw new IllegalStateException("not within " + LIMIT.toSeconds() + " s: " + what + "\n"
                    + last[0].getProblemsList() + "\n" + logs());
        }
        return last[0];
    }

    /** Waits until these nodes are up, all voters are alive, and every VM that should run is running. */
    public GetStatusResponse awaitAllWell(Set<String> up) {
        return awaitStatus("nodes " + up + " are up and every VM runs", status -> isWell(status, up));
    }

    private boolean isWell(GetStatusResponse status, Set<String> up) {
        Set<String> found = status.getNodesList().stream()
                .filter(node -> node.getState() == NodeState.NODE_STATE_UP)
                .map(NodeStatus::getName)
                .collect(Collectors.toSet());
        return status.getQuorate()
                && found.containsAll(up)
                && status.getQuorum().getKnown()
                && status.getQuorum().getVotersCount() >= Math.min(layout.servers(), up.size())
                && status.getQuorum().getAlive() == status.getQuorum().getVotersCount()
                && status.getVmsList().stream()
                        .allMatch(vm -> vm.getState() == VmState.VM_STATE_RUNNING
                                || vm.getDesired() != DesiredState.DESIRED_STATE_RUNNING);
    }

    /** Returns all events from nodes with a running agent, oldest first. */
    public List<Event> events() {
        return ask(stub -> stub.listEvents(
                        ListEventsRequest.newBuilder().setLimit(EVENTS).build()))
                .getEventsList();
    }

    /**
     * Calls the coordinator, or its successor if it has gone.
     *
     * @throws StatusRuntimeException if it rejects the call
     * @throws IllegalStateException if no coordinator answers
     */
    public <T> T ask(Function<ClusterServiceBlockingStub, T> question) {
        List<T> answers = new ArrayList<>();
        Waits.until("an answer of the coordinator", LIMIT, () -> {
            tryStatus().flatMap(status -> agents.tryAsk(status, question)).ifPresent(answers::add);
            return !answers.isEmpty();
        });
        return answers.get(0);
    }

    /** Returns a context for a request made by the lab. */
    public static RequestContext context() {
        return RequestContext.newBuilder()
                .setActor("lab")
                .setReason("as the laboratory was told")
                .setRequestId(UUID.randomUUID().toString())
                .build();
    }

    /** Adds a counting guest, filling in the spec's image and disk. Does not wait. */
    public void addGuest(VmSpec spec, String node, DesiredState desired) {
        addGuest(spec, node, desired, WORKING_SET);
    }

    /** Adds a guest that fills this many bytes of its memory. */
    void addGuest(VmSpec spec, String node, DesiredState desired, long workingSet) {
        try {
            AddVmRequest request = AddVmRequest.newBuilder()
                    .setContext(context())
                    .setSpec(guests.make(spec, workingSet))
                    .setNode(node)
                    .setDesired(desired)
                    .build();
            var _ = ask(stub -> stub.addVm(request));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Plugs in a node's cable, switches on its host if it has a fencing device, and starts its agent. */
    public void powerOn(String node) {
        requireNotEnding();
        plug(node, true);
        Optional.ofNullable(switches.get(node)).ifPresent(PowerSwitch::switchOn);
        if (!node(node).agentRuns()) {
            node(node).startAgent();
        }
    }

    /** Cuts a host's power. Its fencing device, if any, stays powered and reports the host as off. */
    public void powerOff(String node) {
        Optional.ofNullable(switches.get(node)).ifPresent(PowerSwitch::switchOff);
        node(node).crash();
    }

    /**
     * Kills everything on a host at once. Its fencing device, if any, still reports it as on.
     *
     * @return the {@link System#nanoTime()} just before the crash
     */
    @CanIgnoreReturnValue
    public long crash(String node) {
        return node(node).crash();
    }

    /**
     * Simulates a power failure: everything on the host dies at once, and its fencing device reports it as off.
     *
     * @return the {@link System#nanoTime()} just before the failure
     */
    public long losePower(String node) {
        long before = System.nanoTime();
        Optional.ofNullable(switches.get(node)).ifPresent(PowerSwitch::fail);
        crash(node);
        return before;
    }

    /** Kills only a node's agent. */
    public void killAgent(String node) {
        if (node(node).agentRuns()) {
            node(node).killAgent();
        }
    }

    /** Asks an agent to stop and waits for it to exit. */
    public void stopAgent(String node) {
        if (node(node).agentRuns()) {
            node(node).stopAgent();
        }
    }

    /** Starts a node's agent, killing it first if it runs. */
    public void restartAgent(String node) {
        requireNotEnding();
        killAgent(node);
        node(node).startAgent();
    }

    /** See {@link WatchdogDeadlines#forbidStandIn}. */
    public void forbidStandIn(String node) {
        node(node).forbidStandIn();
    }

    /** Freezes or resumes an agent. */
    public void freezeAgent(String node, boolean isFrozen) {
        if (!node(node).agentRuns()) {
            return;
        }
        if (isFrozen) {
            node(node).freezeAgent();
        } else {
            node(node).thawAgent();
        }
    }

    /** Kills a guest's process on whichever node has it. */
    public void killGuest(String vm) {
        agents.killGuest(vm);
    }

    /** Kills ZooKeeper servers and keeps them down, or lets them restart. Takes 1-based node numbers. */
    public void setServersDown(Set<Integer> numbers, boolean isDown) {
        Set<String> named = numbers.stream().map(number -> "node" + number).collect(Collectors.toSet());
        if (isDown) {
            serversDown.addAll(named);
        } else {
            serversDown.removeAll(named);
        }
    }

    private void keepServersDown() {
        while (!isEnding) {
            for (String name : serversDown) {
                node(name).zookeeper().ifPresent(ProcessHandle::destroyForcibly);
            }
            Waits.pass(KEEP_DOWN_EVERY);
        }
    }

    /** Reads what a guest wrote to its serial ports and disk. */
    GuestTruth truth(String vm) {
        return guests.truth(vm, agents.nodes());
    }

    /** Unplugs or plugs in a node's cable. Does nothing on loopback. */
    public void plug(String node, boolean isIn) {
        if (network != null) {
            network.plug(number(node), isIn);
        }
    }

    /** Limits what a node sends, in bytes per second. Requires namespaces. */
    void limit(String node, long rate) {
        Objects.requireNonNull(network).limit(number(node), rate);
    }

    /** Drops or restores traffic from one node to another. */
    public void cut(String from, String to, boolean isCut) {
        if (network != null) {
            network.cut(number(from), number(to), isCut);
        }
    }

    /** Restores all cut links between nodes. */
    public void heal() {
        if (network != null) {
            network.heal();
        }
    }

    private void requireNotEnding() {
        if (isEnding) {
            throw new IllegalStateException("the laboratory is being ended");
        }
    }

    @Override
    public void close() {
        endAll();
        Runtime.getRuntime().removeShutdownHook(lastResort);
    }

    /** Kills the agents first so that they restart nothing. */
    private synchronized void endAll() {
        if (isEnding) {
            return;
        }
        isEnding = true;
        agents.close();
        agents.nodes().forEach(LabNode::kill);
        switches.values().forEach(PowerSwitch::close);
        if (network != null) {
            network.close();
        }
    }
}
