package io.drover.sim.shell;

import io.drover.coordination.Epoch;
import io.drover.coordination.RecordKey;
import io.drover.engine.coordinator.Coordinator;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.Reason;
import io.drover.model.node.LeaseState;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.node.Folder;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.world.Machine;
import io.drover.sim.world.SimHypervisor;
import io.drover.sim.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A whole simulated cluster: hosts, agents, records and operator requests. */
public final class SimCluster {
    private static final long SECOND = 1_000_000_000L;
    private static final long WALL_OFFSET = 2 * SECOND;
    private static final long RESTART = 2 * SECOND;

    private final ClusterSettings initialSettings;
    private final ProbeAnswers probeAnswers = new ProbeAnswers();
    private final HostUpdates updates = new HostUpdates(this);
    private final ClusterPlan plan;
    private final World world;
    private final List<BiConsumer<NodeId, Reason>> eventListeners = new ArrayList<>();
    private final Ledger ledger;
    private final ManualPauses manualPauses;
    private final ManualCancels manualCancels = new ManualCancels();
    private final Set<NodeId> stopping = new HashSet<>();
    private final Map<NodeId, SimAgent> agents = new TreeMap<>();
    private final TreeSet<NodeId> fenceable = new TreeSet<>();
    private final TreeSet<NodeId> voters = new TreeSet<>();
    private final TreeSet<NodeId> witnesses = new TreeSet<>();
    /** How many times each node's data directory has been wiped. */
    private final Map<NodeId, Integer> emptied = new HashMap<>();

    private final Map<NodeId, Long> announced = new TreeMap<>();

    private final IdleSkipper leaper;
    private final AgentNetwork network = new AgentNetwork(this);
    private final Namesakes namesakes = new Namesakes(this);
    private final OperatorConsole console = new OperatorConsole(this);
    private boolean isLeaping = true;

    private Runnable onDecision = () -> {};
    private Consumer<ClusterView> onSkip = view -> {};
    private Consumer<NodeId> onPlannedReboot = node -> {};
    private long disturbedAt;

    /**
     * Creates a cluster whose nodes have just started and whose VMs are running.
     *
     * @param seed the seed for all randomness
     * @param journalKept lines that the world's journal keeps
     */
    public SimCluster(ClusterPlan plan, long seed, int journalKept) {
        this.plan = plan;
        this.initialSettings = ClusterSettings.initial(plan.hasRegistrations(), Map.of());
        Map<NodeId, Machine.Size> sizes = new LinkedHashMap<>();
        plan.nodes().forEach(node -> sizes.put(node.id(), new Machine.Size(node.memory(), node.cpus(), node.disk())));
        this.ledger = new Ledger();
        this.world = new World(
                seed, sizes, plan.servers(), new World.Clocks(plan.driftPpm(), WALL_OFFSET), journalKept, ledger);
        ledger.of(world);
        this.manualPauses = new ManualPauses(world.ensemble());
        world.wire(plan.settings().placement());
        if (plan.isAtomic()) {
            world.switchesAtomically();
        }
        if (plan.hasRegistrations()) {
            world.registers();
        }
        if (plan.replaceAfter().isPresent()) {
            world.ensemble().members().manage(world.machines());
        }
        this.leaper = new IdleSkipper(this);
        plan.nodes().forEach(this::prepare);
        new InitialState(this, world).seed(voters);
        world.machines().stream().filter(Machine::isUp).forEach(this::startAgent);
    }

    private void prepare(ClusterPlan.Node node) {
        if (node.hasFencing()) {
            fenceable.add(node.id());
        }
        if (node.isWitness()) {
            witnesses.add(node.id());
        }
        network.add(node.id());
        if (voters.size() < plan.servers()) {
            voters.add(node.id());
        }
        Machine machine = machine(node.id());
        machine.watchdogStandsInBy(watchdog -> new SimAgentHost(this, machine, watchdog));
        machine.listen(new Machine.Listener() {
            @Override
            public void booted() {
                startAgent(machine);
            }

            @Override
            public void lost() {
                agentLost(machine.id());
            }
        });
        if (!node.isPowered()) {
            machine.powerOff("it is off at the beginning");
        }
    }

    private void startAgent(Machine machine) {
        if (!machine.disk().isWell()) {
            // An agent does not start without its data folder, and the service manager keeps trying.
            machine.disk().onRepair(() -> {
                if (machine.isAwake() && !machine.agent().isRunning()) {
                    startAgent(machine);
                }
            });
            return;
        }
        machine.agent().start();
        if (!isWitness(machine.id())) {
            machine.watchdog();
        }
        stopping.remove(machine.id());
        world.eras().of(machine).run(machine, true);
        world.eras().ask(machine);
        agents.put(machine.id(), new SimAgent(this, machine));
    }

    /** Kills an agent after a fatal error. The host's service manager restarts it. */
    void failed(NodeId node, String why) {
        world.journal().note("[" + node + "] ends: " + why);
        int life = machine(node).agent().life();
        world.kernel()
                .after(
                        RESTART,
                        () -> machine(node).whenAwake(() -> {
                            if (machine(node).agent().life() == life) {
                                restart(node);
                            }
                        }));
        kill(node);
    }

    private void agentLost(NodeId node) {
        namesakes.lostOn(node);
        SimAgent agent = agents.remove(node);
        if (agent != null) {
            agent.end();
        }
    }

    public World world() {
        return world;
    }

    /** Passes on each event that an agent records from now on, with its node. */
    public void onEvent(BiConsumer<NodeId, Reason> listener) {
        eventListeners.add(listener);
    }

    void record(NodeId origin, Reason reason) {
        eventListeners.forEach(listener -> listener.accept(origin, reason));
    }

    /** Returns the ground truth about the VMs. */
    public Ledger ledger() {
        return ledger;
    }

    /** Returns whether a VM really runs somewhere, does not hang, and can use its disks. */
    public boolean isWorking(VmId vm) {
        for (NodeId host : ledger.account(vm).hosts()) {
            SimHypervisor hypervisor = machine(host).hypervisor();
            if (!hypervisor.hasHung(vm) && hypervisor.hasWorkingDisks(vm)) {
                return true;
            }
        }
        return runsAsCopy(vm);
    }

    /**
     * Returns whether somebody has started a missing VM while a copy of it ran, so that the record now names that copy.
     * The ledger goes on following the original.
     */
    public boolean runsAsCopy(VmId vm) {
        return ledger.account(vm).wasEverHandled()
                && world.ensemble()
                        .truth(RecordKey.of(vm))
                        .filter(record -> record.phase() instanceof Phase.Placed placed
                                && record.copyOn(placed.owner()).isEmpty()
                                && machine(placed.owner()).hypervisor().definitions().copies().stream()
                                        .anyMatch(copy -> copy.vm().equals(vm)
                                                && copy.state() == GuestState.RUNNING
                                                && !copy.isReplica()))
                        .isPresent();
    }

    /** Returns the initial plan. */
    public ClusterPlan plan() {
        return plan;
    }

    public OperatorConsole console() {
        return console;
    }

    public ManualCancels manualCancels() {
        return manualCancels;
    }

    public ManualPauses manualPauses() {
        return manualPauses;
    }

    /** Returns the duplicate agents. */
    public Namesakes namesakes() {
        return namesakes;
    }

    public AgentNetwork network() {
        return network;
    }

    public LeaseTerms terms() {
        return plan.settings().lease();
    }

    boolean votes(NodeId node) {
        return voters.contains(node);
    }

    public boolean isWitness(NodeId node) {
        return witnesses.contains(node);
    }

    /** Returns an agent's identity according to its data directory and host. */
    Folder folder(NodeId node) {
        String id = node + " " + emptied.getOrDefault(node, 0);
        return new Folder(id, cards(node), false, 0, Optional.empty(), "identity", Optional.empty());
    }

    static SortedSet<String> cards(NodeId host) {
        return new TreeSet<>(List.of("card of " + host));
    }

    public ProbeAnswers probeAnswers() {
        return probeAnswers;
    }

    /** Returns the stored value of {@code failover.strictFencing}. */
    public boolean isFencingStrict() {
        return world.ensemble()
                .truth(RecordKey.CONFIG)
                .orElse(plan.settings())
                .failover()
                .strictFencing();
    }

    /** Returns the nodes that have a fencing device. */
    public Collection<NodeId> fenceable() {
        return Collections.unmodifiableSet(fenceable);
    }

    public Machine machine(NodeId id) {
        return world.machine(id);
    }

    /** Returns a node's running agent, even if frozen. */
    public Optional<SimAgent> agent(NodeId node) {
        return Optional.ofNullable(agents.get(node));
    }

    /** Returns all running agents, including frozen ones. */
    public Collection<SimAgent> agents() {
        return Collections.unmodifiableCollection(agents.values());
    }

    /** Returns the coordinator. If several agents claim the role, the newest epoch of the latest era wins. */
    public Optional<SimAgent> coordinator() {
        SimAgent newest = null;
        for (SimAgent agent : agents.values()) {
            if (agent.node().seat().isSeated()
                    && !world.eras().isLeftBehind(agent.machine().id())
                    && (newest == null || epochOf(agent) > epochOf(newest))) {
                newest = agent;
            }
        }
        return Optional.ofNullable(newest);
    }

    private static long epochOf(SimAgent agent) {
        return agent.node().seat().epoch().map(Epoch::number).orElse(0L);
    }

    /** Returns what the coordinator would decide. */
    public List<Proposal> decide(ClusterView view) {
        List<Proposal> decisions = Coordinator.decide(view, initialSettings);
        onDecision.run();
        return decisions;
    }

    void skipped(ClusterView view) {
        onSkip.accept(view);
        onDecision.run();
    }

    /** Sets the listener for the rounds that a coordinator leaves out, replacing the previous one. */
    public void onSkip(Consumer<ClusterView> listener) {
        onSkip = listener;
    }

    /** Sets the listener called after each coordinator decision, replacing the previous one. */
    public void onDecision(Runnable listener) {
        onDecision = listener;
    }

    /** Advances virtual time. */
    public void runUntil(long end) {
        runUntil(end, () -> false);
    }

    /** Advances time to {@code end}, or until the condition holds. It is checked after every event. */
    public void runUntil(long end, BooleanSupplier isOver) {
        Kernel kernel = world.kernel();
        while (kernel.nextAt() <= end) {
            if (isOver.getAsBoolean()) {
                return;
            }
            if (!(isLeaping && world.isFair() && leaper.tryLeap(end))) {
                kernel.step();
            }
        }
        kernel.runUntil(end);
    }

    /** Sets whether idle periods are skipped. They are by default. */
    public void leaps(boolean isLeaping) {
        this.isLeaping = isLeaping;
    }

    /** Returns whether a node will keep renewing its lease if nothing changes. */
    public boolean isRenewing(NodeId node) {
        return agent(node)
                .filter(agent -> agent.leaseState() == LeaseState.HELD
                        && agent.machine().agent().isResponsive())
                .isPresent();
    }

    /** Returns whether a node's agent knows where a voter answers in a further network. */
    public boolean knowsFurtherWay(NodeId node, NodeId voter) {
        return agent(node).stream()
                .flatMap(agent -> agent.lease().keeper().furtherPaths().stream())
                .anyMatch(path -> path.voter().equals(voter));
    }

    /** Returns whether a node has an outdated address of a voter, and cannot read the new one from ZooKeeper. */
    public boolean cannotFind(NodeId node, NodeId voter) {
        SimAgent agent = agents.get(node);
        return agent != null
                && !node.equals(voter)
                && !agent.store().canConnect()
                && agent.lease()
                        .access()
                        .address(voter)
                        .filter(address -> !address.equals(AgentCalls.addressOf(voter)))
                        .isPresent()
                && !knowsFurtherWay(node, voter);
    }

    /** Kills an agent's process. */
    public void kill(NodeId node) {
        world.journal().note("the agent of " + node + " is killed");
        machine(node).agent().kill();
        agentLost(node);
    }

    /** Stops an agent cleanly, as for an upgrade. Its guests keep running. */
    public void stop(NodeId node) {
        Machine machine = machine(node);
        agent(node)
                .filter(running -> machine.isAwake() && machine.agent().isResponsive())
                .ifPresent(running -> {
                    world.journal().note("the agent of " + node + " stops cleanly");
                    stopping.add(node);
                    OrderlyStop.begin(this, machine, running.node(), how -> {
                        world.journal().note("the agent of " + node + " ends: " + how);
                        world.eras().of(machine).run(machine, false);
                        machine.agent().kill();
                        agentLost(node);
                    });
                });
    }

    /** Returns whether an agent is running and not stopping. */
    public boolean isServing(NodeId node) {
        return agents.containsKey(node) && !stopping.contains(node);
    }

    /** Freezes an agent's process. */
    public void freeze(NodeId node) {
        world.journal().note("the agent of " + node + " is frozen");
        machine(node).agent().freeze();
    }

    /** Resumes an agent's process. */
    public void thaw(NodeId node) {
        world.journal().note("the agent of " + node + " goes on");
        machine(node).agent().thaw();
    }

    /** Restarts an agent, killing it first if it is running. */
    public void restart(NodeId node) {
        if (machine(node).isAwake()) {
            kill(node);
            startAgent(machine(node));
        }
    }

    /** Replaces a host's local disk with an empty one, if no agent is running. */
    public void wipeDisk(NodeId node) {
        Machine machine = machine(node);
        // Without agent, guard and deadlines, nothing could stop a guest that runs or that a late call starts.
        if (!machine.agent().isRunning() && !machine.isWatchdogLost()) {
            machine.disk().wipe();
            emptied.merge(node, 1, Integer::sum);
        }
    }

    /** Reinstalls a host, so that it boots with an empty disk. */
    public void reinstall(NodeId node) {
        machine(node).powerOff("it is installed anew");
        wipeDisk(node);
        machine(node).powerOn();
    }

    /** Records that a voter told a coordinator it has a voter set and the accompanying data on disk. */
    void announced(NodeId voter, long version) {
        announced.merge(voter, version, Math::max);
    }

    /** Returns whether a voter has told a coordinator that it has a voter set on disk. */
    public boolean isAnnounced(NodeId voter, long version) {
        return announced.getOrDefault(voter, 0L) >= version;
    }

    /** Notes that somebody does something to the cluster, which may make its plans useless. */
    public void disturb() {
        disturbedAt = world.kernel().now();
    }

    /** Returns the virtual time of the last {@link #disturb}. */
    public long disturbedAt() {
        return disturbedAt;
    }

    /** Sets the listener called before a rolling update reboots a host, replacing the previous one. */
    public void onPlannedReboot(Consumer<NodeId> listener) {
        onPlannedReboot = listener;
    }

    /** Reboots a host for a rolling update. */
    public void rebootAsPlanned(NodeId node) {
        onPlannedReboot.accept(node);
        shutDown(node, Optional.of(updates.rebootTime()));
    }

    /** Shuts a host down cleanly. */
    public void shutDown(NodeId node, boolean boots) {
        shutDown(node, boots ? Optional.of(HostShutdown.BEFORE_BOOT) : Optional.empty());
    }

    private void shutDown(NodeId node, Optional<Duration> bootsAfter) {
        Machine machine = machine(node);
        if (machine.isAwake()) {
            new HostShutdown(this, machine, bootsAfter).begin();
        }
    }

    /** Returns a host that is up and has yet to remove its registration of a VM which another host owns. */
    public Optional<NodeId> staleHostOf(VmRecord vm) {
        boolean isToBeRetired = world().hasRegistrations() && vm.phase() instanceof Phase.Placed;
        return !isToBeRetired
                ? Optional.empty()
                : world().machines().stream()
                        .filter(host -> host.isUp() && !vm.phase().nodes().contains(host.id()))
                        .filter(host -> host.hypervisor().state(vm.id()).isPresent())
                        .map(Machine::id)
                        .findFirst();
    }

    public HostUpdates updates() {
        return updates;
    }
}
