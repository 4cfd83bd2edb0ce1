package io.drover.engine.maintenance;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.maintenance.DrainPolicy;
import io.drover.model.maintenance.Maintenance;
import io.drover.model.settings.FailbackMode;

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

    /** Let a moment pass while a drain runs. It ends as {@link StepResult.None}. */
    record Follow(OperationId drain) implements MaintenanceStep {}

    /**
     * Ask for the state of one of the operator's commands. It ends as a {@link StepResult.CommandState}, after a moment if
     * the command is running. Repeating the step never repeats the command.
     *
     * @param starts whether to start the command if it has not been started
     */
    record Execute(NodeId node, MaintenanceTask task, boolean starts) implements MaintenanceStep {}

    /** Resume a node. It ends as {@link StepResult.Begun}, or without an operation as {@link StepResult.None}. */
    record Resume(NodeId node, FailbackMode failback) implements MaintenanceStep {}

    /** Cancel an operation. It ends as {@link StepResult.None}. */
    record Cancel(OperationId operation) implements MaintenanceStep {}

    /** Store the next revision of the record. It ends as {@link StepResult.None}. */
    record Store(Maintenance next) implements MaintenanceStep {}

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
        /** The {@link PatchGuard} lets no further host begin. */
        SUSPECT_HOST,
        /** The cluster could not spare the current host within the limit. */
        HOST_IS_NEEDED,
        /** The last host works, but the storage was not whole again within the limit. */
        REPAIR_UNFINISHED,
        /** The end time has passed. */
        TOO_LATE,
        /** Somebody has cancelled the run, or taken it over. */
        TAKEN_AWAY,
        /** The cluster has refused or not answered a call that the run cannot do without. */
        CALL_FAILED
    }
}
