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
        switch (duty) {
            case GuestCall call -> actions.call(vm, call);
            case Duty.SelfFence fence -> selfFencing.begin(vm, fence);
            case Duty.Store store -> actions.store(vm, vm.seenRecord(), store, store.why());
            case Duty.Send send -> recoveries.send(vm, vm.seenRecord(), send.migration());
            case Duty.MoveStorage _ -> core.decide(new NodeDecision.MoveStorage(vm.seenRecord()));
            case Duty.Recover _ -> recoveries.recover(vm, vm.seenRecord());
            case Duty.Unlist _ -> {
                if (vm.is(GuestState.RUNNING) && vm.suspension.mayBeLatePause()) {
                    // Without the list entry, the next agent would attribute a late pause to a person.
                    core.decide(new NodeDecision.NoteHeldForLease(vm.id));
                }
                clustered.unlist(vm.id);
                core.changed(vm);
            }
        }
    }
}
