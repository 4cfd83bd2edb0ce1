package io.drover.sim.world;

import io.drover.engine.guard.Deadlines.Duty;

/**
 * A guard that has died, or hangs. Its host bears that while its agent lives; if guests have to be held before the agent can
 * have replaced it, the host has lost more than the design can bear, and so the guard is there again in that moment.
 */
final class GuardLoss {
    private static final long LOOK_EVERY = 100_000_000L;

    /** An agent that lives replaces it in less. */
    private static final long REPLACED_AFTER = 33_000_000_000L;

    private final Machine machine;
    private int agentLife;

    /** How long one agent has lived without a break since then. */
    private long chance;

    GuardLoss(Machine machine) {
        this.machine = machine;
    }

    /** Looks again and again whether the guard is missed, until its agent has had the time to replace it. */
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
        Duty duty = machine.latestDeadlines()
                .map(deadlines -> deadlines.at(machine.clock().read()))
                .orElse(Duty.NONE);
        return duty != Duty.NONE && machine.hypervisor().isExecutingAny();
    }
}
