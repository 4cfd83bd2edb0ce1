package io.drover.coordination;

/** The coordination service was unavailable, or returned data that this version cannot read. */
public final class CoordinationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The message says what was attempted and what went wrong. */
    public CoordinationException(String message, Throwable cause) {
        super(message, cause);
    }

    /** The message says what was attempted and what went wrong. */
    public CoordinationException(String message) {
        super(message);
    }
}
