package io.drover.engine.agent;

import io.drover.model.EventKind;
import io.drover.model.GuestState;
import io.drover.model.Phase;
import io.drover.model.Severity;
import io.drover.model.StopRequest;
import io.drover.model.TimeOrder;
import java.time.Duration;
import java.util.Optional;

/**
 * Enforces the lease on a node's guests, regardless of their records.
 *
 * <ul>
 *   <li>About to expire: the hold mark is set, then running guests are paused. A failed pause is retried.
 *   <li>Expired: any guest not yet paused is turned off, even if another call for it is in progress, unless
 *       the guard finds that it stands still.
 *   <li>Given up: paused guests are saved. This frees their storage for a new owner, and lets them continue from saved
 *       memory if there is none. A guest not saved within {@link Timeouts#SAVING} is turned off.
 *   <li>Regained: a paused guest is resumed if no operator paused it and a fresh read of its record still places it on
 *       this incarnation. A copy whose memory may be older than its disks is turned off. The mark is then cleared; if
 *       an earlier process set it, only once none of that process's calls can still take effect. A node that has lost
 *       its saved state cannot tell who paused a guest, so it also resumes those it initially finds paused. Guests left
 *       paused by a migration are resumed too.
 * </ul>
 */
final class SelfFencing {
    /** How often to check that the guard still finds all guests standing. */
    private static final Duration ASK_GUARD = Duration.ofMillis(100);

    private final CoreState core;
    private final ClusteredGuests clustered;
    private final Actions actions;

    SelfFencing(CoreState core, ClusteredGuests clustered, Actions actions) {
        this.core = core;
        this.clustered = clustered;
        this.actions = actions;
    }

    /** Self-fences a guest if necessary. Returns true if nothing else may be done to it now. */
    boolean apply(TrackedVm vm) {
        if (clustered.isOfOthers(vm) || core.lease.mayExecute(core.now)) {
            vm.escalation.mayRun();
            return false;
        }
        if (vm.is(GuestState.RUNNING)) {
            stopExecuting(vm);
            return true;
        }
        if (vm.is(GuestState.PAUSED)
                && vm.guest() != null
                && vm.guest().isSending()
                && !core.lease.hasGivenUp(core.now)) {
            // Paused for the migration's final copy, the guest would resume by itself if that failed.
            pause(vm);
            return true;
        }
        if (vm.is(GuestState.PAUSED) && core.lease.hasGivenUp(core.now)) {
            freeStorage(vm);
            return true;
        }
        return false;
    }

    private void freeStorage(TrackedVm vm) {
        boolean isOwn = vm.record() != null
                && core.isPlacedHere(vm.record())
                && !vm.session.isOpen()
                && !vm.hold.mayBeByPerson();
        if (isOwn && !vm.escalation.hasTriedSave() && !vm.pending.isCalling()) {
            vm.escalation.saveBegins(core.now);
            actions.call(
                    vm, PendingAction.Kind.SET_ASIDE, "is saved, because the lease expired long ago,", Duration.ZERO);
        }
        boolean isSaving = vm.pending.call() != null
                && vm.pending.call().kind() == PendingAction.Kind.SET_ASIDE
                && core.now.isBefore(vm.escalation.savingUntil());
        if (isSaving) {
            vm.evaluateAt = TimeOrder.earlier(vm.evaluateAt, vm.escalation.savingUntil());
        } else {
            turnOff(vm, "its lease has been gone for too long to keep a paused copy");
        }
    }

    private void stopExecuting(TrackedVm vm) {
        boolean isOverdue =
                core.lease.hasEnded(core.now) && (vm.pending.call() != null || vm.escalation.hasFailedPause());
        if (isOverdue && core.isHeldByGuard) {
            // An agent that wakes from a stall has not seen yet that the guest is paused.
            vm.evaluateAt = TimeOrder.earlier(vm.evaluateAt, core.in(ASK_GUARD));
            // A poll that overlaps a call is not believed, so calls without a gap would never let it see that.
            if (!core.isBlind(vm)) {
                pause(vm);
            }
        } else if (isOverdue) {
            turnOff(vm, "its lease has ended and it could not be paused");
        } else {
            pause(vm);
        }
    }

    private void pause(TrackedVm vm) {
        if (!vm.pending.isCalling() && isDue(vm)) {
            core.markHold();
            actions.call(vm, PendingAction.Kind.PAUSE, "is paused because the lease is expiring", Duration.ZERO);
        }
    }

    private void turnOff(TrackedVm vm, String why) {
        if (vm.pending.cut() != null || !isDue(vm)) {
            return;
        }
        core.markHold();
        core.tell(
                Severity.WARNING,
                EventKind.VM_TURNED_OFF_FOR_LEASE,
                vm.id,
                "is turned off on " + core.self + ": " + why);
        actions.cut(vm);
    }

    private boolean isDue(TrackedVm vm) {
        if (core.now.isBefore(vm.escalation.nextTryAt())) {
            vm.evaluateAt = TimeOrder.earlier(vm.evaluateAt, vm.escalation.nextTryAt());
            return false;
        }
        return true;
    }

    /** Returns whether the guest was, or may have been, paused by self-fencing. */
    boolean isHeldHere(TrackedVm vm) {
        return vm.is(GuestState.PAUSED) && vm.hold.isByDrover(isUnderMark(vm));
    }

    private boolean needsMark(TrackedVm vm) {
        return vm.is(GuestState.PAUSED) && isUnderMark(vm) && !vm.hold.mayBeByPerson();
    }

    private boolean isUnderMark(TrackedVm vm) {
        return core.lease.isMarked() && !clustered.isOfOthers(vm);
    }

    /** Returns the duty for a self-fenced guest, or empty if its record requires something else first. */
    Optional<Duty> duty(TrackedVm vm, SeenVm seen) {
        Phase phase = seen.record().phase();
        boolean isElsewhere = !phase.nodes().contains(core.self) || phase instanceof Phase.Assigned;
        if (isElsewhere) {
            return Optional.of(new Duty.TurnOffCopy(
                    "it was paused by the lease or by a migration, and the VM has changed hands since: "
                            + phase.text()));
        }
        boolean isTurnedOff =
                seen.record().stopRequest().filter(StopRequest::turnOff).isPresent();
        return core.isPlacedHere(seen) && !isTurnedOff && !vm.session.isOpen()
                ? Optional.of(new Duty.Resume())
                : Optional.empty();
    }

    /** Clears the hold mark once no guest remains paused under it. */
    void clearMarkIfOver() {
        if (!core.lease.canJudgeMark(core.lastLook, core.now)) {
            return;
        }
        for (TrackedVm vm : core.vms.values()) {
            boolean isUnderWay = vm.pending.isCalling() || vm.session.keepsMark() || core.isBlind(vm);
            if (isUnderWay || needsMark(vm)) {
                return;
            }
        }
        core.lease.mark(false, core.lastId());
        core.decide(new NodeDecision.SetHoldMark(false));
    }
}
