package io.drover.sim.world;

import io.drover.engine.guard.Deadlines;
import io.drover.model.NodeId;
import io.drover.node.guard.GuardPage;
import io.drover.sim.kernel.Clock;
import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.kernel.Program;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Optional;

/** A host: power, clock, disk, hypervisor, fencing device, and the processes of Drover on it. */
public final class Machine {
    private static final long BOOT_FASTEST = 20_000_000_000L;
    private static final long BOOT_SLOWEST = 40_000_000_000L;
    /** As the QEMU adapter: a caller gives up, the hypervisor does not. */
    private static final long PATIENCE = 5_000_000_000L;
    /** How long a thread may lag behind the others of its process once that goes on: there is much to catch up with. */
    private static final long THREAD_LAG = 1_000_000_000L;

    private static final GuardPage.Taken USUAL = new GuardPage.Taken(Duration.ofMillis(200), 1);

    /** What a host is. */
    public record Size(long memory, int cpus) {}

    /** What an agent may be found frozen before. */
    public enum Step {
        /** A call of the hypervisor, after the last look whether it may be made. */
        CALL,
        /** That last look. */
        CHECK,
        /** A coordinator's write of what it has decided. */
        WRITE
    }

    /** Told of a host's boots and ends. */
    public interface Listener {
        /** The operating system runs; the agent is to be started. */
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
    private final GuardPage page = new GuardPage();
    private Optional<Deadlines> wipedDeadlines = Optional.empty();
    private final SimGuard guard;
    private final Sleep sleep;
    private boolean isPowered = true;
    private boolean isUp = true;
    private boolean hasStorage = true;
    private int powerCycles;
    private final EnumMap<Step, Long> freezesBefore = new EnumMap<>(Step.class);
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
        this.agent = new Program(kernel, clock, "agent of " + id);
        this.hypervisor = new SimHypervisor(kernel, dice.of("hypervisor"), this, world);
        this.hypervisor.calls().patience(PATIENCE);
        this.baseboard = new Baseboard(kernel, dice.of("baseboard"), this);
        this.disk = new SimDisk(kernel, dice.of("disk"), this);
        this.sleep = new Sleep(kernel, this);
        this.guard = new SimGuard(this, new Program(kernel, clock, "guard of " + id), world.journal());
    }

    /** Its name. */
    public NodeId id() {
        return id;
    }

    /** Its number in the network. */
    public int number() {
        return number;
    }

    /** Bytes that guests can have. */
    public long memory() {
        return size.memory();
    }

    /** Logical processors. */
    public int cpus() {
        return size.cpus();
    }

    /** Its clock. */
    public Clock clock() {
        return clock;
    }

    /** Chance of its own. */
    public Dice dice() {
        return dice;
    }

    /** The agent's process. */
    public Program agent() {
        return agent;
    }

    /** Its hypervisor. */
    public SimHypervisor hypervisor() {
        return hypervisor;
    }

    /** Its fencing device. */
    public Baseboard baseboard() {
        return baseboard;
    }

    /** Its own disk. */
    public SimDisk disk() {
        return disk;
    }

    /** The memory that its agent and its guard share. */
    public GuardPage page() {
        return page;
    }

    /** The last deadlines that an agent has written since the host was started, whatever became of them. */
    public Optional<Deadlines> latestDeadlines() {
        return page.read().or(() -> wipedDeadlines);
    }

    /** Whether nothing may execute on it any more, by these deadlines. */
    boolean isLeaseOver() {
        return latestDeadlines()
                .filter(deadlines -> clock.read() - deadlines.killAt() < 0)
                .isEmpty();
    }

    /** What agents find in it is gone. */
    void wipePage() {
        wipedDeadlines = latestDeadlines();
        page.begin(1 + powerCycles);
    }

    /** Starts its guard, as its agent does when there is none. */
    public void guard() {
        guard.start();
    }

    /** Its guard dies, or hangs. */
    public void loseGuard(boolean hangs) {
        world.journal().note("the guard of " + id + (hangs ? " hangs" : " dies"));
        if (hangs) {
            guard.hang();
        } else {
            guard.end();
        }
        new GuardLoss(this).watch();
    }

    /** Whether nobody looks at the deadlines although its operating system runs. */
    public boolean isGuardLost() {
        return isUp && !guard.isWell();
    }

    /** Ends its guard; another one is to be started. */
    public void endGuard(String why) {
        world.journal().note("the guard of " + id + " is replaced: " + why);
        guard.end();
    }

    /** Time has been passed over in which its guard would have looked at the deadlines. */
    public void leapt() {
        if (guard.isWell()) {
            guard.beat();
        }
    }

    /** Told of its boots and ends. */
    public void listen(Listener listener) {
        this.listener = listener;
    }

    /** Whether it has power. */
    public boolean isPowered() {
        return isPowered;
    }

    /** Whether its operating system runs. */
    public boolean isUp() {
        return isUp;
    }

    /** Whether its operating system runs, and is not suspended. */
    public boolean isAwake() {
        return isUp && !sleep.isAsleep();
    }

    /** It is suspended, with everything on it. */
    public void suspend() {
        if (isAwake()) {
            world.journal().note(id + " is suspended");
            agent.suspend();
            guard.suspend();
            sleep.begin();
        }
    }

    /**
     * It wakes up, if it is suspended.
     *
     * @param stoodStill whether its monotonic clock has stood still meanwhile
     */
    public void wake(boolean stoodStill) {
        if (!sleep.isAsleep()) {
            return;
        }
        world.journal().note(id + " wakes up");
        long slept = sleep.end();
        if (stoodStill) {
            clock.stoodStill(slept);
        }
        guard.wake();
        agent.wake();
    }

    /** How it sleeps and wakes up. */
    Sleep sleep() {
        return sleep;
    }

    /** Does something on it now, or as soon as it wakes up. */
    public void whenAwake(Runnable action) {
        sleep.whenAwake(action);
    }

    /** How often its power has gone; tells lives of the host apart. */
    public int powerCycles() {
        return powerCycles;
    }

    /** The next time that the agent does this it is found frozen for so many nanoseconds just before it. */
    public void freezeBefore(Step step, long nanos) {
        freezesBefore.put(step, nanos);
    }

    /** Whatever it does next, it is not frozen before. */
    public void freezeBeforeNothing() {
        freezesBefore.clear();
    }

    private long takeFreeze(Step step) {
        Long nanos = freezesBefore.remove(step);
        return nanos == null ? 0 : nanos;
    }

    /**
     * The coordinator on this host writes what it has decided: now, or once the process goes on. Then the thread that
     * writes may come after the one that has opened a new session in the meantime.
     */
    public void write(Runnable write) {
        long frozenFor = takeFreeze(Step.WRITE);
        if (frozenFor == 0) {
            write.run();
            return;
        }
        frozen(frozenFor, "a write", () -> agent.after(dice.between(0, THREAD_LAG), write));
    }

    /** The agent is about to look whether it may make a call: now, or once it goes on. */
    public void check(Runnable check) {
        frozen(takeFreeze(Step.CHECK), "a check", check);
    }

    /** The agent makes a call: now, or once it goes on. */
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

    /** Whether it reaches the shared storage. */
    public boolean reachesStorage() {
        return hasStorage;
    }

    /** Takes the shared storage away, or gives it back. */
    public void storage(boolean isReached) {
        hasStorage = isReached;
    }

    /** How its hypervisor behaves. */
    FaultRates faultRates() {
        return faultRates;
    }

    /** How its hypervisor behaves from now on. */
    public void faultRates(FaultRates faultRates) {
        this.faultRates = faultRates;
    }

    /** It takes no longer to let go of guests than other hosts, and has measured that. */
    public void letsGoAsUsual() {
        hypervisor.calls().letsGoIn(0, 0);
        page.setHolding(USUAL);
        page.setKilling(USUAL);
    }

    /** The power goes: guests and processes end at once. */
    public void powerOff(String why) {
        if (!isPowered) {
            return;
        }
        world.journal().note(id + " has no power: " + why);
        isPowered = false;
        isUp = false;
        powerCycles++;
        agent.kill();
        guard.end();
        sleep.lost();
        hypervisor.powerLost();
        // What a host has measured is forgotten when it boots: until then it keeps to what the settings say.
        hypervisor.calls().letsGoIn(0, 0);
        listener.lost();
    }

    /** The power comes; the operating system runs a while later. */
    public void powerOn() {
        if (isPowered) {
            return;
        }
        world.journal().note(id + " has power");
        isPowered = true;
        int cycle = powerCycles;
        kernel.after(dice.between(BOOT_FASTEST, BOOT_SLOWEST), () -> {
            if (isPowered && powerCycles == cycle && !isUp) {
                isUp = true;
                page.begin(1 + powerCycles);
                wipedDeadlines = Optional.empty();
                world.journal().note(id + " has booted");
                listener.booted();
            }
        });
    }
}
