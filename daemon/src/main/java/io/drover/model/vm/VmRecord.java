package io.drover.model.vm;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.settings.FailoverPolicy;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The authoritative record of a VM: its specification, its desired state and which node may run it.
 *
 * @param generation increases whenever the owner changes or may have changed
 * @param revision increases with each write of this record
 * @param phase which node may run the VM
 * @param stopRequest present while the owner is asked to stop the guest
 * @param lastMigration present after the first migration
 * @param failures newest last, at most {@link #FAILURES_KEPT}
 * @param failed whether the cluster has given up, until an operator starts or stops the VM, or its next retry is due
 * @param drainedFrom the node it was drained from and may return to
 * @param storageMove present while the owner is asked to move its files
 * @param outsideAct present while the cluster allows for something that others have done with it
 * @param lastGiveUp the last time its restarts were used up; kept after a retry, so that the next pause is longer
 * @param savedState who saved it, and which hosts cannot restore it
 * @param otherCopies its replicas and restored copies, at most one for each node
 * @param forcedStop the last operation for which it was turned off because it did not shut down in time
 * @param isShutdownPending whether the guest may still act on a request to shut down, even if that was cancelled
 * @param reopenedBy the computers that were presumed dead, and have opened its files again after their handles were
 *     closed; empty once it runs on its owner
 * @param own what Hyper-V would do with it when its host boots or shuts down
 * @param missingSince since when no node of its Windows cluster has had a discovered role
 */
@RecordBuilder
public record VmRecord(
        VmSpec spec,
        DesiredState desired,
        long generation,
        long revision,
        Phase phase,
        Optional<StopRequest> stopRequest,
        Optional<MigrationResult> lastMigration,
        List<VmFailure> failures,
        boolean failed,
        Optional<NodeId> drainedFrom,
        Optional<StorageMove> storageMove,
        Optional<OutsideAct> outsideAct,
        Optional<GiveUp> lastGiveUp,
        SavedState savedState,
        List<OtherCopy> otherCopies,
        Optional<OperationId> forcedStop,
        boolean isShutdownPending,
        ReplicaRecord replica,
        Set<String> reopenedBy,
        OwnSettings own,
        Optional<Instant> missingSince) {

    /** Failures that a record keeps. */
    public static final int FAILURES_KEPT = 20;

    /** Keeps only the newest failures. A person's save replaces what was known about an earlier one. */
    public VmRecord {
        otherCopies = List.copyOf(otherCopies);
        reopenedBy = Set.copyOf(reopenedBy);
        int surplus = Math.max(0, failures.size() - FAILURES_KEPT);
        failures = List.copyOf(failures.subList(surplus, failures.size()));
        if (outsideAct.isPresent() && outsideAct.get().kind() == OutsideAct.Kind.SAVED) {
            savedState = SavedState.BY_PERSON;
        }
    }

    /** Creates a record without a storage move or an outside act. */
    public VmRecord(
            VmSpec spec,
            DesiredState desired,
            long generation,
            long revision,
            Phase phase,
            Optional<StopRequest> stopRequest,
            Optional<MigrationResult> lastMigration,
            List<VmFailure> failures,
            boolean failed,
            Optional<NodeId> drainedFrom) {
        this(
                spec,
                desired,
                generation,
                revision,
                phase,
                stopRequest,
                lastMigration,
                failures,
                failed,
                drainedFrom,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                SavedState.UNKNOWN,
                List.of(),
                Optional.empty(),
                false,
                ReplicaRecord.NONE,
                Set.of(),
                OwnSettings.UNKNOWN,
                Optional.empty());
    }

    /** A VM that has just been added and runs nowhere. */
    public static VmRecord added(VmSpec spec, DesiredState desired) {
        return VmRecordBuilder.builder()
                .spec(spec)
                .desired(desired)
                .phase(new Phase.Stopped(Optional.empty()))
                .failures(List.of())
                .savedState(SavedState.UNKNOWN)
                .otherCopies(List.of())
                .replica(ReplicaRecord.NONE)
                .reopenedBy(Set.of())
                .own(OwnSettings.UNKNOWN)
                .build();
    }

    /**
     * Returns whether a node's assignments, which change with every record write, match this record. If not, the record
     * has been written since it was read, or even recreated, which its versions may not reveal.
     */
    public boolean fits(Assignments assignments) {
        Assignment known = assignments.byVm().get(id());
        return !phase.nodes().contains(assignments.node()) || (known != null && known.generation() == generation);
    }

    /** Returns the VM's last failure if that was the loss of its node. */
    public Optional<VmFailure> lastFailover() {
        return failures.isEmpty()
                ? Optional.empty()
                : Optional.of(failures.getLast()).filter(VmFailure::isFailover);
    }

    /** Returns whether it has lost its host, and has had at most one owner since. */
    public boolean isFailedOver() {
        return lastFailover()
                .filter(failover -> failover.generation() + 1 >= generation)
                .isPresent();
    }

    /** Returns the losses of its nodes that are still on record, oldest first. */
    public List<VmFailure> failovers() {
        return failures.stream().filter(VmFailure::isFailover).toList();
    }

    public VmId id() {
        return spec.id();
    }

    /** Returns the record assigned to a node that does not own the VM yet and will start it from disk. */
    public VmRecord assignedTo(NodeId owner) {
        return next(new Phase.Assigned(owner))
                .generation(generation + 1)
                .stopRequest(Optional.empty())
                // No copy left by a failed move may resume, because the disks are about to change.
                .lastMigration(lastMigration.map(MigrationResult::outlived))
                .build();
    }

    /** Returns the record of a guest that was found on a node. Memory that another host has saved is older. */
    public VmRecord foundOn(NodeId owner, long incarnation) {
        return VmRecordBuilder.builder(assignedTo(owner).claimedBy(owner, incarnation))
                .savedState(savedState.keeper().isPresent() ? savedState.unkept() : savedState)
                .build();
    }

    /** Returns the record claimed by its owner, or adopted by a later incarnation of the owner. */
    public VmRecord claimedBy(NodeId owner, long incarnation) {
        return next(new Phase.Placed(owner, incarnation)).build();
    }

    /** Returns the record in the migrating phase. */
    public VmRecord migrating(Phase.Migrating migration) {
        return next(migration).build();
    }

    /** Returns the record after arrival: owned by the target, with the disks at their new paths. */
    public VmRecord arrivedAt(NodeId target, long incarnation, MigrationResult result) {
        StoragePlan storage =
                phase instanceof Phase.Migrating migrating ? migrating.stampedStorage() : StoragePlan.NONE;
        VmRecordBuilder arrived = next(new Phase.Placed(target, incarnation))
                .generation(generation + 1)
                .lastMigration(result);
        return storage.isEmpty()
                ? arrived.build()
                : arrived.spec(spec.movedTo(storage).withTraits(spec.traits().withHost("")))
                        .storageMove(Optional.empty())
                        .build();
    }

    /** Returns the record with a request for the owner to move the files. */
    public VmRecord movingStorage(StorageMove move) {
        return next(phase).storageMove(move).build();
    }

    /** Returns the record after a storage move, successful or not. */
    public VmRecord storageMoved(MigrationResult result) {
        VmRecordBuilder told = next(phase).lastMigration(result).storageMove(Optional.empty());
        if (result.outcome() == MigrationResult.Outcome.SUCCEEDED) {
            storageMove.ifPresent(move -> told.spec(spec.movedTo(move.plan())));
        }
        return told.build();
    }

    /**
     * Returns the record after the source has taken the VM back. A guest that was lost may have run on the target as
     * the next generation, so it starts as the one after that.
     */
    public VmRecord takenBackBy(NodeId source, long incarnation, MigrationResult result) {
        boolean isLost = result.outcome() == MigrationResult.Outcome.LOST;
        return next(new Phase.Placed(source, incarnation))
                .generation(isLost ? generation + 2 : generation)
                .lastMigration(result)
                .build();
    }

    /** Returns the record stopped, with no owner. */
    public VmRecord stopped(NodeId lastOwner) {
        return next(new Phase.Stopped(Optional.of(lastOwner)))
                .spec(spec.atRest())
                .stopRequest(Optional.empty())
                .build();
    }

    /**
     * Returns the record stopped mid-migration, with no owner. The VM may already have run on the target as the next
     * generation without that being recorded, so that number is used up.
     */
    public VmRecord lostOnItsWay(NodeId lastOwner) {
        return next(new Phase.Stopped(Optional.of(lastOwner)))
                .spec(spec.atRest())
                .generation(generation + 1)
                .stopRequest(Optional.empty())
                .build();
    }

    /** Whether its owner is asked to keep it saved. */
    public boolean isParked() {
        return stopRequest
                .filter(request -> request.way() == StopRequest.Way.PARK)
                .isPresent();
    }

    public VmRecord withStopRequest(StopRequest request) {
        return next(phase).stopRequest(request).build();
    }

    /** Returns the same revision, with a note that the requested shutdown ended in a turn-off. */
    public VmRecord withStopForced() {
        return VmRecordBuilder.builder(this)
                .forcedStop(stopRequest.map(StopRequest::operation))
                .build();
    }

    public VmRecord withShutdownPending(boolean isPending) {
        return next().isShutdownPending(isPending).build();
    }

    public VmRecord withOwn(OwnSettings settings) {
        return next().own(settings).build();
    }

    public VmRecord withoutStopRequest() {
        return next(phase).stopRequest(Optional.empty()).build();
    }

    /** Returns the record with one more failure. Of those that are not the VM's fault, each node's last is kept. */
    public VmRecord withFailure(VmFailure failure) {
        List<VmFailure> more = new ArrayList<>(failures);
        more.removeIf(earlier -> earlier.isHeldUp() && earlier.node().equals(failure.node()));
        more.add(failure);
        return next(phase).failures(more).build();
    }

    /** Returns the record with migration statistics that arrived after the commit. */
    public VmRecord withLastMigration(MigrationResult result) {
        return next(phase).lastMigration(result).build();
    }

    /** Returns the record with a new desired state and the failed flag cleared. */
    public VmRecord withDesired(DesiredState desired) {
        return next().desired(desired).failed(false).build();
    }

    public VmRecord withOutsideAct(OutsideAct.Kind kind, NodeId node) {
        return next().outsideAct(Optional.of(new OutsideAct(kind, node))).build();
    }

    /** Returns the record of a VM that somebody has moved or removed from its owner. */
    public VmRecord takenAwayFrom(NodeId owner, boolean wasOff) {
        return stopped(owner)
                .next()
                .outsideAct(Optional.of(new OutsideAct(OutsideAct.Kind.TAKEN_AWAY, owner, Optional.empty(), wasOff)))
                .build();
    }

    public VmRecord withoutOutsideAct() {
        return next().outsideAct(Optional.empty()).build();
    }

    /** Returns the record set to run again, because its guest was saved or shut down only for its host's shutdown. */
    public VmRecord wentDownWith(NodeId host) {
        return has(OutsideAct.Kind.SAVED)
                ? withoutOutsideAct()
                : withoutOutsideAct().withDesired(DesiredState.RUNNING).withDrainedFrom(Optional.of(host));
    }

    /** Notes an act that the owner has just seen. */
    public VmRecord withOutsideAct(OutsideAct.Kind kind, NodeId owner, Instant now) {
        return next().outsideAct(Optional.of(new OutsideAct(kind, owner, Optional.of(now))))
                .build();
    }

    /** Whether it is saved on its owner, by a drain or by somebody else, and is meant to stay so. */
    public boolean isKeptSaved() {
        return isParked() || has(OutsideAct.Kind.SAVED);
    }

    public boolean has(OutsideAct.Kind kind) {
        return outsideAct.isPresent() && outsideAct.get().kind() == kind;
    }

    /** Returns whether the owner has answered that it runs the VM, although the given node has a guest of it too. */
    public boolean isDoubledOn(NodeId node) {
        return outsideAct.equals(Optional.of(new OutsideAct(OutsideAct.Kind.DOUBLED, node)));
    }

    public VmRecord withSpec(VmSpec spec) {
        return next().spec(spec).build();
    }

    /** Returns the record with its failures cleared, so they no longer count against any limit. */
    public VmRecord forgiven() {
        return next(phase).failures(List.of()).build();
    }

    /** Returns the record marked as failed because its restarts are used up. */
    public VmRecord givenUp(GiveUp decision) {
        return next().failed(true).lastGiveUp(Optional.of(decision)).build();
    }

    public VmRecord withSavedState(SavedState savedState) {
        return next().savedState(savedState).build();
    }

    /** Returns the record of a VM that has to go on without its memory, and so without a shutdown that it had begun. */
    public VmRecord withMemoryLost() {
        return next().savedState(savedState.lost()).isShutdownPending(false).build();
    }

    public VmRecord withOtherCopies(List<OtherCopy> copies) {
        return next().otherCopies(copies).build();
    }

    public VmRecord withReopenedBy(Set<String> computers) {
        return next().reopenedBy(computers).build();
    }

    public VmRecord withReplica(ReplicaRecord replica) {
        return next().replica(replica).build();
    }

    public Optional<OtherCopy> copyOn(NodeId node) {
        return otherCopies.stream().filter(copy -> copy.node().equals(node)).findFirst();
    }

    /** Returns whether Drover stands in for Hyper-V's automatic start action, which it has cleared or delayed for a replica's sake. */
    public boolean isStartedForHyperv() {
        return !spec.isProtected()
                && (spec.prepareReplica() || (replica.startAction() == StartAction.DELAYED && !spec.isWatched()));
    }

    /** Returns whether it starts on its own host although the cluster is disarmed. In safe mode the records may have missed its failover. */
    public boolean startsWhileSuspended(FailoverPolicy policy) {
        return policy.mode() == FailoverPolicy.Mode.DISARMED && isStartedForHyperv();
    }

    /** Returns whether the VM is known to have had a Hyper-V replica, and has no other way to fail over. */
    public boolean isReplicated() {
        return !spec.isProtected() && (spec.prepareReplica() || replica.startAction() != StartAction.UNKNOWN);
    }

    /** Returns whether another copy may have run in the VM's place since the VM last ran. It is not started then. */
    public boolean isBlockedByCopy() {
        return !otherCopies.isEmpty() && otherCopies.stream().anyMatch(OtherCopy::blocksStart);
    }

    /** Returns the hosts of the copies that conflict with the VM, or may do so. */
    public List<NodeId> conflictingHosts() {
        return otherCopies.stream()
                .filter(OtherCopy::isInConflict)
                .map(OtherCopy::node)
                .toList();
    }

    public VmRecord withMissingSince(Optional<Instant> missingSince) {
        return next().missingSince(missingSince).build();
    }

    public VmRecord withFailed(boolean failed) {
        return next().failed(failed).build();
    }

    public VmRecord withDrainedFrom(Optional<NodeId> drainedFrom) {
        return next().drainedFrom(drainedFrom).build();
    }

    /** Starts the next revision. */
    private VmRecordBuilder next() {
        return VmRecordBuilder.builder(this).revision(revision + 1);
    }

    /**
     * Starts the next revision in a phase. A storage move and an outside act are kept only while the VM stays where it
     * is.
     */
    private VmRecordBuilder next(Phase phase) {
        boolean keepsMemory = phase instanceof Phase.Placed
                || phase instanceof Phase.Migrating
                || savedState.keeper().isPresent();
        boolean stays = phase instanceof Phase.Placed && phase.node().equals(this.phase.node());
        return next().phase(phase)
                .isShutdownPending(isShutdownPending && keepsMemory)
                .storageMove(stays ? storageMove : Optional.empty())
                .outsideAct(stays || phase.equals(this.phase) ? outsideAct : Optional.empty());
    }
}
