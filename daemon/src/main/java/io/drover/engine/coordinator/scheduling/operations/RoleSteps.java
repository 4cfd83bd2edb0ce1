package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.operations.WindowsDrains.Progress;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.scheduling.targets.RolePlans;
import io.drover.engine.coordinator.scheduling.targets.RoleStops;
import io.drover.engine.coordinator.scheduling.targets.RoleTargets;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostHealth;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.RoleStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.RoleObstacles;
import io.drover.model.remedy.Remedy;
import io.drover.model.windows.RoleAnswer;
import io.drover.model.windows.WindowsCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Decides when Drover asks for the live migration of one of an operation's roles, and when it gives a role up. Windows
 * moves the roles with a pause or a resume. Drover asks for them one by one only if it has to: Windows refuses to pause a
 * host that is to be evacuated, a role does not return with the resume, or an administrator has named it. Single use.
 */
final class RoleSteps {
    /** How long Windows may take to begin a failback after the resume. */
    private static final Duration FAILBACK_BEGINS = Duration.ofSeconds(12);

    /** After this time a second migration begins, so that one that hangs does not keep all roles on a failing host. */
    private static final Duration ALONE_MAX = Duration.ofMinutes(2);

    /** Hyper-V's default limit of simultaneous migrations. */
    private static final int AT_ONCE = 2;

    /** How long roles wait for a host when nothing else happens. It covers the restart of an agent. */
    private static final Duration IDLE_LIMIT = Duration.ofSeconds(45);

    private final Round round;
    private final ClusterView view;
    private final WindowsClusters windows;
    private final RoleTargets targets;
    private final Instant now;
    private Operation operation;

    private RoleSteps(Round round, Operation operation) {
        this.round = round;
        this.view = round.view();
        this.windows = new WindowsClusters(view);
        this.targets = new RoleTargets(round, windows);
        this.now = view.now();
        this.operation = operation;
    }

    /** Returns the operation with its roles advanced. If one has arrived or failed, it is stored with that event. */
    static Operation advance(Round round, Operation operation) {
        boolean mayHaveRoles = operation.emptiesNode()
                && operation
                        .node()
                        .flatMap(round.view()::node)
                        .filter(WindowsClusters::isMember)
                        .isPresent();
        if (!mayHaveRoles && operation.roles().isEmpty()) {
            return operation;
        }
        Operation next = new RoleSteps(round, operation).advance(mayHaveRoles);
        Reason[] events = next.roles().stream()
                .filter(step -> !operation.roles().contains(step))
                .flatMap(step -> event(next, step).stream())
                .toArray(Reason[]::new);
        if (events.length > 0) {
            round.put(next, events);
        }
        return next;
    }

    private static Optional<Reason> event(Operation operation, RoleStep role) {
        OperationStep step = role.step();
        Optional<Reason> event = Optional.empty();
        if (role.is(StepState.DONE)) {
            String text = "was moved from " + role.source()
                    + step.target().map(node -> " to " + node).orElse("") + " by its Windows cluster, as Drover asked";
            event = Optional.of(Reason.of(Severity.INFO, EventKind.MIGRATION, step.vm(), text));
        } else if (role.is(StepState.FAILED) && operation.vm().isEmpty()) {
            String text = "is left on " + role.source() + ": " + step.message();
            event = Optional.of(Reason.of(Severity.WARNING, EventKind.MIGRATION, step.vm(), text));
        }
        return event.map(reason -> reason.in(operation.id()));
    }

    private Operation advance(boolean takesNewRoles) {
        if (takesNewRoles && !operation.cancelRequested()) {
            operation = RolePlans.withLeaving(view, windows, operation);
        }
        // Until all hosts have reported, a role that has arrived on one of them is missing.
        if (!NodeStates.isSettling(view)) {
            RoleProgress progress = new RoleProgress(view, windows, targets, operation);
            operation = operation.withRoles(operation.roles().stream()
                    .map(step -> step.isKept() ? step : progress.follow(step))
                    .toList());
        }
        if (operation.cancelRequested()) {
            endOpen(
                    StepState.CANCELLED,
                    step -> mayGoOn(step) ? "Windows may still move it" : "not started",
                    Remedy.NONE);
        } else if (operation.isPastDeadline(now)) {
            endOpen(StepState.FAILED, RoleSteps::overdue, OperationResults.LONGER_DEADLINE);
        } else if (operation.hasOpenRoles() && !NodeStates.isSettling(view)) {
            proceed(WindowsDrains.progress(view, operation));
        }
        return operation;
    }

    private boolean mayGoOn(RoleStep step) {
        return step.is(StepState.RUNNING)
                || operation.node().filter(this::isPausedByDrover).isPresent();
    }

    private static String overdue(RoleStep step) {
        String message = step.step().message();
        return "the deadline passed" + (message.isEmpty() ? " while it was moving" : "; " + message);
    }

    private void proceed(Progress progress) {
        if (operation.emptiesNode()) {
            empty(progress);
        } else if (progress instanceof Progress.Failed) {
            endOpen(StepState.FAILED, step -> "its Windows cluster has not resumed the node", Remedy.NONE);
        } else if (progress instanceof Progress.Pending) {
            mapWaiting(step -> step.map(
                    last -> last.waitingFor("waiting for its Windows cluster to resume the node", Remedy.NONE)));
        } else if (!isLeftToWindows()) {
            boolean isBlocked = !ask();
            if (isBlocked && isIdle()) {
                failWaiting();
            }
        }
    }

    private void empty(Progress progress) {
        NodeId node = operation.node().orElseThrow();
        boolean isUrgent = operation.kind() == OperationKind.EVACUATE
                || (operation.purpose() == Purpose.ROLLING_UPDATE
                        && HostHealth.isCritical(view.node(node).orElseThrow(), view));
        Optional<String> refusal = WindowsDrains.refusal(view, node);
        if (progress instanceof Progress.Emptied) {
            leaveResting();
        } else if (refusal.isPresent() && isUrgent) {
            boolean isBlocked = !ask();
            if (isBlocked && progress instanceof Progress.Failed) {
                failWaiting();
            }
        } else if (progress instanceof Progress.Failed failed && failed.hasTried()) {
            leaveResting();
            failStaying();
        } else if (progress instanceof Progress.Failed || progress instanceof Progress.Done) {
            endOpen(
                    progress instanceof Progress.Failed ? StepState.FAILED : StepState.CANCELLED,
                    step -> refusal.isPresent() ? "the drain was refused" : "its Windows cluster does not answer",
                    Remedy.NONE);
        } else {
            String message = "waiting for its Windows cluster" + (refusal.isPresent() ? " to accept the pause" : "");
            mapWaiting(step ->
                    step.step().attempts() > 0 ? step : step.map(last -> last.waitingFor(message, Remedy.NONE)));
        }
    }

    /** Ends the steps of the roles that are off, which fail no drain. */
    private void leaveResting() {
        mapWaiting(step -> onItsSource(step).anyMatch(role -> role.state().isAtRest())
                ? step.ended(StepState.CANCELLED, now, Optional.empty(), "it does not run, and stays", Remedy.NONE)
                : step);
    }

    private boolean isOnItsSource(RoleStep step) {
        return onItsSource(step).findAny().isPresent();
    }

    private Stream<WindowsCluster.Role> onItsSource(RoleStep step) {
        return view.node(step.source()).stream()
                .flatMap(host -> windows.rolesOn(host).stream())
                .filter(role -> role.group().equals(step.group()));
    }

    /** Waits for the roles that are still leaving, and for the errors of the others. */
    private void failStaying() {
        boolean isOver = operation.roles().stream()
                .filter(step -> step.isOpen() && !step.isKept())
                .allMatch(step -> step.is(StepState.WAITING)
                        && isOnItsSource(step)
                        && RoleOrders.answer(view, operation, step)
                                .filter(answer -> answer.course() == RoleAnswer.Course.OPEN)
                                .isEmpty());
        if (isOver) {
            mapWaiting(step -> {
                Obstacle why = whyStaying(step);
                return step.ended(StepState.FAILED, now, Optional.empty(), why.why(), why.remedy());
            });
        }
    }

    /** Windows tries no migration if no node takes the role, so Hyper-V's error may then be an old one. */
    private Obstacle whyStaying(RoleStep step) {
        String error =
                RoleOrders.answer(view, operation, step).map(RoleAnswer::error).orElse("");
        return targets.whyStaying(step)
                .map(pin -> RoleStops.objection(view, operation, step, pin).orElse(pin))
                .orElseGet(() -> RoleObstacles.stayed(
                        error, WindowsClusters.nameOf(view.node(step.source()).orElseThrow())));
    }

    /** Notes when a resume was first seen to have taken effect, and returns whether Windows may yet begin its failback. */
    private boolean isLeftToWindows() {
        if (operation.kind() != OperationKind.RESUME) {
            return false;
        }
        boolean isAsked = WindowsDrains.asksForEachRole(view, operation);
        mapWaiting(step ->
                isAsked || step.step().notBefore().isPresent() || step.step().attempts() > 0
                        ? step
                        : step.map(last -> last.from(now.plus(FAILBACK_BEGINS))
                                .waitingFor("waiting for its Windows cluster", Remedy.NONE)));
        // Drover's own VMs would find the host's migration slots taken.
        return operation.steps().stream().anyMatch(step -> step.state() == StepState.RUNNING);
    }

    /** Begins the next migration if it is time for one. Returns false if none runs, and no waiting role can move. */
    private boolean ask() {
        List<RoleStep> moving = operation.roles().stream()
                .filter(step -> step.is(StepState.RUNNING))
                .toList();
        boolean hasSlot = moving.size() < AT_ONCE
                && moving.stream()
                        .allMatch(step -> !now.isBefore(
                                step.step().startedAt().orElse(now).plus(ALONE_MAX)));
        boolean goesOn = !moving.isEmpty();
        List<RoleStep> steps = new ArrayList<>();
        for (RoleStep step : operation.roles()) {
            RoleStep next = step;
            if (step.is(StepState.WAITING)) {
                MovePlanner.Decision decision = targets.choose(step, RoleProgress.wanted(operation));
                boolean isDue = step.step().notBefore().filter(now::isBefore).isEmpty();
                goesOn |= !isDue || decision instanceof MovePlanner.Target;
                if (decision instanceof MovePlanner.Target target && isDue && hasSlot) {
                    next = step.map(last -> last.begun(target.node(), now));
                    hasSlot = false;
                } else if (decision instanceof MovePlanner.Blocked blocked && isDue) {
                    Obstacle why = blocked.obstacle();
                    next = step.map(last -> last.waitingFor(why.why(), why.remedy()));
                } else if (isDue && step.step().attempts() == 0) {
                    next = step.map(last -> last.waitingFor("waiting for its turn", Remedy.NONE));
                }
            }
            steps.add(next);
        }
        operation = operation.withRoles(steps);
        return goesOn;
    }

    private boolean isIdle() {
        Instant moved = operation.shownSteps().stream()
                .flatMap(step -> Stream.of(step.startedAt(), step.finishedAt(), step.notBefore()))
                .flatMap(Optional::stream)
                .reduce(TimeOrder.later(operation.createdAt(), view.since()), TimeOrder::later);
        return !now.isBefore(moved.plus(IDLE_LIMIT));
    }

    private boolean isPausedByDrover(NodeId node) {
        return round.node(node).flatMap(record -> record.windowsPause()).isPresent();
    }

    private void failWaiting() {
        mapWaiting(step -> step.ended(
                StepState.FAILED,
                now,
                Optional.empty(),
                step.step().message(),
                step.step().remedy()));
    }

    private void mapWaiting(UnaryOperator<RoleStep> change) {
        operation = operation.withRoles(operation.roles().stream()
                .map(step -> step.is(StepState.WAITING) ? change.apply(step) : step)
                .toList());
    }

    private void endOpen(StepState state, Function<RoleStep, String> message, Remedy remedy) {
        operation = operation.withRoles(operation.roles().stream()
                .map(step ->
                        step.isOpen() ? step.ended(state, now, Optional.empty(), message.apply(step), remedy) : step)
                .toList());
    }
}
