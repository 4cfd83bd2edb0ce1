package io.drover.sim.shell;

import io.drover.node.watchdog.WatchdogCheck;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.Machine;

/** Supervises an agent's watchdog process as on a real host: restarts it if it dies and replaces it if it hangs. */
final class WatchdogProtectionLevel {
    private static final long POLL_EVERY = 1_000_000_000L;

    private final Machine machine;
    private final WatchdogCheck check;

    WatchdogProtectionLevel(Machine machine, WatchdogCheck check) {
        this.machine = machine;
        this.check = check;
    }

    void begin(Program agent) {
        agent.every(POLL_EVERY, POLL_EVERY, this::poll);
    }

    private void poll() {
        machine.watchdog();
        check.reasonToReplace().ifPresent(machine::endWatchdog);
    }
}
