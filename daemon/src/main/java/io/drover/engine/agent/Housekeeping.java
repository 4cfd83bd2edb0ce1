package io.drover.engine.agent;

import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;

/** The work on a running VM's files that can wait. It is asked after all other rules. */
final class Housekeeping implements VmRule {
    private final CoreState core;
    private final DefinitionImports imports;
    private final StartQueue starts;

    Housekeeping(CoreState core, DefinitionImports imports, StartQueue starts) {
        this.core = core;
        this.imports = imports;
        this.starts = starts;
    }

    @Override
    public Answer decide(TrackedVm vm, SeenVm seen) {
        OwnershipState ownership = vm.ownership();
        if (!isSettledHere(vm)) {
            return Answer.NONE;
        } else if (core.now().isBefore(ownership.separationWantedUntil())
                && !seen.record().spec().isWatched()
                && !core.now().isBefore(ownership.separations.dueAt())) {
            return Answer.of(GuestCall.of(GuestCall.Kind.SEPARATE));
        }
        // The VMs that are still down need the share first.
        return starts.isImporting() || core.now().isBefore(ownership.tidying.dueAt())
                ? Answer.NONE
                : Answer.of(GuestCall.of(GuestCall.Kind.TIDY));
    }

    /** Returns whether the VM runs here from the definition on record, and nobody is busy with it. */
    private boolean isSettledHere(TrackedVm vm) {
        SeenVm seen = vm.record();
        GuestStatus guest = vm.guest();
        return seen != null
                && guest != null
                && core.hasRegistrations
                && core.lease.mayBegin()
                && core.lease.isFresh(vm.known.request())
                && core.isPlacedHere(seen)
                && guest.state() == GuestState.RUNNING
                && guest.busyWith().isEmpty()
                && guest.definition().equalsIgnoreCase(seen.record().spec().definition())
                && imports.isCopied(guest.definition())
                && seen.record().storageMove().isEmpty()
                && !vm.hasSession()
                && !vm.pending.isBusy();
    }
}
