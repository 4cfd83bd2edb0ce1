package io.drover.engine.agent;

import io.drover.model.event.Grounds;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;

/**
 * Knows which guests {@link SelfFencing} or the watchdog process has paused or saved, and lets them run once the lease is
 * back.
 *
 * <p>A paused guest is resumed if no operator paused it, and a fresh read of its record still places it on this
 * incarnation. A copy whose memory may be older than its disks is turned off. The hold mark is then cleared; if an earlier
 * process set it, only once none of that process's calls can still take effect. A node that has lost its saved state cannot
 * tell who paused a guest, so it also resumes those that it first finds paused. Guests that a migration has left paused are
 * resumed too.
 */
final class HeldGuests {
    private final CoreState core;
    private final ClusteredGuests clustered;

    HeldGuests(CoreState core, ClusteredGuests clustered) {
        this.core = core;
        this.clustered = clustered;
    }

    /** A call to pause a guest may take effect after its VM's protection level was lowered. The mark lasts as long as it may. */
    void noteLatePause(TrackedVm vm) {
        if (!core.lease.isMarked()) {
            vm.suspension.markCleared();
        } else if (isUnderMark(vm)) {
            vm.suspension.cameUnderMark();
        }
        if (vm.is(GuestState.PAUSED) && vm.suspension.mayBeLatePause()) {
            wasHeld(vm);
        }
    }

    /** Notes a pause or a save for the lease, which the hold mark and this agent's polls may not account for. */
    void wasHeld(TrackedVm vm) {
        if (vm.is(GuestState.SAVED) && !vm.suspension.isSavedForLease()) {
            vm.suspension.savedForLease();
            core.changed(vm);
        } else if (vm.is(GuestState.PAUSED) && vm.record() != null && clustered.isOfOthers(vm) && !isHeldHere(vm)) {
            // Whoever paused it went by a list from before the VM's protection level was lowered.
            vm.suspension.pausedByUntracedCall();
            core.changed(vm);
        }
    }

    /** Returns whether the guest was, or may have been, paused by self-fencing. */
    boolean isHeldHere(TrackedVm vm) {
        return vm.is(GuestState.PAUSED) && vm.suspension.isPausedByDrover(isUnderMark(vm));
    }

    /** Returns whether a guest is paused or saved for the lease, and has to run again before anything else. */
    boolean hasStopped(TrackedVm vm, SeenVm seen) {
        return isToBeReleased(vm, seen) || isSavedByMistake(vm, seen.record());
    }

    private boolean isToBeReleased(TrackedVm vm, SeenVm seen) {
        return isHeldHere(vm) && !(seen.record().spec().isWatched() && clustered.isOfOthers(vm));
    }

    /** Returns whether a guest was saved for the lease, although its VM is only watched by now. Drover undoes that. */
    private boolean isSavedByMistake(TrackedVm vm, VmRecord record) {
        boolean isWantedHere = record.phase().nodes().contains(core.self) && Duties.isToRun(record);
        boolean isByOthers = vm.suspension.isSavedByOthers() || record.has(OutsideAct.Kind.SAVED);
        return vm.is(GuestState.SAVED)
                && record.spec().isWatched()
                && !clustered.isOfOthers(vm)
                && isWantedHere
                && !isByOthers;
    }

    private boolean needsMark(TrackedVm vm) {
        return vm.suspension.needsMark(vm.is(GuestState.PAUSED) && isUnderMark(vm));
    }

    private boolean isUnderMark(TrackedVm vm) {
        return core.lease.isMarked() && !clustered.isOfOthers(vm);
    }

    /** The {@link VmRule} for a guest that is paused for the lease. Its record may require something else first. */
    Answer release(TrackedVm vm, SeenVm seen) {
        if (!isToBeReleased(vm, seen)) {
            return Answer.NONE;
        } else if (core.isElsewhere(seen)) {
            return Answer.of(GuestCall.of(GuestCall.Kind.TURN_OFF_COPY, Grounds.OTHER_OWNER));
        }
        boolean isTurnedOff =
                seen.record().stopRequest().filter(StopRequest::turnOff).isPresent();
        // Hyper-V refuses to resume a guest whose storage is away.
        boolean waitsForStorage = vm.is(Vitals.STALLED) && core.hasRegistrations;
        return core.isPlacedHere(seen) && !isTurnedOff && !vm.hasSession() && !waitsForStorage
                ? Answer.of(GuestCall.of(GuestCall.Kind.RESUME))
                : Answer.NONE;
    }

    /** Clears the hold mark once no guest remains paused under it. */
    void clearMarkIfOver() {
        if (!core.lease.canJudgeMark(core.lastPoll(), core.now())) {
            return;
        }
        for (TrackedVm vm : core.vms.values()) {
            boolean isUnderWay = vm.pending.isCalling() || core.isBlind(vm);
            if (isUnderWay || needsMark(vm)) {
                return;
            }
        }
        core.vms.values().forEach(vm -> vm.suspension.markCleared());
        core.lease.mark(false, core.lastId());
        core.decide(new NodeDecision.SetHoldMark(false));
    }
}
