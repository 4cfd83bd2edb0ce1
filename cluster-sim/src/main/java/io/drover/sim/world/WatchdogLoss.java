package io.drover.sim.world;

import io.drover.engine.watchdog.Deadlines.Duty;

/**
 * Follows a dead or hung watchdog process, and marks its host while guests run that the watchdog process should have paused. Only an agent replaces a watchdog process, and no simulated host has a hardware watchdog.
 */
final class WatchdogLoss {
    private static final long POLL_EVERY = 100_000_000L;

    /** A live agent replaces the watchdog process in less than this. */
    private static final long REPLACED_AFTER = 33_000_000_000L;

    /** The time that the next watchdog process gets to stop the guests. */
    private static final long CATCHING_UP = 10_000_000_000L;

    private final Machine machine;
    private int agentLife;

    /** How long one agent has run without interruption since the loss. */
    private long chance;

    WatchdogLoss(Machine machine) {
        this.machine = machine;
    }

    /** Polls whether the watchdog process is needed, until the agent has had time to replace it. */
    void watch() {
        if (!machine.isWatchdogLost() || chance > REPLACED_AFTER) {
            return;
        }
        if (isMissed()) {
            machine.unguardedFor(CATCHING_UP);
        }
        boolean isSameAgent = machine.agent().isResponsive() && machine.agent().life() == agentLife;
        agentLife = machine.agent().life();
        chance = isSameAgent ? chance + POLL_EVERY : 0;
        machine.hypervisor().calls().after(POLL_EVERY, this::watch);
    }

    private boolean isMissed() {
        Duty duty = machine.page()
                .read()
                .map(deadlines -> deadlines.at(machine.clock().read()))
                .orElse(Duty.NONE);
        return duty != Duty.NONE && machine.hypervisor().isExecutingAny();
    }
}
