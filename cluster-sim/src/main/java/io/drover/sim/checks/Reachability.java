package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.node.VoterSet;
import io.drover.sim.shell.SimAgent;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Machine;
import io.drover.sim.world.World;
import java.util.HashMap;
import java.util.Map;

/** Tracks whether the cluster could have found out that a host is running, without the help of that host's agent. */
final class Reachability {
    /** How long a decision can take effect after the probes that it rests on, in nanoseconds. */
    private static final long IN_FLIGHT = 12_000_000_000L;

    private final SimCluster cluster;
    private final World world;
    private final Map<NodeId, Long> unreachableAt = new HashMap<>();

    Reachability(SimCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world();
    }

    void poll(long now) {
        cluster.coordinator().map(SimAgent::machine).ifPresent(coordinator -> {
            for (Machine host : world.machines()) {
                if (!answers(host, coordinator) && !isReportedOn(host)) {
                    unreachableAt.put(host.id(), now);
                }
            }
        });
    }

    /** Returns whether the cluster may take a host for dead: it has lately shown no sign of life, and fencing is not strict. */
    boolean mayPassForDead(NodeId host) {
        // A new coordinator can decide before the next poll.
        poll(world.kernel().now());
        return unreachableAt.getOrDefault(host, Long.MIN_VALUE) > world.kernel().now() - IN_FLIGHT
                && !cluster.isFencingStrict();
    }

    private boolean isReportedOn(Machine host) {
        return cluster.fenceable().contains(host.id()) && host.baseboard().reportsOn();
    }

    /** Only hosts with registrations have a service to probe. A lossy network may lose all that a voter reports. */
    private boolean answers(Machine host, Machine coordinator) {
        if (!world.hasRegistrations() || !host.isAwake()) {
            return false;
        }
        return connects(coordinator, host)
                || (world.isFair()
                        && world.ensemble().truth(RecordKey.VOTERS).orElse(VoterSet.NONE).members().stream()
                                .filter(voter -> !voter.equals(host.id()) && cluster.isRenewing(voter))
                                .map(cluster::machine)
                                .anyMatch(voter -> world.network().links(voter.number(), coordinator.number())
                                        && connects(voter, host)));
    }

    private boolean connects(Machine one, Machine other) {
        return world.network().connects(one.number(), other.number())
                || (cluster.plan().hasSecondNetwork() && world.secondNetwork().connects(one.number(), other.number()));
    }
}
