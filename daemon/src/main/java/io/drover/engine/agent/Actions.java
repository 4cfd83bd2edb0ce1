package io.drover.engine.agent;

import io.drover.engine.migration.Recovery;
import io.drover.model.Grounds;
import io.drover.model.GuestControl;
import io.drover.model.Phase;
import io.drover.model.Takeover;
import io.drover.model.VmRecord;
import java.time.Duration;

/** Issues actions: one write and one hypervisor call at a time per VM. */
final class Actions {

    /** Added to the usual call timeout, because a definition's files may be as large as the VM's memory. */
    private static final Duration COPYING = Duration.ofMinutes(30);

    private final CoreState core;

    Actions(CoreState core) {
        this.core = core;
    }

    /** Returns whether the write records another failure. */
    static boolean isCounted(SeenVm seen, Duty.Store store) {
        // A full list does not grow.
        return !store.next().failures().equals(seen.record().failures());
    }

    /** Calls the hypervisor for something that can be undone. */
    void call(TrackedVm vm, PendingAction.Kind kind, String what, Duration grace) {
        if (kind == PendingAction.Kind.SAVE || kind == PendingAction.Kind.SET_ASIDE) {
            vm.suspension.saveRequestedAt(core.now);
        } else if (kind == PendingAction.Kind.HAND_OVER) {
            vm.handOver.begins(core.now);
        }
        core.decide(decision(vm, begin(vm, kind, what, grace), kind));
    }

    /** Stops a guest. Only {@link PendingAction.Kind#TURN_OFF} may overlap another call for it. */
    void stop(TrackedVm vm, PendingAction.Kind kind, String what, Duration grace, Grounds grounds) {
        core.decide(new NodeDecision.Stop(vm.id, begin(vm, kind, what, grace), grace, grounds));
    }

    /** Removes a copy that does not run. */
    void forget(TrackedVm vm, PendingAction.Kind kind, Grounds grounds) {
        core.decide(new NodeDecision.Forget(vm.id, begin(vm, kind, "", Duration.ZERO), grounds));
    }

    void takeOver(TrackedVm vm, Takeover request) {
        vm.stay().askedTakeover = request;
        core.decide(new NodeDecision.TakeOver(vm.id, begin(vm, PendingAction.Kind.TAKE_OVER, "", COPYING), request));
    }

    private long begin(TrackedVm vm, PendingAction.Kind kind, String what, Duration grace) {
        long id = core.nextId();
        vm.pending.begin(PendingAction.call(id, kind, what, core.in(Timeouts.CALL.plus(grace))));
        return id;
    }

    private static NodeDecision decision(TrackedVm vm, long id, PendingAction.Kind kind) {
        return switch (kind) {
            case START ->
                new NodeDecision.Start(vm.id, id, vm.seenRecord().record().spec());
            case RESTORE -> new NodeDecision.Control(vm.id, id, GuestControl.RESTORE);
            case RESUME, RECOVERY_RESUME, TRY_DISKS -> new NodeDecision.Control(vm.id, id, GuestControl.RESUME);
            case PAUSE -> new NodeDecision.Control(vm.id, id, GuestControl.PAUSE);
            case SAVE, SET_ASIDE -> new NodeDecision.Control(vm.id, id, GuestControl.SAVE);
            case SHUT_DOWN, STOP, STOP_COPY, TURN_OFF, RESET, FORGET, RECOVERY_DESTROY ->
                throw new AssertionError("needs grounds: " + kind);
            case HAND_OVER ->
                new NodeDecision.HandOver(
                        vm.id,
                        id,
                        vm.seenRecord().record().phase().node().orElseThrow(),
                        vm.seenRecord().record().spec());
            case RETIRE ->
                new NodeDecision.Retire(vm.id, id, vm.seenRecord().record().spec());
            case TAKE_OVER -> throw new AssertionError("needs a request: " + kind);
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
        PendingAction action = PendingAction.store(core.nextId(), seen, store, what, core.in(Timeouts.RESPONSE));
        write(vm, action, seen, store.next());
    }

    /** Writes what a recovery has decided. */
    void recover(TrackedVm vm, SeenVm seen, Recovery.Write write) {
        PendingAction action = PendingAction.recovery(core.nextId(), seen, write, core.in(Timeouts.RESPONSE));
        write(vm, action, seen, write.next());
    }

    private void write(TrackedVm vm, PendingAction action, SeenVm seen, VmRecord next) {
        // The guest is off because it has not started here yet, or possibly because of self-fencing. Whatever the
        // write's outcome, its next start is not a restart.
        boolean isNew = seen.record().phase() instanceof Phase.Assigned || (vm.isOff() && core.lease.wasEverMarked());
        if (isNew && core.isClaim(seen, next)) {
            vm.memory = vm.memory.withStartable(true);
        }
        if (!next.phase().equals(seen.record().phase())) {
            vm.known.ownerMayChange(action.id());
        }
        vm.pending.begin(action);
        core.decide(new NodeDecision.Commit(vm.id, action.id(), seen, next));
    }
}
