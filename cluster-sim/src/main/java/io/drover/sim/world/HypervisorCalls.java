package io.drover.sim.world;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.SimHypervisor.Done;
import java.util.Arrays;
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

    /** Leases assume that a process ends within the part of {@code lease.killTime} that reading its guest leaves. */
    private static final long PROCESS_ENDS_WITHIN = 400 * MILLI;

    /** The extra time per additional guest that a slow host needs to pause or turn off one. */
    private static final long FURTHER = 10 * MILLI;

    private long nextCallHangs;
    private long pausing;
    private long turningOff;

    /** When each of the host's workers has served its queue; empty if the host serves any number of calls at once. */
    private long[] busyUntil = {};

    private long eachCall;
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

    /** Returns whether a call that usually takes this long has hung, so that its reason may have ended. */
    boolean hasHung(long decidedAt, long usualTime) {
        return host.kernel.now() - decidedAt > usualTime + LATE;
    }

    /** Has the host serve only so many calls at once, each in this time. With 0 calls, there is no queue. */
    public void serves(int callsAtOnce, long timeOfEach) {
        busyUntil = new long[callsAtOnce];
        eachCall = timeOfEach;
    }

    /** Queues a call, and returns after how long it has been served. */
    long queue() {
        if (busyUntil.length == 0) {
            return 0;
        }
        Arrays.sort(busyUntil);
        long now = host.kernel.now();
        busyUntil[0] = Math.max(now, busyUntil[0]) + eachCall;
        return busyUntil[0] - now;
    }

    /** Sets the time to pause or turn off one guest; more guests take longer. Zero means the usual time. */
    public void stopsGuestsIn(long pausing, long turningOff) {
        this.pausing = pausing;
        this.turningOff = turningOff;
    }

    /** Returns the virtual time at which the last of the calls so far takes effect. */
    public long lastEnd() {
        return lastEnd;
    }

    /** Returns how long a guest goes on running after the host has accepted the request to pause it. */
    long pausingTime() {
        return pausing == 0 ? 0 : pausing + FURTHER * host.guests.size();
    }

    void takesEffectIn(long time) {
        lastEnd = Math.max(lastEnd, host.kernel.now() + time);
    }

    /** Returns how long a pause that begins now can take, unless it hangs. */
    public long longestPausingTime() {
        return SLOW + pausingTime() + eachCall * host.guests.size();
    }

    long turningOffTime() {
        return turningOff == 0
                ? host.dice.between(FORCED_FASTEST, FORCED_SLOWEST)
                : turningOff + FURTHER * host.guests.size();
    }

    long endingTime() {
        return Math.min(turningOffTime(), PROCESS_ENDS_WITHIN);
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
    void begin(Program caller, long ownTime, Done done, Consumer<Done> effect) {
        long time = queue() + ownTime;
        FaultRates faultRates = host.machine.faultRates();
        int life = caller.life();
        int cycle = host.machine.powerCycles();
        Done told = outcome -> {
            if (host.machine.isUp() && host.machine.powerCycles() == cycle) {
                caller.run(life, () -> done.accept(outcome));
            }
        };
        if (host.dice.chance(faultRates.callFailure())) {
            host.machine.noteRandomFault(time);
            after(
                    time,
                    () -> told.accept(
                            SimHypervisor.failure(Kind.FAILED, "the hypervisor of " + host.self + " failed")));
            return;
        }
        long hang = nextCallHangs
                + (host.dice.chance(faultRates.callHang()) ? host.dice.between(0, faultRates.hangNanos()) : 0);
        if (hang > nextCallHangs) {
            host.machine.noteRandomFault(time + hang);
        }
        nextCallHangs = 0;
        boolean isGivenUp = hang > timeout;
        if (isGivenUp) {
            after(
                    time + timeout,
                    () -> told.accept(SimHypervisor.failure(
                            Kind.UNREACHABLE, "the hypervisor of " + host.self + " does not answer")));
        }
        takesEffectIn(time + hang);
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
