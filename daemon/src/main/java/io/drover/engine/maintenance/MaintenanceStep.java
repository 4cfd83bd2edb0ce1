package io.drover.engine.maintenance;

import io.drover.model.DrainPolicy;
import io.drover.model.Maintenance;
import io.drover.model.NodeId;
import io.drover.model.OperationId;

/**
 * What the leader of a run does next. A step that calls the cluster may also end as {@link StepResult.Refused} or
 * {@link StepResult.Unanswered}. Drains and commands get the {@linkplain MaintenanceTerms#limit run's limit}.
 */
public sealed interface MaintenanceStep {
    /** Let a moment pass. It ends as {@link StepResult.None}. */
    record Wait() implements MaintenanceStep {}

    /** Ask for a drain's dry run. It ends as {@link StepResult.Tried}. */
    record TryDrain(NodeId node, DrainPolicy policy) implements MaintenanceStep {}

    /** Ask for a drain. It ends as {@link StepResult.Begun}. */
    record Drain(NodeId node, DrainPolicy policy) implements MaintenanceStep {}

    /** Wait for the end of a drain. It ends as {@link StepResult.Finished}. */
    record Follow(OperationId drain) implements MaintenanceStep {}

    /** Run one of the operator's commands for a host. It ends as {@link StepResult.Exited}, unless the host's agent runs it and does not answer. */
    record Execute(NodeId node, Chore chore) implements MaintenanceStep {}

    /** Resume a node and bring its VMs back at once. It ends as {@link StepResult.Begun}, or without an operation as {@link StepResult.None}. */
    record Resume(NodeId node) implements MaintenanceStep {}

    /** Cancel an operation. It ends as {@link StepResult.None}. */
    record Cancel(OperationId operation) implements MaintenanceStep {}

    /** Read the record, and write what {@link #onto} makes of it if that differs. It ends as {@link StepResult.Stored}. */
    record Store(Maintenance progress) implements MaintenanceStep {
        /**
         * Returns the stored record with this progress. Others may have paused the run or taken it away meanwhile, and an
         * earlier try whose answer was lost may have got through.
         */
        public Maintenance onto(Maintenance stored) {
            boolean isHeldBack = stored.isPaused()
                    && stored.stage() == Maintenance.Stage.WAITING
                    && progress.stage() == Maintenance.Stage.DRAINING;
            if (isHeldBack || !stored.runner().equals(progress.runner())) {
                return stored;
            }
            Maintenance next = progress.withRevision(stored.revision())
                    .withIsPaused(stored.isPaused())
                    .withChangedAt(stored.changedAt());
            return next.equals(stored) ? stored : next.revised();
        }
    }

    /**
     * Stop leading the run, and give it free.
     *
     * @param why for people; empty if the ending says all
     */
    record End(Ending ending, String why) implements MaintenanceStep {}

    /** Why a leader stops. As long as hosts are left, another may go on. */
    enum Ending {
        /** Every host has had its turn. Some may have failed. */
        FINISHED,
        PAUSED,
        TOO_MANY_FAILURES,
        /** The cluster could not spare the current host within the limit. */
        HOST_IS_NEEDED,
        /** The time has passed after which no host is begun. */
        TOO_LATE,
        /** Somebody has cancelled the run, or taken it over. */
        TAKEN_AWAY,
        /** The cluster has refused or not answered a call that the run cannot do without. */
        CALL_FAILED
    }
}
