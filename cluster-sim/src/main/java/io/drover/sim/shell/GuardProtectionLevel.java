package io.drover.sim.shell;

import io.drover.node.guard.GuardCheck;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.Machine;

/** Supervises an agent's guard as on a real host: restarts it if it dies and replaces it if it hangs. */
final class GuardProtectionLevel {
    private static final long LOOK_EVERY = 1_000_000_000L;

    private final Machine machine;
    private final GuardCheck check;

    GuardProtectionLevel(Machine machine, GuardCheck check) {
        this.machine = machine;
        this.check = check;
    }

    void begin(Program agent) {
        agent.every(LOOK_EVERY, LOOK_EVERY, this::poll);
    }

    private void poll() {
        machine.guard();
        check.reasonToReplace().ifPresent(machine::endGuard);
    }
}
