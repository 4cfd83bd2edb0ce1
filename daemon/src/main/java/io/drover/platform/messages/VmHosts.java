package io.drover.platform.messages;

import io.drover.proto.v1.VmStatus;

/** Chooses the host that lists show for a VM. */
public final class VmHosts {
    private VmHosts() {}

    /** Returns its owner, or else the host on which it is registered; empty if it has neither. */
    public static String of(VmStatus vm) {
        return vm.getNode().isEmpty() ? vm.getRegisteredNode() : vm.getNode();
    }
}
