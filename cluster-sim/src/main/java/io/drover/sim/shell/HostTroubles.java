package io.drover.sim.shell;

import io.drover.model.NodeId;
import io.drover.sim.world.Machine;
import java.time.Duration;

/** Host faults other than those of power, network and agent. */
public final class HostTroubles {
    private final SimCluster cluster;

    public HostTroubles(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Sets how long a host takes to pause or turn off a guest. Drover is not told. */
    public void slowToStop(NodeId node, Duration pausing, Duration turningOff) {
        cluster.machine(node).hypervisor().calls().stopsGuestsIn(pausing.toNanos(), turningOff.toNanos());
    }

    /** Kills or hangs a host's watchdog process. */
    public void loseGuard(NodeId node, boolean hangs) {
        Machine machine = cluster.machine(node);
        boolean hasDeadlines = machine.page().read().isPresent();
        if (machine.isAwake() && hasDeadlines) {
            machine.loseGuard(hangs);
        }
    }

    public void suspend(NodeId node) {
        cluster.machine(node).suspend();
    }

    /** Wakes a suspended host. */
    public void wake(NodeId node) {
        cluster.machine(node).wake();
    }
}
