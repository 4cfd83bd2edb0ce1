package io.drover.sim.checks;

import io.drover.model.text.Words;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsNodeState;
import io.drover.sim.checks.WindowsHazards.Hazard;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.SimWindowsCluster;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The status is not Healthy for long while a Windows cluster has a fault. Times are in nanoseconds. */
final class WindowsFaultsAreShown extends Invariant {
    private static final long SECOND = 1_000_000_000L;
    private static final long POLL_EVERY = 10 * SECOND;
    private static final long MINUTE = 60 * SECOND;

    /** A minute between two readings, a second one that confirms the fault, and the skips of idle time. */
    private static final long CONFIRMED_WITHIN = 150 * SECOND;

    /** How long a node's disks and interfaces may take to follow it back into service. */
    private static final long RETURNING = 5 * MINUTE;

    private static final long UNKNOWN_AT_MOST = 10 * MINUTE;

    private final SimWindowsCluster windows;
    private final WindowsHazards hazards;
    private final Checks.Status status;

    /** Since when each fault has lasted while the status was Healthy. */
    private final Map<String, Long> hiddenSince = new TreeMap<>();

    /** Until when a lack of redundancy may be the result of a pause, which is planned. */
    private long lackIsPlannedUntil;

    /** Until when a disk or an interface may be down because its node was paused or out. */
    private long returningUntil;

    private long lookedAt;

    WindowsFaultsAreShown(SimCluster cluster, Checks.Status status, Judgements judgements) {
        super("Windows faults are shown", cluster, judgements);
        this.windows = cluster.world().windows();
        this.hazards = new WindowsHazards(cluster);
        this.status = status;
    }

    @Override
    void poll(long now) {
        followAbsences(now);
        if (now - lookedAt < POLL_EVERY) {
            return;
        }
        lookedAt = now;
        Map<String, Long> faults = faults();
        if (!faults.isEmpty()) {
            judges();
        }
        if (faults.isEmpty() || !isHealthy()) {
            hiddenSince.clear();
            return;
        }
        hiddenSince.keySet().retainAll(faults.keySet());
        faults.forEach((fault, limit) -> {
            if (now - hiddenSince.computeIfAbsent(fault, _ -> now) > limit) {
                broken("the status has been Healthy for " + limit / SECOND + " s, although " + fault);
                hiddenSince.remove(fault);
            }
        });
    }

    private void followAbsences(long now) {
        if (hazards.isAnyPaused()) {
            lackIsPlannedUntil = now + RETURNING + CONFIRMED_WITHIN;
        } else if (now < lackIsPlannedUntil && hazards.holds(Hazard.NO_REDUNDANCY)) {
            lackIsPlannedUntil = Math.max(lackIsPlannedUntil, now + CONFIRMED_WITHIN + hazards.slowness());
        }
        if (windows.nodes().stream().anyMatch(node -> windows.state(node) != WindowsNodeState.UP)) {
            returningUntil = now + RETURNING;
        }
    }

    /** Returns how long each fault may stay hidden. A reboot that a rolling update has ordered is no fault. */
    private Map<String, Long> faults() {
        Map<String, Long> faults = new TreeMap<>();
        windows.nodes().stream()
                .filter(node ->
                        windows.state(node).isOut() && !cluster.updates().isRebooting(cluster.machine(node)))
                .forEach(node -> faults.put(node + " is out of the Windows cluster", MINUTE));
        windows.roles().all().stream()
                .filter(role -> windows.roles().state(role) == RoleState.FAILED)
                .forEach(role -> faults.put("the role " + role + " has failed", MINUTE));
        if (windows.parts().volume() == VolumeState.NO_ACCESS) {
            faults.put("a volume has no access", MINUTE);
        }
        long read = CONFIRMED_WITHIN + 2 * hazards.slowness();
        hazards.readable().stream()
                .filter(hazard -> !isExplained(hazard))
                .forEach(hazard ->
                        faults.put(hazard.text(), hazard == Hazard.DISK_IN_MAINTENANCE ? RETURNING + read : read));
        hazards.unreadable()
                .forEach(signal ->
                        faults.put("no node can read the signal " + Words.of(signal), UNKNOWN_AT_MOST + read));
        return faults;
    }

    private boolean isExplained(Hazard hazard) {
        return switch (hazard) {
            case NO_REDUNDANCY -> lookedAt < lackIsPlannedUntil;
            case LOST_DISK, DISK_IN_MAINTENANCE, POOL_WARNING, FAILED_INTERFACE -> lookedAt < returningUntil;
            default -> false;
        };
    }

    private boolean isHealthy() {
        return cluster.coordinator()
                .filter(agent -> agent.machine().agent().isResponsive())
                .flatMap(agent -> agent.node().seat().view())
                .filter(view -> status.problems(view, vm -> Optional.empty()).isEmpty())
                .isPresent();
    }
}
