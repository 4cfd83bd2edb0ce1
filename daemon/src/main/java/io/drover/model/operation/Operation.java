package io.drover.model.operation;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.settings.FailbackMode;
import io.drover.model.update.DrainPolicy;
import io.drover.model.vm.MoveKind;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An operation requested by a user or by the cluster itself, with its steps and their outcomes.
 *
 * @param node the node it applies to
 * @param vm the VM it applies to
 * @param actor the requester; {@link #SELF} for automatic operations
 * @param reason the requester's reason; empty if not given
 * @param createdAt when it was accepted
 * @param deadline when it ends even if work remains
 * @param target the requested target
 * @param failback which VMs a resume brings back
 * @param steps one per VM, in the order they are attempted
 * @param message the outcome in one sentence; while running, empty or what it waits for besides its steps
 * @param requestId shared by retries of a request; empty if the request had none
 * @param stepPages how many {@link StepPage}s hold a stored record's steps; 0 once they are merged into it
 * @param policy what a drain or an evacuation does about the VMs that do not move live
 * @param roles one per role of a Windows failover cluster that is to move
 */
@RecordBuilder
public record Operation(
        OperationId id,
        OperationKind kind,
        Purpose purpose,
        Optional<NodeId> node,
        Optional<VmId> vm,
        OperationState state,
        String actor,
        String reason,
        Instant createdAt,
        Optional<Instant> deadline,
        Optional<Instant> finishedAt,
        Optional<NodeId> target,
        FailbackMode failback,
        boolean cancelRequested,
        List<OperationStep> steps,
        String message,
        String requestId,
        int stepPages,
        DrainPolicy policy,
        List<RoleStep> roles) {

    /** The actor for the cluster's automatic actions. */
    public static final String SELF = "drover";

    /** An operation that has nothing running and can start nothing ends after this long. */
    public static final Duration IDLE_LIMIT = Duration.ofSeconds(15);

    public Operation {
        steps = List.copyOf(steps);
        roles = List.copyOf(roles);
    }

    /** Returns a builder for a new operation, with the cluster as its actor and no subject yet. */
    public static OperationBuilder begun(OperationId id, OperationKind kind, Purpose purpose, Instant at) {
        return OperationBuilder.builder()
                .id(id)
                .kind(kind)
                .purpose(purpose)
                .state(OperationState.RUNNING)
                .actor(SELF)
                .reason("")
                .createdAt(at)
                .failback(FailbackMode.NONE)
                .policy(DrainPolicy.DEFAULT)
                .steps(List.of())
                .roles(List.of())
                .message("")
                .requestId("");
    }

    /** Whether the cluster began it without being asked. */
    public boolean isAutomatic() {
        return purpose != Purpose.REQUEST && purpose != Purpose.CLUSTER_STOP && purpose != Purpose.ROLLING_UPDATE;
    }

    /** Whether it drains a node whose host is shutting down. */
    public boolean isForShutdown() {
        return purpose == Purpose.HOST_SHUTDOWN;
    }

    /** Whether it leaves the roles of its node to Windows, which drains a host that shuts down by itself. */
    public boolean leavesRoles() {
        return isForShutdown() || policy.leavesRoles();
    }

    /** Whether the cluster began it to put VMs in better places. */
    public boolean isForPlacement() {
        return purpose == Purpose.PLACEMENT;
    }

    /** Whether it is a drain or an evacuation. */
    public boolean emptiesNode() {
        return kind == OperationKind.DRAIN || kind == OperationKind.EVACUATE;
    }

    /** Whether it is a drain that a person or a rolling update has asked for. */
    public boolean isRequestedDrain() {
        return kind == OperationKind.DRAIN && !isAutomatic();
    }

    /** Whether it fails if VMs that the cluster does not move still run on its node. A reboot often follows a drain. */
    public boolean mindsOthers() {
        return isRequestedDrain() && !policy.leavesOthers();
    }

    public boolean isPastDeadline(Instant now) {
        return deadline.filter(end -> !now.isBefore(end)).isPresent();
    }

    /** Whether it is a balance: a migration of no single VM, whose steps each have their own target. */
    public boolean isBalance() {
        return kind == OperationKind.MIGRATE && vm.isEmpty();
    }

    /** Returns whether it starts a VM by resuming its paused guest. */
    public boolean isResume() {
        return kind == OperationKind.START && steps.stream().anyMatch(step -> step.kind() == MoveKind.LIVE);
    }

    /** Returns whether it shuts a VM down before starting it. The step of an ordinary start has no source. */
    public boolean isRestart() {
        return kind == OperationKind.START
                && steps.stream().anyMatch(step -> step.source().isPresent());
    }

    /** Returns the steps that act on their VMs. Those of a Replica test act only on test copies. */
    public List<OperationStep> stepsOnVms() {
        return kind == OperationKind.REPLICA_TEST ? List.of() : steps;
    }

    public Optional<OperationStep> step(VmId vm) {
        return steps.stream().filter(step -> step.vm().equals(vm)).findFirst();
    }

    /** Returns a copy with the step added, or replacing the same VM's step. */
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

    /** Returns a copy with the function applied to each step in order. */
    public Operation mapSteps(UnaryOperator<OperationStep> change) {
        List<OperationStep> next = new ArrayList<>(steps);
        next.replaceAll(change);
        return withSteps(next);
    }

    public Operation withSteps(List<OperationStep> steps) {
        return OperationBuilder.builder(this).steps(steps).build();
    }

    public Operation withMessage(String message) {
        return OperationBuilder.builder(this).message(message).build();
    }

    public Operation withRoles(List<RoleStep> roles) {
        return OperationBuilder.builder(this).roles(roles).build();
    }

    public boolean hasOpenRoles() {
        return roles.stream().anyMatch(RoleStep::isOpen);
    }

    /** Returns the steps of its VMs, and then those of its roles. */
    public List<OperationStep> shownSteps() {
        return Stream.concat(steps.stream(), roles.stream().map(RoleStep::step)).toList();
    }

    /** Returns a finished copy. */
    public Operation ended(OperationState state, Instant at, String message) {
        return OperationBuilder.builder(this)
                .state(state)
                .finishedAt(at)
                .message(message)
                .build();
    }

    /** Returns a copy with cancellation requested. */
    public Operation cancelling() {
        return OperationBuilder.builder(this).cancelRequested(true).build();
    }
}
