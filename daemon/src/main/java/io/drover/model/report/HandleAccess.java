package io.drover.model.report;

import io.drover.model.settings.FailoverPolicy;

/**
 * Whether an agent may close handles on the file server of a share.
 *
 * @param detail why it may not, for people; empty if it may
 */
public record HandleAccess(Status status, ServerKind server, String detail) {
    /** The result of listing the server's open files, which takes the same group membership as closing them. */
    public enum Status {
        /** Allowed over SMB. A failover uses that only if {@link FailoverPolicy#closeHandles} is on. */
        ALLOWED,
        /** Allowed over WinRM, which needs no cluster setting. */
        ALLOWED_BY_WINRM,
        /** The server rejects the agent's account, or the account lacks the right. */
        DENIED,
        /** The agent does not run on Windows, and has no account for the server. */
        NOT_CONFIGURED,
        /** The server does not offer the calls for this share. */
        UNSUPPORTED,
        /** There was no answer in time, or an error that proves nothing. */
        UNREACHABLE
    }

    /** What the server says it is. Other products may claim to be either. */
    public enum ServerKind {
        WINDOWS,
        SAMBA,
        UNKNOWN
    }
}
