package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.RoleStops;
import io.drover.engine.coordinator.scheduling.targets.RoleTargets;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.TimeOrder;
import io.drover.model.operation.Operation;
import io.drover.model.operation.RoleStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacle;
import io.drover.model.update.Immovable;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsCluster.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Says which of the roles that run on a drained host its {@link Immovable} lets stay. {@link KeptRoles} stops them. Pure. */
record StayingRoles(Round round, Operation drain, NodeView host) {

    /** How long a drain waits to learn whether a role can leave. An agent that has restarted reads that anew. */
    private static final Duration UNREAD_MAX = Duration.ofMinutes(2);

    static boolean mayKeepRoles(Operation operation) {
        return operation.isRequestedDrain()
                && operation.policy().immovable() != Immovable.FAIL
                && !operation.roles().isEmpty();
    }

    private boolean mayStay(Role role) {
        return stepOf(role)
                .filter(RoleStep::isKept)
                .filter(step -> step.isOpen()
                        || (step.is(StepState.DONE)
                                && !drain.policy().immovable().stopsVm()))
                .isPresent();
    }

    /** Returns whether a role is about to be kept, or may be once it is known whether it can leave. */
    private boolean isUndecided(Role role) {
        return stepOf(role)
                .filter(step -> step.isOpen() && RoleStops.isPermitted(round.view(), role.vm()))
                .filter(step -> coveredPin(step).isPresent()
                        || (RoleStops.has(round.view(), step, ConcernKind.ROLE_UNKNOWN)
                                && !hasLasted(drain.createdAt(), UNREAD_MAX)))
                .isPresent();
    }

    private Optional<RoleStep> stepOf(Role role) {
        return drain.roles().stream()
                .filter(step -> step.group().equals(role.group()))
                .findFirst();
    }

    /** Returns why a role cannot leave, if that is known and the drain covers it. */
    Optional<Obstacle> coveredPin(RoleStep step) {
        return new RoleTargets(round, new WindowsClusters(round.view()))
                .whyStaying(step)
                .filter(pin ->
                        RoleStops.objection(round.view(), drain, step, pin).isEmpty());
    }

    /** Returns whether the host runs no role but those that the drain keeps. */
    boolean isEmptied(WindowsCluster cluster) {
        return cluster.isEmptiedExceptFor(this::mayStay);
    }

    /** Returns whether the host runs no role but those that the drain keeps, or may be about to keep. */
    boolean mayBeEmptied(WindowsCluster cluster) {
        return cluster.isEmptiedExceptFor(role -> mayStay(role) || isUndecided(role));
    }

    /** A new coordinator has not seen what happened before it, and a new agent begins again. */
    boolean hasLasted(Instant since, Duration time) {
        Instant known = round.view()
                .findings()
                .reportingSince()
                .getOrDefault(host.id(), round.view().since());
        return !round.view()
                .now()
                .isBefore(TimeOrder.later(
                                since, TimeOrder.later(known, round.view().since()))
                        .plus(time));
    }
}
