package io.drover.model.remedy;

import io.drover.model.Labelled;

/** What an action does. */
public enum ActionKind implements Labelled {
    /** Look at the status. */
    SHOW_STATUS,

    /** Look at the voters. */
    SHOW_QUORUM,

    /** Look at the cluster's capacity. */
    SHOW_CAPACITY,

    /** Look at the cluster's settings. */
    SHOW_SETTINGS,

    /** Look at the rolling update. */
    SHOW_UPDATE,

    /** Look at a node. */
    SHOW_NODE,

    /** Read a node's events. */
    SHOW_NODE_EVENTS,

    /** Look at a VM. */
    SHOW_VM,

    /** Read a VM's events. */
    SHOW_VM_EVENTS,

    /** Look at an operation. */
    SHOW_OPERATION,

    /** Follow an operation to its end. */
    WATCH_OPERATION,

    /** Ask what a VM waits for, and what each host says to it. */
    EXPLAIN_VM,

    /** List the nodes. */
    LIST_NODES,

    /** List the VMs. */
    LIST_VMS,

    /** List the settings that a VM has. */
    LIST_VM_SETTINGS,

    /** List the operations. */
    LIST_OPERATIONS,

    /** List the rules. */
    LIST_RULES,

    /** List the racks. */
    LIST_RACKS,

    /** Get the scripts that reverse the replication of the VMs that have failed over to a node. */
    SHOW_REVERSAL,

    /** List the VMs that are not in the cluster. */
    DISCOVER_VMS,

    /** Ask where each VM would fail over. */
    VALIDATE,

    /** Ask what the drain of a node would do. */
    PREVIEW_DRAIN,

    /** Ask what a rolling update would do. */
    PREVIEW_UPDATE,

    /** Drain a node. */
    DRAIN_NODE,

    /** Return a node to service, or bring its VMs back. */
    RESUME_NODE,

    /** Fence a node. */
    FENCE_NODE,

    /** Confirm that a node is off. */
    CONFIRM_DEAD,

    /** End a node's quarantine. */
    CLEAR_QUARANTINE,

    /** Clear a node's hardware faults. */
    CLEAR_FAULTS,

    /** Remove a node that is gone. */
    REMOVE_NODE,

    /** Take a node out of the cluster, with all that this needs. */
    EVICT_NODE,

    /** Evict the host on which this is run. */
    LEAVE_FOR_GOOD,

    /** Get a token with which a node joins. */
    INVITE_NODE,

    /** Give a node the cluster's CA with a token. It is done on that node. */
    REJOIN,

    /** Make a node a voter. */
    ADD_VOTER,

    /** Remove a node from the voters. */
    REMOVE_VOTER,

    /** Go on with the nodes that are left. It is done on one of them. */
    FORCE_QUORUM,

    /** Add a VM to the cluster. */
    ADD_VM,

    /** Add all roles of Windows clusters as monitor only. Only a coordinator of 0.8 advises that. */
    MONITOR_ROLES,

    /** Remove a VM from the cluster. */
    REMOVE_VM,

    /** Change a VM's settings. */
    SET_VM,

    /** Start or resume a VM. */
    START_VM,

    /** Stop a VM. */
    STOP_VM,

    /** Move a VM. */
    MIGRATE_VM,

    /** Cancel a VM's move. */
    CANCEL_MOVE,

    /** Choose one of a VM's copies. */
    KEEP_VM,

    /** Fail a VM over to its replica. */
    FAIL_OVER_VM,

    /** Fail a node's VMs over to their replicas. */
    FAIL_OVER_NODE,

    /** Test a VM's replica. */
    TEST_REPLICA,

    /** Test a planned failover from a host to another. */
    TEST_PLANNED_FAILOVER,

    /** Try out a host's hypervisor. It is done on that host. */
    SMOKE_TEST,

    /** Cancel an operation. */
    CANCEL_OPERATION,

    /** Change the cluster's settings. */
    SET_SETTINGS,

    /** Remove a rule. */
    REMOVE_RULE,

    /** Resume automatic failover. */
    RESUME_FAILOVER,

    /** Start a cluster that is stopped. */
    START_CLUSTER,

    /** Shut all VMs down. */
    STOP_CLUSTER,

    /** Restore a backup of the cluster database. */
    RESTORE,

    /** Start a rolling update. */
    START_UPDATE,

    /** Lead a rolling update with a command of one's own. */
    RUN_UPDATE,

    /** Stop the rolling update after the present host. */
    PAUSE_UPDATE,

    /** Continue the rolling update. */
    RESUME_UPDATE,

    /** End the rolling update. */
    CANCEL_UPDATE,

    /** Accept a host's missed or failed update. */
    DISMISS_UPDATE,

    /** Issue new credentials. */
    ISSUE_CREDENTIALS,

    /** Revoke the credentials with a serial number. */
    REVOKE_CREDENTIALS,

    /** Make the request again that was refused or held up, with the action's options. */
    REPEAT
}
