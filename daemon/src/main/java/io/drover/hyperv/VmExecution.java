package io.drover.hyperv;

import io.drover.hyperv.calls.VmFailures;
import io.drover.hyperv.guests.DiskMerges;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.guests.VmPauses;
import io.drover.hyperv.guests.VmPower;
import io.drover.hyperv.moves.HypervMigration;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ShutdownProgress;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Pauses, resumes, saves, restores and stops a VM, taking a migration under way into account. */
final class VmExecution {
    private final VmPower power;
    private final VmPauses pauses;
    private final DiskMerges merges;
    private final HypervMigration migration;

    VmExecution(VmPower power, VmPauses pauses, DiskMerges merges, HypervMigration migration) {
        this.pauses = pauses;
        this.merges = merges;
        this.power = power;
        this.migration = migration;
    }

    /** Pauses a VM without reading it first. Returns false if that was not enough, and {@link #pause} is needed. */
    boolean tryPause(VmId vm, String guid) {
        return !migration.isUnderWay(vm) && pauses.tryPause(vm, guid, now -> isMoving(vm, now));
    }

    private boolean isMoving(VmId vm, SystemFacts now) {
        return now.isMigrating() || migration.isMovingFiles(vm, now);
    }

    /** Hyper-V cannot pause a VM during a move, so the move is cancelled first and the VM stays here. */
    void pause(VmId vm, SystemFacts now, Runnable checkPermit) {
        checkPermit.run();
        if (isMoving(vm, now)) {
            migration.abandonSending(vm);
        }
        if (now.state() != GuestState.PAUSED && !tryPause(vm, now.guid())) {
            // Try again, this time finding out the reason for any refusal.
            checkPermit.run();
            power.change(vm, now.guid(), VmPower.PAUSE, GuestState.PAUSED);
        }
    }

    void resume(VmId vm, SystemFacts now) {
        if (!now.hasMemory()) {
            throw VmFailures.noSuchGuest("RESUME", vm);
        }
        if (now.state() == GuestState.PAUSED) {
            refuseIfSending("resume", vm, now);
            power.change(vm, now.guid(), VmPower.START, GuestState.RUNNING);
        }
    }

    void save(VmId vm, SystemFacts now) {
        if (!now.hasMemory()) {
            throw VmFailures.refused("save", vm, "it is " + now.state(), "save a guest that runs or is paused");
        }
        refuseIfSending("save", vm, now);
        power.change(vm, now.guid(), VmPower.SAVE, GuestState.SAVED);
        suspendMergesIfHeld(vm, now);
    }

    /** A guest that leaves memory while it is paused has lost its lease or its storage, and frees its disks for others. */
    private void suspendMergesIfHeld(VmId vm, SystemFacts before) {
        if (before.state() == GuestState.PAUSED && !before.isStorageLost()) {
            merges.suspend(vm, before.guid());
        }
    }

    void restore(VmId vm, SystemFacts now) {
        if (now.state() == GuestState.RUNNING) {
            return;
        }
        if (now.state() != GuestState.SAVED) {
            throw VmFailures.refused("restore", vm, "it is " + now.state(), "restore a guest that is saved");
        }
        merges.allow(vm, now.guid());
        power.change(vm, now.guid(), VmPower.START, GuestState.RUNNING);
    }

    void discardSavedState(VmId vm, SystemFacts now) {
        String act = "discard the saved state of";
        if (now.hasMemory()) {
            throw VmFailures.refused(act, vm, "it is " + now.state(), "stop it instead");
        }
        if (now.isStorageLost()) {
            throw VmFailures.storageAway(act, vm);
        }
        if (now.state() == GuestState.SAVED) {
            power.change(vm, now.guid(), VmPower.TURN_OFF, GuestState.OFF);
        }
    }

    private void refuseIfSending(String act, VmId vm, SystemFacts now) {
        if (now.isMigrating() || migration.isSending(vm)) {
            throw VmFailures.refused(act, vm, "it is being moved", "wait for the end of the move or cancel it");
        }
    }

    ShutdownProgress shutDown(VmId vm, SystemFacts now, Duration wait, BooleanSupplier isWanted) {
        endStorageMove(vm, now);
        return now.state() == GuestState.RUNNING
                ? power.shutDown(vm, now.guid(), wait, isWanted)
                : ShutdownProgress.NOT_ASKED;
    }

    private void endStorageMove(VmId vm, SystemFacts now) {
        if (migration.isMovingFiles(vm, now)) {
            migration.abandonSending(vm);
        }
    }

    void turnOff(VmId vm, SystemFacts now, BooleanSupplier isWanted) {
        endStorageMove(vm, now);
        if (power.turnOff(vm, now.guid(), isWanted)) {
            suspendMergesIfHeld(vm, now);
        }
    }
}
