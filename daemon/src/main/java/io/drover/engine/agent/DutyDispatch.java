package io.drover.engine.agent;

import io.drover.model.vm.GuestState;

/** Turns a duty into an action, once the lease and the age of the record allow it. */
final class DutyDispatch {

    private final CoreState core;
    private final ClusteredGuests clustered;
    private final RecordReads reads;
    private final Actions actions;
    private final Recoveries recoveries;
    private final SelfFencing selfFencing;

    DutyDispatch(
            CoreState core,
            ClusteredGuests clustered,
            RecordReads reads,
            Actions actions,
            Recoveries recoveries,
            SelfFencing selfFencing) {
        this.core = core;
        this.clustered = clustered;
        this.reads = reads;
        this.actions = actions;
        this.recoveries = recoveries;
        this.selfFencing = selfFencing;
    }

    /** Begins a duty if its precondition holds. If a new read of the record may satisfy it, begins that instead. */
    void perform(TrackedVm vm, Duty duty) {
        boolean needsLease = duty.precondition().needsLease();
        if ((needsLease || isClaimOrFailure(vm, duty)) && !core.lease.mayBegin()) {
            return;
        }
        if (needsLease && (!core.lease.isFresh(vm.known.request()) || vm.known.mayBeOutdatedByOwnWrite())) {
            reads.read(vm);
        } else if (duty.precondition().needsSecondRead() && !vm.confirmation.covers(duty)) {
            vm.confirmation.ask(duty);
            reads.read(vm);
        } else {
            begin(vm, duty);
        }
    }

    private boolean isClaimOrFailure(TrackedVm vm, Duty duty) {
        return duty instanceof Duty.Store store
                && (Actions.isCounted(vm.seenRecord(), store) || core.isClaim(vm.seenRecord(), store.next()));
    }

    private void begin(TrackedVm vm, Duty duty) {
        if (duty instanceof GuestCall call) {
            actions.call(vm, call);
        } else if (duty instanceof Duty.SelfFence fence) {
            selfFencing.begin(vm, fence);
        } else if (duty instanceof Duty.Store store) {
            actions.store(vm, vm.seenRecord(), store, store.why());
        } else if (duty instanceof Duty.Send send) {
            recoveries.send(vm, vm.seenRecord(), send.migration());
        } else if (duty instanceof Duty.MoveStorage) {
            core.decide(new NodeDecision.MoveStorage(vm.seenRecord()));
        } else if (duty instanceof Duty.Recover) {
            recoveries.recover(vm, vm.seenRecord());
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
