package io.drover.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What a user asked for, or the cluster for itself, with its steps and their outcome.
 *
 * @param id its name
 * @param kind what was asked for
 * @param node the node that it is about
 * @param vm the VM that it is about
 * @param state where it stands
 * @param actor who asked for it; {@link #SELF} when the cluster acts by itself
 * @param reason why, in the words of whoever asked for it; empty if not given
 * @param createdAt when it was accepted
 * @param deadline when it ends with whatever is left
 * @param finishedAt when it ended
 * @param force stop and restart what cannot move live
 * @param target the wanted target
 * @param failback what a resume returns
 * @param cancelRequested a cancel has been asked for
 * @param steps one for each VM, in the order in which they are tried
 * @param message how it ended, in one sentence; empty while it runs
 * @param requestId repeats of one request carry the same; empty if the request named none
 * @param stepPages of a stored record: how many {@link StepPage}s hold its steps; 0 once they have been joined with it
 */
@RecordBuilder
public record Operation(
        OperationId id,
        OperationKind kind,
        Optional<NodeId> node,
        Optional<VmId> vm,
        OperationState state,
        String actor,
        String reason,
        Instant createdAt,
        Optional<Instant> deadline,
        Optional<Instant> finishedAt,
        boolean force,
        Optional<NodeId> target,
        FailbackMode failback,
        boolean cancelRequested,
        List<OperationStep> steps,
        String message,
        String requestId,
        int stepPages) {

    /** The actor of what the cluster does by itself. */
    public static final String SELF = "drover";

    /** Copies the steps. */
    public Operation {
        steps = List.copyOf(steps);
    }

    /** One that begins: the cluster's own, and about nothing yet. */
    public static OperationBuilder begun(OperationId id, OperationKind kind, Instant at) {
        return OperationBuilder.builder()
                .id(id)
                .kind(kind)
                .state(OperationState.RUNNING)
                .actor(SELF)
                .reason("")
                .createdAt(at)
                .failback(FailbackMode.NONE)
                .steps(List.of())
                .message("")
                .requestId("");
    }

    /** The step of a VM. */
    public Optional<OperationStep> step(VmId vm) {
        return steps.stream().filter(step -> step.vm().equals(vm)).findFirst();
    }

    /** With a step put in the place of the one of the same VM, or added. */
    public Operation withStep(OperationStep step) {
        List<OperationStep> next = new ArrayList<>(steps);
        for (int i = 0; i < next.size(); i++) {
            if (next.get(i).vm().equals(step.vm())) {
                next.set(i, step);
                return withSteps(next);
            }
        }
        next.add(step);
        return withSteps(next);
    }

    /** With each step replaced, in order, by what a function makes of it. */
    public Operation mapSteps(UnaryOperator<OperationStep> change) {
        List<OperationStep> next = new ArrayList<>(steps);
        next.replaceAll(change);
        return withSteps(next);
    }

    /** With other steps. */
    public Operation withSteps(List<OperationStep> steps) {
        return OperationBuilder.builder(this).steps(steps).build();
    }

    /** Ended. */
    public Operation ended(OperationState state, Instant at, String message) {
        return OperationBuilder.builder(this)
                .state(state)
                .finishedAt(at)
                .message(message)
                .build();
    }

    /** With a cancel asked for. */
    public Operation cancelling() {
        return OperationBuilder.builder(this).cancelRequested(true).build();
    }
}
