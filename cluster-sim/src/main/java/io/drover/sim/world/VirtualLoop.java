package io.drover.sim.world;

import io.drover.node.port.Loop;
import io.drover.sim.kernel.Clock;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.kernel.Program;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

/** The event loop of one life of a simulated process. A task that is due runs right after the current one. */
public final class VirtualLoop implements Loop {
    private final Program program;
    private final Clock clock;
    private final int life;
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private boolean isRunning;

    /** Creates a loop for the process's current life. */
    public VirtualLoop(Program program) {
        this.program = program;
        this.clock = program.clock();
        this.life = program.life();
    }

    @Override
    public Instant instant() {
        return clock.instant();
    }

    @Override
    public Instant wallTime() {
        return clock.wallTime();
    }

    @Override
    public long nanos() {
        return clock.read();
    }

    @Override
    public long sleptNanos() {
        return clock.slept();
    }

    @Override
    public void execute(Runnable task) {
        if (program.isResponsive() && program.life() == life) {
            run(task);
        } else {
            program.run(life, () -> run(task));
        }
    }

    private void run(Runnable task) {
        tasks.add(task);
        if (isRunning) {
            return;
        }
        isRunning = true;
        try {
            while (!tasks.isEmpty() && program.life() == life) {
                tasks.removeFirst().run();
            }
        } finally {
            isRunning = false;
        }
    }

    @Override
    public void after(Duration delay, Runnable task) {
        program.after(delay.toNanos(), () -> run(task));
    }

    @Override
    public void pollAfter(Duration delay, Runnable poll) {
        program.softly(delay.toNanos(), () -> run(poll));
    }

    @Override
    public Repeated every(Duration pause, Runnable task) {
        Kernel.Periodic periodic = program.every(pause.toNanos(), pause.toNanos(), () -> run(task));
        return periodic::cancel;
    }
}
