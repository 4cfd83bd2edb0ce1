package io.drover.model.vm;

import io.drover.model.OperationId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the cluster remembers for a failover to a VM's replica. Only the coordinator changes it.
 *
 * @param startAction that of the primary copy, whose host cannot be asked once it has failed
 * @param isFailoverPending whether the replica has been chosen, and Hyper-V has yet to fail over to it. The VM is
 *     {@linkplain Phase.Stopped stopped} on the replica's host meanwhile
 * @param planned the current or last planned failover; a failover that was not planned ends it
 * @param mayOldCopyStart whether Hyper-V may start the copy that the last failover left behind as soon as its host boots
 * @param unreplicatedDisks those of the primary copy that are left out of the replication. The replica does not know them
 */
@RecordBuilder
public record ReplicaRecord(
        StartAction startAction,
        boolean isFailoverPending,
        Optional<TestResult> lastTest,
        Optional<PlannedFailover> planned,
        boolean mayOldCopyStart,
        List<String> unreplicatedDisks)
        implements ReplicaRecordBuilder.With {
    public static final ReplicaRecord NONE =
            new ReplicaRecord(StartAction.UNKNOWN, false, Optional.empty(), Optional.empty(), false, List.of());

    public ReplicaRecord {
        unreplicatedDisks = List.copyOf(unreplicatedDisks);
    }

    /** How a test failover ended, and when by the coordinator's clock. */
    public record TestResult(OperationId operation, Instant at, boolean hasPassed) {}

    /** Returns the record from the moment at which the replica is chosen. */
    public ReplicaRecord failingOver() {
        return new ReplicaRecord(
                StartAction.UNKNOWN, true, Optional.empty(), Optional.empty(), mayStartAtOnce(), List.of());
    }

    /** Whether Hyper-V may start the present copy as soon as its host boots. */
    public boolean mayStartAtOnce() {
        return startAction.isImmediate() || startAction == StartAction.UNKNOWN;
    }

    /** Returns the planned failover that has not ended yet. */
    public Optional<PlannedFailover> underWay() {
        return planned.filter(PlannedFailover::isUnderWay);
    }

    /** Returns the planned failover of one attempt of an operation, if it is on record. */
    public Optional<PlannedFailover> plannedBy(OperationId operation, int attempt) {
        return planned.filter(its -> its.operation().equals(operation) && its.attempt() == attempt);
    }
}
