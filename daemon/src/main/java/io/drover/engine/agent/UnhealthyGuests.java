package io.drover.engine.agent;

import io.drover.model.event.Grounds;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Vitals;

/** What a node does about its own guests that are unresponsive or Paused-Critical. */
final class UnhealthyGuests implements VmRule {

    private final CoreState core;
    private final ClusteredGuests clustered;

    UnhealthyGuests(CoreState core, ClusteredGuests clustered) {
        this.core = core;
        this.clustered = clustered;
    }

    /** Notes an order to reset a guest. The coordinator repeats it for as long as it holds. */
    void order(TrackedVm vm) {
        if (vm.is(Vitals.SILENT) && !vm.pending.isBusy()) {
            vm.reset.order();
        } else {
            vm.reset.drop();
        }
        core.changed(vm);
    }

    @Override
    public void observe(TrackedVm vm, SeenVm seen) {
        vm.reset.consider();
    }

    @Override
    public Answer decide(TrackedVm vm, SeenVm seen) {
        if (vm.hasSession() || seen.record().spec().isWatched()) {
            return Answer.NONE;
        }
        boolean isWanted = core.isPlacedHere(seen) && Duties.isToRun(seen.record());
        if (vm.reset.isDue() && isWanted && vm.is(Vitals.SILENT) && core.lease.mayBegin()) {
            return Answer.of(GuestCall.of(GuestCall.Kind.RESET, Grounds.SILENT));
        }
        // Hyper-V resumes its guests by itself when their disks are back.
        if (!vm.is(Vitals.STALLED) || !vm.is(GuestState.PAUSED) || core.hasRegistrations) {
            return Answer.NONE;
        }
        if (seen.record().phase() instanceof Phase.Assigned && !clustered.isOfOthers(vm)) {
            return Answer.of(GuestCall.of(GuestCall.Kind.TURN_OFF_COPY, Grounds.OTHER_OWNER));
        }
        if (isWanted && core.now().isBefore(vm.retries.diskTryAt())) {
            return Answer.notYet(Wait.Reason.NEXT_ATTEMPT, vm.retries.diskTryAt());
        }
        return isWanted ? Answer.of(GuestCall.of(GuestCall.Kind.TRY_DISKS)) : Answer.NONE;
    }
}
