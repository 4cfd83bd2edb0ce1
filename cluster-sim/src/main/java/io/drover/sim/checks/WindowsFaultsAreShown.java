package io.drover.sim.checks;

import io.drover.model.windows.RoleState;
import io.drover.model.windows.VolumeState;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.SimWindowsCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The status is not Healthy for a minute while a role is failed, a Windows node is out, or a volume has no access. */
final class WindowsFaultsAreShown extends Invariant {
    private static final long SECOND = 1_000_000_000L;
    private static final long LOOK_EVERY = 10 * SECOND;
    private static final long MINUTE = 60 * SECOND;

    private final SimWindowsCluster windows;
    private final Checks.Status status;

    /** Since when each fault has lasted while the status was Healthy. */
    private final Map<String, Long> hiddenSince = new TreeMap<>();

    private long lookedAt;

    WindowsFaultsAreShown(SimCluster cluster, Checks.Status status, Judgements judgements) {
        super("Windows faults are shown", cluster, judgements);
        this.windows = cluster.world().windows();
        this.status = status;
    }

    @Override
    void poll(long now) {
        if (now - lookedAt < LOOK_EVERY) {
            return;
        }
        lookedAt = now;
        List<String> faults = faults();
        if (!faults.isEmpty()) {
            judges();
        }
        if (faults.isEmpty() || !isHealthy()) {
            hiddenSince.clear();
            return;
        }
        hiddenSince.keySet().retainAll(faults);
        for (String fault : faults) {
            if (now - hiddenSince.computeIfAbsent(fault, unused -> now) > MINUTE) {
                broken("the status has been Healthy for a minute, although " + fault);
                hiddenSince.remove(fault);
            }
        }
    }

    /** A reboot that a rolling update has ordered is no fault. */
    private List<String> faults() {
        List<String> faults = new ArrayList<>();
        windows.nodes().stream()
                .filter(node ->
                        windows.state(node).isOut() && !cluster.updates().isRebooting(cluster.machine(node)))
                .forEach(node -> faults.add(node + " is out of the Windows cluster"));
        windows.roles().all().stream()
                .filter(role -> windows.roles().state(role) == RoleState.FAILED)
                .forEach(role -> faults.add("the role " + role + " has failed"));
        if (windows.parts().volume() == VolumeState.NO_ACCESS) {
            faults.add("a volume has no access");
        }
        return faults;
    }

    private boolean isHealthy() {
        return cluster.coordinator()
                .filter(agent -> agent.machine().agent().isResponsive())
                .flatMap(agent -> agent.node().seat().view())
                .filter(view -> status.problems(view, vm -> Optional.empty()).isEmpty())
                .isPresent();
    }
}
