package io.drover.sim.shell;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.update.Immovable;
import io.drover.model.update.Installation;
import io.drover.model.update.RollingUpdateTask;
import io.drover.model.update.RollingUpdateTerms;
import io.drover.model.update.UpdateList;
import io.drover.node.update.HostTasks;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.world.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;

/** The hosts' update commands: what they find, how long they take, and where they run. Outlasts agents and reboots. */
public final class HostUpdates {
    /** Scenario files without {@code updateTimes} depend on this value. */
    private static final Duration DEFAULT_UPDATE = Duration.ofSeconds(3);

    private final SimCluster cluster;
    private final UpdateChecks checks;
    private final Map<NodeId, Installation> installed = new HashMap<>();
    private final List<Running> running = new ArrayList<>();
    private final List<BiConsumer<NodeId, RollingUpdateTask>> listeners = new ArrayList<>();
    private final Map<Running, Optional<HostTasks.Finished>> results = new HashMap<>();
    private Optional<RollingUpdateTerms> terminalTerms = Optional.empty();
    private long firstFaultAt = Long.MAX_VALUE;
    private Duration updateTime = DEFAULT_UPDATE;
    private Duration rebootTime = HostShutdown.BEFORE_BOOT;
    private final Set<NodeId> awaitingReboot = new HashSet<>();
    private final Set<Running> rebooted = new HashSet<>();
    private final Set<NodeId> dismissed = new HashSet<>();
    private final Set<NodeId> failing = new HashSet<>();
    private final Set<Immovable> permitted = EnumSet.noneOf(Immovable.class);

    /** An update command, which belongs to one boot of its host. */
    private record Running(NodeId host, int powerCycles) {}

    HostUpdates(SimCluster cluster) {
        this.cluster = cluster;
        this.checks = new UpdateChecks(cluster);
    }

    public UpdateChecks checks() {
        return checks;
    }

    /** Sets how long later updates take, and how long a host stays off in a rolling update's reboot before it boots. */
    public void setTimes(Duration update, Duration reboot) {
        updateTime = update;
        rebootTime = reboot;
    }

    public Duration updateTime() {
        return updateTime;
    }

    Duration rebootTime() {
        return rebootTime;
    }

    /** Notes what a person has allowed a rolling update to do with VMs that cannot move. */
    public void permit(Immovable immovable) {
        permitted.add(immovable);
    }

    public boolean isPermitted(Immovable immovable) {
        return permitted.contains(immovable);
    }

    /** Notes that a person accepts a host as it is. */
    public void dismiss(NodeId host) {
        dismissed.add(host);
    }

    public boolean isDismissed(NodeId host) {
        return dismissed.contains(host);
    }

    /** Notes what a person has asked of a rolling update in a terminal. The cluster does not store that. */
    public void runInTerminal(RollingUpdateTerms terms) {
        terminalTerms = Optional.of(terms);
    }

    /** Returns what a person has asked of the latest rolling update; empty if there was none. */
    public Optional<RollingUpdateTerms> terms() {
        return cluster.world()
                .ensemble()
                .truth(RecordKey.CONFIG)
                .flatMap(settings -> settings.rollingUpdateLead().order())
                .map(RollingUpdateTerms::of)
                .or(() -> terminalTerms);
    }

    /** Notes that something happens which is no part of a good rolling update. */
    public void noteFault() {
        firstFaultAt = Math.min(firstFaultAt, cluster.world().kernel().now());
    }

    /** Returns the virtual time of the first {@link #noteFault}, or {@link Long#MAX_VALUE}. */
    public long firstFaultAt() {
        return firstFaultAt;
    }

    /** Adds a listener that is called just before each update or reboot command starts. */
    public void onCommand(BiConsumer<NodeId, RollingUpdateTask> listener) {
        listeners.add(listener);
    }

    /** Tells the listeners that a command is about to start. */
    public void announce(NodeId host, RollingUpdateTask task) {
        if (task != RollingUpdateTask.COMMAND) {
            rebooted.add(current(host));
        }
        cluster.world().journal().note(host + " starts " + task.text());
        listeners.forEach(listener -> listener.accept(host, task));
    }

    /**
     * Starts the update command as a process of the host, which survives the agent.
     *
     * @param onExit receives the exit code, or -1 at the limit; not called if the host loses power first
     */
    void run(NodeId host, Duration limit, IntConsumer onExit) {
        announce(host, RollingUpdateTask.COMMAND);
        Running command = current(host);
        running.add(command);
        boolean timesOut = updateTime.compareTo(limit) > 0;
        Kernel kernel = cluster.world().kernel();
        kernel.plan(kernel.now() + (timesOut ? limit : updateTime).toNanos(), () -> {
            running.remove(command);
            cluster.disturb();
            if (command.equals(current(host))) {
                int code = timesOut ? -1 : exitCode(host);
                if (code == 0 || code == 3010) {
                    cluster.world().patches().install(host, code != 0);
                    checks.installed(host);
                }
                onExit.accept(code);
            }
        });
    }

    /** Returns whether an update command that an agent started still runs on the host. */
    public boolean isUpdating(NodeId host) {
        return running.contains(current(host));
    }

    /** Returns whether a host is away for a reboot that a rolling update has ordered. */
    public boolean isRebooting(Machine host) {
        return host.isRebooting() && rebooted.contains(new Running(host.id(), host.powerCycles() - 1));
    }

    /** Keeps a command's result for the host's later agents, until it boots. */
    void storeResult(NodeId host, Optional<HostTasks.Finished> result) {
        results.put(current(host), result);
    }

    Optional<HostTasks.Finished> storedResult(NodeId host) {
        return results.getOrDefault(current(host), Optional.empty());
    }

    /** Keeps what a command has printed, which outlasts a reboot. */
    void storeInstalled(NodeId host, long run) {
        installed.put(host, new Installation(run, new UpdateList(List.of("KB1"), 1)));
    }

    Optional<Installation> installed(NodeId host) {
        return Optional.ofNullable(installed.get(host));
    }

    private Running current(NodeId host) {
        return new Running(host, cluster.machine(host).powerCycles());
    }

    /** Gives these hosts an update that needs a reboot, and makes the command fail on those. */
    public void publish(Collection<NodeId> hosts, Collection<NodeId> failsOn) {
        awaitingReboot.addAll(hosts);
        checks.offer(hosts);
        failing.clear();
        failing.addAll(failsOn);
    }

    /** From now on, every update succeeds and needs no reboot, and new ones take the default time. */
    public void withdraw() {
        setTimes(DEFAULT_UPDATE, HostShutdown.BEFORE_BOOT);
        awaitingReboot.clear();
        failing.clear();
    }

    private int exitCode(NodeId host) {
        if (failing.contains(host)) {
            return 1;
        }
        return awaitingReboot.contains(host) ? 3010 : 0;
    }

    /** Notes that the host gets the reboot that its update asked for. */
    void reboot(NodeId host) {
        awaitingReboot.remove(host);
    }
}
