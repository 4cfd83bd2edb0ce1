package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.ShutdownRules;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.report.GuestWait;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.text.DurationText;
import io.drover.model.text.Summaries;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Follows the guests that take long to shut down. Their agents keep the time; this says who can afford to wait. */
public final class SlowShutdowns {
    /** How often a step records that its guest is still at work, and how long before a deadline the wait ends. */
    private static final Duration MARGIN = Duration.ofSeconds(30);

    private SlowShutdowns() {}

    /** Returns whether the VM's owner reports that the guest has accepted a shutdown, and still has time. */
    private static boolean isUnderWay(ClusterView view, VmRecord vm) {
        return vm.phase() instanceof Phase.Placed placed
                && Reports.isHeard(view, placed.owner())
                && Reports.guest(view, vm.id(), placed.owner())
                        .filter(guest -> guest.awaited().kind() == GuestWait.Kind.SHUTDOWN)
                        .isPresent();
    }

    /** Describes the wait for a guest that is shutting down; empty for any other. */
    public static Optional<String> describe(ClusterView view, VmRecord vm) {
        if (!isUnderWay(view, vm)) {
            return Optional.empty();
        }
        boolean isExtended = view.settings().extendsShutdowns()
                && vm.stopRequest().map(StopRequest::isExtensible).orElse(true);
        String limit = isExtended
                ? DurationText.format(ClusterSettings.LONGEST_SHUTDOWN) + " while it uses its disks"
                : DurationText.format(view.settings().shutdownTimeout());
        return Optional.of("waiting for the guest to shut down, for up to " + limit);
    }

    /** Keeps a step's own time limit from running out while its guest shuts down. */
    static OperationStep extend(Round round, Operation operation, OperationStep step) {
        if (step.state().isFinal() || step.kind() == MoveKind.LIVE) {
            return step;
        }
        Optional<VmRecord> slow = round.vm(step.vm()).filter(vm -> isUnderWay(round.view(), vm));
        // A stop that was requested during a migration has left no request, and a forced stop is noted by that.
        slow.filter(vm -> operation.kind() == OperationKind.STOP
                        && vm.desired() == DesiredState.OFF
                        && vm.stopRequest().isEmpty())
                .ifPresent(vm -> round.put(vm.withStopRequest(StopRequest.of(operation.id(), false))));
        Instant now = round.view().now();
        boolean isDue = !now.isBefore(
                step.shuttingDownAt().orElse(operation.createdAt()).plus(MARGIN));
        return slow.isPresent() && isDue ? step.shuttingDown(now) : step;
    }

    /** Tells the owner of a slow guest whether the operation that stops it can wait. */
    static void review(Round round, VmRecord vm, StopRequest request) {
        if (isUnderWay(round.view(), vm) && !request.turnOff()) {
            round.operation(request.operation())
                    .map(operation -> canWait(operation, vm, round.view()))
                    .filter(canWait -> canWait != request.isExtensible())
                    .ifPresent(canWait -> round.put(vm.withStopRequest(request.extensible(canWait))));
        }
    }

    private static boolean canWait(Operation operation, VmRecord vm, ClusterView view) {
        return switch (operation.purpose()) {
            case PREEMPTION -> false;
            // A guest that cannot be saved gains nothing by a turn-off before its host's.
            case HOST_SHUTDOWN -> !ShutdownRules.canSave(view, vm.phase().node().orElseThrow());
            // One slow guest would use up the time of all that stop after it.
            case CLUSTER_STOP -> operation.deadline().isEmpty();
            case REQUEST, ROLLING_UPDATE, FAILING_HOST, HOST_RETURN, PLACEMENT ->
                !operation.isPastDeadline(view.now().plus(MARGIN));
        };
    }

    /** Returns the warning for the guests that an operation had turned off; empty if there are none. */
    static Optional<String> warning(Round round, Operation operation) {
        List<VmId> forced = operation.steps().stream()
                .map(OperationStep::vm)
                .filter(vm -> round.vm(vm).flatMap(VmRecord::forcedStop).equals(Optional.of(operation.id())))
                .toList();
        return forced.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "warning: " + Summaries.names(forced) + " did not shut down in time and had to be turned off");
    }
}
