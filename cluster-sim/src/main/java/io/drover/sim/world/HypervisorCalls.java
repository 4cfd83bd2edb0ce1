package io.drover.sim.world;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.SimHypervisor.Done;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Decides how long a call to a simulated hypervisor takes, and whether it fails or hangs. Times are in nanoseconds. */
public final class HypervisorCalls {
    private static final long MILLI = 1_000_000L;
    private static final long START_FASTEST = 400 * MILLI;
    private static final long START_SLOWEST = 1_200 * MILLI;
    private static final long LATE = 300 * MILLI;
    private static final long QUICK = 3 * MILLI;
    private static final long SLOW = 30 * MILLI;
    private static final long FORCED_FASTEST = 30 * MILLI;
    private static final long FORCED_SLOWEST = 200 * MILLI;

    /** What each further guest adds to the time that a slow host takes to let go of one. */
    private static final long FURTHER = 10 * MILLI;

    private long nextCallHangs;
    private long pausing;
    private long turningOff;
    private long patience = Long.MAX_VALUE;
    private final SimHypervisor host;

    HypervisorCalls(SimHypervisor host) {
        this.host = host;
    }

    long quickTime() {
        return host.dice.between(QUICK, SLOW);
    }

    long startTime() {
        return host.dice.between(START_FASTEST, START_SLOWEST);
    }

    /** How long callers wait for a call beyond its usual time, nanoseconds; at first as long as it takes. */
    public void patience(long nanos) {
        patience = nanos;
    }

    boolean isLate(long decidedAt) {
        return host.kernel.now() - decidedAt > START_SLOWEST + LATE;
    }

    /** Whether a lease may live again that had ended when somebody turned a guest off. */
    boolean isSlow(long decidedAt) {
        return host.kernel.now() - decidedAt > LATE;
    }

    /** Letting go of a single guest takes so long from now on, and longer with each further one; zero: as usual. */
    public void letsGoIn(long pausing, long turningOff) {
        this.pausing = pausing;
        this.turningOff = turningOff;
    }

    /** Whether it takes longer than usual. */
    public boolean isSlowToLetGo() {
        return pausing > 0 || turningOff > 0;
    }

    long pausingTime() {
        return pausing == 0 ? quickTime() : pausing + FURTHER * host.guests.size();
    }

    long turningOffTime() {
        return turningOff == 0
                ? host.dice.between(FORCED_FASTEST, FORCED_SLOWEST)
                : turningOff + FURTHER * host.guests.size();
    }

    /** A call about a guest that is here: it does nothing to one that has been started or received since. */
    void callOn(VmId vm, Program caller, long time, Done done, Supplier<Optional<HypervisorException>> effect) {
        Guest meant = host.guests.get(vm);
        call(caller, time, done, () -> host.guests.get(vm) == meant ? effect.get() : gone(vm));
    }

    Optional<HypervisorException> gone(VmId vm) {
        return SimHypervisor.failure(Kind.NO_SUCH_GUEST, "VM '" + vm + "' on " + host.self + " is not there any more");
    }

    /** The next call takes effect so much later; zero: as usual. */
    public void hangNextCall(long nanos) {
        nextCallHangs = nanos;
    }

    void call(Program caller, long time, Done done, Supplier<Optional<HypervisorException>> effect) {
        begin(caller, time, done, told -> told.accept(effect.get()));
    }

    /**
     * Carries out a call after its time, and tells the caller if it lives. One that hangs takes effect much later, when its
     * caller may have given it up.
     */
    void begin(Program caller, long time, Done done, Consumer<Done> effect) {
        FaultRates faultRates = host.machine.faultRates();
        int life = caller.life();
        int cycle = host.machine.powerCycles();
        Done told = outcome -> {
            if (host.machine.isUp() && host.machine.powerCycles() == cycle) {
                caller.run(life, () -> done.accept(outcome));
            }
        };
        if (host.dice.chance(faultRates.callFailure())) {
            after(
                    time,
                    () -> told.accept(
                            SimHypervisor.failure(Kind.FAILED, "the hypervisor of " + host.self + " failed")));
            return;
        }
        long hang = nextCallHangs
                + (host.dice.chance(faultRates.callHang()) ? host.dice.between(0, faultRates.hangNanos()) : 0);
        nextCallHangs = 0;
        boolean isGivenUp = hang > patience;
        if (isGivenUp) {
            after(
                    time + patience,
                    () -> told.accept(SimHypervisor.failure(
                            Kind.UNREACHABLE, "the hypervisor of " + host.self + " does not answer")));
        }
        after(time + hang, () -> {
            if (host.machine.isUp() && host.machine.powerCycles() == cycle) {
                effect.accept(isGivenUp ? outcome -> {} : told);
            }
        });
    }

    /** It does nothing while its host is suspended. */
    void after(long time, Runnable action) {
        host.kernel.after(time, () -> host.machine.whenAwake(action));
    }
}
