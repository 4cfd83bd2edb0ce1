package io.drover.sim.world;

import io.drover.hyperv.failover.RemovalSequence;
import io.drover.hypervisor.RemovalUrgency;
import io.drover.sim.kernel.Program;

/** What the test of a removal costs a host: two restarts of vmms, and time. It has no test VMs, and passes if it ends. */
public final class SimRemovalRehearsal {
    private static final long BETWEEN_RESTARTS = 30_000_000_000L;
    private static final int NOBODY = -1;

    private final SimHypervisor host;
    private RemovalUrgency urgency = RemovalUrgency.ROUTINE;

    /** The life of the agent that runs a trial. */
    private int runBy = NOBODY;

    SimRemovalRehearsal(SimHypervisor host) {
        this.host = host;
    }

    /** Begins a trial, unless one is under way or vmms is needed. Returns whether it did. */
    public boolean request(Program agent, RemovalUrgency asked) {
        if (runBy != agent.life() || asked == RemovalUrgency.VM_DOWN) {
            urgency = asked;
        }
        if (runBy == agent.life() || !restartService()) {
            return false;
        }
        runBy = agent.life();
        agent.after(BETWEEN_RESTARTS, () -> {
            if (restartService()) {
                agent.after(RemovalSequence.TEST_OBSERVATION.toNanos(), this::pass);
            } else {
                runBy = NOBODY;
            }
        });
        return true;
    }

    private boolean restartService() {
        return host.registrations().restartService(urgency, "to test a removal");
    }

    private void pass() {
        host.world.journal().note(host.self + " has passed its test of a removal");
        host.registrations().passTestFailover();
        runBy = NOBODY;
    }
}
