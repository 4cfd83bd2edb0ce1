package io.drover.sim.shell;

import io.drover.model.NodeId;
import io.drover.node.guard.GuardPage;
import io.drover.sim.world.Machine;
import java.time.Duration;
import java.util.Optional;

/** What befalls a host beside its power, its network and its agent. */
public final class HostTroubles {
    /** Agents look at their guests several times in it, and tell their lease how long it takes to let go of them. */
    private static final long RECKONED = 10_000_000_000L;

    private final SimCluster cluster;

    /** Of the hosts of a cluster. */
    public HostTroubles(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** A host that has measured how long it takes to let go of a guest takes that long, once its lease reckons with it. */
    public void slowToLetGo(NodeId node, Duration pausing, Duration turningOff) {
        Machine machine = cluster.machine(node);
        if (!machine.isAwake()) {
            return;
        }
        boolean isHidden = cluster.defects().has(Defect.SLOWER_THAN_MEASURED);
        if (!isHidden) {
            machine.page().setHolding(new GuardPage.Taken(pausing, 1));
            machine.page().setKilling(new GuardPage.Taken(turningOff, 1));
        }
        int cycle = machine.powerCycles();
        int life = machine.agent().life();
        cluster.world().kernel().after(RECKONED, () -> {
            // An agent that was held, or has measured something else meanwhile, may not have told its lease.
            boolean isReckoned = machine.agent().life() == life
                    && machine.agent().isResponsive()
                    && isAtLeast(machine.page().holding(), pausing)
                    && isAtLeast(machine.page().killing(), turningOff);
            if (machine.powerCycles() == cycle && (isReckoned || isHidden)) {
                machine.hypervisor().calls().letsGoIn(pausing.toNanos(), turningOff.toNanos());
            }
        });
    }

    /** The guard of a host dies, or hangs. */
    public void loseGuard(NodeId node, boolean hangs) {
        Machine machine = cluster.machine(node);
        boolean hasDeadlines = machine.page().read().isPresent();
        if (machine.isAwake() && machine.agent().isResponsive() && hasDeadlines) {
            machine.loseGuard(hangs);
        }
    }

    /** A host is suspended. One that takes long to let go of its guests has them execute for long when it wakes up. */
    public void suspend(NodeId node) {
        if (!cluster.machine(node).hypervisor().calls().isSlowToLetGo()) {
            cluster.machine(node).suspend();
        }
    }

    /** A host that is suspended wakes up. */
    public void wake(NodeId node) {
        cluster.machine(node).wake(cluster.defects().has(Defect.CLOCK_STANDS_STILL_IN_SLEEP));
    }

    private static boolean isAtLeast(Optional<GuardPage.Taken> measured, Duration time) {
        return measured.filter(taken -> taken.time().compareTo(time) >= 0).isPresent();
    }
}
