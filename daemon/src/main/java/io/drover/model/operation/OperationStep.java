package io.drover.model.operation;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.remedy.Remedy;
import io.drover.model.update.Immovable;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.StoragePlan;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One VM's part of an operation.
 *
 * @param kind how the VM moves
 * @param isPlannedFailover whether its restart is a planned failover to its replica
 * @param source its node when the operation starts; empty if it is not running
 * @param target its destination, once chosen
 * @param attempts attempts so far
 * @param attemptsPutOff those of them that count against no limit: they found no free migration slot, or came before
 *     the fallback to a restart
 * @param refusedBy targets that refused permanently
 * @param notBefore the earliest time for the next attempt
 * @param startedAt when the last attempt started
 * @param finishedAt when the step reached a final state
 * @param message what it is waiting for, why the last attempt failed, or that the current one is overdue; may be empty
 * @param remedy what can be done about it; empty if nothing
 * @param result statistics of the migration that ended the step
 * @param cancelRequested whether cancellation of the current attempt was requested
 * @param storage where the files move, with or without the VM
 * @param shuttingDownAt when the guest was last seen shutting down; empty unless that takes long
 * @param safeUntil in a Replica failover, the time after which the guest's writes may be lost; empty if unknown
 * @param unreplicatedDisks in a Replica failover, those that were left out of the replication
 * @param previewed the host that the operation's preview named; empty from the first attempt on
 */
@RecordBuilder
public record OperationStep(
        VmId vm,
        MoveKind kind,
        boolean isPlannedFailover,
        Optional<NodeId> source,
        Optional<NodeId> target,
        StepState state,
        int attempts,
        int attemptsPutOff,
        List<NodeId> refusedBy,
        Optional<Instant> notBefore,
        Optional<Instant> startedAt,
        Optional<Instant> finishedAt,
        String message,
        Remedy remedy,
        Optional<MigrationFigures> result,
        boolean cancelRequested,
        StoragePlan storage,
        Optional<Instant> shuttingDownAt,
        Optional<Instant> safeUntil,
        List<String> unreplicatedDisks,
        Optional<NodeId> previewed) {

    public OperationStep {
        refusedBy = List.copyOf(refusedBy);
        unreplicatedDisks = List.copyOf(unreplicatedDisks);
    }

    /** A step that has not begun. */
    public static OperationStep waiting(VmId vm, MoveKind kind, Optional<NodeId> source, String message) {
        return OperationStepBuilder.builder()
                .vm(vm)
                .kind(kind)
                .source(source)
                .state(StepState.WAITING)
                .refusedBy(List.of())
                .unreplicatedDisks(List.of())
                .message(message)
                .remedy(Remedy.NONE)
                .storage(StoragePlan.NONE)
                .build();
    }

    /** Returns a step that only waits for its first attempt. */
    public static OperationStep queued(VmId vm, MoveKind kind, Optional<NodeId> source) {
        return waiting(vm, kind, source, "waiting for its turn");
    }

    /** Whether a drain has settled for leaving the VM on its node. See {@link Immovable}. */
    public boolean isKept() {
        return kind != MoveKind.LIVE && target.isPresent() && target.equals(source);
    }

    /** Returns a copy with the given storage plan. */
    public OperationStep with(StoragePlan storage) {
        return OperationStepBuilder.builder(this).storage(storage).build();
    }

    /** Returns a copy whose target is chosen in advance. */
    public OperationStep to(NodeId target) {
        return OperationStepBuilder.builder(this).target(target).build();
    }

    public OperationStep previewedFor(Optional<NodeId> host) {
        return OperationStepBuilder.builder(this).previewed(host).build();
    }

    public OperationStep withoutTarget() {
        return OperationStepBuilder.builder(this).target(Optional.empty()).build();
    }

    /** Returns a copy that has a start time, although no attempt has begun. */
    public OperationStep waitingSince(Instant at) {
        return OperationStepBuilder.builder(this).startedAt(at).build();
    }

    /** Returns a waiting copy with the given reason. */
    public OperationStep waitingFor(String message, Remedy remedy) {
        return OperationStepBuilder.builder(this)
                .state(StepState.WAITING)
                .message(message)
                .remedy(remedy)
                .build();
    }

    /** Returns a copy with a new message and remedy. */
    public OperationStep saying(String message, Remedy remedy) {
        return OperationStepBuilder.builder(this)
                .message(message)
                .remedy(remedy)
                .build();
    }

    /** Returns a copy that must not start before the given time. */
    public OperationStep from(Instant moment) {
        return OperationStepBuilder.builder(this).notBefore(moment).build();
    }

    /** Returns a copy whose guest was still shutting down at the given time. */
    public OperationStep shuttingDown(Instant at) {
        return OperationStepBuilder.builder(this).shuttingDownAt(at).build();
    }

    public OperationStep withLoss(Optional<Instant> time, List<String> disks) {
        return OperationStepBuilder.builder(this)
                .safeUntil(time)
                .unreplicatedDisks(disks)
                .build();
    }

    /** Returns a copy with a new attempt started. */
    public OperationStep begun(NodeId target, Instant at) {
        return OperationStepBuilder.builder(this)
                .target(target)
                .previewed(Optional.empty())
                .state(StepState.RUNNING)
                .attempts(attempts + 1)
                .notBefore(Optional.empty())
                .startedAt(at)
                .shuttingDownAt(Optional.empty())
                .finishedAt(Optional.empty())
                .message("")
                .remedy(Remedy.NONE)
                .result(Optional.empty())
                .cancelRequested(false)
                .build();
    }

    /** Returns a copy whose last attempt counts against no limit. */
    public OperationStep putOff() {
        return OperationStepBuilder.builder(this)
                .attemptsPutOff(attemptsPutOff + 1)
                .build();
    }

    /** Returns a copy whose attempts so far count against no limit. Their numbers are not used again. */
    public OperationStep withFreshAttempts() {
        return OperationStepBuilder.builder(this).attemptsPutOff(attempts).build();
    }

    /** Returns a copy that is done, and has no target, because the VM stopped running instead of moving. */
    public OperationStep doneWithoutMove(Instant at, String message) {
        return OperationStepBuilder.builder(ended(StepState.DONE, at, message, Remedy.NONE, Optional.empty()))
                .target(Optional.empty())
                .build();
    }

    /** Returns a copy with another kind of move. */
    public OperationStep by(MoveKind kind) {
        return OperationStepBuilder.builder(this)
                .kind(kind)
                .isPlannedFailover(false)
                .build();
    }

    /** Returns a copy that restarts the VM on its replica's host. */
    public OperationStep byPlannedFailover() {
        return OperationStepBuilder.builder(this)
                .kind(MoveKind.RESTART)
                .isPlannedFailover(true)
                .build();
    }

    /** Returns a copy waiting to retry after a failed attempt. */
    public OperationStep retry(Optional<NodeId> refusing, Instant notBefore, String message, Remedy remedy) {
        List<NodeId> refused = new ArrayList<>(refusedBy);
        refusing.filter(node -> !refused.contains(node)).ifPresent(refused::add);
        return OperationStepBuilder.builder(this)
                .target(Optional.empty())
                .state(StepState.WAITING)
                .refusedBy(refused)
                .notBefore(notBefore)
                .finishedAt(Optional.empty())
                .message(message)
                .remedy(remedy)
                .result(Optional.empty())
                .cancelRequested(false)
                .build();
    }

    /** Returns a copy in a final state. */
    public OperationStep ended(
            StepState state, Instant at, String message, Remedy remedy, Optional<MigrationFigures> result) {
        return OperationStepBuilder.builder(this)
                .state(state)
                .notBefore(Optional.empty())
                .finishedAt(at)
                .message(message)
                .remedy(remedy)
                .result(result)
                .build();
    }

    /** Returns a copy with statistics that arrived after the step ended. */
    public OperationStep withResult(MigrationFigures figures) {
        return OperationStepBuilder.builder(this).result(figures).build();
    }

    /** Returns a copy with cancellation of the current attempt requested. */
    public OperationStep cancelling() {
        return OperationStepBuilder.builder(this).cancelRequested(true).build();
    }
}
