package io.drover.hypervisor;

import io.drover.model.event.Severity;

/**
 * An obstacle to a proposed move, or a check that was inconclusive.
 *
 * @param problem its name, such as INCOMPATIBLE_CPU, derived from numeric codes and never from a host's messages
 * @param text what is wrong, with figures; may end with the host's own localized message
 * @param remedy the suggested fix; empty if none is known
 * @param severity {@link Severity#ERROR} if the move would fail; {@link Severity#WARNING} if it may have to wait or the
 *     outcome is unknown
 */
public record Objection(String problem, String text, String remedy, Severity severity) {
    /** The problem name for an inconclusive check. */
    public static final String NOT_KNOWN = "NOT_KNOWN";

    /** The problem name for a place that no file of a VM may move to. */
    public static final String TARGET_REFUSED = "TARGET_REFUSED";

    /** The problem name for a file that a move would delete, and that is still needed. */
    public static final String FILE_NEEDED = "FILE_NEEDED";

    /** Creates an objection that would make the move fail. */
    public static Objection blocking(String problem, String text, String remedy) {
        return new Objection(problem, text, remedy, Severity.ERROR);
    }

    /** Creates an objection for a query that got no answer. */
    public static Objection notKnown(String why, String remedy) {
        return new Objection(NOT_KNOWN, "not known: " + why, remedy, Severity.WARNING);
    }
}
