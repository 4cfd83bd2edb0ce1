package io.drover.sim.kernel;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * A process on a simulated host: running, frozen or dead. Work for a frozen process is queued. Work for a dead process,
 * or for an earlier life of it, is dropped. Timers use the host's clock and stop while the host is suspended.
 */
public final class Program {
    private final Kernel kernel;
    private final Clock clock;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private final List<Kernel.Periodic> periodics = new ArrayList<>();
    private final List<Runnable> lateTimers = new ArrayList<>();
    private boolean running;
    private boolean frozen;
    private boolean suspended;
    private long suspendedAt;
    private long suspendedFor;
    private int life;

    /** Creates a process that is not running yet. */
    public Program(Kernel kernel, Clock clock) {
        this.kernel = kernel;
        this.clock = clock;
    }

    /** Returns whether the process is alive, even if frozen. */
    public boolean isRunning() {
        return running;
    }

    /** Returns whether the process is frozen or suspended. */
    public boolean isFrozen() {
        return frozen || suspended;
    }

    /** Returns whether the process can do work now. */
    public boolean isResponsive() {
        return running && !isFrozen();
    }

    /** Returns a counter that grows with each start. */
    public int life() {
        return life;
    }

    /** Returns the host's clock. */
    public Clock clock() {
        return clock;
    }

    /** Starts a new life, killing the current one. */
    public void start() {
        kill();
        running = true;
        life++;
    }

    /** Kills the process immediately. */
    public void kill() {
        running = false;
        frozen = false;
        suspended = false;
        waiting.clear();
        lateTimers.clear();
        periodics.forEach(Kernel.Periodic::cancel);
        periodics.clear();
    }

    public void freeze() {
        frozen = running;
    }

    /** Resumes the process, starting with the work queued while it was frozen. */
    public void thaw() {
        if (!frozen) {
            return;
        }
        frozen = false;
        catchUp();
    }

    private void catchUp() {
        while (!waiting.isEmpty() && isResponsive()) {
            waiting.removeFirst().run();
        }
    }

    /** Pauses the process and its timers when the host is suspended. */
    public void suspend() {
        if (running && !suspended) {
            suspended = true;
            suspendedAt = kernel.now();
        }
    }

    /** Resumes the process when the host wakes up, unless it was already frozen. */
    public void wake() {
        if (!suspended) {
            return;
        }
        suspended = false;
        suspendedFor += kernel.now() - suspendedAt;
        List<Runnable> late = List.copyOf(lateTimers);
        lateTimers.clear();
        late.forEach(Runnable::run);
        catchUp();
    }

    /** Runs an action now, or when the process resumes. */
    public void run(Runnable action) {
        run(life, action);
    }

    /** Runs an action only in the given life. */
    public void run(int ofLife, Runnable action) {
        if (!running || ofLife != life) {
            return;
        }
        if (isFrozen()) {
            waiting.add(action);
        } else {
            action.run();
        }
    }

    /** Schedules an action in the current life, using the host's clock. */
    public void after(long nanos, Runnable action) {
        after(life, clock.real(nanos), action);
    }

    private void after(int ofLife, long real, Runnable action) {
        long before = suspendedFor;
        kernel.after(real, () -> elapsed(ofLife, before, action));
    }

    /** Fires a timer, or extends it by the time it spent suspended. */
    private void elapsed(int ofLife, long before, Runnable action) {
        long stood = suspendedFor - before;
        if (ofLife != life) {
            return;
        }
        if (suspended) {
            long left = stood + kernel.now() - suspendedAt;
            lateTimers.add(() -> after(ofLife, left, action));
        } else if (stood > 0) {
            after(ofLife, stood, action);
        } else {
            run(ofLife, action);
        }
    }

    /** Like {@code after}, but the action may run late if nothing else happens first. */
    public void softly(long nanos, Runnable action) {
        int mine = life;
        long before = suspendedFor;
        kernel.soft(clock.real(Math.max(0, nanos)), () -> elapsed(mine, before, action));
    }

    /**
     * Runs an action periodically in the current life. Runs missed while frozen are made up by a single run. Runs
     * missed while the host is suspended are dropped.
     */
    public Kernel.Periodic every(long first, long period, Runnable action) {
        int mine = life;
        boolean[] held = new boolean[1];
        Kernel.Periodic periodic = kernel.every(clock.real(first), clock.real(period), () -> {
            if (suspended) {
                return;
            }
            if (!frozen) {
                run(mine, action);
            } else if (!held[0]) {
                held[0] = true;
                run(mine, () -> {
                    held[0] = false;
                    action.run();
                });
            }
        });
        periodics.add(periodic);
        return periodic;
    }
}
