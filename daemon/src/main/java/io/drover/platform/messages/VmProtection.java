package io.drover.platform.messages;

import io.drover.model.Labelled;
import io.drover.model.vm.Protection;
import io.drover.proto.v1.DesiredState;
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
}
