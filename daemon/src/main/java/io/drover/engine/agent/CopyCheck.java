package io.drover.engine.agent;

import io.drover.model.settings.FeatureLevel;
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
            vm.lastActiveId = core.lastId();
        }
    }

    /** Returns whether the VM has a copy that may have been failed over to since this host last knew better. */
    boolean mayBeOldCopy(TrackedVm vm, VmRecord record) {
        return record.otherCopies().stream().anyMatch(copy -> !copy.isRejected())
                && record.isReplicated()
                && !core.lease.isFresh(vm.lastActiveId);
    }

    /** Returns whether a duty may begin. If the coordinator has to be asked, the node's reports do so from now on. */
    boolean allows(TrackedVm vm, VmRecord record, Duty duty) {
        if (!(duty instanceof GuestCall call)) {
            return true;
        }
        boolean continues = call.kind() == GuestCall.Kind.RESTORE || (call.isResume() && Duties.isToRun(record));
        if (!call.isStart() && !continues) {
            return true;
        }
        if (record.otherCopies().stream().anyMatch(continues ? OtherCopy::blocksResume : OtherCopy::blocksStart)) {
            vm.gate.close();
            return false;
        }
        boolean mustAsk = !record.conflictingHosts().isEmpty()
                || mayBeOldCopy(vm, record)
                || (call.isStart()
                        && core.hasRegistrations
                        && core.settings.featureLevel() >= FeatureLevel.OTHER_COPIES
                        && !core.lease.isFresh(vm.lastActiveId));
        if (mustAsk && core.lease.mayBegin()) {
            if (!vm.gate.pass()) {
                return false;
            }
            vm.lastActiveId = core.lastId();
        }
        return true;
    }
}
