package io.drover.sim.world;

import io.drover.node.lease.StandIn;
import io.drover.node.port.AgentHost;
import io.drover.node.watchdog.HardwareWatchdog;
import io.drover.node.watchdog.Watchdog;
import io.drover.sim.kernel.Program;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** A host's watchdog process: the production code. */
final class SimWatchdog {
    /** Less frequent than on a real host, where the cost of a poll is negligible. */
    private static final Duration POLL_EVERY = Duration.ofMillis(100);

    private static final long RENEWED = 500_000;

    /** The version of all simulated programs. */
    private static final String VERSION = "sim";

    private final World world;
    private final Machine machine;
    private final Program program;
    private long hangsBeforeTurnOff;
    private Runnable poll = () -> {};
    private Optional<Function<Program, AgentHost>> agentHost = Optional.empty();
    private Optional<StandIn> standIn = Optional.empty();

    SimWatchdog(World world, Machine machine, Program program) {
        this.world = world;
        this.machine = machine;
        this.program = program;
    }

    /** Starts the watchdog process unless it is running. It outlives the agents that start it. */
    void start() {
        if (program.isRunning()) {
            return;
        }
        program.start();
        JournalLog log = new JournalLog(world.journal(), "guard of " + machine.id(), reason -> {});
        VirtualLoop loop = new VirtualLoop(program);
        SimRestraint restraint = new SimRestraint(machine, this::send);
        Watchdog watchdog =
                new Watchdog(loop, machine.page(), restraint, HardwareWatchdog.NONE, Duration.ZERO, VERSION, log);
        standIn = agentHost.map(host -> new StandIn(machine.id(), loop, machine.page(), host.apply(program), log));
        loop.every(POLL_EVERY, () -> {
            watchdog.poll();
            standIn.ifPresent(StandIn::poll);
            restraint.restoreList();
        });
        poll = watchdog::poll;
    }

    private void send(Runnable turnOff) {
        if (hangsBeforeTurnOff > 0) {
            machine.loseGuard(true);
            int life = program.life();
            world.kernel().after(hangsBeforeTurnOff, () -> {
                if (program.life() == life) {
                    thaw();
                }
            });
            hangsBeforeTurnOff = 0;
        }
        program.run(turnOff);
    }

    /** Makes the watchdog process hang for this many nanoseconds between its next check of the lease and the turn-off. */
    void hangBeforeTurnOff(long nanos) {
        hangsBeforeTurnOff = nanos;
    }

    void standsInBy(Function<Program, AgentHost> host) {
        agentHost = Optional.of(host);
    }

    boolean canStandIn() {
        return isWell() && standIn.isPresent();
    }

    void end() {
        program.kill();
    }

    /** Returns whether the watchdog process is watching the deadlines, assuming its host is awake. */
    boolean isWell() {
        return program.isResponsive();
    }

    /** Writes the watchdog process's heartbeat after skipped time, and reads the deadlines once the agent has renewed them. */
    void catchUp() {
        machine.page().setBeat(program.clock().read(), VERSION);
        program.after(RENEWED, poll);
    }

    void hang() {
        program.freeze();
    }

    void thaw() {
        program.thaw();
    }

    void suspend() {
        program.suspend();
    }

    void wake() {
        program.wake();
    }
}
