package io.drover.sim.shell;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.maintenance.ClusterSight;
import io.drover.model.NodeId;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;

/** What the hosts' update commands find. It outlasts their agents and their reboots. */
public final class HostUpdates {
    private final Set<NodeId> awaitingReboot = new HashSet<>();
    private final Set<NodeId> failing = new HashSet<>();
    private Function<ClusterView, ClusterSight> sights = view -> new ClusterSight.Unseen("no status is served");

    /** Sets how the leader of a run sees the cluster. That takes the API's code, which this package may not use. */
    public void seeBy(Function<ClusterView, ClusterSight> sights) {
        this.sights = sights;
    }

    ClusterSight sightOf(ClusterView view) {
        return sights.apply(view);
    }

    /** Gives these hosts an update that needs a reboot, and makes the command fail on those. */
    public void publish(Collection<NodeId> hosts, Collection<NodeId> failsOn) {
        awaitingReboot.addAll(hosts);
        failing.clear();
        failing.addAll(failsOn);
    }

    /** From now on, every update succeeds and needs no reboot. */
    public void withdraw() {
        awaitingReboot.clear();
        failing.clear();
    }

    int exitCode(NodeId host) {
        if (failing.contains(host)) {
            return 1;
        }
        return awaitingReboot.contains(host) ? 3010 : 0;
    }

    /** Returns whether the host still needed it. */
    boolean reboot(NodeId host) {
        return awaitingReboot.remove(host);
    }
}
