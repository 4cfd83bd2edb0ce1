package io.drover.model.report;

import io.drover.model.Labelled;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.vm.Replication;
import io.drover.model.vm.VmSpec;
import java.util.Optional;

/**
 * What a node is to do with its copy of a replicated VM. No order starts the VM itself, so none needs the lease.
 *
 * @param hypervisorId the VM's GUID, in upper case
 * @param operation present only for a test, which runs once for each operation
 */
public record ReplicaOrder(Kind kind, VmId vm, String hypervisorId, Optional<OperationId> operation) {
    /** The things that can be ordered. */
    public enum Kind implements Labelled {
        /** Set the copy's automatic start action to nothing. */
        PREPARE,
        /** Fail over to the replica, and leave it off. */
        FAIL_OVER,
        /** Save the copy that a failover has left behind, and set its automatic start action to nothing. */
        SAVE_OLD_COPY,
        /** Run a test failover. */
        TEST
    }

    public static ReplicaOrder prepare(VmSpec vm) {
        return new ReplicaOrder(Kind.PREPARE, vm.id(), Replication.keyOf(vm), Optional.empty());
    }

    public static ReplicaOrder failOver(VmSpec vm) {
        return new ReplicaOrder(Kind.FAIL_OVER, vm.id(), Replication.keyOf(vm), Optional.empty());
    }

    public static ReplicaOrder saveOldCopy(VmSpec vm) {
        return new ReplicaOrder(Kind.SAVE_OLD_COPY, vm.id(), Replication.keyOf(vm), Optional.empty());
    }

    public static ReplicaOrder test(VmSpec vm, OperationId operation) {
        return new ReplicaOrder(Kind.TEST, vm.id(), Replication.keyOf(vm), Optional.of(operation));
    }
}
