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
 * @param guests by their names in the cluster; the vitals of identified guests account for hanging disks
 * @param identified the guests that the agent takes for clustered VMs, whichever host their records name
 * @param copies the guests that it has found to be copies of such VMs
 */
public record GuestPoll(Instant at, Map<VmId, GuestStatus> guests, Set<VmId> identified, Set<VmId> copies) {
    /** Returns whether the guest was running, with no sign of a hang. */
    public boolean isWorking(VmId vm) {
        GuestStatus guest = guests.get(vm);
        return guest != null && GuestWork.isWorking(guest.state(), guest.vitals());
    }
}
