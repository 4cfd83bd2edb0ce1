package io.drover.sim.world;

import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ShutdownProgress;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.SimHypervisor.Done;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Shuts down and turns off the guests of a simulated hypervisor. Times are in nanoseconds. */
public final class GuestStops {

    private static final long SECOND = 1_000_000_000L;
    private static final long FASTEST = SECOND;
    private static final long SLOWEST = 4 * SECOND;

    private final SimHypervisor host;
    private final HypervisorCalls calls;

    /** A shutdown that advances, and uses the disks, in each second in which the guest works. */
    static final class Shutdown {
        private final long begunAt;
        private long activeAt;
        private long worked;

        Shutdown(long now) {
            begunAt = now;
            activeAt = now;
        }
    }

    GuestStops(SimHypervisor host, HypervisorCalls calls) {
        this.host = host;
        this.calls = calls;
    }

    /** Asks a guest to shut down, and waits at most this long for it. */
    public void shutDown(Program caller, VmId vm, long wait, BooleanSupplier isWanted, long decidedAt, Done done) {
        long needed = Math.max(
                host.dice.between(FASTEST, SLOWEST), host.world.faults().shutdownTime(vm));
        boolean wasWanted = isWanted.getAsBoolean();
        call(caller, vm, Math.min(wait, needed), done, guest -> {
            if (wasWanted && needed < wait) {
                host.become(guest, GuestState.OFF, GuestEvent.SHUTS_DOWN, calls.isLate(decidedAt));
            } else if (wasWanted && works(guest)) {
                beginShutdown(guest, decidedAt);
            }
        });
    }

    /** Returns whether a guest listens to a request to shut down. One that is shutting down no longer does. */
    boolean takesShutdown(Guest guest) {
        return works(guest) && guest.shutdown == null;
    }

    void beginShutdown(Guest guest, long askedAt) {
        if (guest.shutdown == null) {
            guest.shutdown = new Shutdown(askedAt);
            advance(guest, guest.shutdown);
        }
    }

    /** Lets a guest that has migrated to this host go on with its shutdown, if it has begun one. */
    void continueShutdown(Guest departed, Guest arrived) {
        arrived.shutdown = departed.shutdown;
        if (arrived.shutdown != null) {
            advance(arrived, arrived.shutdown);
        }
    }

    /** Lets a restored guest go on with the shutdown in which it was saved. */
    void continueSavedShutdown(Guest guest) {
        if (guest.shutdown == null && guest.savedShutdown != null) {
            guest.shutdown = guest.savedShutdown;
            advance(guest, guest.shutdown);
        }
    }

    private boolean works(Guest guest) {
        return host.hasWorkingDisks(guest.spec.id()) && !guest.hangs;
    }

    private void advance(Guest guest, Shutdown shutdown) {
        calls.after(SECOND, () -> {
            if (host.guest(guest.spec.id()) != guest || !guest.hasMemory()) {
                guest.shutdown = null;
                return;
            }
            if (works(guest)) {
                shutdown.worked += SECOND;
                shutdown.activeAt = host.kernel.now();
                if (shutdown.worked >= host.world.faults().shutdownTime(guest.spec.id())) {
                    host.become(guest, GuestState.OFF, GuestEvent.FINISHES_SHUTDOWN);
                    guest.isShutDown = true;
                }
            }
            advance(guest, shutdown);
        });
    }

    /** Returns how far a guest is with its shutdown. */
    public ShutdownProgress progress(VmId vm) {
        Guest guest = host.guest(vm);
        if (guest == null || !guest.hasMemory()) {
            return ShutdownProgress.OFF;
        }
        return new ShutdownProgress(
                false, guest.shutdown != null, OptionalLong.of(guest.shutdown == null ? 0 : guest.shutdown.worked));
    }

    /** Turns a guest off, if that is still wanted when the call takes effect. */
    public void turnOff(Program caller, VmId vm, BooleanSupplier isWanted, long decidedAt, Done done) {
        long time = calls.turningOffTime();
        call(caller, vm, time, done, guest -> {
            if (isWanted.getAsBoolean()) {
                if (guest.shutdown != null) {
                    host.world
                            .truth()
                            .cutsShutdown(
                                    new Truth.Work(vm, host.self, guest.shutdown.begunAt, guest.shutdown.activeAt));
                }
                host.become(guest, GuestState.OFF, GuestEvent.TURNED_OFF, calls.hasHung(decidedAt, time));
            }
        });
    }

    private void call(Program caller, VmId vm, long time, Done done, Consumer<Guest> effect) {
        Guest meant = host.guest(vm);
        calls.call(caller, time, done, () -> {
            Guest guest = host.guest(vm);
            if (guest == null || guest != meant || !guest.hasMemory()) {
                return Optional.empty();
            }
            if (host.world.faults().isDue(vm, GuestFaults.Act.STOP, host.self)) {
                return SimHypervisor.failure(Kind.FAILED, "VM '" + vm + "' does not stop");
            }
            effect.accept(guest);
            return Optional.empty();
        });
    }
}
