package io.drover.model;

/** The size of the largest cluster. Records, messages and heaps are sized for it, and growth beyond it is refused. */
public final class Limits {
    /** Nodes in a cluster, witnesses included. */
    public static final int NODES = 1_000;

    /** VMs in a cluster. */
    public static final int VMS = 40_000;

    /** VMs assigned to one node: Hyper-V's limit of running VMs per host. */
    public static final int VMS_PER_NODE = 1_024;

    /** Affinity rules in a cluster. */
    public static final int RULES = 1_000;

    /** Names of VMs in all rules together. They share one record. */
    public static final int NAMES_IN_RULES = 8_000;

    /** Host failures for which room can be kept. */
    public static final int SPARE_HOSTS = 4;

    /** Characters in the reason for a request, which records and events keep. */
    public static final int TEXT = 2_000;

    private Limits() {}
}
