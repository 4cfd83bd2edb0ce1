package io.drover.engine.agent;

import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ShutdownProgress;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Handles the results of actions. */
final class ActionResults {
    /** Minimum delay before retrying a failed action. */
    private static final Duration BACK_OFF = Duration.ofSeconds(2);

    /** Short, because little time is left when a lease is expiring. */
    private static final Duration PAUSE_AGAIN = Duration.ofMillis(200);

    private static final Duration SAVE_AGAIN = Duration.ofSeconds(10);
    private static final String NO_ANSWER = "the hypervisor has not answered in time";

    private final CoreState core;
    private final Recoveries recoveries;
    private final RecordReads reads;
    private final GuestPolls polls;
    private final Actions actions;
    private final StartObstacles obstacles;
    private final DefinitionImports imports;
    private final StartQueue starts;
    private final SavedStates savedStates;

    ActionResults(
            CoreState core,
            Recoveries recoveries,
            RecordReads reads,
            GuestPolls polls,
            Actions actions,
            StartObstacles obstacles,
            DefinitionImports imports,
            StartQueue starts) {
        this.core = core;
        this.recoveries = recoveries;
        this.reads = reads;
        this.polls = polls;
        this.actions = actions;
        this.obstacles = obstacles;
        this.imports = imports;
        this.starts = starts;
        this.savedStates = new SavedStates(core);
    }

    void done(TrackedVm vm, long id) {
        PendingCall pending = ended(vm, id, true);
        if (pending == null) {
            return;
        }
        GuestCall call = pending.call();
        applyResult(vm, call);
        if (call.kind() == GuestCall.Kind.START) {
            vm.cancelledShutdown.guestStarted(core.settings(), core.now());
        }
        if (call.kind() == GuestCall.Kind.SAVE_FOR_LEASE) {
            vm.suspension.pauseBecameSave();
            if (vm.suspension.isSavedForLease()) {
                core.decide(new NodeDecision.NoteHeldForLease(vm.id));
            }
        }
        if (!vm.is(GuestState.PAUSED)) {
            // The next poll finds no change, so it would not end the hold.
            vm.suspension.pauseEnded();
        }
        vm.ownership().troubleEnded();
        vm.startWait.end();
        vm.retries.callSucceeded();
        if (call.kind() == GuestCall.Kind.HAND_OVER) {
            vm.handOver.backOff(core.now());
        }
        if (!call.success().isEmpty()) {
            Severity severity = call.isSelfFencing() ? Severity.WARNING : Severity.INFO;
            String text = call.success() + " on " + core.self;
            core.tell(Reason.of(severity, call.event(), vm.id, text).on(core.self));
        }
    }

    /** A start may still wait for its storage after this, so that wait goes on. */
    void takenOver(TrackedVm vm, long id, DefinitionImport.Result result) {
        PendingCall pending = ended(vm, id);
        if (pending != null && pending.call().kind() == GuestCall.Kind.LOCATE) {
            vm.ownership().search.located(result.definition());
        } else if (pending != null) {
            imports.done(vm, result);
        }
    }

    /** Cancels a shutdown in progress because the VM should run again. */
    void callOff(TrackedVm vm) {
        core.tell(Severity.INFO, EventKind.VM, vm.id, "is not stopped on " + core.self + " after all");
        vm.cancelledShutdown.begin(core.settings(), core.now());
        vm.shutdown.end();
        if (vm.pending.isShuttingDown()) {
            long id = Objects.requireNonNull(vm.pending.call()).id();
            core.decide(new NodeDecision.CallOff(id));
            ended(vm, id);
        }
    }

    void stillShuttingDown(TrackedVm vm, long id, ShutdownProgress progress) {
        if (ended(vm, id) != null) {
            vm.shutdown.answered(progress, core.now());
            vm.ownership().troubleEnded();
        }
    }

    /** Returns the call that a response belongs to, or null if it was abandoned or its outcome does not matter. */
    private @Nullable PendingCall ended(TrackedVm vm, long id) {
        return ended(vm, id, false);
    }

    private @Nullable PendingCall ended(TrackedVm vm, long id, boolean isDone) {
        PendingCall pending = vm.pending.endCall(id);
        core.changed(vm);
        if (pending != null && pending.call().kind() == GuestCall.Kind.PREPARE_IMPORT) {
            // It does not involve the guest, and the start that follows reports whatever is still wrong.
            return null;
        }
        core.touch(vm);
        // A start has read its guest's state itself, so those of a batch share the next regular poll.
        boolean hasStarted = isDone && pending != null && pending.call().kind() == GuestCall.Kind.START;
        if (!hasStarted || !(starts.isImporting() || starts.isLong())) {
            polls.poll();
        }
        if (pending == null) {
            return null;
        }
        if (pending.call().isRecovery()) {
            reads.read(vm);
        } else if (pending.call().kind() == GuestCall.Kind.START) {
            vm.ownership().startEnded();
        } else if (pending.call().isRetirement()) {
            vm.retirement.tried(core.now());
        } else if (pending.call().kind() == GuestCall.Kind.LOCATE) {
            vm.ownership().search.ended(core.now());
        }
        return pending;
    }

    private static void applyResult(TrackedVm vm, GuestCall call) {
        call.result().ifPresent(vm.identity::becomes);
        switch (call.kind()) {
            case START, RESTORE -> vm.started();
            // This stop is not a VM failure, and the VM may be asked to run again.
            case SHUT_DOWN, TURN_OFF, TURN_OFF_COPY -> vm.stopExcused();
            case DISCARD_SAVED_STATE -> {
                vm.stopExcused();
                vm.suspension.forgetWhoSaved();
            }
            case FORGET -> vm.identity.forget();
            case RECOVERY_DESTROY -> {
                // An incomplete copy proves nothing: a late call may have prepared it after the guest had run here.
                if (vm.is(GuestState.ARRIVED)) {
                    vm.attempt.copyDestroyed();
                }
                vm.identity.forget();
            }
            default -> {}
        }
    }

    void failed(TrackedVm vm, long id, FailureKind kind, String text, String remedy) {
        PendingCall pending = ended(vm, id);
        if (pending != null && pending.call().kind() == GuestCall.Kind.SHUT_DOWN) {
            vm.shutdown.mayHaveAccepted();
        }
        if (pending == null || kind == FailureKind.NO_LEASE || pending.call().kind() == GuestCall.Kind.TRY_DISKS) {
            return;
        }
        GuestCall call = pending.call();
        String why = text + (remedy.isEmpty() ? "" : "; " + remedy);
        if (call.kind() == GuestCall.Kind.LOCATE) {
            // The start or the retirement that follows reports the same cause.
            return;
        } else if (call.isRetirement()) {
            notRetired(vm, call, why);
            return;
        }
        if (call.isStart() && kind == FailureKind.HOST_SILENT) {
            vm.startUnanswered(core.now());
        }
        if (call.isStart() && obstacles.waits(vm, kind, text)) {
            if (obstacles.isInVain(vm, kind)) {
                note(vm, record -> core.duties().heldUp(record, text, core.now()));
            }
            return;
        }
        vm.startWait.end();
        boolean isHandOver = call.kind() == GuestCall.Kind.HAND_OVER;
        boolean isRepeated = call.isSelfFencing()
                || isHandOver
                || call.kind() == GuestCall.Kind.DISCARD_SAVED_STATE
                || kind == FailureKind.SAVED_STATE_UNUSABLE;
        boolean isNews = !isRepeated || !vm.ownership().trouble().equals(text);
        vm.ownership().ranInto(text);
        if (isNews) {
            tellFailure(vm, call, why);
        }
        if (call.isSelfFencing()) {
            selfFenceAgain(vm, call);
            return;
        }
        if (isHandOver) {
            vm.handOver.backOff(core.now());
            return;
        }
        Duration pause = call.kind() == GuestCall.Kind.TURN_OFF_COPY ? vm.retries.copyNotStopped() : BACK_OFF;
        vm.nextAttemptAt(core.in(pause));
        if (call.isStart()) {
            vm.startMayComeLate(core.in(Timeouts.LATE_EFFECT));
            vm.ownership().startRetry.failed(kind, core.now());
            boolean isRefused = kind == FailureKind.SAVED_STATE_UNUSABLE && call.kind() == GuestCall.Kind.RESTORE;
            note(
                    vm,
                    record -> isRefused
                            ? savedStates.refused(vm, record, text)
                            : core.duties().failed(record, text, core.settings(), core.now()));
        } else if (call.kind() == GuestCall.Kind.SAVE) {
            vm.shutdown.saveFailed();
            runsOn(vm, text);
        }
    }

    private void tellFailure(TrackedVm vm, GuestCall call, String why) {
        Severity severity = call.isSelfFencing() ? Severity.ERROR : Severity.WARNING;
        core.tell(severity, EventKind.VM, vm.id, call.failure() + " on " + core.self + ": " + why);
    }

    private void notRetired(TrackedVm vm, GuestCall call, String why) {
        if (vm.retirementAlarm.failed(why, call.kind() != GuestCall.Kind.RETIRE, core.now())) {
            tellFailure(vm, call, why);
        }
    }

    private void selfFenceAgain(TrackedVm vm, GuestCall call) {
        // The call may still take effect long after it was abandoned, and the next agent must know it for ours.
        core.lease.keepMark(core.in(Timeouts.CALL));
        if (call.kind() == GuestCall.Kind.SAVE_FOR_LEASE) {
            vm.suspension.retrySaveAt(core.in(SAVE_AGAIN));
        } else {
            vm.escalation.pauseFailed();
            vm.escalation.retryAt(core.in(PAUSE_AGAIN));
        }
    }

    private void note(TrackedVm vm, Function<VmRecord, Duty.Store> failure) {
        SeenVm latest = vm.record();
        if (latest == null || vm.pending.write() != null || !core.isPlacedHere(latest) || !core.lease.mayBegin()) {
            return;
        }
        Duty.Store store = failure.apply(latest.record());
        // This start may have failed because an earlier process's has succeeded.
        if (!core.releasesTooEarly(vm, store)) {
            actions.store(vm, latest, store, "");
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
        PendingWrite pending = vm.pending.endWrite(id);
        if (pending == null) {
            reads.read(vm);
            return;
        }
        reads.keep(vm, written, id);
        core.changed(vm);
        if (pending instanceof PendingWrite.OfRecovery recovery) {
            recoveries.written(vm, recovery.write());
        } else if (pending instanceof PendingWrite.OfDuty write) {
            stored(vm, write);
        }
    }

    private void stored(TrackedVm vm, PendingWrite.OfDuty write) {
        Duty.Store store = write.store();
        boolean isCounted = Actions.isCounted(write.before(), store);
        if (isCounted) {
            vm.stopExcused();
        }
        if (isCounted && vm.is(GuestState.SAVED) && core.isPlacedHere(write.before())) {
            // A saved guest that is released just after its arrival would otherwise look like one that a person moved
            // here.
            vm.presence.acknowledge(write.id());
        }
        if (!write.what().isEmpty() || store.next().failed()) {
            core.tell(isCounted ? Severity.WARNING : Severity.INFO, store.event(), vm.id, store.why());
        }
    }

    void notCommitted(TrackedVm vm, long id) {
        vm.pending.endWrite(id);
        reads.read(vm);
    }

    /** Abandons calls and writes that have timed out. */
    void tick(TrackedVm vm) {
        PendingCall call = vm.pending.call();
        if (call != null && hasPassed(call.timesOutAt())) {
            failed(vm, call.id(), FailureKind.HOST_SILENT, NO_ANSWER, "");
        }
        PendingWrite write = vm.pending.write();
        if (write != null && hasPassed(write.timesOutAt())) {
            notCommitted(vm, write.id());
        }
    }

    private boolean hasPassed(Instant deadline) {
        return !core.now().isBefore(deadline);
    }
}
