package io.drover.model.vm;

import io.drover.model.Labelled;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.text.Summaries;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.OptionalLong;

/**
 * A VM's current or last planned failover. It outlasts its operation, so that the VM never stays between two hosts. Only the
 * coordinator changes it.
 *
 * <pre>
 * CHECKING   to SYNCHRONIZING, with the request to shut down; or to NOT_BEGUN
 * SYNCHRONIZING to REVERSING, with the write that gives the VM to the target; or to CANCELLING
 * CANCELLING to CANCELLED
 * REVERSING  to REVERSED or NOT_REVERSED
 * </pre>
 *
 * @param attempt the attempt of the operation's step, from 1
 * @param since when it last made progress, by the coordinator's clock
 * @param percent how much of the last changes the source has sent
 * @param failure why it did not succeed, cut to about 500 characters; empty if it has not failed
 * @param owesStart the generation in which it has left the VM off; a start in that generation is part of it
 */
@RecordBuilder
public record PlannedFailover(
        OperationId operation,
        int attempt,
        NodeId source,
        NodeId target,
        Stage stage,
        Instant since,
        int percent,
        String failure,
        OptionalLong owesStart)
        implements PlannedFailoverBuilder.With {
    private static final int FAILURE_MAX = 500;

    /** How far a planned failover has come. */
    public enum Stage implements Labelled {
        /** Both hosts check their copies, while the guest runs. */
        CHECKING,
        /** The guest shuts down, and the source sends its last changes. */
        SYNCHRONIZING,
        /** The source cancels the preparation, so that the VM can start there again. */
        CANCELLING,
        /** The VM belongs to the target, which fails over and reverses replication. There is no way back. */
        REVERSING,
        /** It has ended before the guest was asked to shut down. */
        NOT_BEGUN,
        /** It has ended, and the VM has stayed on the source. */
        CANCELLED,
        /** It has ended, and the target replicates to the source. */
        REVERSED,
        /** It has ended on the target, but the VM has no replica. */
        NOT_REVERSED
    }

    public PlannedFailover {
        failure = Summaries.cut(failure, FAILURE_MAX);
    }

    public static PlannedFailover begun(OperationId operation, int attempt, NodeId source, NodeId target, Instant now) {
        return new PlannedFailover(
                operation, attempt, source, target, Stage.CHECKING, now, 0, "", OptionalLong.empty());
    }

    /** Returns it at the beginning of another stage. */
    public PlannedFailover in(Stage next, Instant now) {
        return withStage(next).withSince(now);
    }

    public boolean isUnderWay() {
        return stage == Stage.CHECKING || keepsVmOff();
    }

    /** Returns whether the VM must not be started now, on either host. */
    public boolean keepsVmOff() {
        return stage == Stage.SYNCHRONIZING || stage == Stage.CANCELLING || stage == Stage.REVERSING;
    }

    public boolean involves(NodeId node) {
        return source.equals(node) || target.equals(node);
    }

    /** Says what it is doing or how it has ended, worded to follow the VM's name. */
    public String text() {
        return switch (stage) {
            case CHECKING -> "is being checked for a planned failover to " + target;
            case SYNCHRONIZING ->
                "is shutting down and sending its last changes to " + target
                        + (percent > 0 ? " (" + percent + " %)" : "");
            case CANCELLING -> "stays on " + source + ", which is cancelling its planned failover: " + failure;
            case REVERSING -> "is failing over to " + target + ", which then reverses replication";
            case NOT_BEGUN -> "stays on " + source + " without a restart: " + failure;
            case CANCELLED -> "stays on " + source + ", because its planned failover was cancelled: " + failure;
            case REVERSED -> "has failed over to " + target + " without losing data, and replicates to " + source;
            case NOT_REVERSED ->
                "has failed over to " + target + " without losing data, but replication was not reversed: " + failure;
        };
    }
}
