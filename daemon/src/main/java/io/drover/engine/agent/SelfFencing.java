package io.drover.engine.agent;

import io.drover.engine.watchdog.WatchdogRules;
import io.drover.model.TimeOrder;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Vitals;
import java.time.Duration;
import java.util.function.UnaryOperator;

/**
 * Enforces the lease on a node's guests, regardless of their records. A running guest goes through the {@link Stage}s.
 *
 * <p>Once the lease is given up, paused guests are saved. That frees their storage for a new owner, and lets them continue
 * from saved memory if there is none. One that cannot be saved stays paused, until its record names another owner or the
 * watchdog process finds that its disks are wanted. {@link HeldGuests} takes over when the lease is back.
 */
final class SelfFencing {
    /** How often a guest that seems to run after the lease is evaluated again. */
    private static final Duration OVERDUE_EVERY = Duration.ofMillis(250);

    /** How long a pause may take that begins only when the lease has ended. */
    private static final Duration LATE_PAUSE = Duration.ofMillis(500);

    /** The same on a node whose first lease is yet to come. No proof counts on a moment at which that one ends. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);

    /** How far the lease has run out on a guest that still executes. */
    private enum Stage {
        /** The lease is about to end. The hold mark is set, and the guest is paused. A failed pause is retried. */
        EXPIRING,
        /** The lease has ended, and a pause that began only afterwards still has time. */
        GRACE,
        /** The lease has ended, and no pause has failed or is under way. */
        LAST_PAUSE,
        /**
         * It ended while agent and watchdog process were absent, and the record names no other owner. For a limited time the
         * guest is only paused, because a new lease is likely to come first.
         */
        RETURNED_LATE,
        /**
         * The guest is turned off, even during another call for it. Guest and lease are read again before that, because this
         * process may have hung.
         */
        OVERDUE
    }

    private final CoreState core;
    private final HeldGuests held;
    private final ClusteredGuests clustered;
    private final Actions actions;

    SelfFencing(CoreState core, ClusteredGuests clustered, HeldGuests held, Actions actions) {
        this.core = core;
        this.held = held;
        this.clustered = clustered;
        this.actions = actions;
    }

    /** Updates what is known of the guest's pause. This needs neither its record nor a current poll. */
    void observe(TrackedVm vm) {
        vm.suspension.observeSavable(vm.is(GuestState.PAUSED) && !vm.is(Vitals.STALLED), core.now());
        held.noteLatePause(vm);
        if (mayRun(vm)) {
            vm.escalation.end();
        } else if (!vm.is(GuestState.RUNNING) && !isPausedByMigration(vm)) {
            if (core.lease.hasEnded(core.now())) {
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
            return pauseUnless(vm.pending.isCalling(), vm);
        }
        return vm.is(GuestState.PAUSED) && core.lease.hasGivenUp(core.now()) && !core.hasReturnedLate()
                ? save(vm)
                : Answer.NONE;
    }

    private boolean mayRun(TrackedVm vm) {
        return clustered.isOfOthers(vm) || core.lease.mayExecute(core.now());
    }

    /** Paused for a migration's final copy, the guest would resume by itself if that failed. */
    private static boolean isPausedByMigration(TrackedVm vm) {
        return vm.is(GuestState.PAUSED) && vm.guest() != null && vm.guest().isSending();
    }

    /** Saves a paused guest, if its memory may still be needed. */
    private Answer save(TrackedVm vm) {
        boolean mayBeOwn = vm.record() == null
                || (vm.record().record().phase() instanceof Phase.Placed placed
                        && placed.owner().equals(core.self));
        if (!mayBeOwn || vm.hasSession() || vm.pending.isCalling() || vm.is(Vitals.STALLED) || core.isBlind(vm)) {
            return Answer.NONE;
        }
        return core.now().isBefore(vm.suspension.nextSaveAt())
                ? Answer.notYet(Wait.Reason.TIME_TO_SAVE, vm.suspension.nextSaveAt())
                : Answer.of(GuestCall.of(GuestCall.Kind.SAVE_FOR_LEASE));
    }

    private Answer stopExecuting(TrackedVm vm) {
        // A call that waits for the guest's shutdown is abandoned.
        boolean isCalling = vm.pending.isCalling() && !vm.pending.awaitsShutdown();
        // A poll that overlaps a call is not believed, so calls without a gap would never show that the guest is off.
        boolean isUnseen = isCalling || core.isBlind(vm);
        Answer soonAgain = Answer.notYet(Wait.Reason.PAUSE, core.in(OVERDUE_EVERY));
        return switch (stageOf(vm, isCalling)) {
            case EXPIRING, LAST_PAUSE -> pauseUnless(isCalling, vm);
            case GRACE ->
                Answer.notYet(Wait.Reason.PAUSE, vm.escalation.graceUntil()).or(() -> pauseUnless(isCalling, vm));
            case RETURNED_LATE -> soonAgain.or(() -> pauseUnless(isUnseen, vm));
            case OVERDUE -> soonAgain.or(() -> pauseUnless(isUnseen, vm, Duty.SelfFence::andTurnOff));
        };
    }

    private Stage stageOf(TrackedVm vm, boolean isCalling) {
        if (!core.lease.hasEnded(core.now())) {
            return Stage.EXPIRING;
        } else if (hasTimeToPause(vm)) {
            return Stage.GRACE;
        } else if (!isCalling && !vm.escalation.hasFailedPause()) {
            return Stage.LAST_PAUSE;
        }
        return mayPauseLate(vm) ? Stage.RETURNED_LATE : Stage.OVERDUE;
    }

    private boolean mayPauseLate(TrackedVm vm) {
        SeenVm seen = vm.record();
        return core.hasReturnedLate() && (seen == null || !core.isElsewhere(seen));
    }

    private boolean hasTimeToPause(TrackedVm vm) {
        return core.now().isBefore(vm.escalation.graceUntil())
                && (core.lease.isYetToCome() || !vm.escalation.hasFailedPause());
    }

    private Answer pauseUnless(boolean isHindered, TrackedVm vm) {
        return pauseUnless(isHindered, vm, duty -> duty);
    }

    private Answer pauseUnless(boolean isHindered, TrackedVm vm, UnaryOperator<Duty.SelfFence> further) {
        boolean isEarly = !isHindered && core.now().isBefore(vm.escalation.nextTryAt());
        Answer wait = isEarly ? Answer.notYet(Wait.Reason.NEXT_ATTEMPT, vm.escalation.nextTryAt()) : Answer.NONE;
        Duty.SelfFence duty = isHindered || isEarly ? Duty.SelfFence.WAIT : Duty.SelfFence.PAUSE;
        return wait.or(() -> Answer.of(further.apply(duty)));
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
            vm.escalation.pauseBegins(core.lease.hasEnded(core.now()) ? core.in(graceOf(vm)) : core.now());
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
        Duration usual = TimeOrder.longer(core.settings().lease().pauseBefore(), core.lease.inheritedTimeToPause());
        return TimeOrder.longer(WatchdogRules.SECOND_PAUSE, usual);
    }
}
