package io.drover.hyperv.files;

import java.nio.file.FileSystemException;

/** A failed operation on a share, classified by the system's error code. */
public class ShareException extends FileSystemException {
    private static final long serialVersionUID = 1L;

    /** The causes that callers treat differently. */
    public enum Kind {
        /** The share or the account's quota has no free space. */
        FULL,
        /** The operation made no progress within its time limit. It may still take effect. */
        SLOW,
        /** The server or the share cannot be reached. */
        UNREACHABLE,
        /** The agent lacks the permission, or has no mount for the share. Retrying does not help. */
        DENIED,
        /** Another handle's sharing mode forbids the operation. */
        LOCKED,
        /** The target of a rename is on another share or volume. The file has not moved. */
        OTHER_VOLUME,
        /** The target of a copy or a rename already exists. It has not changed. */
        EXISTS,
        /** Any other error. Nothing may be concluded from it. */
        UNKNOWN
    }

    private final Kind kind;

    public ShareException(Kind kind, String file, String reason) {
        super(file, null, reason);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
