package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.model.node.HealthLevel;
import io.drover.node.port.AgentHost;
import io.drover.node.watchdog.WatchdogPage;
import io.drover.sim.kernel.Clock;
import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.kernel.Program;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Optional;
import java.util.function.Function;

/** A host: power, clock, disk, hypervisor, fencing device and Drover's processes. */
public final class Machine {
    private static final long TRIALS_NANOS = 90_000_000_000L;

    private static final long BOOT_FASTEST = 20_000_000_000L;
    private static final long BOOT_SLOWEST = 40_000_000_000L;
    /** As with the QEMU adapter, the caller times out but the hypervisor carries on. */
    private static final long CALL_TIMEOUT_NANOS = 5_000_000_000L;
    /** How far a thread may lag behind the others while a resumed process works off its backlog. */
    private static final long THREAD_LAG = 1_000_000_000L;

    /** A host's memory and the size of its local folder, in bytes, and its logical processors. */
    public record Size(long memory, int cpus, long localBytes) {}

    /** The steps before which an agent can be frozen. */
    public enum Step {
        /** A hypervisor call, after the final check that it is allowed. */
        CALL,
        /** That final check. */
        CHECK,
        /** A coordinator's write of a decision. */
        WRITE
    }

    /** Notified when a host boots or loses power. */
    public interface Listener {
        /** The operating system is up and the agent should be started. */
        void booted();

        /** The power is gone, and with it every process. */
        void lost();
    }

    private final Kernel kernel;
    private final World world;
    private final NodeId id;
    private final int number;
    private final Size size;
    private final Dice dice;
    private final Clock clock;
    private final Program agent;
    private final SimHypervisor hypervisor;
    private final Baseboard baseboard;
    private final SimDisk disk;
    private final WatchdogPage page = new WatchdogPage();

    private final SimWatchdog watchdog;
    private final Sleep sleep;
    private boolean isPowered = true;
    private boolean isUp = true;
    /** Whether the operating system has ended, and no boot has begun. The power may be on. */
    private boolean isHalted;

    private boolean isRebooting;
    private boolean isShuttingDown;
    private boolean hasImpostor;
    private boolean hasFirewall;
    private long firewallChangedAt = Long.MIN_VALUE;
    private long unguardedUntil;

    private boolean hasStorage = true;
    private HealthLevel health = HealthLevel.HEALTHY;
    private int powerCycles;
    private Optional<Instant> bootedAt = Optional.empty();
    private final EnumMap<Step, Long> freezesBefore = new EnumMap<>(Step.class);
    private long randomFaultUntil = Long.MIN_VALUE;
    private FaultRates faultRates = FaultRates.FAIR;
    private Listener listener = new Listener() {
        @Override
        public void booted() {}

        @Override
        public void lost() {}
    };

    Machine(Kernel kernel, World world, NodeId id, int number, Size size, Dice dice, Clock clock) {
        this.kernel = kernel;
        this.world = world;
        this.id = id;
        this.number = number;
        this.size = size;
        this.dice = dice;
        this.clock = clock;
        this.agent = new Program(kernel, clock);
        this.hypervisor = new SimHypervisor(kernel, dice.of("hypervisor"), this, world);
        this.hypervisor.calls().timeout(CALL_TIMEOUT_NANOS);
        this.baseboard = new Baseboard(kernel, dice.of("baseboard"), this);
        this.disk = new SimDisk(kernel, dice.of("disk"), this);
        this.sleep = new Sleep(kernel, this);
        this.watchdog = new SimWatchdog(world, this, new Program(kernel, clock));
    }

    public NodeId id() {
        return id;
    }

    /** Returns the host's number in the network. */
    public int number() {
        return number;
    }

    /** Returns the memory available to guests, in bytes. */
    public long memory() {
        return size.memory();
    }

    long localBytes() {
        return size.localBytes();
    }

    /** Logical processors. */
    public int cpus() {
        return size.cpus();
    }

    public Clock clock() {
        return clock;
    }

    /** Returns the host's own source of randomness. */
    public Dice dice() {
        return dice;
    }

    /** The agent's process. */
    public Program agent() {
        return agent;
    }

    public SimHypervisor hypervisor() {
        return hypervisor;
    }

    /** Returns the fencing device. */
    public Baseboard baseboard() {
        return baseboard;
    }

    /** Returns the local disk. */
    public SimDisk disk() {
        return disk;
    }

    /** Returns the memory shared by the agent and the watchdog process. */
    public WatchdogPage page() {
        return page;
    }

    /** Returns whether the latest deadlines forbid running any guest. */
    public boolean isLeaseOver() {
        return page.read()
                .filter(deadlines -> clock.read() - deadlines.killAt() < 0)
                .isEmpty();
    }

    /** Starts the watchdog process, as the agent does when there is none. */
    public void watchdog() {
        watchdog.start();
    }

    /** Has the watchdog processes that start from now on stand in for an absent agent. */
    public void watchdogStandsInBy(Function<Program, AgentHost> host) {
        watchdog.standsInBy(host);
    }

    /** Returns whether the watchdog process would renew the lease if the agent were absent now. */
    public boolean mayWatchdogStandIn() {
        return watchdog.canStandIn() && !page.standIn().allowedFor(clock.read()).isZero();
    }

    /** Kills or hangs the watchdog process. */
    public void loseGuard(boolean hangs) {
        world.journal().note("the guard of " + id + (hangs ? " hangs" : " dies"));
        if (hangs) {
            watchdog.hang();
        } else {
            watchdog.end();
        }
        new WatchdogLoss(this).watch();
    }

    /** Returns whether the host is up but no watchdog process is watching the deadlines. */
    public boolean isWatchdogLost() {
        return isUp && !watchdog.isWell();
    }

    /** Lets a hung watchdog process continue. */
    public void thawGuard() {
        watchdog.thaw();
    }

    /** Returns whether guests ran while a lost guard should have paused them, and no watchdog process has had time for that since. */
    public boolean isUnguarded() {
        return kernel.now() < unguardedUntil;
    }

    void unguardedFor(long nanos) {
        unguardedUntil = kernel.now() + nanos;
    }

    /** Returns whether a firewall or another machine answers at this host's addresses whenever the host does not. */
    public boolean hasImpostor() {
        return hasImpostor;
    }

    public void impostor(boolean answers) {
        hasImpostor = answers;
    }

    /** Returns whether a firewall keeps probes from this host. */
    public boolean hasFirewall() {
        return hasFirewall;
    }

    public void firewall(boolean blocks) {
        hasFirewall = blocks;
        firewallChangedAt = kernel.now();
    }

    /** Returns whether the other nodes' trials may not have met the last change of the firewall yet. */
    public boolean isFirewallNew() {
        return firewallChangedAt > kernel.now() - TRIALS_NANOS;
    }

    /** Kills the watchdog process so that it can be replaced. */
    public void endWatchdog(String why) {
        world.journal().note("the guard of " + id + " is replaced: " + why);
        watchdog.end();
    }

    /** Accounts for skipped time in which the watchdog process would have checked the deadlines. */
    public void leapt() {
        if (watchdog.isWell()) {
            watchdog.catchUp();
        }
    }

    /** Sets the listener for boots and power loss. */
    public void listen(Listener listener) {
        this.listener = listener;
    }

    public boolean isPowered() {
        return isPowered;
    }

    /** Returns whether the host neither runs nor boots: it is off, has crashed, or is in the middle of a reboot. */
    public boolean isHalted() {
        return isHalted;
    }

    /** Returns whether the host is between a clean shutdown and the end of the boot that follows it. */
    public boolean isRebooting() {
        return isRebooting;
    }

    /** Notes that a clean shutdown has begun. It lasts until the host halts. */
    public void beginShutdown() {
        isShuttingDown = true;
    }

    public boolean isShuttingDown() {
        return isShuttingDown;
    }

    /** Returns whether the operating system is running. */
    public boolean isUp() {
        return isUp;
    }

    /** Returns whether the operating system is running and not suspended. */
    public boolean isAwake() {
        return isUp && !sleep.isAsleep();
    }

    /** Suspends the host and everything on it. */
    public void suspend() {
        if (isAwake()) {
            world.journal().note(id + " is suspended");
            agent.suspend();
            watchdog.suspend();
            sleep.begin();
        }
    }

    /** Wakes the host if it is suspended. */
    public void wake() {
        if (!sleep.isAsleep()) {
            return;
        }
        world.journal().note(id + " wakes up");
        clock.sleptFor(sleep.end());
        watchdog.wake();
        agent.wake();
    }

    Sleep sleep() {
        return sleep;
    }

    /** Runs an action now, or as soon as the host wakes up. */
    public void whenAwake(Runnable action) {
        sleep.whenAwake(action);
    }

    /** Returns the number of halts and power losses, which tells one boot from another. */
    public int powerCycles() {
        return powerCycles;
    }

    /** Returns when the host has last booted, by its own clock; empty if that was before the history. */
    public Optional<Instant> bootedAt() {
        return bootedAt;
    }

    /** Freezes the agent for this many nanoseconds just before it next takes the step. */
    public void freezeBefore(Step step, long nanos) {
        freezesBefore.put(step, nanos);
    }

    /** Makes the watchdog process hang for this many nanoseconds between its next check of the lease and the turn-off. */
    public void hangWatchdogBeforeTurnOff(long nanos) {
        watchdog.hangBeforeTurnOff(nanos);
    }

    /** Cancels all pending freezes. */
    public void freezeBeforeNothing() {
        freezesBefore.clear();
        watchdog.hangBeforeTurnOff(0);
    }

    private long takeFreeze(Step step) {
        Long nanos = freezesBefore.remove(step);
        return nanos == null ? 0 : nanos;
    }

    /**
     * Performs a coordinator's write, now or when the process resumes. After a freeze, the writing thread may run after
     * another thread has opened a new session.
     */
    public void write(Runnable write) {
        long frozenFor = takeFreeze(Step.WRITE);
        if (frozenFor == 0) {
            write.run();
            return;
        }
        frozen(frozenFor, "a write", () -> agent.after(dice.between(0, THREAD_LAG), write));
    }

    /** Runs the agent's check that a call is allowed, now or when the agent resumes. */
    public void check(Runnable check) {
        frozen(takeFreeze(Step.CHECK), "a check", check);
    }

    /** Runs the agent's call, now or when the agent resumes. */
    public void call(Runnable call) {
        frozen(takeFreeze(Step.CALL), "a call", call);
    }

    private void frozen(long frozenFor, String what, Runnable call) {
        if (frozenFor > 0) {
            world.journal().note("the agent of " + id + " is frozen just before " + what);
            agent.freeze();
            int life = agent.life();
            kernel.after(frozenFor, () -> {
                if (agent.life() == life) {
                    agent.thaw();
                }
            });
        }
        agent.run(call);
    }

    /** Returns whether shared storage is reachable. */
    public boolean reachesStorage() {
        return hasStorage;
    }

    /** Disconnects or reconnects shared storage. */
    public void storage(boolean isReached) {
        hasStorage = isReached;
        hypervisor().shares().changed();
    }

    /** Returns whether its lease is far from its end, and no guest is held for it. */
    public boolean mayRunGuests() {
        return !page().isHeld()
                && page().read()
                        .filter(deadlines -> clock().read() - deadlines.holdAt() < 0)
                        .isPresent();
    }

    /** Returns what a probe finds of its hardware. */
    public HealthLevel health() {
        return health;
    }

    /** Returns whether a probe of it is critical or worse. */
    public boolean isFailing() {
        return health.compareTo(HealthLevel.CRITICAL) >= 0 || !hasStorage || !disk.isWell();
    }

    public void health(HealthLevel level) {
        health = level;
    }

    /** Returns the hypervisor's fault rates. */
    FaultRates faultRates() {
        return faultRates;
    }

    /** Notes that chance has made one of this host's calls or reads fail, or has delayed it by so many nanoseconds. */
    void noteRandomFault(long nanos) {
        randomFaultUntil = Math.max(randomFaultUntil, kernel.now() + nanos);
    }

    /** Returns whether a random fault has hit one of its calls, reads or connections since this virtual time. */
    public boolean hadRandomFaultSince(long time) {
        return Math.max(randomFaultUntil, world.network().delayedUntil(number)) >= time;
    }

    /** Sets the hypervisor's fault rates. */
    public void faultRates(FaultRates faultRates) {
        this.faultRates = faultRates;
    }

    /** Makes the hypervisor as fast as usual. */
    public void stopsGuestsAsUsual() {
        hypervisor.calls().stopsGuestsIn(0, 0);
        hypervisor.calls().serves(0, 0);
    }

    /** Cuts the power, killing all guests and processes at once. */
    public void powerOff(String why) {
        if (!isPowered) {
            return;
        }
        world.journal().note(id + " has no power: " + why);
        isPowered = false;
        halt();
    }

    /** Crashes the operating system. The power stays on, and the host does not boot by itself. */
    public void blueScreen() {
        if (isAwake()) {
            world.journal().note(id + " has a blue screen");
            halt();
        }
    }

    /** Ends the operating system for a warm reboot. The power stays on, and {@link #boot} continues. */
    public void beginReboot(String why) {
        world.journal().note(id + " reboots: " + why);
        halt();
        isRebooting = true;
    }

    private void halt() {
        world.windows().hostChanged(id, isShuttingDown);
        isShuttingDown = false;
        isHalted = true;
        isRebooting = false;
        unguardedUntil = 0;
        isUp = false;
        powerCycles++;
        agent.kill();
        watchdog.end();
        sleep.lost();
        disk.powerLost();
        hypervisor.powerLost();
        listener.lost();
    }

    /** Boots the host if it has no power. */
    public void powerOn() {
        if (!isPowered) {
            boot();
        }
    }

    /** Powers a halted host on, or resets it. The operating system comes up a while later. */
    public void boot() {
        if (!isHalted) {
            return;
        }
        world.journal().note(id + (isPowered ? " boots" : " has power"));
        isPowered = true;
        isHalted = false;
        int cycle = powerCycles;
        kernel.after(dice.between(BOOT_FASTEST, BOOT_SLOWEST), () -> {
            if (isPowered && powerCycles == cycle && !isUp) {
                isUp = true;
                isRebooting = false;
                bootedAt = Optional.of(clock.instant());
                page.begin(1 + powerCycles);
                world.journal().note(id + " has booted");
                world.patches().activate(id);
                world.windows().hostChanged(id, false);
                world.storage().fileServer().welcome(id);
                world.outsider().bystanders().booted(id);
                hypervisor.automaticActions().booted();
                listener.booted();
            }
        });
    }
}
