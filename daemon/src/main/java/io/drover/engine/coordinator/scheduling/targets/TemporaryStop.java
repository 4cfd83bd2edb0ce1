package io.drover.engine.coordinator.scheduling.targets;

import static io.drover.engine.coordinator.scheduling.targets.StartBlocker.DEPENDENCY;
import static io.drover.engine.coordinator.scheduling.targets.StartBlocker.DISARMED;
import static io.drover.engine.coordinator.scheduling.targets.StartBlocker.NO_AUTO_START;
import static io.drover.engine.coordinator.scheduling.targets.StartBlocker.RESTART_LIMIT;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.CopyStates;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.vm.VmRecord;
import java.util.Optional;
import java.util.Set;

/** The ways in which Drover stops a guest that is to run again. None begins if the VM would then stay off. Pure. */
public enum TemporaryStop {
    /** {@code drover vm restart}. */
    RESTART,
    /** A move that is not live: on request, in a forced drain, or away from a failing host or lost storage. */
    MOVE,
    /** A drain saves a VM that cannot leave. */
    DRAIN_SAVE,
    /** A drain shuts down a VM that cannot leave. */
    DRAIN_SHUT_DOWN,
    /** A VM of higher priority needs the capacity. */
    PREEMPTION,
    /** An unresponsive guest is restarted in place. */
    RESET,
    /** A host that is still running is fenced. */
    FENCING;

    /** Returns why the VM would not start again after this stop. Whether a host can take it is up to {@link Destinations}. */
    public Optional<Obstacle> obstacle(Round round, VmRecord vm) {
        // The copy would block the start if its host came back in between.
        return CopyStates.worksBesideUnseenConflict(round.view(), vm)
                ? Optional.of(Obstacles.conflictingCopy(vm))
                : StartBlockers.first(round, vm, overrides());
    }

    private Set<StartBlocker> overrides() {
        return switch (this) {
            // The start counts as requested. A restart also clears the VM's failures.
            case RESTART -> Set.of(DISARMED, NO_AUTO_START, RESTART_LIMIT);
            case MOVE, DRAIN_SHUT_DOWN -> Set.of(DISARMED, NO_AUTO_START);
            // The owner restores the guest, which needs no decision of the coordinator.
            case DRAIN_SAVE -> Set.of(DISARMED, NO_AUTO_START, RESTART_LIMIT, DEPENDENCY);
            // The failover goes first. Its VM may be the very dependency that is down.
            case PREEMPTION -> Set.of(NO_AUTO_START, DEPENDENCY);
            // The priority applies only to a VM without an owner.
            case RESET -> Set.of(NO_AUTO_START);
            case FENCING -> Set.of();
        };
    }
}
