package io.drover.engine.agent;

import io.drover.model.settings.FailoverPolicy;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.Optional;

/**
 * Corrects a record that names a definition which no longer exists, because somebody has restored a backup or
 * rolled the share back. It also corrects one that names a replaced definition, because the VM was added from a stale
 * registration. A host without a registration notices that when it imports the VM. These rules are for the VM's last
 * owner, which has a registration and may be the only host.
 */
final class LostDefinitions implements VmRule {
    private final CoreState core;

    LostDefinitions(CoreState core) {
        this.core = core;
    }

    @Override
    public void observe(TrackedVm vm, SeenVm seen) {
        if (!isInDoubt(vm, seen)) {
            vm.ownership().search.forgetResult();
        }
    }

    @Override
    public Answer decide(TrackedVm vm, SeenVm seen) {
        if (!isInDoubt(vm, seen)) {
            return Answer.NONE;
        }
        VmRecord record = seen.record();
        String recorded = record.spec().definition();
        DefinitionSearch search = vm.ownership().search;
        Optional<String> found = search.replacementOf(recorded);
        if (found.isPresent()) {
            // An owner's registration is now stale, so the VM has to be placed again.
            VmRecord released = core.isPlacedHere(seen) ? record.stopped(core.self) : record;
            return Answer.of(new Duty.Store(
                    released.withSpec(record.spec().withDefinition(found.get())),
                    "uses the configuration " + found.get() + ", because " + recorded
                            + " no longer exists or was replaced"));
        }
        // The periodic evaluation of all VMs is soon enough for the next search.
        return core.now().isBefore(search.nextTryAt())
                ? Answer.notYet(Wait.Reason.NEXT_ATTEMPT, Instant.MAX)
                : Answer.of(GuestCall.of(GuestCall.Kind.LOCATE));
    }

    /** Returns whether this node may write the record, and has another definition or cannot start the recorded one. */
    private boolean isInDoubt(TrackedVm vm, SeenVm seen) {
        VmRecord record = seen.record();
        boolean isLastOwner = record.phase().equals(new Phase.Stopped(Optional.of(core.self)));
        boolean isRegistered = vm.is(GuestState.OFF) || vm.is(GuestState.SAVED);
        boolean hasFailedToStart = isLastOwner
                ? record.failed()
                : core.isPlacedHere(seen) && !vm.ownership().trouble().isEmpty();
        return ((isLastOwner
                                && (vm.identity.hasRetired()
                                        || vm.ownership().search.isRequested()))
                        || (isRegistered && hasFailedToStart))
                && core.hasRegistrations
                && core.lease.mayBegin()
                && core.settings().failover().mode() != FailoverPolicy.Mode.SAFE_MODE
                && !vm.hasSession()
                && Shares.isShared(record.spec().definition())
                && DefinitionPath.of(record.spec().definition()).isPresent();
    }
}
