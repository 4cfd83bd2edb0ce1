package io.drover.engine.agent;

import io.drover.engine.migration.Recovery;
import io.drover.model.GuestControl;
import io.drover.model.Phase;
import io.drover.model.Severity;
import io.drover.model.Topic;
import io.drover.model.VmRecord;
import java.time.Duration;

/** Issues actions: one write and one hypervisor call at a time per VM. */
final class Actions {
    /** Added to the usual call timeout, because saving a large guest takes minutes. */
    private static final Duration SAVING = Duration.ofMinutes(10);

    private final CoreState core;
    private final RecordReads reads;
    private final Recoveries recoveries;

    Actions(CoreState core, RecordReads reads) {
        this.core = core;
        this.reads = reads;
        this.recoveries = new Recoveries(core, this);
    }

    /** Begins a duty, if the lease allows it. */
    void perform(TrackedVm vm, SeenVm seen, Duty duty) {
        if (!isAllowed(seen, duty)) {
            return;
        }
        if (begins(duty) && !core.lease.isFresh(vm.recordFrom)) {
            reads.read(vm);
        } else if (duty instanceof Duty.Store store) {
            store(vm, seen, store, store.why());
        } else if (duty instanceof Duty.Send send) {
            recoveries.send(vm, seen, send.migration());
        } else if (duty instanceof Duty.MoveStorage) {
            core.decide(new NodeDecision.MoveStorage(seen));
        } else if (duty instanceof Duty.Recover) {
            recoveries.recover(vm, seen);
        } else if (duty instanceof Duty.TurnOffCopy
                || duty instanceof Duty.Forget
                || duty instanceof Duty.HandOver
                || duty instanceof Duty.Unlist) {
            destroy(vm, duty);
        } else {
            act(vm, duty);
        }
    }

    private boolean isAllowed(SeenVm seen, Duty duty) {
        if (duty instanceof Duty.Store store) {
            boolean isCounted = isCounted(seen, store);
            return core.lease.mayBegin() || !(isCounted || core.isClaim(seen, store.next()));
        }
        return core.lease.mayBegin() || !begins(duty);
    }

    /** Returns whether the duty makes a guest start running, here or elsewhere. */
    private static boolean begins(Duty duty) {
        return duty instanceof Duty.Start
                || duty instanceof Duty.Restore
                || duty instanceof Duty.Resume
                || duty instanceof Duty.TryDisks
                || duty instanceof Duty.Send;
    }

    /** Returns whether the write records another failure. */
    static boolean isCounted(SeenVm seen, Duty.Store store) {
        // A full list does not grow.
        return !store.next().failures().equals(seen.record().failures());
    }

    private void act(TrackedVm vm, Duty duty) {
        if (duty instanceof Duty.Start) {
            call(vm, PendingAction.Kind.START, "starts", Duration.ZERO);
        } else if (duty instanceof Duty.Restore) {
            call(vm, PendingAction.Kind.RESTORE, "is restored", Duration.ZERO);
        } else if (duty instanceof Duty.Resume) {
            call(vm, PendingAction.Kind.RESUME, "is resumed", Duration.ZERO);
        } else if (duty instanceof Duty.TryDisks) {
            AilingGuests.triesDisks(vm, core.now);
            call(vm, PendingAction.Kind.TRY_DISKS, "", Duration.ZERO);
        } else if (duty instanceof Duty.Reset) {
            vm.wasReset = true;
            call(vm, PendingAction.Kind.RESET, "is silent, and is reset", Duration.ZERO);
        } else if (duty instanceof Duty.Stop stop && stop.grace().isZero()) {
            call(vm, PendingAction.Kind.STOP, "is turned off", Duration.ZERO);
        } else if (duty instanceof Duty.Stop stop) {
            call(vm, PendingAction.Kind.SHUT_DOWN, "is shut down", stop.grace());
        } else if (duty instanceof Duty.Save) {
            call(vm, PendingAction.Kind.SAVE, "is saved", SAVING);
        } else {
            throw new AssertionError("unhandled duty: " + duty);
        }
    }

    /** Performs an irreversible action only after a second read of the record confirms it. */
    private void destroy(TrackedVm vm, Duty duty) {
        if (!duty.equals(vm.confirmed)) {
            vm.toConfirm = duty;
            reads.read(vm);
        } else if (duty instanceof Duty.TurnOffCopy copy) {
            core.tell(Severity.ERROR, Topic.VM, vm.id, "a copy that must not run here is turned off: " + copy.why());
            call(vm, PendingAction.Kind.STOP_COPY, "its copy is turned off", Duration.ZERO);
        } else if (duty instanceof Duty.Unlist) {
            core.clustered.unlist(vm.id);
            core.changed(vm);
        } else if (duty instanceof Duty.HandOver) {
            call(vm, PendingAction.Kind.HAND_OVER, "", Duration.ZERO);
        } else {
            call(vm, PendingAction.Kind.FORGET, "", Duration.ZERO);
        }
    }

    /** Calls the hypervisor. */
    void call(TrackedVm vm, PendingAction.Kind kind, String what, Duration grace) {
        long id = core.nextId();
        if (kind == PendingAction.Kind.SAVE || kind == PendingAction.Kind.SET_ASIDE) {
            vm.mayBeSavedUntil = core.in(ActionResults.LATE_START);
        } else if (kind == PendingAction.Kind.HAND_OVER) {
            vm.mayBeHandedOverUntil = core.in(ActionResults.LATE_START);
        }
        vm.call = PendingAction.call(id, kind, what, core.in(NodeCore.CALL_TIMEOUT.plus(grace)));
        core.decide(decision(vm, id, kind, grace));
    }

    /** Turns a guest off immediately, even if another call for it is in progress. */
    void cut(TrackedVm vm) {
        long id = core.nextId();
        vm.cut = PendingAction.call(id, PendingAction.Kind.TURN_OFF, "", core.in(NodeCore.CALL_TIMEOUT));
        core.decide(decision(vm, id, PendingAction.Kind.TURN_OFF, Duration.ZERO));
    }

    private static NodeDecision decision(TrackedVm vm, long id, PendingAction.Kind kind, Duration grace) {
        return switch (kind) {
            case START ->
                new NodeDecision.Start(vm.id, id, vm.seenRecord().record().spec());
            case RESTORE -> new NodeDecision.Control(vm.id, id, GuestControl.RESTORE);
            case RESUME, RECOVERY_RESUME, TRY_DISKS -> new NodeDecision.Control(vm.id, id, GuestControl.RESUME);
            case PAUSE -> new NodeDecision.Control(vm.id, id, GuestControl.PAUSE);
            case SAVE, SET_ASIDE -> new NodeDecision.Control(vm.id, id, GuestControl.SAVE);
            case SHUT_DOWN, STOP, STOP_COPY, TURN_OFF, RESET -> new NodeDecision.Stop(vm.id, id, grace);
            case FORGET, RECOVERY_DESTROY -> new NodeDecision.Forget(vm.id, id);
            case HAND_OVER ->
                new NodeDecision.HandOver(
                        vm.id,
                        id,
                        vm.seenRecord().record().phase().node().orElseThrow(),
                        vm.seenRecord().record().spec());
            case RECOVERY_ABANDON -> new NodeDecision.AbandonSending(vm.id, id);
            case STORE, RECOVERY_WRITE -> throw new AssertionError("not a call: " + kind);
        };
    }

    /**
     * Writes a record.
     *
     * @param what the message to report once it is stored; empty if already reported
     */
    void store(TrackedVm vm, SeenVm seen, Duty.Store store, String what) {
        PendingAction action =
                PendingAction.store(core.nextId(), seen, store, what, core.in(NodeCore.RESPONSE_TIMEOUT));
        write(vm, action, seen, store.next());
    }

    /** Writes what a recovery has decided. */
    void recover(TrackedVm vm, SeenVm seen, Recovery.Write write) {
        PendingAction action = PendingAction.recovery(core.nextId(), seen, write, core.in(NodeCore.RESPONSE_TIMEOUT));
        write(vm, action, seen, write.next());
    }

    private void write(TrackedVm vm, PendingAction action, SeenVm seen, VmRecord next) {
        // The guest is off because it has not started here yet, or possibly because of self-fencing. Whatever the
        // write's outcome, its next start is not a restart.
        boolean isNew = seen.record().phase() instanceof Phase.Assigned || (vm.isOff() && core.lease.wasEverMarked());
        if (isNew && core.isClaim(seen, next)) {
            vm.memory = vm.memory.withStartable(true);
        }
        vm.write = action;
        core.decide(new NodeDecision.Commit(vm.id, action.id(), seen, next));
    }

    /** Continues a recovery after its write. */
    void recovered(TrackedVm vm, PendingAction action) {
        recoveries.written(vm, action);
    }
}
