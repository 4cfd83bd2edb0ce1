package io.drover.engine.agent;

import io.drover.engine.guard.GuardWatch;
import io.drover.model.TimeOrder;
import io.drover.model.event.Grounds;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import java.time.Duration;

/**
 * Enforces the lease on a node's guests, regardless of their records.
 *
 * <ul>
 *   <li>About to expire: the hold mark is set, then running guests are paused. A failed pause is retried.
 *   <li>Expired: any guest not yet paused is to be turned off, even if another call for it is in progress. The guest
 *       and the lease are read again before that, because this process may have hung.
 *   <li>Expired while agent and guard were absent: for a limited time, guests are only paused, unless their records
 *       name another owner. They are not saved yet, because a new lease is likely to come first.
 *   <li>Given up: paused guests are saved. This frees their storage for a new owner, and lets them continue from saved
 *       memory if there is none. One that cannot be saved stays paused, until its record names another owner or the
 *       guard finds that its disks are wanted.
 *   <li>Regained: a paused guest is resumed if no operator paused it and a fresh read of its record still places it on
 *       this incarnation. A copy whose memory may be older than its disks is turned off. The mark is then cleared; if
 *       an earlier process set it, only once none of that process's calls can still take effect. A node that has lost
 *       its saved state cannot tell who paused a guest, so it also resumes those it initially finds paused. Guests left
 *       paused by a migration are resumed too.
 * </ul>
 */
final class SelfFencing {
    /** How often a guest that seems to run after the lease is evaluated again. */
    private static final Duration OVERDUE_EVERY = Duration.ofMillis(250);

    /** How long a pause may take that begins only when the lease has ended. */
    private static final Duration LATE_PAUSE = Duration.ofMillis(500);

    /** The same on a node whose first lease is yet to come. No proof counts on a moment at which that one ends. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);

    private final CoreState core;
    private final ClusteredGuests clustered;
    private final Actions actions;

    SelfFencing(CoreState core, ClusteredGuests clustered, Actions actions) {
        this.core = core;
        this.clustered = clustered;
        this.actions = actions;
    }

    /** Updates what is known of the guest's pause. This needs neither its record nor a current poll. */
    void observe(TrackedVm vm) {
        vm.suspension.observeSavable(vm.is(GuestState.PAUSED) && !vm.is(Vitals.STALLED), core.now);
        noteLatePause(vm);
        if (mayRun(vm)) {
            vm.escalation.end();
        } else if (!vm.is(GuestState.RUNNING) && !isPausedByMigration(vm)) {
            if (core.lease.hasEnded(core.now)) {
                vm.escalation.stands();
            } else {
                vm.escalation.end();
            }
        }
    }

    /** Returns what the lease requires. A final answer comes before all other rules. Changes nothing. */
    Answer decide(TrackedVm vm) {
        if (mayRun(vm)) {
            return Answer.NONE;
        } else if (vm.is(GuestState.RUNNING)) {
            return stopExecuting(vm);
        } else if (isPausedByMigration(vm)) {
            return pause(vm, false, vm.pending.isCalling());
        }
        return vm.is(GuestState.PAUSED) && core.lease.hasGivenUp(core.now) && !core.hasReturnedLate
                ? save(vm)
                : Answer.NONE;
    }

    private boolean mayRun(TrackedVm vm) {
        return clustered.isOfOthers(vm) || core.lease.mayExecute(core.now);
    }

    /** Paused for a migration's final copy, the guest would resume by itself if that failed. */
    private static boolean isPausedByMigration(TrackedVm vm) {
        return vm.is(GuestState.PAUSED) && vm.guest() != null && vm.guest().isSending();
    }

    /** A call to pause a guest may take effect after its VM's care was lowered. The mark lasts as long as it may. */
    private void noteLatePause(TrackedVm vm) {
        if (!core.lease.isMarked()) {
            vm.suspension.markCleared();
        } else if (isUnderMark(vm)) {
            vm.suspension.cameUnderMark();
        }
        if (vm.is(GuestState.PAUSED) && vm.suspension.mayBeLatePause()) {
            wasHeld(vm);
        }
    }

    /** Saves a paused guest, if its memory may still be needed. */
    private Answer save(TrackedVm vm) {
        boolean mayBeOwn = vm.record() == null
                || (vm.record().record().phase() instanceof Phase.Placed placed
                        && placed.owner().equals(core.self));
        if (!mayBeOwn || vm.hasSession || vm.pending.isCalling() || vm.is(Vitals.STALLED) || core.isBlind(vm)) {
            return Answer.NONE;
        }
        return core.now.isBefore(vm.suspension.nextSaveAt())
                ? Answer.notYet(Wait.Reason.TIME_TO_SAVE, vm.suspension.nextSaveAt())
                : Answer.of(GuestCall.of(GuestCall.Kind.SAVE_FOR_LEASE));
    }

    private Answer stopExecuting(TrackedVm vm) {
        // A call that waits for the guest's shutdown is abandoned.
        boolean isCalling = vm.pending.isCalling() && !vm.pending.awaitsShutdown();
        if (!core.lease.hasEnded(core.now)) {
            return pause(vm, false, isCalling);
        } else if (hasTimeToPause(vm)) {
            return Answer.notYet(Wait.Reason.PAUSE, vm.escalation.graceUntil()).or(() -> pause(vm, false, isCalling));
        } else if (!isCalling && !vm.escalation.hasFailedPause()) {
            return pause(vm, false, false);
        }
        // A poll that overlaps a call is not believed, so calls without a gap would never show that the guest is off.
        return Answer.notYet(Wait.Reason.PAUSE, core.in(OVERDUE_EVERY))
                .or(() -> pause(vm, !mayPauseLate(vm), isCalling || core.isBlind(vm)));
    }

    private boolean mayPauseLate(TrackedVm vm) {
        SeenVm seen = vm.record();
        return core.hasReturnedLate && (seen == null || !isElsewhere(seen));
    }

    private boolean isElsewhere(SeenVm seen) {
        Phase phase = seen.record().phase();
        return !phase.nodes().contains(core.self) || phase instanceof Phase.Assigned;
    }

    private boolean hasTimeToPause(TrackedVm vm) {
        return core.now.isBefore(vm.escalation.graceUntil())
                && (core.lease.isYetToCome() || !vm.escalation.hasFailedPause());
    }

    private Answer pause(TrackedVm vm, boolean turnsOff, boolean isHindered) {
        boolean isEarly = !isHindered && core.now.isBefore(vm.escalation.nextTryAt());
        Answer wait = isEarly ? Answer.notYet(Wait.Reason.NEXT_ATTEMPT, vm.escalation.nextTryAt()) : Answer.NONE;
        return wait.or(() -> Answer.of(new Duty.SelfFence(turnsOff, !isHindered && !isEarly)));
    }

    void begin(TrackedVm vm, Duty.SelfFence duty) {
        if (vm.is(GuestState.RUNNING)) {
            actions.abandonShutdownCall(vm);
        }
        if (duty.turnsOff()) {
            core.markHold();
            core.decide(new NodeDecision.TurnOffForLease(vm.id));
        }
        if (duty.pauses()) {
            core.markHold();
            vm.escalation.pauseBegins(core.lease.hasEnded(core.now) ? core.in(graceOf(vm)) : core.now);
            actions.call(vm, GuestCall.of(GuestCall.Kind.PAUSE_FOR_LEASE));
        }
    }

    private Duration graceOf(TrackedVm vm) {
        if (core.lease.isYetToCome()) {
            return FIRST_PAUSE;
        }
        if (vm.escalation.state() != Escalation.State.STANDING) {
            return LATE_PAUSE;
        }
        // An agent that has started without quorum may not have read the settings.
        Duration usual = TimeOrder.longer(core.settings.lease().pauseBefore(), core.lease.inheritedTimeToPause());
        return TimeOrder.longer(GuardWatch.SECOND_PAUSE, usual);
    }

    /** Notes a pause or a save for the lease, which the hold mark and this agent's polls may not account for. */
    void wasHeld(TrackedVm vm) {
        if (vm.is(GuestState.SAVED) && !vm.suspension.isSavedForLease()) {
            vm.suspension.savedForLease();
            core.changed(vm);
        } else if (vm.is(GuestState.PAUSED) && vm.record() != null && clustered.isOfOthers(vm) && !isHeldHere(vm)) {
            // Whoever paused it went by a list from before the VM's care was lowered.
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
        } else if (isElsewhere(seen)) {
            return Answer.of(GuestCall.of(GuestCall.Kind.TURN_OFF_COPY, Grounds.OTHER_OWNER));
        }
        boolean isTurnedOff =
                seen.record().stopRequest().filter(StopRequest::turnOff).isPresent();
        // Hyper-V refuses to resume a guest whose storage is away.
        boolean waitsForStorage = vm.is(Vitals.STALLED) && core.hasRegistrations;
        return core.isPlacedHere(seen) && !isTurnedOff && !vm.hasSession && !waitsForStorage
                ? Answer.of(GuestCall.of(GuestCall.Kind.RESUME))
                : Answer.NONE;
    }

    /** Clears the hold mark once no guest remains paused under it. */
    void clearMarkIfOver() {
        if (!core.lease.canJudgeMark(core.lastLook, core.now)) {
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
