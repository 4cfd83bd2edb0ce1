package io.drover.hyperv.setup;

import java.util.Optional;

/**
 * The result of one check.
 *
 * @param check the check's name, one or two words
 * @param host the host's full name, or its address if it reported none
 * @param target the receiving host if the check concerns a move; empty otherwise
 * @param text what was found
 * @param remedy the suggested fix; empty if none is needed
 */
public record Finding(String check, String host, Optional<String> target, State state, String text, String remedy) {
    /** A check's outcome. */
    public enum State {
        /** The check passed. */
        OK,
        /** Moves are possible, but something needs attention. */
        WARNING,
        /** Moves are not possible. */
        BLOCKED,
        /** The check was inconclusive. */
        UNKNOWN
    }

    static Finding ok(String check, String host, Optional<String> target, String text) {
        return new Finding(check, host, target, State.OK, text, "");
    }
}
