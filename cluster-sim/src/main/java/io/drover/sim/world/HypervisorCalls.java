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

    /** The extra time per additional guest that a slow host needs to pause or turn off one. */
    private static final long FURTHER = 10 * MILLI;

    private long nextCallHangs;
    private long pausing;
    private long turningOff;
    private long slowestPause;
    private long slowestTurnOff;
    private long timeout = Long.MAX_VALUE;
    private long lastEnd;
    private long serviceStartsAt;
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

    /** Sets how long callers wait beyond a call's usual time, in nanoseconds. The default is unlimited. */
    public void timeout(long nanos) {
        timeout = nanos;
    }

    boolean isLate(long decidedAt) {
        return host.kernel.now() - decidedAt > START_SLOWEST + LATE;
    }

    /** Returns whether a lease that had expired when the turn-off was requested may be valid again. */
    boolean isSlow(long decidedAt) {
        return host.kernel.now() - decidedAt > LATE;
    }

    /** Sets the time to pause or turn off one guest; more guests take longer. Zero means the usual time. */
    public void stopsGuestsIn(long pausing, long turningOff) {
        this.pausing = pausing;
        this.turningOff = turningOff;
        slowestPause = Math.max(slowestPause, pausing);
        slowestTurnOff = Math.max(slowestTurnOff, turningOff);
    }

    /** Lowers the times of {@link #stopsGuestsIn} to these, where they are longer. */
    public void stopsGuestsWithin(long pausing, long turningOff) {
        stopsGuestsIn(Math.min(this.pausing, pausing), Math.min(this.turningOff, turningOff));
    }

    /** Returns the longest time to pause one guest that was ever set; zero if the host was never slow. */
    public long slowestPause() {
        return slowestPause;
    }

    /** Returns the longest time to turn off one guest that was ever set; zero if the host was never slow. */
    public long slowestTurnOff() {
        return slowestTurnOff;
    }

    /** Returns whether pausing or turning off takes longer than usual. */
    public boolean isSlowToStop() {
        return pausing > 0 || turningOff > 0;
    }

    /** Returns the virtual time at which the last of the agent's calls so far takes effect. */
    public long lastEnd() {
        return lastEnd;
    }

    long pausingTime() {
        return pausing == 0 ? quickTime() : longestPausingTime();
    }

    /** Returns how long a pause that begins now can take, unless it hangs. */
    public long longestPausingTime() {
        return pausing == 0 ? SLOW : pausing + FURTHER * host.guests.size();
    }

    long turningOffTime() {
        return turningOff == 0
                ? host.dice.between(FORCED_FASTEST, FORCED_SLOWEST)
                : turningOff + FURTHER * host.guests.size();
    }

    /** Makes a call on the current guest. It has no effect on one started or received later. */
    void callOn(VmId vm, Program caller, long time, Done done, Supplier<Optional<HypervisorException>> effect) {
        Guest meant = host.guests.get(vm);
        call(caller, time, done, () -> host.guests.get(vm) == meant ? effect.get() : gone(vm));
    }

    Optional<HypervisorException> gone(VmId vm) {
        return SimHypervisor.failure(Kind.NO_SUCH_GUEST, "VM '" + vm + "' on " + host.self + " is not there any more");
    }

    /** Stops the management service for a time. Guests keep running, and can only be killed. */
    void stopServiceFor(long nanos) {
        serviceStartsAt = host.kernel.now() + nanos;
    }

    /** Returns how every call fails while the management service is stopped. */
    Optional<HypervisorException> serviceFailure() {
        return host.kernel.now() < serviceStartsAt
                ? SimHypervisor.failure(Kind.UNREACHABLE, "vmms is stopped on " + host.self)
                : Optional.empty();
    }

    /** Runs an action when the management service has started. */
    void whenServiceRuns(Runnable action) {
        after(Math.max(0, serviceStartsAt - host.kernel.now()), action);
    }

    /** Delays the next call's effect by this much; zero for no delay. */
    public void hangNextCall(long nanos) {
        nextCallHangs = nanos;
    }

    void call(Program caller, long time, Done done, Supplier<Optional<HypervisorException>> effect) {
        begin(caller, time, done, told -> told.accept(effect.get()));
    }

    /**
     * Performs a call after its delay and notifies the caller if it is alive. A hung call takes effect much later,
     * possibly after the caller has given up.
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
        boolean isGivenUp = hang > timeout;
        if (isGivenUp) {
            after(
                    time + timeout,
                    () -> told.accept(SimHypervisor.failure(
                            Kind.UNREACHABLE, "the hypervisor of " + host.self + " does not answer")));
        }
        lastEnd = Math.max(lastEnd, host.kernel.now() + time + hang);
        after(time + hang, () -> {
            if (host.machine.isUp() && host.machine.powerCycles() == cycle) {
                Done answer = isGivenUp ? outcome -> {} : told;
                Optional<HypervisorException> stopped = serviceFailure();
                if (stopped.isPresent()) {
                    answer.accept(stopped);
                } else {
                    effect.accept(answer);
                }
            }
        });
    }

    /** Schedules an action, deferring it while the host is suspended. */
    void after(long time, Runnable action) {
        host.kernel.after(time, () -> host.machine.whenAwake(action));
    }
}
