package io.drover.model.report;

import io.drover.model.Labelled;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.Replication;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.Optional;

/**
 * What a node is to do with its copy of a replicated VM. No order starts the VM itself, so none needs the lease.
 *
 * @param hypervisorId the VM's GUID, in upper case
 * @param operation present only for a planned failover, a test or a confirmation, whose result counts for that operation alone
 * @param attempt that of a planned failover; otherwise 0
 * @param ownDelay for {@link Kind#DELAY_START}, the VM's own start delay if its record has one
 */
public record ReplicaOrder(
        Kind kind,
        VmId vm,
        String hypervisorId,
        Optional<OperationId> operation,
        int attempt,
        Optional<Duration> ownDelay) {
    public ReplicaOrder(Kind kind, VmId vm, String hypervisorId, Optional<OperationId> operation, int attempt) {
        this(kind, vm, hypervisorId, operation, attempt, Optional.empty());
    }

    /** The things that can be ordered. */
    public enum Kind implements Labelled {
        /** Set the copy's automatic start action to nothing. */
        PREPARE,
        /** Delay the copy's automatic start. */
        DELAY_START,

        /** Fail over to the replica, and leave it off. */
        FAIL_OVER,
        /** Save the copy that a failover has left behind, and set its automatic start action to nothing. */
        SAVE_OLD_COPY,
        /** Read from the hypervisor that the copy is off, and is not being started. */
        CONFIRM_OFF,
        /** Run a test failover. */
        TEST,
        /** Before a planned failover: resume a primary that has an error, or test a replica's connection to it. */
        CHECK,
        /** Have the primary send its last changes. */
        SYNCHRONIZE,
        /** Only read the copy. */
        READ,
        /** Cancel the primary's preparation for a planned failover. */
        CANCEL,
        /** Reverse replication after a planned failover. */
        REVERSE;

        /** Returns whether only a planned failover has it. Its result then describes the copy. */
        public boolean isOfPlannedFailover() {
            return switch (this) {
                case CHECK, SYNCHRONIZE, READ, CANCEL, REVERSE -> true;
                case PREPARE, DELAY_START, FAIL_OVER, SAVE_OLD_COPY, CONFIRM_OFF, TEST -> false;
            };
        }
    }

    public static ReplicaOrder prepare(VmSpec vm) {
        return new ReplicaOrder(Kind.PREPARE, vm.id(), Replication.keyOf(vm), Optional.empty(), 0);
    }

    public static ReplicaOrder delayStart(VmRecord vm) {
        return new ReplicaOrder(
                Kind.DELAY_START,
                vm.id(),
                Replication.keyOf(vm.spec()),
                Optional.empty(),
                0,
                vm.own().former().delay());
    }

    public static ReplicaOrder failOver(VmSpec vm) {
        return new ReplicaOrder(Kind.FAIL_OVER, vm.id(), Replication.keyOf(vm), Optional.empty(), 0);
    }

    public static ReplicaOrder saveOldCopy(VmSpec vm) {
        return new ReplicaOrder(Kind.SAVE_OLD_COPY, vm.id(), Replication.keyOf(vm), Optional.empty(), 0);
    }

    public static ReplicaOrder confirmOff(VmSpec vm, OperationId operation) {
        return new ReplicaOrder(Kind.CONFIRM_OFF, vm.id(), Replication.keyOf(vm), Optional.of(operation), 0);
    }

    public static ReplicaOrder test(VmSpec vm, OperationId operation) {
        return new ReplicaOrder(Kind.TEST, vm.id(), Replication.keyOf(vm), Optional.of(operation), 0);
    }

    /** Returns a check outside of any planned failover, which resumes a primary that has an error. */
    public static ReplicaOrder resume(VmSpec vm) {
        return new ReplicaOrder(Kind.CHECK, vm.id(), Replication.keyOf(vm), Optional.empty(), 0);
    }

    public static ReplicaOrder planned(Kind kind, VmSpec vm, PlannedFailover planned) {
        return new ReplicaOrder(
                kind, vm.id(), Replication.keyOf(vm), Optional.of(planned.operation()), planned.attempt());
    }
}
