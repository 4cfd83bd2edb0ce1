package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.problem.Cause;
import io.drover.model.settings.Signal;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.SimWindowsCluster;
import io.drover.sim.world.WindowsParts;
import io.drover.sim.world.WindowsSignals;
import io.drover.sim.world.WindowsStorage;
import java.util.List;
import java.util.stream.Stream;

/**
 * What is really wrong with the signals of a Windows cluster, as far as its agents can read them. It shares no rule with
 * the daemon. Times are in nanoseconds.
 */
final class WindowsHazards {
    private static final int FULL_PERCENT = 90;

    private final SimCluster cluster;
    private final SimWindowsCluster windows;
    private final WindowsStorage storage;

    /** A fault, in words that follow "while". */
    enum Hazard {
        INACCESSIBLE_DISK("a virtual disk is inaccessible", Signal.STORAGE, Cause.STORAGE_INACCESSIBLE),
        READ_ONLY_POOL("the pool is read-only", Signal.POOL, Cause.STORAGE_INACCESSIBLE),
        NO_REDUNDANCY("the storage lacks redundancy", Signal.STORAGE, Cause.NO_REDUNDANCY),
        LOST_DISK("a pool disk is lost", Signal.POOL, Cause.POOL_FAULT),
        DISK_IN_MAINTENANCE("a pool disk is in maintenance mode, and no node is paused", Signal.POOL, Cause.POOL_FAULT),
        POOL_WARNING("the pool has a warning", Signal.POOL, Cause.POOL_FAULT),
        FAILED_WITNESS("the witness has failed", Signal.WITNESS, Cause.WITNESS_FAILED, Cause.NEEDED_WITNESS_FAILED),
        NO_WITNESS("two nodes have no witness", Signal.WITNESS, Cause.NO_WITNESS),
        FORCED_QUORUM("the quorum is forced", Signal.WITNESS, Cause.WINDOWS_QUORUM_FORCED),
        FULL_VOLUME("a volume is full", Signal.VOLUMES, Cause.VOLUME_FULL),
        FAILED_NETWORK("a cluster network is not up", Signal.NETWORKS, Cause.NETWORK_FAULT),
        FAILED_INTERFACE("a node's interface has failed", Signal.NETWORKS, Cause.NETWORK_FAULT),
        FAILED_GROUP("a group has failed", Signal.GROUPS, Cause.GROUP_FAILED);

        private final String text;
        private final Signal signal;

        @SuppressWarnings("ImmutableEnumChecker") // made by List.of
        private final List<Cause> causes;

        Hazard(String text, Signal signal, Cause... causes) {
            this.causes = List.of(causes);
            this.text = text;
            this.signal = signal;
        }

        String text() {
            return text;
        }

        /** Returns the causes under which the status may report it. */
        List<Cause> causes() {
            return causes;
        }
    }

    WindowsHazards(SimCluster cluster) {
        this.cluster = cluster;
        this.windows = cluster.world().windows();
        this.storage = windows.storage();
    }

    /** Returns the hazards that an agent can read now. */
    List<Hazard> readable() {
        return Stream.of(Hazard.values())
                .filter(hazard -> holds(hazard) && isReadable(hazard.signal))
                .toList();
    }

    boolean holds(Hazard hazard) {
        WindowsParts parts = windows.parts();
        return switch (hazard) {
            case INACCESSIBLE_DISK -> storage.hasInaccessibleDisk();
            case READ_ONLY_POOL -> storage.pool() == WindowsStorage.Pool.READ_ONLY;
            case NO_REDUNDANCY -> storage.lacksRedundancy();
            case LOST_DISK -> storage.has(WindowsStorage.Disk.LOST);
            case DISK_IN_MAINTENANCE -> storage.hasDiskInMaintenance() && !isAnyPaused();
            case POOL_WARNING ->
                storage.pool() == WindowsStorage.Pool.WARNING || storage.has(WindowsStorage.Disk.WARNING);
            case FAILED_WITNESS -> windows.hasWitness() && !windows.isWitnessOnline();
            case NO_WITNESS -> !windows.hasWitness() && windows.nodes().size() == 2;
            case FORCED_QUORUM -> windows.isQuorumForced();
            case FULL_VOLUME -> parts.percentFull() > FULL_PERCENT;
            case FAILED_NETWORK -> parts.network() != WindowsParts.Net.UP;
            case FAILED_INTERFACE -> windows.nodes().stream().anyMatch(parts::hasFailedInterface);
            case FAILED_GROUP -> parts.group() == WindowsParts.Group.FAILED;
        };
    }

    boolean isAnyPaused() {
        return windows.nodes().stream().anyMatch(node -> windows.pause(node).isPresent());
    }

    /** Returns whether a working agent reads a signal. */
    boolean isReadable(Signal signal) {
        return !isIgnored(signal)
                && windows.nodes().stream()
                        .anyMatch(node -> answers(node, signal) && windows.answersOn(node) && cluster.isRenewing(node));
    }

    /** Returns the signals without which no reboot is safe, and that no node can read. */
    List<Signal> unreadable() {
        return Stream.of(Signal.STORAGE, Signal.POOL, Signal.WITNESS)
                .filter(signal -> signal != Signal.WITNESS || windows.nodes().size() == 2)
                .filter(signal -> windows.nodes().stream().noneMatch(node -> answers(node, signal)))
                .filter(signal -> !isIgnored(signal))
                .toList();
    }

    /** Returns whether any node's query fails. What it had read before then still counts. */
    boolean hasFailingQuery() {
        return Stream.of(Signal.values())
                .anyMatch(signal -> !windows.nodes().stream().allMatch(node -> answers(node, signal)));
    }

    /** Returns how much later a fault may show because of slow queries: one round may have just missed it. */
    long slowness() {
        return 2 * windows.signals().longestRound();
    }

    private boolean answers(NodeId node, Signal signal) {
        return windows.signals().answer(node, signal) == WindowsSignals.Answer.COMPLETE;
    }

    private boolean isIgnored(Signal signal) {
        return cluster.world()
                .ensemble()
                .truth(RecordKey.CONFIG)
                .orElse(cluster.plan().settings())
                .health()
                .ignoredSignals()
                .has(signal);
    }
}
