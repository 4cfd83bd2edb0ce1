package io.drover.engine.agent;

import io.drover.model.vm.GuestState;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;

/**
 * Keeps an owner from starting a VM whose place a replica or restored copy has taken. The record usually says so. But
 * while this host was away, there may have been no coordinator to write it. So the first start after a boot, a rejoin or a lost
 * lease also asks the coordinator. So does every start or resume during a conflict. A VM that
 * can fail over to a replica also asks before a restore, and after an assignment, which may be older than the boot.
 */
final class CopyCheck {
    private final CoreState core;

    CopyCheck(CoreState core) {
        this.core = core;
    }

    /** Notes that no question is needed for a VM that is running, or that the coordinator has just sent here. */
    void observe(TrackedVm vm, VmRecord record) {
        boolean isSentHere = !(record.phase() instanceof Phase.Placed)
                && !mayBeOldCopy(vm, record)
                && record.phase().nodes().contains(core.self);
        if (isSentHere || vm.is(GuestState.RUNNING)) {
            vm.wasActiveAt(core.lastId());
        }
    }

    /** Returns whether the VM has a copy that may have been failed over to since this host last knew better. */
    boolean mayBeOldCopy(TrackedVm vm, VmRecord record) {
        return record.otherCopies().stream().anyMatch(copy -> !copy.isRejected())
                && record.isReplicated()
                && !core.lease.isFresh(vm.lastActiveId());
    }

    /** Returns what a duty has to wait for, if anything. */
    Answer decide(TrackedVm vm, VmRecord record, Duty duty) {
        if (!(duty instanceof GuestCall call) || !makesItRun(call, record)) {
            return Answer.NONE;
        } else if (isBlocked(call, record)) {
            return Answer.waitFor(Wait.Reason.OTHER_COPY);
        }
        return mustAsk(vm, record, call) && !vm.gate.isCleared()
                ? Answer.waitFor(Wait.Reason.COORDINATOR)
                : Answer.NONE;
    }

    /** Notes if the coordinator has cleared this duty, so that it is not asked again under the same lease. */
    void noteClearance(TrackedVm vm, VmRecord record, Duty duty) {
        if (duty instanceof GuestCall call
                && makesItRun(call, record)
                && !isBlocked(call, record)
                && mustAsk(vm, record, call)
                && vm.gate.isCleared()) {
            vm.wasActiveAt(core.lastId());
        }
    }

    private static boolean makesItRun(GuestCall call, VmRecord record) {
        return call.isStart() || continues(call, record);
    }

    private static boolean continues(GuestCall call, VmRecord record) {
        return call.kind() == GuestCall.Kind.RESTORE || (call.isResume() && Duties.isToRun(record));
    }

    private static boolean isBlocked(GuestCall call, VmRecord record) {
        return record.otherCopies().stream()
                .anyMatch(continues(call, record) ? OtherCopy::blocksResume : OtherCopy::blocksStart);
    }

    private boolean mustAsk(TrackedVm vm, VmRecord record, GuestCall call) {
        boolean isFirstStart = call.isStart() && core.hasRegistrations && !core.lease.isFresh(vm.lastActiveId());

        return core.lease.mayBegin()
                && (!record.conflictingHosts().isEmpty() || mayBeOldCopy(vm, record) || isFirstStart);
    }
}
