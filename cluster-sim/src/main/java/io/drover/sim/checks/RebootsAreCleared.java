package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.Signal;
import io.drover.model.text.Words;
import io.drover.model.update.RollingUpdate;
import io.drover.model.windows.VolumeState;
import io.drover.sim.checks.WindowsHazards.Hazard;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.SimWindowsCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * No turn, command or reboot of a rolling update begins while it could cost the Windows cluster its quorum or the last
 * copy of its data, once the agents have had the time to read that. No update ends before its last host's data is repaired.
 */
final class RebootsAreCleared extends Invariant {
    private static final long SECOND = 1_000_000_000L;

    /** The 15 s between two readings in an update, a skip of idle time, and the way to the leader. */
    private static final long READ_WITHIN = 45 * SECOND;

    private final SimWindowsCluster windows;
    private final WindowsHazards hazards;

    /** Since when each obstacle to each host's reboot has stood. */
    private final Map<NodeId, Map<String, Long>> obstacles = new HashMap<>();

    private final Map<NodeId, Long> staleSince = new HashMap<>();

    /** When the latest turn or command of each host began. Whatever follows needs a later reading, however slow. */
    private final Map<NodeId, Long> lastStepAt = new HashMap<>();

    private long lookedAt;

    RebootsAreCleared(SimCluster cluster, Judgements judgements) {
        super("reboots are cleared", cluster, judgements);
        this.windows = cluster.world().windows();
        this.hazards = new WindowsHazards(cluster);
        cluster.updates().onCommand((host, task) -> begins(host, task.text()));
    }

    @Override
    void poll(long now) {
        if (now - lookedAt >= SECOND) {
            look();
        }
    }

    private void look() {
        lookedAt = cluster.world().kernel().now();
        List<Hazard> readable = hazards.readable();
        List<String> ofAll = new ArrayList<>();
        hazards.unreadable().forEach(signal -> ofAll.add("no node can read the signal " + Words.of(signal)));
        if (windows.parts().volume() == VolumeState.NO_ACCESS) {
            ofAll.add("a volume has no access");
        }
        for (NodeId host : windows.nodes()) {
            List<String> present = new ArrayList<>(ofAll);
            readable.forEach(hazard -> obstacle(hazard, host).ifPresent(present::add));
            Map<String, Long> since = obstacles.computeIfAbsent(host, _ -> new TreeMap<>());
            since.keySet().retainAll(present);
            present.forEach(obstacle -> since.putIfAbsent(obstacle, lookedAt));
            if (windows.storage().isStale(host)) {
                staleSince.putIfAbsent(host, lookedAt);
            } else {
                staleSince.remove(host);
            }
        }
    }

    private Optional<String> obstacle(Hazard hazard, NodeId host) {
        Optional<String> text = Optional.of(hazard.text());
        return switch (hazard) {
            case INACCESSIBLE_DISK, READ_ONLY_POOL, LOST_DISK, DISK_IN_MAINTENANCE, FORCED_QUORUM, FAILED_NETWORK ->
                text;
            case NO_REDUNDANCY ->
                windows.storage().isAway(host)
                        ? Optional.empty()
                        : Optional.of(hazard.text() + ", so that it may have the last copy of some data");
            case FAILED_WITNESS ->
                windows.outlasts(host)
                        ? Optional.empty()
                        : Optional.of(hazard.text() + ", so that the cluster loses its quorum");
            case FAILED_INTERFACE ->
                text.filter(_ -> windows.nodes().stream()
                        .anyMatch(
                                other -> !other.equals(host) && windows.parts().hasFailedInterface(other)));
            case POOL_WARNING, NO_WITNESS, FULL_VOLUME, FAILED_GROUP -> Optional.empty();
        };
    }

    @Override
    void updateBegins() {
        lastStepAt.clear();
    }

    @Override
    void turnBegins(NodeId host) {
        lastStepAt.remove(host);
        begins(host, "its turn");
    }

    private void begins(NodeId host, String what) {
        if (!windows.contains(host)) {
            return;
        }
        judges();
        look();
        long known = Math.max(readUpTo(), lastStepAt.getOrDefault(host, 0L) - READ_WITHIN);
        obstacles.getOrDefault(host, Map.of()).entrySet().stream()
                .filter(obstacle -> obstacle.getValue() < known)
                .findFirst()
                .ifPresent(obstacle -> broken(host + " begins " + what + " while " + obstacle.getKey()));
        lastStepAt.put(host, lookedAt);
    }

    @Override
    void turnEnds(NodeId host, Optional<RollingUpdate.Setback> setback) {
        boolean isLast = cluster.world()
                .ensemble()
                .truth(RecordKey.CONFIG)
                .flatMap(ClusterSettings::rollingUpdateRun)
                .filter(run -> run.pending().isEmpty())
                .isPresent();
        if (!isLast || setback.isPresent() || !windows.contains(host)) {
            return;
        }
        judges();
        look();
        // A host that a person keeps paused has no repair to wait for.
        if (staleSince.getOrDefault(host, lookedAt) < readUpTo()
                && !windows.storage().isAway(host)
                && hazards.isReadable(Signal.STORAGE)) {
            broken(host + " counts as updated before its data is repaired");
        }
    }

    private long readUpTo() {
        return lookedAt - READ_WITHIN - hazards.slowness();
    }
}
