package io.drover.model.windows;

import io.drover.model.text.Printable;
import io.drover.model.text.Summaries;
import java.util.Optional;

/**
 * What an agent says about a role that was to leave its host. That a role has arrived is only shown by its new owner.
 *
 * @param group the role's name in the Windows cluster
 * @param order empty if it was to leave with the drain of its node
 * @param error that of Windows or Hyper-V; empty if they give none
 */
public record RoleAnswer(String group, Optional<RoleOrder> order, Course course, String error) {
    /** In characters. The steps of a large drain, each with such a text, must fit in one record. */
    private static final int LONGEST = 400;

    /** How far the move has got. */
    public enum Course implements WindowsState {
        /** It may still succeed, or its error is being read. */
        OPEN,
        /** Windows has answered the call with a reason against it, and the role has not moved. */
        REFUSED,
        /** The role is still on the host, and is not moving. */
        STAYED
    }

    public RoleAnswer {
        error = Summaries.cut(Printable.line(error), LONGEST);
    }
}
