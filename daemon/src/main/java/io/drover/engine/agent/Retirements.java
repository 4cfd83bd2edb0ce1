package io.drover.engine.agent;

import io.drover.model.event.Grounds;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The old host's side of a failover: it turns off what is left of the guest, and removes its registration. Whether that
 * removal is safe is for the hypervisor's adapter to find out, so it is simply tried again and again.
 */
final class Retirements implements VmRule {
    private final CoreState core;

    Retirements(CoreState core) {
        this.core = core;
    }

    @Override
    public void observe(TrackedVm vm, SeenVm seen) {
        vm.retirementAlarm.observe(vm.identity.hasRetired(), core.now());
        if (!vm.identity.hasRetired()) {
            vm.retirement.reset();
        }
    }

    @Override
    public Answer decide(TrackedVm vm, SeenVm seen) {
        // Restored records may name a definition that has been replaced since.
        if (!core.hasRegistrations
                || core.settings().failover().mode() == FailoverPolicy.Mode.SAFE_MODE
                || vm.hasSession()) {
            return Answer.NONE;
        }
        VmRecord record = seen.record();
        boolean isOwner =
                record.phase() instanceof Phase.Placed placed && placed.owner().equals(core.self);
        if (isOwner && hasMovedUnrecorded(vm, record)) {
            return vm.guest() == null && core.isPlacedHere(seen) ? recordMove(vm, record) : Answer.NONE;
        }
        if (isLeftInMemory(vm.guest(), record) && !core.isPlacedHere(seen)) {
            return Answer.of(GuestCall.of(GuestCall.Kind.TURN_OFF_COPY, Grounds.OTHER_OWNER));
        }
        if (!vm.identity.hasRetired()
                || (record.phase() instanceof Phase.Migrating
                        && record.phase().nodes().contains(core.self))) {
            return Answer.NONE;
        }
        if (core.now().isBefore(vm.retirement.dueAt())) {
            return Answer.notYet(Wait.Reason.NEXT_ATTEMPT, vm.retirement.dueAt());
        }
        if (waitsForAHost(record) && core.vms.values().stream().noneMatch(Retirements::needsTheService)) {
            return Answer.of(GuestCall.of(GuestCall.Kind.RETIRE_URGENTLY));
        }
        return Answer.of(GuestCall.of(isHostNeeded(record) ? GuestCall.Kind.RETIRE_TO_START : GuestCall.Kind.RETIRE));
    }

    /** Returns whether the VM is down, and nothing in its record keeps it from starting here. */
    private boolean waitsForAHost(VmRecord record) {
        boolean mayComeHere =
                record.spec().isProtected() || record.phase().node().equals(Optional.of(core.self));
        return record.phase() instanceof Phase.Stopped
                && Duties.isToRun(record)
                && !record.failed()
                && !record.isBlockedByCopy()
                && record.outsideAct().isEmpty()
                && !record.spec().isWatched()
                && mayComeHere
                && record.spec().mayRunOn(core.self)
                && !core.isHostLeaving();
    }

    /** Hyper-V does not list a VM as busy while it is being received or imported. */
    private static boolean needsTheService(TrackedVm vm) {
        return vm.hasSession() || vm.pending.isStarting();
    }

    /** Returns whether the VM should run, and the placement for which its definition was copied has ended. */
    private boolean isHostNeeded(VmRecord record) {
        boolean hasOtherOwner = record.phase().nodes().stream().anyMatch(node -> !node.equals(core.self));
        long copiedFor = DefinitionPath.of(record.spec().definition())
                .map(path -> path.generation().orElse(0))
                .orElse(0L);
        return record.desired() == DesiredState.RUNNING && (!hasOtherOwner || copiedFor < record.generation());
    }

    /** Returns whether this host has moved the definition, and has lost its power or the records before it could say so. */
    private static boolean hasMovedUnrecorded(TrackedVm vm, VmRecord record) {
        GuestStatus guest = vm.guest();
        return guest == null
                ? vm.identity.movedDefinition().isPresent()
                : DefinitionPath.isEarlier(record.spec().definition(), guest.definition());
    }

    /** Once the move is on record, the next poll takes the registration for the VM. */
    private static Answer recordMove(TrackedVm vm, VmRecord record) {
        return vm.identity
                .movedDefinition()
                .map(moved -> DefinitionPath.isEarlier(record.spec().definition(), moved)
                        ? Answer.of(new Duty.Store(
                                record.withSpec(record.spec().withDefinition(moved)),
                                "has its configuration at " + moved))
                        : Answer.waitFor(Wait.Reason.CURRENT_STATE))
                .orElse(Answer.NONE);
    }

    private static boolean isLeftInMemory(@Nullable GuestStatus guest, VmRecord record) {
        return guest != null
                && guest.state() == GuestState.PAUSED
                && DefinitionPath.areRelated(guest.definition(), record.spec().definition());
    }
}
