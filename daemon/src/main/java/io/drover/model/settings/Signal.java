package io.drover.model.settings;

/** Something about a Windows failover cluster that is read apart from the poll of its nodes and roles. */
public enum Signal {
    /** The virtual disks of Storage Spaces Direct, and their repairs. */
    STORAGE("storage"),
    /** The pool of Storage Spaces Direct, and its physical disks. */
    POOL("pool"),
    /** The witness, the votes, and whether quorum was forced. */
    WITNESS("witness"),
    /** The free space of the Cluster Shared Volumes. */
    VOLUMES("free space"),
    /** The cluster networks and their interfaces. */
    NETWORKS("networks"),
    /** The groups that are no VMs, such as the core group or a file server. */
    GROUPS("other groups"),
    /** Where the roles of the reading host may run, and their memory. */
    OWNERS("roles' possible owners");

    private final String subject;

    Signal(String subject) {
        this.subject = subject;
    }

    /** Returns what it tells about, worded to follow "the". */
    public String subject() {
        return subject;
    }

    /** Whether its queries can take minutes, as those of storage do after a reboot. */
    public boolean isSlow() {
        return this == STORAGE || this == POOL;
    }
}
