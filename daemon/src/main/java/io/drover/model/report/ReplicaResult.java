package io.drover.model.report;

import io.drover.model.Labelled;
import io.drover.model.text.Printable;
import io.drover.model.text.Summaries;
import io.drover.model.vm.ReplicatedCopy;
import java.util.Optional;

/**
 * How a node's last attempt at an order ended. Never stored.
 *
 * @param text why it did not succeed, cut to about 500 characters; empty if it did
 * @param copy as it was read after an order of a planned failover had succeeded; otherwise empty
 * @param percent the progress of a synchronization; otherwise 0
 */
public record ReplicaResult(
        ReplicaOrder order, Outcome outcome, String text, Optional<ReplicatedCopy> copy, int percent) {
    /** The progress of a synchronization whose job has succeeded. */
    public static final int COMPLETE = 100;

    private static final int TEXT_MAX = 500;

    /** The ways in which an attempt ends. */
    public enum Outcome implements Labelled {
        SUCCEEDED,
        /** Another attempt may succeed. */
        FAILED,
        /** The copy is missing or in an unexpected state, so a person has to act. */
        REFUSED
    }

    public ReplicaResult {
        text = Summaries.cut(Printable.line(text), TEXT_MAX);
    }

    /** Creates a result that does not describe the copy. */
    public ReplicaResult(ReplicaOrder order, Outcome outcome, String text) {
        this(order, outcome, text, Optional.empty(), 0);
    }

    public static ReplicaResult success(ReplicaOrder order, ReplicatedCopy copy, int percent) {
        return new ReplicaResult(order, Outcome.SUCCEEDED, "", Optional.of(copy), percent);
    }

    public static ReplicaResult success(ReplicaOrder order) {
        return new ReplicaResult(order, Outcome.SUCCEEDED, "");
    }

    public boolean isSuccess() {
        return outcome == Outcome.SUCCEEDED;
    }
}
