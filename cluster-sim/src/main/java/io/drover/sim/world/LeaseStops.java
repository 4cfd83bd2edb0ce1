package io.drover.sim.world;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.SimHypervisor.Done;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Pauses the guests of a simulated hypervisor, and ends their processes. Both take time, in which the guest runs, and
 * neither can be withdrawn. Times are in nanoseconds.
 */
public final class LeaseStops {
    private final SimHypervisor host;
    private final HypervisorCalls calls;

    LeaseStops(SimHypervisor host, HypervisorCalls calls) {
        this.host = host;
        this.calls = calls;
    }

    /** Pauses a guest for the agent. */
    public void pause(Program caller, VmId vm, Done done) {
        Guest meant = requested(vm);
        calls.begin(caller, calls.quickTime(), done, told -> accept(vm, meant, GuestEvent.PAUSED, told));
    }

    /** Pauses a guest through the watchdog process's own channel, where calls may fail, and never hang. */
    void pauseForWatchdog(VmId vm, Done done) {
        Guest meant = requested(vm);
        long time = calls.queue() + calls.quickTime();
        calls.takesEffectIn(time);
        calls.after(time, () -> {
            if (calls.serviceFailure().isPresent()
                    || host.dice.chance(host.machine.faultRates().callFailure())) {
                done.accept(SimHypervisor.failure(Kind.FAILED, "the hypervisor of " + host.self + " failed"));
            } else {
                accept(vm, meant, GuestEvent.PAUSED_BY_GUARD, done);
            }
        });
    }

    private @Nullable Guest requested(VmId vm) {
        Guest guest = host.guest(vm);
        if (guest != null && guest.pauseRequestedAt.isEmpty()) {
            guest.pauseRequestedAt = OptionalLong.of(host.kernel.now());
        }
        return guest;
    }

    private void accept(VmId vm, @Nullable Guest meant, GuestEvent why, Done done) {
        Guest guest = host.guest(vm);
        long time = calls.pausingTime();
        if (guest == null || guest != meant || !guest.hasMemory()) {
            done.accept(calls.gone(vm));
        } else if (guest.pausing != null) {
            guest.pausing.add(done);
        } else if (time == 0 || guest.state != GuestState.RUNNING) {
            done.accept(pauseNow(guest, why));
        } else {
            guest.pausing = new ArrayList<>(List.of(done));
            calls.takesEffectIn(time);
            int number = ++guest.pauses;
            calls.after(time, () -> {
                if (guest.pausing != null && guest.pauses == number) {
                    answer(guest, pauseNow(guest, why));
                }
            });
        }
    }

    private Optional<HypervisorException> pauseNow(Guest guest, GuestEvent why) {
        if (host.guest(guest.spec.id()) != guest) {
            return calls.gone(guest.spec.id());
        } else if (guest.isStopping) {
            return SimHypervisor.failure(Kind.REFUSED, "cannot pause VM '" + guest.spec.id() + "': it is stopping");
        }
        if (guest.sending != null) {
            guest.sending.hold();
        }
        if (guest.state == GuestState.RUNNING) {
            host.become(guest, GuestState.PAUSED, why);
        }
        guest.isAwaited = false;
        return Optional.empty();
    }

    private void answer(Guest guest, Optional<HypervisorException> outcome) {
        List<Done> waiting = guest.pausing;
        guest.pausing = null;
        if (waiting != null) {
            waiting.forEach(done -> calls.after(0, () -> done.accept(outcome)));
        }
    }

    /** Follows a change of a guest's state. */
    void changed(Guest guest, boolean hasExecuted) {
        if (!guest.hasMemory()) {
            guest.isStopping = false;
            answer(guest, calls.gone(guest.spec.id()));
        } else if (guest.state.isExecuting() && !hasExecuted) {
            guest.runsSince = host.kernel.now();
            guest.pauseRequestedAt = guest.pausing == null ? OptionalLong.empty() : OptionalLong.of(guest.runsSince);
        }
    }

    /**
     * Ends a guest's process, which needs no hypervisor. Returns whether there is one.
     *
     * @param checkedAt virtual time at which the caller checked the lease
     */
    boolean endProcess(VmId vm, long checkedAt) {
        Guest guest = host.guest(vm);
        if (guest == null || !guest.hasMemory()) {
            return false;
        }
        if (!guest.isStopping) {
            host.world
                    .truth()
                    .turnsOffForLease(
                            new Truth.TurnOff(vm, host.self, checkedAt, guest.runsSince, guest.pauseRequestedAt));
            guest.isStopping = true;
            boolean isLate = checkedAt != host.kernel.now();
            calls.after(calls.endingTime(), () -> {
                if (guest.isStopping && host.guest(vm) == guest) {
                    host.become(guest, GuestState.OFF, GuestEvent.ENDED_WITH_LEASE, isLate);
                    // Only an event in Hyper-V's log tells the two apart, and it may be late.
                    guest.isShutDown = host.world.hasRegistrations() && host.dice.chance(0.5);
                }
            });
        }
        return true;
    }
}
