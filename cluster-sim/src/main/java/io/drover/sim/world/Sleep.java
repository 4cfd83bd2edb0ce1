package io.drover.sim.world;

import io.drover.sim.kernel.Kernel;
import java.util.ArrayList;
import java.util.List;

/**
 * Host suspension: processes, guests and hypervisor stop and resume together. The storage releases a silent host's
 * locks, so other hosts may be running its guests when it wakes up.
 */
final class Sleep {
    /** Guests that resume on their own, due to an earlier call or move, do so within this time. */
    private static final long WAKING = 200_000_000L;

    private final Kernel kernel;
    private final Machine machine;
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean isAsleep;
    private long since;
    private long wakingUntil;

    Sleep(Kernel kernel, Machine machine) {
        this.kernel = kernel;
        this.machine = machine;
    }

    boolean isAsleep() {
        return isAsleep;
    }

    /** Returns whether the host just woke up with an expired lease and has had no time to self-fence. */
    boolean isWakingLate() {
        return kernel.now() < wakingUntil;
    }

    void begin() {
        isAsleep = true;
        since = kernel.now();
        wakingUntil = 0;
        machine.hypervisor().standStill();
    }

    /** Wakes the host and returns how long it slept. */
    long end() {
        boolean isLate = machine.isLeaseOver();
        isAsleep = false;
        wakingUntil = isLate ? kernel.now() + WAKING : 0;
        machine.hypervisor().goOn();
        List<Runnable> due = List.copyOf(waiting);
        waiting.clear();
        due.forEach(Runnable::run);
        return kernel.now() - since;
    }

    /** Drops all deferred work on power loss. */
    void lost() {
        isAsleep = false;
        wakingUntil = 0;
        waiting.clear();
    }

    /** Runs an action now, or as soon as the host wakes up. */
    void whenAwake(Runnable action) {
        if (isAsleep) {
            waiting.add(action);
        } else {
            action.run();
        }
    }
}
