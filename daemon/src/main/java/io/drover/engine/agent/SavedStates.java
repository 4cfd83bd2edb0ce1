package io.drover.engine.agent;

import io.drover.model.event.Grounds;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.SavedState;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;

/**
 * Records who saved a VM, and handles a saved state that this host cannot restore.
 *
 * <p>If Drover saved it, the VM is released so that another host can try. The coordinator returns it to a host that has
 * refused it only if no other is available, so a second refusal discards the state. Any other saved state stays on its
 * host, because a change of owner can lose it.
 */
final class SavedStates implements VmRule {
    private final CoreState core;

    SavedStates(CoreState core) {
        this.core = core;
    }

    @Override
    public Answer decide(TrackedVm vm, SeenVm seen) {
        VmRecord record = seen.record();
        if (!core.isPlacedHere(seen) || vm.hasSession() || record.has(OutsideAct.Kind.SAVED)) {
            return Answer.NONE;
        }
        SavedState known = record.savedState();
        if (vm.is(GuestState.RUNNING) || vm.is(GuestState.PAUSED)) {
            // This is written before the save, so that it survives a crash of the agent.
            SavedState next = Duties.isToBeSaved(record) || vm.shutdown.isToBeSaved(record, core.forShutdown())
                    ? SavedState.BY_DROVER
                    : known.afterStart();
            return next.equals(known) ? Answer.NONE : Answer.of(new Duty.Store(record.withSavedState(next), ""));
        }
        boolean isUnusable =
                vm.is(GuestState.SAVED) && vm.ownership().startRetry.isRefused(record, core.self);
        return isUnusable && known.isByDrover() && Duties.isToRun(record) && core.isFailoverEnabled()
                ? Answer.of(GuestCall.of(GuestCall.Kind.DISCARD_SAVED_STATE, Grounds.SAVED_STATE_UNUSABLE))
                : Answer.NONE;
    }

    /** Records that this host cannot restore the saved state. No restart limit counts that. */
    Duty.Store refused(TrackedVm vm, VmRecord record, String why) {
        SavedState known = vm.suspension.isSavedForLease() ? record.savedState().byDrover() : record.savedState();
        VmRecord noted = record.withSavedState(known.withRefusal(core.self));
        boolean mayLeave = core.hasRegistrations
                && record.spec().failsOver()
                && Duties.isToRun(record)
                && core.isFailoverEnabled();
        if (mayLeave && known.isByDrover() && !known.refusedBy().contains(core.self)) {
            // It must not wait for this host, as a VM does that a drain has shut down.
            return core.duties()
                    .heldUp(
                            noted.withDrainedFrom(record.drainedFrom().filter(node -> !node.equals(core.self))),
                            why,
                            core.now());
        }
        return new Duty.Store(
                noted.withFailure(new VmFailure(core.recordTime(), core.self, why, record.generation(), true)), why);
    }
}
