package io.drover.engine.update;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.settings.FailbackMode;
import io.drover.model.update.DrainPolicy;
import io.drover.model.update.Ending;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.RollingUpdateTask;

/**
 * What the leader of a run does next. A step that calls the cluster may also end as {@link StepResult.Refused} or
 * {@link StepResult.Unanswered}. Drains and commands get the {@linkplain RollingUpdateTerms#limit run's limit}.
 */
public sealed interface RollingUpdateStep {
    /** Let a moment pass. It ends as {@link StepResult.None}. */
    record Wait() implements RollingUpdateStep {}

    /** Ask for a drain's dry run. It ends as {@link StepResult.Tried}. */
    record TryDrain(NodeId node, DrainPolicy policy) implements RollingUpdateStep {}

    /** Ask for a drain. It ends as {@link StepResult.Begun}. */
    record Drain(NodeId node, DrainPolicy policy) implements RollingUpdateStep {}

    /** Let a moment pass while a drain runs. It ends as {@link StepResult.None}. */
    record Follow(OperationId drain) implements RollingUpdateStep {}

    /**
     * Ask for the state of one of the operator's commands. It ends as a {@link StepResult.CommandState}, after a moment if
     * the command is running. Repeating the step never repeats the command.
     *
     * @param starts whether to start the command if it has not been started
     */
    record Execute(NodeId node, RollingUpdateTask task, boolean starts) implements RollingUpdateStep {}

    /** Resume a node. It ends as {@link StepResult.Begun}, or without an operation as {@link StepResult.None}. */
    record Resume(NodeId node, FailbackMode failback) implements RollingUpdateStep {}

    /** Cancel an operation. It ends as {@link StepResult.None}. */
    record Cancel(OperationId operation) implements RollingUpdateStep {}

    /** Store the next revision of the record. It ends as {@link StepResult.None}. */
    record Store(RollingUpdate next) implements RollingUpdateStep {}

    /**
     * Stop leading the run, and give it free.
     *
     * @param why for people; empty if the ending says all
     */
    record End(Ending ending, String why) implements RollingUpdateStep {}
}
