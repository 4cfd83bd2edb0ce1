package io.drover.model.remedy;

import io.drover.model.Labelled;

/** What an action may say besides its subject. */
public enum ActionOption implements Labelled {
    /** The destination. */
    TO,

    /** The host whose copy is kept. */
    ON,

    /** The host that has the VM. */
    NODE,

    /** The VM's identifier on its host. */
    HYPERVISOR_ID,

    /** The VM's memory. */
    MEMORY,

    /** How the VM moves: live, quick or restart. */
    TYPE,

    /** The VM's files move too. */
    WITH_STORAGE,

    /** Which VMs return: policy, immediate or none. */
    FAILBACK,

    /** What becomes of VMs that cannot move: run, save or shut-down. */
    IMMOVABLE,

    /** VMs that are only monitored, or not in the cluster, may stay. */
    LEAVE_OTHERS,

    /** The choice for VMs that cannot move applies only to those that no planned failover moves. */
    PREFER_PLANNED_FAILOVER,

    /** Go on despite the objection. */
    FORCE,

    /** Turn off without shutting the guest down. */
    OFF,

    /** Whether the VM is to run: running or off. */
    STATE,

    /** The protection level. */
    PROTECTION,

    /** Take the role over from its Windows cluster. */
    ADOPT,

    /** No host that is out of contact runs the VM. */
    CONFIRMED_OFF
}
