package io.drover.engine.agent;

import io.drover.model.vm.GuestState;

/**
 * Lets a guest run again that was paused or saved for the lease, and whose VM was removed from the cluster meanwhile.
 *
 * <p>A missing record does not say where the VM has run since. But this incarnation was its owner, and loses a VM only
 * by its own write or by being proved gone. So if it gets its lease back, no other host has had the VM.
 */
final class RemovedGuests {
    private final CoreState core;
    private final ClusteredGuests clustered;
    private final SelfFencing selfFencing;
    private final RecordReads reads;
    private final Actions actions;

    RemovedGuests(
            CoreState core, ClusteredGuests clustered, SelfFencing selfFencing, RecordReads reads, Actions actions) {
        this.core = core;
        this.clustered = clustered;
        this.selfFencing = selfFencing;
        this.reads = reads;
        this.actions = actions;
    }

    /** Resumes or restores the guest, once, as soon as the lease allows it. After that call it is unmanaged. */
    void letGo(TrackedVm vm) {
        if (vm.pending.isBusy() || vm.reading.isUnderWay() || core.isBlind(vm)) {
            return;
        }
        boolean isSaved = vm.is(GuestState.SAVED) && !vm.suspension.isSavedByOthers() && !clustered.isOfOthers(vm);
        if (vm.known.isLetGo() || !(isSaved || selfFencing.isHeldHere(vm))) {
            clustered.hasNoRecord(vm);
        } else if (core.lease.mayBegin() && !core.lease.isFresh(vm.known.request())) {
            reads.read(vm);
        } else if (core.lease.mayBegin()) {
            vm.known.letGo();
            GuestCall call = GuestCall.of(isSaved ? GuestCall.Kind.RESTORE : GuestCall.Kind.RESUME);
            actions.call(vm, call.reportedAs("is no longer in the cluster, and keeps running"));
        }
    }
}
