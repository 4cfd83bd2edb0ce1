package io.drover.coordination;

/**
 * A record exists but this version of Drover cannot read it, because a later version wrote it or it is corrupt.
 * Retrying does not help until the record changes.
 */
public final class UnreadableRecordException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnreadableRecordException(String message, Throwable cause) {
        super(message, cause);
    }
}
