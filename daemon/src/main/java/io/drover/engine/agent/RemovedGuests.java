package io.drover.engine.agent;

import io.drover.model.vm.GuestState;

/**
 * Lets a guest run again that was paused or saved for the lease, and whose VM was removed from the cluster meanwhile.
 *
 * <p>A missing record does not say where the VM has run since. But this incarnation was its owner, and loses a VM only
 * by its own write or by being proved gone. So if it gets its lease back, no other host has had the VM.
 */
final class RemovedGuests {
    private final ClusteredGuests clustered;
    private final HeldGuests held;

    RemovedGuests(ClusteredGuests clustered, HeldGuests held) {
        this.clustered = clustered;
        this.held = held;
    }

    /** Takes a guest for unmanaged once it needs no call, or has had its one. */
    void observe(TrackedVm vm) {
        if (vm.known.isLetGo() || !(isSaved(vm) || held.isHeldHere(vm))) {
            clustered.hasNoRecord(vm);
        }
    }

    /** Returns the call that resumes or restores the guest. */
    Answer decide(TrackedVm vm) {
        GuestCall call = GuestCall.of(isSaved(vm) ? GuestCall.Kind.RESTORE : GuestCall.Kind.RESUME);
        return Answer.of(call.reportedAs("is no longer in the cluster, and keeps running"));
    }

    private boolean isSaved(TrackedVm vm) {
        return vm.is(GuestState.SAVED) && !vm.suspension.isSavedByOthers() && !clustered.isOfOthers(vm);
    }
}
