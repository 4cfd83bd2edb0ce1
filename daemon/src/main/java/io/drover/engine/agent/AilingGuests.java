package io.drover.engine.agent;

import io.drover.model.BackOff;
import io.drover.model.GuestState;
import io.drover.model.Phase;
import io.drover.model.TimeOrder;
import io.drover.model.Vitals;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** What a node does about its own guests that are silent or stalled. */
final class AilingGuests {
    private static final BackOff DISKS = new BackOff(Duration.ofSeconds(2), Duration.ofSeconds(16));

    private final CoreState core;
    private final ClusteredGuests clustered;

    AilingGuests(CoreState core, ClusteredGuests clustered) {
        this.core = core;
        this.clustered = clustered;
    }

    /** Notes an order to reset a guest. The coordinator repeats it for as long as it holds. */
    void order(TrackedVm vm) {
        vm.isToBeReset = vm.is(Vitals.SILENT) && !vm.isBusy();
        core.changed(vm);
    }

    Optional<Duty> duty(TrackedVm vm, SeenVm seen) {
        boolean isOrdered = vm.isToBeReset;
        vm.isToBeReset = false;
        if (vm.hasSession || seen.record().spec().isWatched()) {
            return Optional.empty();
        }
        boolean isWanted = core.isPlacedHere(seen) && Duties.isToRun(seen.record());
        if (isOrdered && isWanted && vm.is(Vitals.SILENT) && core.lease.mayBegin()) {
            return Optional.of(new Duty.Reset());
        }
        // Hyper-V resumes its guests by itself when their disks are back.
        if (!vm.is(Vitals.STALLED) || !vm.is(GuestState.PAUSED) || core.hasRegistrations) {
            return Optional.empty();
        }
        if (seen.record().phase() instanceof Phase.Assigned && !clustered.isOfOthers(vm)) {
            return Optional.of(
                    new Duty.TurnOffCopy("it stood still for its disks, and the VM has changed hands since"));
        }
        if (isWanted && core.now.isBefore(vm.diskTryAt)) {
            vm.evaluateAt = TimeOrder.earlier(vm.evaluateAt, vm.diskTryAt);
            return Optional.empty();
        }
        return isWanted ? Optional.of(new Duty.TryDisks()) : Optional.empty();
    }

    /** Notes a try. Those that follow each other closely come more and more slowly. */
    static void triesDisks(TrackedVm vm, Instant now) {
        boolean isAnew = vm.diskTryAt.isBefore(now.minus(DISKS.longest()));
        vm.diskTries = isAnew ? 1 : vm.diskTries + 1;
        vm.diskTryAt = now.plus(DISKS.after(vm.diskTries));
    }
}
