package io.drover.model.report;

import io.drover.model.VmId;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.GuestWork;
import java.time.Instant;
import java.util.Map;
import java.util.Set;

/**
 * The result of one successful poll of a hypervisor. Unlike the agent's inventory, it is current also for guests with a
 * call in progress.
 *
 * @param at when the poll was requested, by the agent's clock
 * @param guests by their names in the cluster; the vitals of owned guests account for hanging disks
 * @param owned the guests whose records name this node, or that its lease covers while it has no record of them
 */
public record GuestPoll(Instant at, Map<VmId, GuestStatus> guests, Set<VmId> owned) {
    /** Returns whether the guest was running, with no sign of a hang. */
    public boolean isWorking(VmId vm) {
        GuestStatus guest = guests.get(vm);
        return guest != null && GuestWork.isWorking(guest.state(), guest.vitals());
    }
}
