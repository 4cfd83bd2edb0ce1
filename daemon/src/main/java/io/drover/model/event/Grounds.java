package io.drover.model.event;

import io.drover.model.Labelled;

/** The evidence on which Drover does something that cannot be undone. The act's event names it. */
public enum Grounds implements Labelled {
    /** A guest is stopped, because its record asks for that. */
    STOP_REQUESTED("its record asks for a stop"),

    /** A guest is turned off, because it stands still for its storage and another host can start it. */
    STORAGE_LOST("it stands still for its storage, and another host can start it"),

    /** A guest is turned off to be started anew, because it has shown no sign of life for its {@code resetAfter}. */
    SILENT("it has shown no sign of life for its resetAfter"),

    /** A guest is turned off, because its lease has ended and it could not be paused. */
    LEASE_ENDED("its lease has ended and it could not be paused"),

    /** A guest is turned off, because its lease has ended and the guard has not seen it paused since. */
    NOT_SEEN_PAUSED("the lease has ended, and it does not say whether it executes"),

    /** A paused guest is turned off, because it cannot be saved and its VM's new owner asks for its disks. */
    DISKS_WANTED("it cannot be saved, and its new owner asks for its disks"),

    /** A guest is turned off, or its saved memory deleted, because two reads of the record give the VM to another host. */
    OTHER_OWNER("the VM has changed hands"),
    /** A saved state is discarded, because Drover saved it and no available host can restore it. */
    SAVED_STATE_UNUSABLE("Drover saved it, and no available host can restore it"),

    /** A guest is turned off, because the VM's owner has confirmed that it has the VM in memory too. */
    OWNER_HAS_IT("its owner has it in memory too"),

    /** One side of a migration removes its copy, because that is incomplete or the other side has the guest. */
    LEFT_BY_MOVE("a migration has left it"),

    /** A disk file is deleted, because a move has replaced it, the other file is confirmed, and no other VM needs it. */
    DISK_REPLACED("a move has left it, the file on record is confirmed, and no other VM needs it"),

    /** A host's registration is removed, because the VM has another definition now, and the removal can merge no disk. */
    REGISTRATION_RETIRED("the VM has another definition now, and no disk can be merged"),

    /** The files of a definition are deleted, because the VM runs from a later one. */
    DEFINITION_REPLACED("the VM runs from a later definition"),

    /** A backup's checkpoint is merged, because the VM has been taken from the host that made it. */
    BACKUP_BROKEN_OFF("the backup that made it ended with the VM's former host"),

    /** A scratch VM is turned off or removed, or a folder is deleted, because a rehearsal has noted it as its own. */
    MADE_BY_REHEARSAL("a rehearsal has made it"),

    /** A file server closes a host's handles on a VM's files, because that host is fenced and the VM has a new owner. */
    HOLDER_FENCED("that host is fenced"),

    /** A role is removed from a Windows cluster on request. Its group holds nothing but the VM. */
    TAKE_OVER_REQUESTED("a take-over was requested"),

    /** A host is switched off, because it has been silent for a whole lease. */
    HOST_SILENT("it has been silent for a whole lease"),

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
