package io.drover.engine.agent;

import io.drover.model.vm.GuestState;

/** Turns a duty into an action, once the lease and the age of the record allow it. */
final class DutyDispatch {

    private final CoreState core;
    private final ClusteredGuests clustered;
    private final RecordReads reads;
    private final Actions actions;
    private final Recoveries recoveries;

    DutyDispatch(CoreState core, ClusteredGuests clustered, RecordReads reads, Actions actions, Recoveries recoveries) {
        this.core = core;
        this.clustered = clustered;
        this.reads = reads;
        this.actions = actions;
        this.recoveries = recoveries;
    }

    /** Begins a duty if its precondition holds. If a new read of the record may satisfy it, begins that instead. */
    void perform(TrackedVm vm, SeenVm seen, Duty duty) {
        boolean needsLease = duty.precondition().needsLease();
        if ((needsLease || isClaimOrFailure(seen, duty)) && !core.lease.mayBegin()) {
            return;
        }
        if (needsLease && (!core.lease.isFresh(vm.known.request()) || vm.known.mayBeOutdatedByOwnWrite())) {
            reads.read(vm);
        } else if (duty.precondition().needsSecondRead() && !vm.confirmation.covers(duty)) {
            vm.confirmation.ask(duty);
            reads.read(vm);
        } else {
            begin(vm, seen, duty);
        }
    }

    private boolean isClaimOrFailure(SeenVm seen, Duty duty) {
        return duty instanceof Duty.Store store && (Actions.isCounted(seen, store) || core.isClaim(seen, store.next()));
    }

    private void begin(TrackedVm vm, SeenVm seen, Duty duty) {
        if (duty instanceof GuestCall call) {
            actions.call(vm, call);
        } else if (duty instanceof Duty.Store store) {
            actions.store(vm, seen, store, store.why());
        } else if (duty instanceof Duty.Send send) {
            recoveries.send(vm, seen, send.migration());
        } else if (duty instanceof Duty.MoveStorage) {
            core.decide(new NodeDecision.MoveStorage(seen));
        } else if (duty instanceof Duty.Recover) {
            recoveries.recover(vm, seen);
        } else if (duty instanceof Duty.Unlist) {
            if (vm.is(GuestState.RUNNING) && vm.suspension.mayBeLatePause()) {
                // Without the list entry, the next agent would attribute a late pause to a person.
                core.decide(new NodeDecision.NoteHeldForLease(vm.id));
            }
            clustered.unlist(vm.id);
            core.changed(vm);
        } else {
            throw new AssertionError("unhandled duty: " + duty);
        }
    }
}
