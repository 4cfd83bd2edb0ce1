package io.drover.model.report;

import io.drover.model.Labelled;
import io.drover.model.text.Printable;
import io.drover.model.text.Summaries;

/**
 * How a node's last attempt at an order ended. Never stored.
 *
 * @param text why it did not succeed, cut to about 500 characters; empty if it did
 */
public record ReplicaResult(ReplicaOrder order, Outcome outcome, String text) {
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

    public static ReplicaResult success(ReplicaOrder order) {
        return new ReplicaResult(order, Outcome.SUCCEEDED, "");
    }

    public boolean isSuccess() {
        return outcome == Outcome.SUCCEEDED;
    }
}
