package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.FailureHistory;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmRecord;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What keeps the cluster from starting a VM although a host could take it. Each can be tested while the VM runs. Pure. */
public enum StartBlocker {
    CONFLICTING_COPY,
    /** Known only while the VM has an owner. Without one, each start looks for a restored configuration. */
    LOST_CONFIGURATION,
    MONITORED_ONLY,
    RESTART_LIMIT,
    DISARMED,
    NO_AUTO_START,
    /** A VM in its {@code startAfter} is down, and cannot start now. */
    DEPENDENCY;

    /** Returns the first obstacle that lies with the VM itself or the cluster. {@link StartBlockers} adds its dependencies. */
    static Optional<Obstacle> firstOwn(Round round, VmRecord vm, Set<StartBlocker> overridden) {
        return except(overridden)
                .flatMap(blocker -> blocker.obstacle(round, vm).stream())
                .findFirst();
    }

    static Stream<StartBlocker> except(Set<StartBlocker> overridden) {
        return Stream.of(values()).filter(blocker -> !overridden.contains(blocker));
    }

    /** Returns the obstacle if this applies to the VM now. */
    Optional<Obstacle> obstacle(Round round, VmRecord vm) {
        return switch (this) {
            case CONFLICTING_COPY -> when(vm.isBlockedByCopy(), () -> Obstacles.conflictingCopy(vm));
            case LOST_CONFIGURATION ->
                when(hasLostConfiguration(round, vm), () -> Obstacles.configurationLost(vm.spec()));
            case MONITORED_ONLY -> when(vm.spec().isWatched(), () -> Obstacles.watched(vm.id()));
            case RESTART_LIMIT ->
                when(
                        vm.failed() || FailureHistory.areTooMany(vm, round.view()),
                        () -> Obstacles.restartsUsedUp(vm.id()));
            case DISARMED ->
                when(
                        !round.isEnabled()
                                && !vm.startsWhileSuspended(
                                        round.view().settings().failover()),
                        () -> Obstacles.suspended().holding(vm.id()));
            case NO_AUTO_START ->
                when(vm.spec().priority() == Priority.NO_AUTO_START, () -> Obstacles.noAutoStart(vm.id()));
            // That follows from the blockers of other VMs.
            case DEPENDENCY -> Optional.empty();
        };
    }

    private static boolean hasLostConfiguration(Round round, VmRecord vm) {
        return vm.phase() instanceof Phase.Placed placed
                && round.view()
                        .node(placed.owner())
                        .filter(owner -> owner.abilities().lostConfigurations().contains(vm.id()))
                        .isPresent();
    }

    private static Optional<Obstacle> when(boolean applies, Supplier<Obstacle> obstacle) {
        return applies ? Optional.of(obstacle.get()) : Optional.empty();
    }
}
