package io.drover.platform.messages;

import io.drover.model.Labelled;
import io.drover.model.vm.Protection;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.VmStatus;
import java.util.List;

/** Reads the kinds of protection in the status of a coordinator of any release. Pure. */
public final class VmProtection {
    private VmProtection() {}

    public static Protection of(VmStatus vm) {
        return Labelled.find(Protection.class, vm.getProtection()).orElse(Protection.NONE);
    }

    /** Counts the VMs that should run and have this protection. */
    public static long count(List<VmStatus> vms, Protection protection) {
        return vms.stream()
                .filter(vm -> vm.getDesired() != DesiredState.DESIRED_STATE_OFF && of(vm) == protection)
                .count();
    }

    /** Returns whether no VM depends on Drover's own quorum. A status without a coordinator describes no quorum. */
    public static boolean isLeftToWindows(GetStatusResponse status) {
        return status.hasQuorum()
                ? status.getQuorum().getUnneeded()
                : status.getVmsCount() > 0 && status.getVmsList().stream().allMatch(VmStatus::getWindowsRole);
    }
}
