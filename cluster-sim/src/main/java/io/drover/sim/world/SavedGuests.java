package io.drover.sim.world;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.sim.kernel.Program;
import io.drover.sim.world.SimHypervisor.Done;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Saves the memory of simulated guests, and restores it. */
public final class SavedGuests {
    private final SimHypervisor host;
    private final HypervisorCalls calls;

    SavedGuests(SimHypervisor host, HypervisorCalls calls) {
        this.host = host;
        this.calls = calls;
    }

    /** Writes a guest's memory to disk and stops the guest. */
    public void save(Program caller, VmId vm, long decidedAt, Done done) {
        calls.callOn(vm, caller, calls.startTime(), done, () -> save(vm, GuestEvent.SAVED, calls.isLate(decidedAt)));
    }

    /** Saves a paused guest through the watchdog process's own channel, which only hypervisors with registrations have. */
    void saveForWatchdog(VmId vm, Done done) {
        calls.after(calls.startTime(), () -> {
            boolean isPossible = host.world.hasRegistrations()
                    && calls.serviceFailure().isEmpty()
                    && host.state(vm).equals(Optional.of(GuestState.PAUSED));
            done.accept(isPossible ? save(vm, GuestEvent.SAVED_BY_GUARD, false) : refusal(vm));
        });
    }

    private Optional<HypervisorException> save(VmId vm, GuestEvent why, boolean isLate) {
        Guest guest = host.guests.get(vm);
        if (guest == null || !guest.holdsDisks() || guest.sending != null || !guest.busyWith.isEmpty()) {
            return refusal(vm);
        }
        // Hyper-V saves beside the VM's definition, and QEMU on its host's own disk.
        boolean isOutOfReach = host.world.hasRegistrations() && !host.machine.reachesStorage();
        if (isOutOfReach
                || guest.hasLostHandles
                || !host.shares().serves(guest)
                || host.world.faults().isDue(vm, GuestFaults.Act.STOP, host.self)) {
            return SimHypervisor.failure(Kind.FAILED, "VM '" + vm + "' is not saved");
        }
        saveNow(guest, why, isLate);
        return Optional.empty();
    }

    private Optional<HypervisorException> refusal(VmId vm) {
        return SimHypervisor.failure(Kind.REFUSED, "cannot save VM '" + vm + "' on " + host.self);
    }

    void saveNow(Guest guest, GuestEvent why, boolean isLate) {
        guest.isSavedStateRefused = false;
        guest.savedShutdown = guest.shutdown;
        guest.savedAfter = host.world.storage().openings(guest.spec.id());
        guest.intrusionsThen = host.world.storage().intrusions(guest.spec.id());
        host.become(guest, GuestState.SAVED, why, isLate);
    }

    /**
     * Restores and resumes a saved guest.
     *
     * @param decidedAt virtual time at which the caller checked that it may do so
     * @param isPermitted asked once the memory is loaded; a hypervisor with registrations resumes without asking
     */
    public void restore(Program caller, VmId vm, long decidedAt, BooleanSupplier isPermitted, Done done) {
        calls.call(caller, calls.startTime(), done, () -> {
            Guest guest = host.guests.get(vm);
            if (guest != null && guest.state == GuestState.RUNNING) {
                return Optional.empty();
            }
            if (guest == null || guest.state != GuestState.SAVED) {
                return SimHypervisor.failure(
                        Kind.REFUSED, "cannot restore VM '" + vm + "' on " + host.self + ": it is not saved");
            }
            Optional<HypervisorException> barred = host.registrations().refusalToStart(guest.spec);
            if (barred.isPresent()) {
                return barred;
            }
            if (host.memoryFree() < guest.spec.memory()) {
                return SimHypervisor.failure(Kind.OUT_OF_MEMORY, "no room for VM '" + vm + "' on " + host.self);
            }
            if (guest.intrusionsThen != host.world.storage().intrusions(vm)) {
                host.become(guest, GuestState.OFF, GuestEvent.MEMORY_OUTDATED);
                return SimHypervisor.failure(
                        Kind.REFUSED, "the disks of VM '" + vm + "' have changed since it was saved");
            }
            if (!host.world.hasRegistrations() && !isPermitted.getAsBoolean()) {
                return SimHypervisor.failure(Kind.REFUSED, "VM '" + vm + "' may no longer run on " + host.self);
            }
            if (host.world.faults().isDue(vm, GuestFaults.Act.RESTORE, host.self)) {
                guest.isSavedStateRefused = true;
                return SimHypervisor.failure(
                        Kind.SAVED_STATE_UNUSABLE, host.self + " cannot restore the saved state of VM '" + vm + "'");
            }
            boolean isOutdated = guest.savedAfter != host.world.storage().openings(vm);
            Optional<HypervisorException> failed =
                    host.execute(guest.spec, guest, GuestEvent.RESTORED, calls.isLate(decidedAt));
            if (failed.isEmpty()) {
                host.stops().continueSavedShutdown(guest);
            }
            if (failed.filter(why -> why.kind() == Kind.FAILED).isPresent()) {
                host.world.faults().noteFailure(vm, host.kernel.now());
            } else if (failed.isEmpty() && isOutdated) {
                host.world.truth().goesOnFromOldMemory(vm, host.self);
            }
            return failed;
        });
    }

    /** Deletes a guest's saved state. Unless this host has refused that state, the checks judge it as a turn-off. */
    public void discard(Program caller, VmId vm, long decidedAt, Done done) {
        calls.callOn(vm, caller, calls.quickTime(), done, () -> {
            Guest guest = host.guests.get(vm);
            if (guest == null || guest.hasMemory()) {
                return SimHypervisor.failure(Kind.REFUSED, "VM '" + vm + "' is not saved on " + host.self);
            }
            if (guest.state == GuestState.SAVED) {
                host.become(
                        guest,
                        GuestState.OFF,
                        guest.isSavedStateRefused ? GuestEvent.SAVED_STATE_DISCARDED : GuestEvent.TURNED_OFF,
                        calls.hasHung(decidedAt, 0));
            }
            return Optional.empty();
        });
    }
}
