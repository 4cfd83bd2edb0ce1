package io.drover.engine.agent;

import io.drover.model.TimeOrder;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.SavedState;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;

/**
 * Keeps the record true to where the memory is that Drover has saved. The owner names itself as its keeper before it restores
 * it or gives the VM up, and gives the memory up on record before it boots the VM. A keeper can therefore trust its saved
 * state, however many agents and owners have come and gone.
 */
record MemoryKeepers(CoreState core) implements VmRule {
    /** The keeper's agent may have crashed, and then has a minute to return. */
    private static final Duration FIRST_WAIT = Duration.ofSeconds(75);

    /** Another owner has waited already, and the keeper has not got the VM back. */
    private static final Duration LAST_WAIT = Duration.ofSeconds(15);

    @Override
    public void observe(TrackedVm vm, SeenVm seen) {
        OwnershipState state = vm.ownership();
        boolean isSavedToLeave = vm.is(GuestState.SAVED)
                && seen.record().savedState().isByDrover()
                && seen.record().stopRequest().isPresent();
        if (isSavedToLeave && !state.isSaveSeen()) {
            vm.handOver.guestIsSaved(core.now());
        }
        state.saveObserved(isSavedToLeave);
        if (core.isPlacedHere(seen) && isAwaited(vm, seen.record())) {
            state.memoryAwaited(core.now());
            state.ranInto("waiting for " + seen.record().savedState().keeper().orElseThrow()
                    + " to hand over its saved state");
        }
    }

    @Override
    public Answer decide(TrackedVm vm, SeenVm seen) {
        VmRecord record = seen.record();
        SavedState known = record.savedState();
        if (!core.hasRegistrations || !core.isPlacedHere(seen) || vm.hasSession()) {
            return Answer.NONE;
        } else if (vm.is(GuestState.SAVED)) {
            return known.isByDrover() && !known.isKeptBy(core.self)
                    ? Answer.of(new Duty.Store(record.withSavedState(known.keptBy(core.self)), ""))
                    : Answer.NONE;
        } else if (isAwaited(vm, record)) {
            return Duties.isToRun(record) ? awaitHandOver(vm, record) : Answer.NONE;
        }
        boolean isMissed = known.keeper().isPresent() || (Duties.isToBeSaved(record) && !known.isLost());
        return vm.isOff() && isMissed ? Answer.of(new Duty.Store(record.withMemoryLost(), "")) : Answer.NONE;
    }

    private boolean isAwaited(TrackedVm vm, VmRecord record) {
        SavedState known = record.savedState();
        return vm.guest() == null && known.keeper().isPresent() && !known.isKeptBy(core.self);
    }

    private Answer awaitHandOver(TrackedVm vm, VmRecord record) {
        boolean wasGivenBack = record.failures().stream()
                .anyMatch(failure -> failure.isHeldUp() && failure.generation() + 1 == record.generation());
        Instant end = TimeOrder.earlier(vm.ownership().awaitsMemorySince(), core.now())
                .plus(wasGivenBack ? LAST_WAIT : FIRST_WAIT);
        if (core.now().isBefore(end)) {
            return Answer.waitFor(Wait.Reason.SAVED_MEMORY, end);
        }
        String why = record.savedState().keeper().orElseThrow() + " has not handed over its saved state";
        return Answer.of(
                !wasGivenBack && core.isFailoverEnabled()
                        ? core.duties().heldUp(record, why, core.now())
                        : new Duty.Store(record.withMemoryLost(), "is started from its files, because " + why));
    }
}
