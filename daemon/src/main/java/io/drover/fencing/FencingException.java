package io.drover.fencing;

/** A fencing device rejected a command or was unreachable. The node may still have lost power. */
public final class FencingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message what went wrong and what was expected, for operators and without secrets
     */
    public FencingException(String message) {
        super(message);
    }

    public FencingException(String message, Throwable cause) {
        super(message, cause);
    }
}
