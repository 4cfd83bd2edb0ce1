package io.drover.model.problem;

/**
 * Something that a host could not find out. A failover is tried all the same, but none is promised, and no guest is
 * turned off for it.
 */
public record Doubt(Kind kind, String subject) {
    /** What is not known. */
    public enum Kind {
        /** Whether the host reaches the share that is the subject. */
        SHARE,
        /** The same, because the agent is denied access. */
        ACCESS,
        /** Whether the host has the keys of any TPM. There is no subject. */
        KEYS,
        /** What one of its own VMs needs of another host. The subject is the VM's identifier. */
        NEEDS
    }

    public static final Doubt KEYS = new Doubt(Kind.KEYS, "");

    public boolean isOfStorage() {
        return kind == Kind.SHARE || kind == Kind.ACCESS;
    }
}
