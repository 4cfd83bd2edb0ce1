package io.drover.model.problem;

import io.drover.model.Labelled;

/** What an {@link Obstacle} is. */
public enum ObstacleKind implements Labelled {
    /** The host takes no VMs. Its status says why. */
    HOST_CLOSED,
    /** The host has refused the VM before, or has it already. */
    PASSED_OVER,
    /** The host is not among the VM's possible owners. */
    NOT_AN_OWNER,
    /** The host lacks a virtual switch. The cause is its name. */
    NO_SWITCH,
    /** The host has a replica or another copy of the VM. */
    OTHER_COPY,
    /** The host has kept a registration of the VM from before a failover. */
    STALE_REGISTRATION,
    /** The VM's configuration file is missing from its share. */
    CONFIGURATION_LOST,
    /** The host names no folder for the VM's local files. */
    NO_LOCAL_FOLDER,
    /** The host lacks the parent of one of the VM's differencing disks. The cause is its path. */
    NO_PARENT_DISK,
    /** The host has too little free space for the VM's local files. The cause is the folder. */
    NO_DISK_SPACE,
    /** Something in the VM's configuration binds it to its own host. The cause says what, such as local-files. */
    PINNED,
    /** The host lacks what the VM needs. The cause is version, guardian, processor or hardware. */
    UNMET_NEED,
    /** The host cannot reach the VM's disks. The cause is the share or the disk. */
    NO_STORAGE,
    /** The file server still keeps a disk open for a host that has lost it. The cause is the file. */
    FILES_HELD,
    /** A host cannot tell whether the VM would start. The cause is the share, the disk or the VM's identifier. */
    NOT_KNOWN,
    /** An enforced rule keeps the VM from the host. The cause is its name. */
    RULE,
    /** The host has too little memory free. */
    NO_MEMORY,
    /** The host would have too many virtual processors. */
    NO_PROCESSORS,
    /** The Hyper-V host has fewer logical processors than the VM has virtual processors. */
    TOO_FEW_PROCESSORS,
    /** The host would have too many VMs. */
    TOO_MANY_VMS,
    /** No host takes the VM. The parts are the obstacles of the hosts. */
    NO_HOST,
    /** The VM cannot be live migrated. If the reason is in its configuration, the cause says what, such as shared-disk. */
    NOT_LIVE,
    /** Live migration is off on a host, or the two hosts cannot authenticate to or reach each other. */
    NO_MIGRATION,

    /** Hyper-V cannot save the VM. */
    NOT_SAVABLE,

    /** The VM is only monitored. */
    WATCHED,
    /** The VM is not in the cluster. */
    NOT_CLUSTERED,
    /** A rule keeps the VM with one that cannot be live migrated. The cause is that VM. */
    PARTNER_STAYS,
    /** Other VMs are moving to free capacity on the host. */
    ROOM_COMING,
    /** The migration slots of the host are in use, or those of the cluster if no host is named. */
    NO_SLOT,
    /** Other migrations fill the network. If they fill an uplink, the cause is the rack. */
    LINK_BUSY,
    /** Something else has to end first, such as another move, a backup or a shutdown. */
    BUSY,
    /** The VM's host does not report it running. */
    NOT_RUNNING,
    /** The source host is unresponsive. */
    OUT_OF_CONTACT,
    /** The plan has failed its independent check, which is a bug in Drover. */
    UNSOUND_PLAN,
    /** A drain would leave VMs on the host. The parts are their obstacles. */
    VMS_STAY,
    /** The VM is not meant to fail over. The cause is its protection level, or the constraint that keeps it on its host. */
    NOT_PROTECTED,
    /** The VM's priority says that only an operator starts it. */
    NO_AUTO_START,
    /** The lease of the VM's host does not cover it yet. */
    NOT_UNDER_LEASE,
    /** The VM has reached its restart limit. */
    RESTARTS_USED_UP,
    /** Another copy has taken the VM's place, so the VM would not be started. */
    CONFLICTING_COPY,
    /** Automatic failover is suspended. */
    DISARMED,
    /** No quorum would be left without the host. */
    NO_QUORUM,
    /** A rule keeps the VM with one that has no host. The cause is that VM. */
    PARTNER_WAITS,
    /** Another VM may take the capacity. The cause is that VM. */
    ROOM_CONTESTED,
    /** The VM starts after one that would not run. The cause is that VM. */
    DEPENDENCY,
    /** No node that is in contact reports a replica of the VM. */
    NO_REPLICA,
    /** The VM, its replication or its hosts are not fit for a planned failover. */
    NO_PLANNED_FAILOVER,
    /** The replica's state does not allow a failover. The cause is the label of that state. */
    REPLICA_NOT_READY,
    /** The replica has a test failover that Drover did not begin. */
    TEST_FAILOVER,
    /** The VM's host is up, and Hyper-V could start the old copy there. */
    OLD_COPY_MAY_START,
    /** The VM uses extended replication in a way that rules this out. */
    EXTENDED_REPLICATION,
    /** The VM is a role of a Windows failover cluster. */
    CLUSTER_ROLE,
    /** The VM is highly available, so it fails over without its replica. */
    HIGHLY_AVAILABLE,
    /** The VM's host is not confirmed to be off, or the VM may run on another host. */
    NOT_CONFIRMED_OFF;

    /** Whether the VM is not meant to fail over. */
    public boolean isOptOut() {
        return this == NOT_PROTECTED || this == NO_AUTO_START;
    }

    /** Whether only other migrations are in the way, so that the move goes on when they end. */
    public boolean isQueue() {
        return this == NO_SLOT || this == LINK_BUSY;
    }
}
