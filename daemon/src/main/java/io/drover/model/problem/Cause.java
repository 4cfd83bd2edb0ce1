package io.drover.model.problem;

import io.drover.model.Labelled;

/** Why a VM waits or ails, or why a problem exists. */
public enum Cause implements Labelled {
    /** There is no cause to name beyond the state or the kind of problem. */
    NONE,

    /** Somebody has asked for it. */
    REQUESTED,

    /** The cluster has lost records. */
    SAFE_MODE,

    /** Automatic action is off. */
    DISARMED,

    /** Too few voters are in contact. */
    NO_QUORUM,

    /** The coordination service does not answer. */
    NO_ZOOKEEPER,

    /** The host is proved to run no protected VM. */
    HOST_DOWN,

    /** The host is isolated, and nothing proves that it is down. */
    HOST_OUT_OF_CONTACT,

    /** The cluster seeks proof that the host runs no VMs. */
    FENCING,

    /** The VM stays with a host that is drained or restarting, or cannot take it now. */
    HOST_OUT_OF_SERVICE,

    /** The host gets no lease. */
    NO_LEASE,

    /** The host has a hardware fault that nobody has cleared. */
    HARDWARE_FAULT,

    /** The host fails a probe. */
    FAILING_PROBE,

    /** The host's agent takes no VMs. */
    DECLINES_VMS,

    /** The VM or host has failed too often. */
    REPEATED_FAILURES,

    /** No host has the room, or whatever else the VM needs. */
    NO_CAPACITY,

    /** None of the VM's possible owners takes VMs. */
    NO_POSSIBLE_OWNER,

    /** The host is starting as many VMs as it may. */
    NO_SLOT,

    /** Another VM has to start first. */
    DEPENDENCY,

    /** The VM's settings leave its start to a person. */
    MANUAL_START,

    /** The cluster does not know yet whether the VM runs somewhere. */
    WHEREABOUTS_UNKNOWN,

    /** The VM's host waits for something, such as its storage or a backup. */
    HELD_UP,

    /** Somebody has handled the VM in the hypervisor. */
    OUTSIDE_ACT,

    /** A replica or restored copy has taken the VM's place. */
    CONFLICTING_COPY,

    /** The guest does not answer. */
    NO_HEARTBEAT,

    /** The guest stands still for its disks. */
    DISKS_STALLED,

    /** The guest's start does not end. */
    SLOW_START,

    /** The list of problems is cut short here. */
    TOO_MANY
}
