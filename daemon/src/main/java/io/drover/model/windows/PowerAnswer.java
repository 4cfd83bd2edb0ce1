package io.drover.model.windows;

import io.drover.model.text.Printable;
import io.drover.model.text.Summaries;

/**
 * What an agent says about a {@link PowerOrder}. Only a poll shows whether the role has stopped or runs.
 *
 * @param error that of the latest call; empty if it had none
 */
public record PowerAnswer(PowerOrder order, Course course, String error) {

    /** In characters. */
    private static final int LONGEST = 400;

    /** How far the order has got. */
    public enum Course implements WindowsState {
        /** The agent will call again. */
        OPEN,
        /** Windows or the guest has accepted the order. */
        ACCEPTED,
        /** Every call of this agent for a stop was refused, and the guest runs on. */
        REFUSED,
        /** The role needs no start, because it runs or has been deleted. */
        NEEDLESS
    }

    public PowerAnswer {
        error = Summaries.cut(Printable.line(error), LONGEST);
    }
}
