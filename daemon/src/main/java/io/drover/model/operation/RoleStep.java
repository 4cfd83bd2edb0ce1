package io.drover.model.operation;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.MoveKind;
import io.drover.model.windows.WindowsNotes.NotedRole;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The part that a role of a Windows failover cluster has in an operation. Windows does the move, so the step only follows
 * it. Its attempts count the times that Drover has asked for this one role.
 *
 * @param group the role's name in the Windows cluster
 */
public record RoleStep(String group, OperationStep step) {
    /** Returns a step that has not begun. */
    public static RoleStep queued(VmId vm, String group, NodeId source) {
        return new RoleStep(group, OperationStep.queued(vm, MoveKind.LIVE, Optional.of(source)));
    }

    public NotedRole role() {
        return new NotedRole(step.vm(), group);
    }

    public NodeId source() {
        return step.source().orElseThrow();
    }

    public boolean is(StepState state) {
        return step.state() == state;
    }

    public boolean isOpen() {
        return !step.state().isFinal();
    }

    /** Whether a drain has settled for leaving the role on its node. See {@link Immovable}. */
    public boolean isKept() {
        return step.isKept();
    }

    /** Whether Drover is asking for its move. Windows does not say where it sends a role by itself. */
    public boolean isAsked() {
        return is(StepState.RUNNING) && step.target().isPresent() && !isKept();
    }

    public RoleStep map(UnaryOperator<OperationStep> change) {
        return new RoleStep(group, change.apply(step));
    }

    /** Returns a copy for a role that Windows has begun to move by itself. */
    public RoleStep moving(Instant at) {
        return map(last -> OperationStepBuilder.builder(last)
                .state(StepState.RUNNING)
                .startedAt(at)
                .message("Windows is moving it")
                .remedy(Remedy.NONE)
                .build());
    }

    /** Returns a waiting copy for a role that is now on another node. */
    public RoleStep foundOn(NodeId node) {
        return map(last -> OperationStepBuilder.builder(last)
                .state(StepState.WAITING)
                .source(node)
                .target(Optional.empty())
                .build());
    }

    /** Returns a copy in a final state. Only a role that has arrived keeps its target. */
    public RoleStep ended(StepState state, Instant at, Optional<NodeId> target, String message, Remedy remedy) {
        return map(last -> OperationStepBuilder.builder(last.ended(state, at, message, remedy, Optional.empty()))
                .target(target)
                .build());
    }
}
