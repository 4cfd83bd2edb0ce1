package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.Optional;

/**
 * Handles VMs lost in a migration: neither node ended up with the guest, so it was restarted from its disks. A retry
 * could cost another restart, and it is unknown which node was at fault. The step therefore ends even if it has
 * attempts left, and automatic live migration skips the VM for a while. An explicit move or drain is still honoured.
 */
public final class LostInMigration {
    /** How long after its restart the VM is excluded from automatic live migration. */
    public static final Duration REMEMBERED = Duration.ofHours(24);

    private static final String REMEDY = "check the logs of both hosts before you move the VM again";

    private LostInMigration() {}

    /** Ends the step in which the VM was lost, unless the loss took it off the node being emptied. */
    static OperationStep settle(
            Round round, Operation operation, OperationStep step, VmRecord vm, MigrationResult ended) {
        Optional<NodeId> owner =
                vm.phase() instanceof Phase.Placed placed ? Optional.of(placed.owner()) : Optional.empty();
        String text = "it was lost during its migration from " + ended.source() + " to " + ended.target()
                + " and restarts from its disks: " + ended.reason();
        Remedy remedy = Remedy.of(ended.remedy().isEmpty() ? REMEDY : ended.remedy());
        if (Retries.mayRestart(round, operation, step)) {
            // Restarting the VM elsewhere costs no more than another lost migration would.
            return Retries.byRestart(round, step, text, remedy);
        }
        boolean hasLeft = operation.emptiesNode() && !owner.equals(operation.node());
        return hasLeft
                ? Retries.again(round, operation, step, text, remedy, true)
                : step.ended(StepState.FAILED, round.view().now(), text, remedy, Optional.empty());
    }

    /** Returns whether the VM's owner recently restarted it after it was lost. */
    public static boolean isRecent(ClusterView view, VmRecord vm) {
        return vm.lastMigration()
                .filter(last -> last.outcome() == MigrationResult.Outcome.LOST && !last.retryable())
                .filter(last -> vm.phase().node().equals(Optional.of(last.source())))
                .flatMap(last -> vm.failures().stream()
                        .filter(failure ->
                                !failure.isFailover() && failure.node().equals(last.source()))
                        .filter(failure ->
                                Duration.between(failure.at(), view.now()).compareTo(REMEMBERED) < 0)
                        .findAny())
                .isPresent();
    }

    /** Refuses an automatic live migration of a recently lost VM. */
    static OperationStep refuse(
            Round round, Operation operation, OperationStep step, VmRecord vm, Phase.Placed placed) {
        if (operation.isForShutdown()) {
            return ShutdownSteps.start(round, operation, step, vm, placed);
        }
        String text = "it is not moved automatically: it was lost in a move to "
                + vm.lastMigration().map(MigrationResult::target).orElseThrow() + " less than " + REMEMBERED.toHours()
                + " h ago";
        return step.ended(
                StepState.FAILED,
                round.view().now(),
                text,
                Remedy.of("check both hosts, then", ActionKind.MIGRATE_VM, vm.id()),
                Optional.empty());
    }
}
