package io.drover.hypervisor;

import io.drover.model.Finding;

/**
 * The kinds of {@link Finding} about a move that all hypervisors share. Each hypervisor adds its own, such as
 * INCOMPATIBLE_CPU, and derives them from numeric codes, never from a host's messages.
 */
public final class MoveFindings {
    /** A check was inconclusive. */
    public static final String NOT_KNOWN = "NOT_KNOWN";

    /** No file of a VM may move to the place. */
    public static final String TARGET_REFUSED = "TARGET_REFUSED";

    /** The move would delete a file that is still needed. */
    public static final String FILE_NEEDED = "FILE_NEEDED";

    private MoveFindings() {}

    /** Creates the finding for a query that got no answer. */
    public static Finding<String> notKnown(String why, String remedy) {
        return Finding.of(NOT_KNOWN, Finding.Effect.UNCHECKED, "not known: " + why, remedy);
    }
}
