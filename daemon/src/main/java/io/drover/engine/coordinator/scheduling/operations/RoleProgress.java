package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.scheduling.targets.RoleTargets;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.BackOff;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.RoleStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.RoleObstacles;
import io.drover.model.remedy.Remedy;
import io.drover.model.windows.RoleAnswer;
import io.drover.model.windows.RoleOrder;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsCluster.Role;
import io.drover.model.windows.WindowsNodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Judges from the hosts' polls how far a role has got. No call to Windows says whether a move has succeeded. Pure. */
final class RoleProgress {
    /** How long a role may be listed by no host, and one that has left by its old host. */
    private static final Duration IN_TRANSIT = Duration.ofSeconds(10);

    /** How long an order may go without an answer. It covers the restart of an agent. */
    private static final Duration UNANSWERED_MAX = Duration.ofMinutes(1);

    private static final BackOff RETRIES = new BackOff(Duration.ofSeconds(5), Duration.ofMinutes(1));

    private final ClusterView view;
    private final WindowsClusters windows;
    private final RoleTargets targets;
    private final Operation operation;
    private final Instant now;

    RoleProgress(ClusterView view, WindowsClusters windows, RoleTargets targets, Operation operation) {
        this.view = view;
        this.windows = windows;
        this.targets = targets;
        this.operation = operation;
        this.now = view.now();
    }

    /** Returns the step as it is now. */
    RoleStep follow(RoleStep step) {
        NodeView source = view.node(step.source()).orElse(null);
        if (source == null) {
            return step.isOpen() ? end(step, StepState.FAILED, step.source() + " was removed") : step;
        }
        Optional<Role> role = windows.role(step.role(), source);
        boolean isHere = role.filter(found -> found.owner().equalsIgnoreCase(WindowsClusters.nameOf(source)))
                .isPresent();
        if (!step.isOpen()) {
            return role.map(found -> afterItsEnd(step, source, found, isHere)).orElse(step);
        } else if (hasGoneDown(step, source) && operation.kind() != OperationKind.RESUME) {
            return end(
                    step,
                    operation.emptiesNode() ? StepState.CANCELLED : StepState.FAILED,
                    "it went down with " + source.id() + ", and Windows fails it over");
        } else if (role.isEmpty()) {
            return unlisted(step, source);
        }
        return isHere ? onItsSource(step, source, role.get()) : elsewhere(step, role.get());
    }

    private boolean hasGoneDown(RoleStep step, NodeView source) {
        return source.record()
                .windows()
                .loss()
                .filter(loss -> loss.at().isAfter(operation.createdAt()))
                .filter(loss -> loss.all().anyMatch(role -> role.group().equals(step.group())))
                .isPresent();
    }

    /** Windows may still move a role that Drover has given up, and gives roles back to a node that it has not paused. */
    private RoleStep afterItsEnd(RoleStep step, NodeView source, Role role, boolean isHere) {
        if (!operation.emptiesNode() || isOut(source)) {
            return step;
        } else if (step.is(StepState.FAILED) && !isHere) {
            return elsewhere(step, role);
        }
        boolean isBack = isHere
                && !step.is(StepState.FAILED)
                && role.state().isMovable()
                && hasLasted(step.step().finishedAt(), IN_TRANSIT);
        return isBack ? RoleStep.queued(role.vm(), role.group(), source.id()) : step;
    }

    private RoleStep elsewhere(RoleStep step, Role role) {
        Optional<NodeId> host = windows.host(role.owner()).map(NodeView::id);
        Optional<NodeId> wanted = wanted(operation).or(() -> step.step().target());
        if (view.node(step.source())
                .filter(this::isUndecided)
                .filter(_ -> isNoted(step))
                .isPresent()) {
            return step;
        } else if (operation.emptiesNode() || host.equals(wanted)) {
            // An attempt that had ended has not brought the role.
            RoleStep arrived = step.isAsked() ? step : step.map(OperationStep::withFreshAttempts);
            return arrived.ended(StepState.DONE, now, host, "", Remedy.NONE);
        } else if (operation.kind() == OperationKind.RESUME && host.isPresent()) {
            return step.foundOn(host.get());
        }
        return end(step, StepState.FAILED, "Windows has moved it to " + role.owner() + " instead");
    }

    /** Whether the node's record has yet to say if its roles have moved or gone down. */
    private boolean isUndecided(NodeView source) {
        return isOut(source) && operation.kind() != OperationKind.RESUME;
    }

    private boolean isNoted(RoleStep step) {
        return view.node(step.source()).stream()
                .flatMap(host -> host.record().windows().roles().stream())
                .anyMatch(role -> role.group().equals(step.group()));
    }

    private boolean isOut(NodeView host) {
        return windows.stateOf(host).filter(WindowsNodeState::isOut).isPresent();
    }

    /** Only its host's word shows that a role has left. Agents of 0.8 report none that is on a node without an agent. */
    private RoleStep unlisted(RoleStep step, NodeView source) {
        if (step.isAsked() || !operation.emptiesNode()) {
            return step.isAsked() ? asked(step, source, false) : step.foundOn(source.id());
        } else if (WindowsClusters.answerOf(source, view).isEmpty()) {
            return step;
        } else if (step.step().notBefore().isEmpty()) {
            return step.map(last -> last.from(now.plus(IN_TRANSIT)));
        }
        return now.isBefore(step.step().notBefore().get())
                ? step
                : end(step, StepState.DONE, "it has left, and no host with an agent reports it");
    }

    private RoleStep onItsSource(RoleStep step, NodeView source, Role role) {
        boolean isMoving = role.state() == RoleState.PENDING && !isOut(source);
        if (step.isAsked()) {
            return asked(step, source, isMoving);
        } else if (isMoving) {
            return step.is(StepState.RUNNING) ? step : step.moving(now);
        } else if (operation.kind() == OperationKind.RESUME && windows.isStoppedOnPurpose(role)) {
            return end(step, StepState.CANCELLED, "it was stopped");
        }
        return step.is(StepState.RUNNING)
                ? step.map(last -> last.waitingFor("waiting for its Windows cluster", Remedy.NONE))
                : step;
    }

    private RoleStep asked(RoleStep step, NodeView source, boolean isMoving) {
        Optional<RoleOrder> order = RoleOrders.order(view, operation, step);
        Optional<RoleAnswer> answer = RoleOrders.answer(view, operation, step);
        if (isMoving) {
            return step;
        } else if (order.isEmpty()) {
            return step.foundOn(source.id());
        } else if (answer.isEmpty()) {
            return unanswered(step, source, order.get());
        }
        return switch (answer.get().course()) {
            case OPEN -> isMissing(step, source) ? end(step, StepState.FAILED, "no host reports it") : step;
            case REFUSED -> retry(step, RoleObstacles.refused(answer.get(), order.get()));
            case STAYED -> retry(step, RoleObstacles.stayed(answer.get().error(), WindowsClusters.nameOf(source)));
        };
    }

    /** A role that was deleted never arrives. */
    private boolean isMissing(RoleStep step, NodeView source) {
        boolean isTargetHeard = step.step()
                .target()
                .flatMap(view::node)
                .flatMap(host -> WindowsClusters.answerOf(host, view))
                .isPresent();
        return windows.role(step.role(), source).isEmpty()
                && source.guest(step.step().vm()).isEmpty()
                && hasLasted(step.step().startedAt(), isTargetHeard ? UNANSWERED_MAX : UNANSWERED_MAX.multipliedBy(5))
                && step.step()
                        .target()
                        .flatMap(view::node)
                        .flatMap(host -> host.guest(step.step().vm()))
                        .isEmpty();
    }

    private RoleStep unanswered(RoleStep step, NodeView source, RoleOrder order) {
        NodeView target = step.step().target().flatMap(view::node).orElseThrow();
        Optional<Obstacle> objection = targets.objection(step, target);
        // The order is withheld from now on, but the agent may have passed it on just before.
        if (objection.isPresent() && hasLasted(step.step().startedAt(), IN_TRANSIT)) {
            Obstacle why = RoleObstacles.noHost(List.of(objection.get().at(target.id())));
            return step.map(last -> last.putOff().retry(Optional.empty(), now, why.why(), why.remedy()));
        }
        Instant reporting = view.findings().reportingSince().getOrDefault(source.id(), Instant.MIN);
        return hasLasted(step.step().startedAt().map(at -> TimeOrder.later(at, reporting)), UNANSWERED_MAX)
                ? retry(step, RoleObstacles.notPassedOn(source.id(), order))
                : step;
    }

    private RoleStep retry(RoleStep step, Obstacle why) {
        int attempts = step.step().attempts() - step.step().attemptsPutOff();
        return attempts >= view.settings().attemptsPerStep()
                ? step.ended(StepState.FAILED, now, Optional.empty(), why.why(), why.remedy())
                : step.map(
                        last -> last.retry(last.target(), now.plus(RETRIES.after(attempts)), why.why(), why.remedy()));
    }

    private RoleStep end(RoleStep step, StepState state, String message) {
        return step.ended(state, now, Optional.empty(), message, Remedy.NONE);
    }

    /** A new coordinator has not seen what happened before it. */
    private boolean hasLasted(Optional<Instant> since, Duration time) {
        return !now.isBefore(
                TimeOrder.later(since.orElse(Instant.MIN), view.since()).plus(time));
    }

    /** Returns the only host that an operation's roles may go to. */
    static Optional<NodeId> wanted(Operation operation) {
        return switch (operation.kind()) {
            case RESUME -> operation.node();
            case MIGRATE -> operation.target();
            default -> Optional.empty();
        };
    }
}
