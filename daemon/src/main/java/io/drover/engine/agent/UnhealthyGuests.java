package io.drover.engine.agent;

import io.drover.model.event.Grounds;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Vitals;
import java.util.Optional;

/** What a node does about its own guests that are unresponsive or Paused-Critical. */
final class UnhealthyGuests {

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

    Optional<Duty> duty(TrackedVm vm, SeenVm seen) {
        boolean isOrdered = vm.reset.isOrdered();
        vm.reset.drop();
        if (vm.hasSession || seen.record().spec().isWatched()) {
            return Optional.empty();
        }
        boolean isWanted = core.isPlacedHere(seen) && Duties.isToRun(seen.record());
        if (isOrdered && isWanted && vm.is(Vitals.SILENT) && core.lease.mayBegin()) {
            return Optional.of(GuestCall.of(GuestCall.Kind.RESET, Grounds.SILENT));
        }
        // Hyper-V resumes its guests by itself when their disks are back.
        if (!vm.is(Vitals.STALLED) || !vm.is(GuestState.PAUSED) || core.hasRegistrations) {
            return Optional.empty();
        }
        if (seen.record().phase() instanceof Phase.Assigned && !clustered.isOfOthers(vm)) {
            return Optional.of(GuestCall.of(GuestCall.Kind.TURN_OFF_COPY, Grounds.OTHER_OWNER));
        }
        if (isWanted && core.now.isBefore(vm.retries.diskTryAt())) {
            vm.evaluateBy(vm.retries.diskTryAt());
            return Optional.empty();
        }
        return isWanted ? Optional.of(GuestCall.of(GuestCall.Kind.TRY_DISKS)) : Optional.empty();
    }
}
