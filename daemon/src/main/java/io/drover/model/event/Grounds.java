package io.drover.model.event;

import io.drover.model.Labelled;

/** The evidence on which Drover does something that cannot be undone. The act's event names it. */
public enum Grounds implements Labelled {
    /** A guest is stopped, because a stop was requested. */
    STOP_REQUESTED("a stop was requested"),
    /** A guest is turned off, because it was asked to shut down and has used up its time. */
    SHUTDOWN_OVERDUE("it did not shut down in time"),

    /** A guest is turned off, because it is Paused-Critical and another host can start it. */
    STORAGE_LOST("it is Paused-Critical, and another host can start it"),

    /** A guest is turned off to be restarted, because it has been unresponsive for its {@code resetAfter}. */
    SILENT("it has been unresponsive for longer than its resetAfter"),

    /** A guest is turned off, because its lease has ended and it could not be paused. */
    LEASE_ENDED("its lease has ended and it could not be paused"),

    /** A guest is turned off, because its lease has ended and the watchdog process has not seen it paused since. */
    NOT_SEEN_PAUSED("the lease has ended, and the guest is not confirmed to be paused"),

    /** A paused guest is turned off, because it cannot be saved and another host asks for its disks. */
    DISKS_WANTED("it cannot be saved, and another host asks for its disks"),

    /** A guest is turned off, or its saved memory deleted, because two reads of the record give the VM to another host. */
    OTHER_OWNER("the VM has another owner now"),
    /** A saved state is discarded, because Drover saved it and no available host can restore it. */
    SAVED_STATE_UNUSABLE("Drover saved it, and no available host can restore it"),

    /** A guest is turned off, because the VM's owner has confirmed that it has the VM in memory too. */
    OWNER_HAS_IT("its owner has it in memory too"),

    /** One side of a migration removes its copy, because that is incomplete or the other side has the guest. */
    LEFT_BY_MOVE("it is left over from a migration"),

    /** A disk file is deleted, because a move has replaced it, the other file is confirmed, and no other VM needs it. */
    DISK_REPLACED("it is left over from a storage migration, the current disk file is confirmed, and no"
            + " other VM needs it"),

    /** A stale registration is removed, because the VM has another configuration, and no disk can be merged. */
    REGISTRATION_RETIRED("the VM has another configuration now, and no disk can be merged"),

    /** The files of a configuration are deleted, because the VM runs from a later one. */
    DEFINITION_REPLACED("the VM runs from a later configuration"),

    /** A failover's registration is removed on request, because the VM cannot start from it and has no checkpoints. */
    NEVER_STARTED("the VM cannot start from there, it has no checkpoints, and its repair was requested"),
    /** A backup's checkpoint is merged, because the VM has been taken from the host that made it. */
    BACKUP_BROKEN_OFF("the backup that made it ended with the VM's former host"),

    /** A test VM is turned off or removed, or a folder is deleted, because a test failover or a rolling update created it. */
    MADE_BY_REHEARSAL("Drover created it for a test"),

    /** An old primary becomes a replica, because it has been off since it sent its last changes. */
    FAILOVER_WAS_PLANNED("the failover was planned, and the old copy has been off since it sent its last changes"),
    /** A file server closes a host's handles on a VM's files, because that host is fenced and the VM has a new owner. */
    HOLDER_FENCED("that host is fenced"),

    /** A role is removed from a Windows cluster on request. Its group holds nothing but the VM. */
    TAKE_OVER_REQUESTED("adopting the role was requested"),

    /** A host is switched off, because it has been unresponsive for a full lease duration. */
    HOST_SILENT("it has been unresponsive for a full lease duration"),

    /** A host is switched off on request. */
    FENCING_REQUESTED("that was requested");

    private final String text;

    Grounds(String text) {
        this.text = text;
    }

    /** Returns the evidence in words, for people. */
    public String text() {
        return text;
    }
}
