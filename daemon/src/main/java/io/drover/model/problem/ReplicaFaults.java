package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import java.util.List;

/** Words what becomes of an old copy after a Replica failover. Pure. */
public final class ReplicaFaults {
    private ReplicaFaults() {}

    public static Fault oldCopySaved(VmId vm, NodeId host) {
        String text = "the old copy of " + vm + " has run on " + host
                + " beside the recovered VM, and is now saved; what clients wrote to it meanwhile is only in that copy";
        return Fault.of(FaultKind.OLD_COPY_SAVED, vm, text).affecting(List.of(host), List.of());
    }
}
