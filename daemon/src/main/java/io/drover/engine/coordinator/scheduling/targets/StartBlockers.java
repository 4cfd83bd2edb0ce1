package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.vm.VmRecord;
import java.util.Optional;
import java.util.Set;

/** Says why a VM could not start, whether it is off or still runs: by a {@link StartBlocker} of its own, or by its dependencies. Pure. */
final class StartBlockers {
    /** Why a VM that is off does not start. The reason begins with {@code waiting}. */
    record Wait(Cause cause, String why) {}

    private StartBlockers() {}

    /** Returns why a running VM would not start again, except for what that start may ignore. */
    static Optional<Obstacle> first(Round round, VmRecord vm, Set<StartBlocker> overridden) {
        return StartBlocker.firstOwn(round, vm, overridden)
                .or(() -> overridden.contains(StartBlocker.DEPENDENCY)
                        ? Optional.empty()
                        : StartOrder.stuckDependency(round, vm).map(other -> Obstacles.dependency(vm.id(), other)));
    }

    /** Returns the same for a VM that is off. It also waits for a dependency that is only starting. */
    static Optional<Wait> firstWait(Round round, VmRecord vm, Set<StartBlocker> overridden) {
        return StartBlocker.except(overridden)
                .flatMap(blocker -> waitOf(blocker, round, vm).stream())
                .findFirst();
    }

    private static Optional<Wait> waitOf(StartBlocker blocker, Round round, VmRecord vm) {
        if (blocker != StartBlocker.DEPENDENCY && blocker.obstacle(round, vm).isEmpty()) {
            return Optional.empty();
        }
        String reason = round.view().settings().failover().suspensionReason();
        return switch (blocker) {
            case CONFLICTING_COPY -> waits(Cause.CONFLICTING_COPY, WaitReasons.forChoice(vm));
            case LOST_CONFIGURATION -> waits(Cause.HELD_UP, "waiting for its configuration to be restored");
            case MONITORED_ONLY -> waits(Cause.MANUAL_START, "waiting for a manual start: it is only monitored");
            case RESTART_LIMIT -> waits(Cause.REPEATED_FAILURES, "waiting for a retry: it has failed too often");
            case DISARMED ->
                waits(
                        Cause.DISARMED,
                        "waiting for an operator: automatic failover is suspended"
                                + (reason.isEmpty() ? "" : " (" + reason + ")"));
            case NO_AUTO_START ->
                waits(Cause.MANUAL_START, "waiting for an operator: its priority disables automatic starts");
            // The order of starts does not matter yet while the VM waits for its host.
            case DEPENDENCY ->
                StartOrder.awaited(round, vm.spec())
                        .filter(why -> ShutdownRules.awaited(round, vm).isEmpty())
                        .map(why -> new Wait(Cause.DEPENDENCY, why));
        };
    }

    private static Optional<Wait> waits(Cause cause, String why) {
        return Optional.of(new Wait(cause, why));
    }
}
