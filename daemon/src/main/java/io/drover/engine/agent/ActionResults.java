package io.drover.engine.agent;

import io.drover.model.EventKind;
import io.drover.model.GuestState;
import io.drover.model.Reason;
import io.drover.model.Severity;
import io.drover.model.Takeover;
import io.drover.model.VmRecord;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Handles the results of actions. */
final class ActionResults {
    /** Minimum delay before retrying a failed action. */
    private static final Duration BACK_OFF = Duration.ofSeconds(2);

    /** Short, because little time is left when a lease is expiring. */
    private static final Duration PAUSE_AGAIN = Duration.ofMillis(200);

    private static final Duration TURN_OFF_AGAIN = Duration.ofMillis(500);

    private static final Duration SAVE_AGAIN = Duration.ofSeconds(10);
    private static final String NO_ANSWER = "the hypervisor has not answered in time";

    private final CoreState core;
    private final Recoveries recoveries;
    private final RecordReads reads;
    private final GuestPolls polls;
    private final Actions actions;
    private final StartObstacles obstacles;
    private final Takeovers takeovers;

    ActionResults(
            CoreState core,
            Recoveries recoveries,
            RecordReads reads,
            GuestPolls polls,
            Actions actions,
            StartObstacles obstacles,
            Takeovers takeovers) {
        this.core = core;
        this.recoveries = recoveries;
        this.reads = reads;
        this.polls = polls;
        this.actions = actions;
        this.obstacles = obstacles;
        this.takeovers = takeovers;
    }

    void done(TrackedVm vm, long id) {
        PendingAction action = ended(vm, id);
        if (action == null) {
            return;
        }
        becomes(vm, action);
        if (action.kind() == PendingAction.Kind.SET_ASIDE) {
            vm.suspension.pauseBecameSave();
            if (vm.suspension.isSavedForLease()) {
                core.decide(new NodeDecision.NoteHeldForLease(vm.id));
            }
        }
        if (!vm.is(GuestState.PAUSED)) {
            // The next poll finds no change, so it would not end the hold.
            vm.suspension.pauseEnded();
        }
        vm.stay().trouble = "";
        vm.startWait.end();
        vm.retries.callSucceeded();
        if (action.kind() == PendingAction.Kind.HAND_OVER) {
            vm.handOver.backOff(core.now);
        }
        if (!action.what().isEmpty()) {
            Severity severity = action.isByLease() ? Severity.WARNING : Severity.INFO;
            String text = action.outcome(core.now) + " on " + core.self;
            core.tell(Reason.of(severity, action.event(), vm.id, text).on(core.self));
        }
    }

    /** A start may still wait for its storage after this, so that wait goes on. */
    void takenOver(TrackedVm vm, long id, Takeover.Result result) {
        if (ended(vm, id) != null) {
            takeovers.done(vm, result);
        }
    }

    /** Cancels a shutdown in progress because the VM should run again. */
    void callOff(TrackedVm vm) {
        long id = Objects.requireNonNull(vm.pending.call()).id();
        core.decide(new NodeDecision.CallOff(id));
        core.tell(Severity.INFO, EventKind.VM, vm.id, "is not stopped on " + core.self + " after all");
        vm.mayShutDownUntil = core.in(core.settings.shutdownTimeout());
        ended(vm, id);
    }

    /** Returns the call that a response belongs to, or null if abandoned. Either way, the guest has changed. */
    private @Nullable PendingAction ended(TrackedVm vm, long id) {
        PendingAction action = vm.pending.endCall(id);
        core.touch(vm);
        core.changed(vm);
        polls.look();
        if (action != null && action.isOfRecovery()) {
            reads.read(vm);
        }
        if (action != null && action.kind() == PendingAction.Kind.START) {
            vm.stay().copy = null;
        } else if (action != null && action.kind() == PendingAction.Kind.RETIRE) {
            vm.retirement.tried(core.now);
        }
        return action;
    }

    private static void becomes(TrackedVm vm, PendingAction action) {
        switch (action.kind()) {
            case START, RESTORE -> {
                vm.identity.becomes(GuestState.RUNNING);
                vm.hasRun = true;
                vm.memory = vm.memory.withStartable(false);
            }
            case RESUME, RECOVERY_RESUME -> vm.identity.becomes(GuestState.RUNNING);
            case PAUSE -> vm.identity.becomes(GuestState.PAUSED);
            case SAVE, SET_ASIDE -> vm.identity.becomes(GuestState.SAVED);
            case SHUT_DOWN, STOP, STOP_COPY, TURN_OFF -> {
                vm.identity.becomes(GuestState.OFF);
                // This stop is not a VM failure, and the VM may be asked to run again.
                vm.memory = vm.memory.withStartable(true);
            }
            case RESET -> vm.identity.becomes(GuestState.OFF);
            case FORGET -> vm.identity.forget();
            case RECOVERY_DESTROY -> {
                // An incomplete copy proves nothing: a late call may have prepared it after the guest had run here.
                if (vm.is(GuestState.ARRIVED)) {
                    vm.attempt.copyDestroyed();
                }
                vm.identity.forget();
            }
            case HAND_OVER, TAKE_OVER, RETIRE, TRY_DISKS, RECOVERY_ABANDON, STORE, RECOVERY_WRITE -> {
                /* A look will tell. */
            }
        }
    }

    void failed(TrackedVm vm, long id, FailureKind kind, String text, String remedy) {
        PendingAction action = ended(vm, id);
        if (action == null || kind == FailureKind.NO_LEASE || action.kind() == PendingAction.Kind.TRY_DISKS) {
            return;
        }
        if (action.kind() == PendingAction.Kind.RETIRE) {
            notRetired(vm, text + (remedy.isEmpty() ? "" : "; " + remedy));
            return;
        }
        if (action.isStart() && obstacles.waits(vm, kind, text)) {
            if (obstacles.isInVain(vm, kind)) {
                note(vm, record -> core.duties.heldUp(record, text, core.now));
            }
            return;
        }
        vm.startWait.end();
        boolean isHandOver = action.kind() == PendingAction.Kind.HAND_OVER;
        boolean isNews =
                !(action.isByLease() || isHandOver) || !vm.stay().trouble.equals(text);
        vm.stay().trouble = text;
        if (isNews) {
            core.tell(
                    action.isByLease() ? Severity.ERROR : Severity.WARNING,
                    EventKind.VM,
                    vm.id,
                    action.failure() + " on " + core.self + ": " + text + (remedy.isEmpty() ? "" : "; " + remedy));
        }
        if (action.isByLease()) {
            selfFenceAgain(vm, action);
            return;
        }
        if (isHandOver) {
            vm.handOver.backOff(core.now);
            return;
        }
        Duration pause = action.kind() == PendingAction.Kind.STOP_COPY ? vm.retries.copyNotStopped() : BACK_OFF;
        vm.memory = vm.memory.withNotBefore(core.in(pause));
        if (action.isStart()) {
            vm.memory = vm.memory.withLateStart(core.in(Timeouts.LATE_EFFECT));
            note(vm, record -> core.duties.failed(record, text, core.settings, core.now));
        } else if (action.kind() == PendingAction.Kind.SAVE) {
            runsOn(vm, text);
        }
    }

    private void notRetired(TrackedVm vm, String why) {
        if (!vm.whyNotRetired.equals(why)) {
            core.tell(Severity.WARNING, EventKind.VM, vm.id, "keeps a stale registration on " + core.self + ": " + why);
        }
        vm.whyNotRetired = why;
    }

    private void selfFenceAgain(TrackedVm vm, PendingAction action) {
        boolean isPause = action.kind() == PendingAction.Kind.PAUSE;
        if (isPause) {
            vm.escalation.pauseFailed();
        }
        if (isPause || action.kind() == PendingAction.Kind.SET_ASIDE) {
            // The call may still take effect long after it was abandoned, and the next agent must know it for ours.
            core.lease.keepMark(core.in(Timeouts.CALL));
        }
        if (action.kind() == PendingAction.Kind.SET_ASIDE) {
            vm.suspension.retrySaveAt(core.in(SAVE_AGAIN));
        } else if (isPause && core.lease.hasEnded(core.now) && !core.lease.isYetToCome()) {
            vm.escalation.retryAt(core.now);
        } else {
            vm.escalation.retryAt(core.in(isPause ? PAUSE_AGAIN : TURN_OFF_AGAIN));
        }
    }

    private void note(TrackedVm vm, Function<VmRecord, Duty.Store> failure) {
        SeenVm latest = vm.record();
        if (latest != null && vm.pending.write() == null && core.isPlacedHere(latest) && core.lease.mayBegin()) {
            actions.store(vm, latest, failure.apply(latest.record()), "");
        }
    }

    /** Leaves a guest running after a failed save: the requester does not want a shutdown instead. */
    private void runsOn(TrackedVm vm, String text) {
        SeenVm latest = vm.record();
        if (latest != null
                && vm.pending.write() == null
                && core.isPlacedHere(latest)
                && Duties.isToBeSaved(latest.record())) {
            Duty.Store store = new Duty.Store(latest.record().withoutStopRequest(), "is not saved: " + text);
            actions.store(vm, latest, store, "");
        }
    }

    void committed(TrackedVm vm, long id, SeenVm written) {
        PendingAction action = vm.pending.endWrite(id);
        if (action == null) {
            reads.read(vm);
            return;
        }
        reads.keep(vm, written, id);
        core.changed(vm);
        if (action.recovery().isPresent()) {
            recoveries.written(vm, action);
        } else {
            stored(vm, action, action.seen().orElseThrow(), action.store().orElseThrow());
        }
    }

    private void stored(TrackedVm vm, PendingAction action, SeenVm before, Duty.Store store) {
        boolean isCounted = Actions.isCounted(before, store);
        if (isCounted) {
            vm.memory = vm.memory.withStartable(true);
        }
        if (!action.what().isEmpty() || store.next().failed()) {
            core.tell(isCounted ? Severity.WARNING : Severity.INFO, store.event(), vm.id, store.why());
        }
    }

    void notCommitted(TrackedVm vm, long id) {
        vm.pending.endWrite(id);
        reads.read(vm);
    }

    /** Abandons calls and writes that have timed out. */
    void tick(TrackedVm vm) {
        PendingAction call = vm.pending.call();
        if (call != null && isGivenUp(call)) {
            failed(vm, call.id(), FailureKind.HOST_SILENT, NO_ANSWER, "");
        }
        PendingAction cut = vm.pending.cut();
        if (cut != null && isGivenUp(cut)) {
            failed(vm, cut.id(), FailureKind.HOST_SILENT, NO_ANSWER, "");
        }
        PendingAction write = vm.pending.write();
        if (write != null && isGivenUp(write)) {
            notCommitted(vm, write.id());
        }
    }

    private boolean isGivenUp(PendingAction action) {
        return !core.now.isBefore(action.givenUpAt());
    }
}
