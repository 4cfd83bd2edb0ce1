package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.operations.WindowsDrains.Progress;
import io.drover.engine.coordinator.scheduling.targets.RoleStops;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.Operation;
import io.drover.model.operation.RoleStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacle;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.update.Immovable;
import io.drover.model.vm.MoveKind;
import io.drover.model.windows.PowerAnswer;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.StoppedRole;
import io.drover.model.windows.WindowsCluster.Role;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsOrder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Saves, shuts down or just leaves the roles that cannot leave a drained host, if {@link RoleStops} covers them. Windows
 * tries to move them first, and they stop only once nothing else can fail the drain. {@link StoppedRoles} brings them back.
 * Single use.
 */
final class KeptRoles {

    /** How long a stop may go without being accepted. It covers the restart of an agent. */
    private static final Duration UNANSWERED_MAX = Duration.ofMinutes(2);

    /** How long a guest may run on after it has accepted its stop, unless an administrator has set a limit. */
    private static final Duration STOP_MAX = Duration.ofMinutes(10);

    private final Round round;
    private final ClusterView view;
    private final Operation drain;
    private final NodeView host;
    private final StayingRoles staying;
    private final Instant now;

    private KeptRoles(Round round, Operation drain, NodeView host) {
        this.round = round;
        this.view = round.view();
        this.drain = drain;
        this.host = host;
        this.staying = new StayingRoles(round, drain, host);
        this.now = view.now();
    }

    /** Returns the operation with the steps of such roles begun or advanced. */
    static Operation advance(Round round, Operation operation) {
        if (!StayingRoles.mayKeepRoles(operation)) {
            return operation;
        }
        return operation
                .node()
                .flatMap(round.view()::node)
                .map(host -> new KeptRoles(round, operation, host))
                .map(kept -> operation.withRoles(
                        operation.roles().stream().map(kept::next).toList()))
                .orElse(operation);
    }

    private RoleStep next(RoleStep step) {
        if (!step.isKept()) {
            return step.is(StepState.WAITING) && !isOver() && hasWindowsLeftIt(step)
                    ? staying.coveredPin(step).map(pin -> keep(step, pin)).orElse(step)
                    : step;
        } else if (!step.isOpen()) {
            return step;
        }
        return host.record()
                .stoppedRole(step.group())
                .filter(stopped -> stopped.drain().equals(drain.id()))
                .map(stopped -> follow(step, stopped))
                .orElseGet(() -> beforeStop(step));
    }

    private boolean isOver() {
        return drain.cancelRequested() || drain.isPastDeadline(now);
    }

    /** The state of an earlier drain says nothing about where the role could go now. */
    private boolean hasWindowsLeftIt(RoleStep step) {
        return membership()
                        .filter(windows -> windows.cluster().ownState() == WindowsNodeState.DRAIN_FAILED)
                        .flatMap(WindowsMembership::obeyed)
                        .equals(Optional.of(WindowsOrder.drain(drain.id())))
                && stateHere(step).filter(RoleState::isMovable).isPresent();
    }

    private RoleStep keep(RoleStep step, Obstacle pin) {
        String outcome = RoleStops.outcome(drain, pin);
        RoleStep kept =
                step.map(last -> last.by(MoveKind.RESTART).begun(host.id(), now).saying(outcome, Remedy.NONE));
        return drain.policy().immovable().stopsVm() ? kept : end(kept, StepState.DONE, outcome, Remedy.NONE);
    }

    private RoleStep beforeStop(RoleStep step) {
        VmId vm = step.step().vm();
        Optional<RoleState> state = stateHere(step);
        Optional<String> refusal = DrainStops.refusal(round, drain, vm).or(this::failedRole);
        if (isOver()) {
            return endEarly(step, "it was not stopped");
        } else if (membership().isEmpty()) {
            return step;
        } else if (state.isEmpty() || state.get().isAtRest() || !RoleStops.isPermitted(view, vm)) {
            // It has left, or a person has stopped it or withdrawn the permission.
            return RoleStep.queued(vm, step.group(), host.id());
        } else if (refusal.isPresent()) {
            return end(step, StepState.FAILED, DrainStops.notStopped(refusal.get()), DrainStops.remedy(drain));
        } else if (state.get().isMovable() && isLast()) {
            noteStop(step);
        }
        return step;
    }

    private Optional<String> failedRole() {
        return drain.roles().stream()
                .filter(role -> role.is(StepState.FAILED))
                .findFirst()
                .map(role -> "the drain fails for " + role.step().vm());
    }

    /** Returns whether every other VM and role has left, or is kept too. */
    private boolean isLast() {
        return drain.shownSteps().stream().allMatch(step -> step.state().isFinal() || step.isKept())
                && WindowsDrains.progress(view, drain) instanceof Progress.Emptied;
    }

    /** The order follows from the stored note, so no role stops that nobody owes a start. */
    private void noteStop(RoleStep step) {
        NodeRecord record = round.node(host.id()).orElseThrow();
        long agent = record.stoppedRole(step.group()).isPresent() ? 0 : record.incarnation();
        StoppedRole stopping = new StoppedRole(step.role(), drain.id(), StoppedRole.Stage.STOPPING, now, agent);
        List<StoppedRole> all = Stream.concat(
                        record.stoppedRoles().stream()
                                .filter(other -> !other.group().equals(step.group())),
                        Stream.of(stopping))
                .toList();
        round.put(
                record.withStoppedRoles(all),
                Reason.of(
                                Severity.WARNING,
                                EventKind.VM,
                                step.step().vm(),
                                step.step().message())
                        .in(drain.id()));
    }

    private RoleStep follow(RoleStep step, StoppedRole stopped) {
        Optional<PowerAnswer> answer =
                membership().flatMap(windows -> windows.answerTo(StoppedRoles.stopOrder(drain, stopped)));
        PowerAnswer.Course course = answer.map(PowerAnswer::course).orElse(PowerAnswer.Course.OPEN);
        boolean isSave = drain.policy().immovable() == Immovable.SAVE;
        if (stopped.stage() != StoppedRole.Stage.STOPPING) {
            return end(step, StepState.DONE, step.step().message(), Remedy.NONE);
        } else if (isOver()) {
            return endEarly(step, "it may still stop, and is then started again");
        }
        Duration limit = switch (course) {
            case REFUSED -> Duration.ZERO;
            case OPEN, NEEDLESS -> UNANSWERED_MAX;
            case ACCEPTED ->
                isSave || view.settings().extendsShutdowns()
                        ? STOP_MAX
                        : view.settings().shutdownTimeout();
        };
        boolean isAtWork = stateHere(step).filter(state -> !state.isMovable()).isPresent()
                && !staying.hasLasted(stopped.since(), ClusterSettings.LONGEST_SHUTDOWN);
        if (isAtWork || !staying.hasLasted(stopped.since(), limit)) {
            return step;
        }
        String error = answer.map(PowerAnswer::error)
                .filter(text -> !text.isEmpty())
                .map(text -> ": " + text)
                .orElse("");
        return end(
                step,
                StepState.FAILED,
                (isSave ? "it was not saved" : "it has not shut down") + error,
                Remedy.of("stop it yourself, and repeat the request"));
    }

    private RoleStep endEarly(RoleStep step, String outcome) {
        return drain.cancelRequested()
                ? end(step, StepState.CANCELLED, outcome, Remedy.NONE)
                : end(step, StepState.FAILED, "the deadline passed; " + outcome, OperationResults.LONGER_DEADLINE);
    }

    private RoleStep end(RoleStep step, StepState state, String message, Remedy remedy) {
        return step.ended(state, now, Optional.of(host.id()), message, remedy);
    }

    private Optional<RoleState> stateHere(RoleStep step) {
        return membership().stream()
                .flatMap(windows -> windows.cluster().roles().stream())
                .filter(role -> role.group().equals(step.group()))
                .map(Role::state)
                .findFirst();
    }

    private Optional<WindowsMembership> membership() {
        return StoppedRoles.membership(host, view);
    }
}
