package io.drover.sim.world;

import io.drover.hypervisor.HypervisorException;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.FailbackMode;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsOrder;
import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The Windows failover cluster of a simulated world: its nodes' states, and the calls that change them. It has no nodes
 * until it is {@linkplain #form formed}. Times are virtual, in nanoseconds.
 */
public final class SimWindowsCluster {
    static final String NAME = "WINDOWS";

    private static final long SECOND = 1_000_000_000L;

    /** How long Windows leaves an isolated node its roles by default. */
    private static final long RESILIENCY = 240 * SECOND;

    private final World world;
    private final WindowsQuorum quorum;
    private final WindowsRoles roles;
    private final RoleTies ties;
    private final WindowsStorage storage;
    private final WindowsParts parts;
    private final WindowsSignals signals;
    private final WindowsAnswers answers;
    private final SimRolePower power;
    private final Map<NodeId, Long> isolatedUntil = new TreeMap<>();
    private final Set<NodeId> quarantined = new TreeSet<>();
    private final Map<NodeId, Pause> pauses = new TreeMap<>();
    private final Map<NodeId, Long> outSince = new TreeMap<>();
    private final List<Listener> listeners = new ArrayList<>();
    private long changedAt;

    /**
     * A node's pause. It outlasts reboots.
     *
     * @param isByDrover false if a person has paused the node in Windows
     */
    public record Pause(boolean isByDrover, long since, WindowsNodeState state) {
        Pause in(WindowsNodeState next) {
            return new Pause(isByDrover, since, next);
        }
    }

    /** Notified of an agent's order, just before it takes effect. */
    public interface Listener {
        void ordered(NodeId node, WindowsOrder order, boolean isRefused);

        /** The agent of a node asks for a role's live migration. */
        default void askedToMigrate(NodeId node, VmId role, NodeId target, boolean isRefused) {}
    }

    SimWindowsCluster(World world, Dice dice) {
        this.world = world;
        this.quorum = new WindowsQuorum(world);
        this.roles = new WindowsRoles(world, this, quorum, dice);
        this.ties = new RoleTies(world);
        this.signals = new WindowsSignals(this);
        this.answers = new WindowsAnswers(world);
        this.storage = new WindowsStorage(world, this);
        this.parts = new WindowsParts(this);
        this.power = new SimRolePower(world, this);
    }

    /**
     * Creates the cluster.
     *
     * @param repairTime how long its storage is repaired whenever a node's disks have returned
     */
    public void form(List<NodeId> nodes, boolean hasWitness, WindowsStorage.Kind kind, long repairTime) {
        storage.form(kind, repairTime);
        quorum.form(nodes, hasWitness);
        var _ = world.kernel().every(0, SECOND, this::advance);
    }

    public List<NodeId> nodes() {
        return quorum.nodes();
    }

    public boolean contains(NodeId node) {
        return nodes().contains(node);
    }

    public WindowsRoles roles() {
        return roles;
    }

    public SimRolePower power() {
        return power;
    }

    public RoleTies ties() {
        return ties;
    }

    public WindowsSignals signals() {
        return signals;
    }

    public WindowsAnswers answers() {
        return answers;
    }

    public WindowsStorage storage() {
        return storage;
    }

    public WindowsParts parts() {
        return parts;
    }

    public boolean hasWitness() {
        return quorum.hasWitness();
    }

    public boolean isWitnessOnline() {
        return quorum.isWitnessOnline();
    }

    public boolean isQuorumForced() {
        return quorum.isForced();
    }

    /** Returns whether the other nodes would keep their quorum if this one shut down in order. */
    public boolean outlasts(NodeId node) {
        return quorum.outlasts(node);
    }

    public void listen(Listener listener) {
        listeners.add(listener);
    }

    /** Returns a node's state as the members see it. */
    public WindowsNodeState state(NodeId node) {
        if (quarantined.contains(node)) {
            return WindowsNodeState.QUARANTINED;
        } else if (!quorum.isMember(node) && isolatedUntil.containsKey(node)) {
            return WindowsNodeState.ISOLATED;
        } else if (!quorum.isMember(node)) {
            return quorum.isJoining(node) ? WindowsNodeState.JOINING : WindowsNodeState.DOWN;
        }
        return pause(node).map(Pause::state).orElse(WindowsNodeState.UP);
    }

    public Optional<Pause> pause(NodeId node) {
        return Optional.ofNullable(pauses.get(node));
    }

    /** Returns since when a node has been out; empty if it is a member. */
    public Optional<Long> outSince(NodeId node) {
        return Optional.ofNullable(outSince.get(node));
    }

    /** Returns whether the cluster answers on a node. */
    public boolean answersOn(NodeId node) {
        return quorum.isActive(node);
    }

    /** Returns whether Windows would move a role to a node. */
    public boolean takesRoles(NodeId node) {
        return quorum.isActive(node)
                && !pauses.containsKey(node)
                && !quarantined.contains(node)
                && !world.machine(node).isShuttingDown();
    }

    /** Windows also drains a node whose host shuts down, or that it has quarantined. */
    boolean isEmptying(NodeId node) {
        return state(node) == WindowsNodeState.DRAINING
                || quarantined.contains(node)
                || world.machine(node).isShuttingDown();
    }

    /** Returns whether a host's shutdown has to wait for roles that can still leave. */
    public boolean delaysShutdown(NodeId node) {
        return quorum.isActive(node) && roles.canDrain(node);
    }

    /** Returns when a node or role was last changing. */
    public long changedAt() {
        return changedAt;
    }

    /** Returns what a node's agent reads. */
    public WindowsCluster seenBy(NodeId self) {
        if (!answersOn(self)) {
            return WindowsCluster.unknown(computer(self), "the cluster service is not running");
        }
        return WindowsCluster.seenBy(
                        computer(self),
                        NAME,
                        nodes().stream()
                                .map(node -> new WindowsCluster.Node(computer(node), state(node)))
                                .toList(),
                        roles.all().stream().map(vm -> described(vm, self)).toList(),
                        List.of(
                                new WindowsCluster.Volume("Volume1", VolumeState.ONLINE),
                                new WindowsCluster.Volume("Volume2", parts.volume())))
                .withKeepsOnlyRoles(state(self) == WindowsNodeState.DRAIN_FAILED);
    }

    private WindowsCluster.Role described(VmId vm, NodeId self) {
        String group = WindowsRoles.group(vm);
        NodeId owner = roles.owner(vm);
        String name = owner.equals(self) ? world.outsider().nameOf(vm).value() : group;
        return new WindowsCluster.Role(name, group, computer(owner), roles.state(vm));
    }

    static String computer(NodeId node) {
        return node.value().toUpperCase(Locale.ROOT);
    }

    /** Carries out an agent's order. */
    public void obey(NodeId node, Program caller, WindowsOrder order, SimHypervisor.Done done) {
        WindowsAnswers.Call call = order.isDrain() ? WindowsAnswers.Call.PAUSE : WindowsAnswers.Call.RESUME;
        answers.call(node, call, caller, done, () -> {
            if (!answersOn(node)) {
                return SimHypervisor.failure(HypervisorException.Kind.REFUSED, "the cluster service is not running");
            }
            Optional<String> refusal = order.failback().isEmpty() ? pauseRefusal(node) : Optional.empty();
            listeners.forEach(listener -> listener.ordered(node, order, refusal.isPresent()));
            if (refusal.isPresent()) {
                return SimHypervisor.failure(HypervisorException.Kind.REFUSED, refusal.get());
            }
            order.failback()
                    .ifPresentOrElse(mode -> resume(node, mode == FailbackMode.IMMEDIATE), () -> drain(node, true));
            return Optional.empty();
        });
    }

    /** Carries out an agent's request to live migrate a role of its host. A degraded storage does not hinder that. */
    public void migrateRole(NodeId node, Program caller, String group, String to, SimHypervisor.Done done) {
        answers.call(node, WindowsAnswers.Call.MOVE, caller, done, () -> {
            Optional<VmId> role =
                    roles.inGroup(group).filter(vm -> roles.owner(vm).equals(node));
            Optional<NodeId> target = nodes().stream()
                    .filter(other -> computer(other).equalsIgnoreCase(to))
                    .findFirst();
            if (!answersOn(node)) {
                return SimHypervisor.failure(HypervisorException.Kind.REFUSED, "the cluster service is not running");
            } else if (role.isEmpty() || target.isEmpty()) {
                return SimHypervisor.failure(HypervisorException.Kind.REFUSED, "the group or node was not found");
            }
            Optional<String> refusal = roles.refusal(role.get(), target.get());
            listeners.forEach(listener -> listener.askedToMigrate(node, role.get(), target.get(), refusal.isPresent()));
            if (refusal.isEmpty()) {
                roles.send(role.get(), target.get());
                note("the role " + role.get() + " is to migrate to " + target.get());
            }
            return refusal.flatMap(why -> SimHypervisor.failure(HypervisorException.Kind.REFUSED, why));
        });
    }

    /** Pauses and drains a node as a person does, unless Windows refuses. */
    public void pauseByHand(NodeId node) {
        if (answersOn(node) && pauseRefusal(node).isEmpty()) {
            drain(node, false);
        }
    }

    /** Resumes a node with failback as a person does, whoever has paused it. */
    public void resumeByHand(NodeId node) {
        if (answersOn(node)) {
            resume(node, true);
        }
    }

    /** Returns why Windows refuses to pause a node. It looks neither at the witness, nor at networks or memory. */
    public Optional<String> pauseRefusal(NodeId node) {
        if (pauses.containsKey(node)) {
            return Optional.empty();
        } else if (nodes().stream().noneMatch(other -> !other.equals(node) && state(other) == WindowsNodeState.UP)) {
            return Optional.of("no other node is up");
        }
        return Optional.of("a clustered space is degraded").filter(_ -> storage.refusesPause());
    }

    private void drain(NodeId node, boolean isByDrover) {
        if (state(node) != WindowsNodeState.DRAINING) {
            Pause fresh = new Pause(isByDrover, world.kernel().now(), WindowsNodeState.PAUSED);
            pauses.put(node, pause(node).orElse(fresh).in(WindowsNodeState.DRAINING));
            note(node + " is draining");
            storage.follow();
        }
    }

    private void resume(NodeId node, boolean failsBack) {
        if (pauses.remove(node) != null) {
            roles.resumed(node, failsBack);
            note(node + " is resumed" + (failsBack ? ", with failback" : ""));
            storage.follow();
        }
    }

    /** Stops a node's cluster service until it is started again, also after a reboot. */
    public void service(NodeId node, boolean runs) {
        quorum.service(node, runs);
    }

    /** Cuts a node off from the others, or ends that. Its roles run on until the others give up waiting. */
    public void isolate(NodeId node, boolean isOn) {
        quorum.service(node, !isOn);
        if (isOn && quorum.isMember(node)) {
            quorum.drop(node);
            isolatedUntil.put(node, world.kernel().now() + RESILIENCY);
            note(node + " is isolated");
        }
    }

    /** Quarantines a node, or clears that. Its cluster service stops once its roles have left. */
    public void quarantine(NodeId node, boolean isOn) {
        if (isOn && quarantined.add(node)) {
            note(node + " is quarantined");
        } else if (!isOn && quarantined.remove(node)) {
            quorum.service(node, true);
        }
    }

    /** Takes the witness away, or gives it back to a cluster that has one. */
    public void witness(boolean isUp) {
        quorum.witness(isUp);
    }

    /** Configures a witness, which takes a cluster that is running. */
    public void addWitness() {
        if (nodes().stream().anyMatch(this::answersOn)) {
            quorum.addWitness();
            note("a witness is added");
        }
    }

    /** Starts a node with a forced quorum, or ends that state. */
    public void forceQuorum(NodeId node, boolean isOn) {
        quorum.force(node, isOn);
    }

    /** Ends every fault, and every repair. Pauses stay. */
    public void mend() {
        nodes().forEach(node -> quorum.service(node, true));
        quarantined.clear();
        roles.mend();
        witness(true);
        nodes().forEach(node -> quorum.force(node, false));
        storage.mend();
        parts.mend();
        signals.mend();
        answers.mend();
    }

    /** Called when a host's operating system ends, or has started. */
    void hostChanged(NodeId node, boolean hasShutDown) {
        if (contains(node)) {
            changedAt = world.kernel().now();
            if (hasShutDown) {
                quorum.leave(node);
            }
        }
    }

    private void advance() {
        for (NodeId joined : quorum.advance()) {
            isolatedUntil.remove(joined);
            note(joined + " has joined");
        }
        storage.follow();
        isolatedUntil.values().removeIf(end -> end <= world.kernel().now());
        for (NodeId node : nodes()) {
            if (quarantined.contains(node) && !delaysShutdown(node)) {
                quorum.leave(node);
                quorum.service(node, false);
            }
            if (!state(node).isOut()) {
                outSince.remove(node);
            } else if (outSince.putIfAbsent(node, world.kernel().now()) == null) {
                note(node + " is out");
            }
            if (state(node) == WindowsNodeState.DRAINING && !roles.canDrain(node)) {
                WindowsNodeState end =
                        roles.on(node).isEmpty() ? WindowsNodeState.DRAINED : WindowsNodeState.DRAIN_FAILED;
                pauses.computeIfPresent(node, (_, pause) -> pause.in(end));
                note(node + ": " + end.text());
            }
        }
        if (roles.advance() || quorum.isChanging() || !isolatedUntil.isEmpty()) {
            changedAt = world.kernel().now();
        }
    }

    void note(String text) {
        changedAt = world.kernel().now();
        world.journal().note("Windows: " + text);
    }
}
