package io.drover.engine.agent;

import io.drover.model.Labelled;
import java.time.Instant;

/**
 * Why a node does nothing about a VM yet.
 *
 * @param until when the VM has to be evaluated again; {@link Instant#MAX} if an event ends the wait
 */
record Wait(Reason reason, Instant until) {
    /** What is awaited. */
    enum Reason implements Labelled {
        /** The record, the settings or a poll of the guest is missing or out of date. */
        CURRENT_STATE,
        /** A call or a write is under way. */
        OWN_ACTION,
        /** The last attempt has failed, or has only just been made. */
        NEXT_ATTEMPT,
        /** A guest must be paused before anything else. */
        PAUSE,
        /** A guest must have been paused for a while before it is saved. */
        TIME_TO_SAVE,
        /** A start that an earlier process has asked for may still take effect. */
        LATE_START,
        /** A person or another program has the guest in hand. */
        OTHERS,
        /** A backup or another job of the host works on the guest. */
        HOST_JOB,
        /** The record does not account for the guest's presence here, so it is read again and again. */
        OWNER,
        /** It is not known yet whether the guest has crashed, was stopped by a person, or goes with its host. */
        CAUSE_OF_STOP,
        /** Hyper-V stops or restarts the guest by itself. */
        HYPERVISOR,
        /** The guest has been asked to shut down. */
        SHUTDOWN,
        /** Several guests or definitions fit the record. */
        IDENTITY,
        /** The guest has changed since the last survey. */
        SURVEY,
        /** The VM's own automatic start delay has not passed since the host's boot. */
        START_DELAY,
        /** Other VMs have all slots for starts. */
        START_SLOT,
        /** Only the coordinator knows about the VM's dependencies and copies. */
        COORDINATOR,
        /** Another host has yet to hand over the guest's saved memory. */
        SAVED_MEMORY,
        /** A conflicting copy blocks the start. */
        OTHER_COPY,
        /** The former host's handles on the VM's files are being closed. */
        HANDLES
    }
}
