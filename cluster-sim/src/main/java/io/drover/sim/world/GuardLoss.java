package io.drover.sim.world;

import io.drover.engine.guard.Deadlines.Duty;

/**
 * A dead or hung guard. A host tolerates this while its agent is alive. If guests must be paused before the agent could
 * have replaced the guard, the faults exceed what the design tolerates, so the simulator restores the guard at that
 * moment.
 */
final class GuardLoss {
    private static final long LOOK_EVERY = 100_000_000L;

    /** A live agent replaces the guard in less than this. */
    private static final long REPLACED_AFTER = 33_000_000_000L;

    private final Machine machine;
    private int agentLife;

    /** How long one agent has run without interruption since the loss. */
    private long chance;

    GuardLoss(Machine machine) {
        this.machine = machine;
    }

    /** Polls whether the guard is needed, until the agent has had time to replace it. */
    void watch() {
        if (!machine.isGuardLost() || chance > REPLACED_AFTER) {
            return;
        }
        if (isMissed()) {
            machine.endGuard("its guests have to be held");
            machine.guard();
            return;
        }
        boolean isSameAgent = machine.agent().isResponsive() && machine.agent().life() == agentLife;
        agentLife = machine.agent().life();
        chance = isSameAgent ? chance + LOOK_EVERY : 0;
        machine.hypervisor().calls().after(LOOK_EVERY, this::watch);
    }

    private boolean isMissed() {
        Duty duty = machine.page()
                .read()
                .map(deadlines -> deadlines.at(machine.clock().read()))
                .orElse(Duty.NONE);
        return duty != Duty.NONE && machine.hypervisor().isExecutingAny();
    }
}
