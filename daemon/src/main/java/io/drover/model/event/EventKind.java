package io.drover.model.event;

import io.drover.model.Labelled;

/**
 * What an event reports. Programs go by this, and never by the event's text. Each topic has a general kind of its own
 * name.
 */
public enum EventKind implements Labelled {
    /** Anything else about a node. */
    NODE(Topic.NODE),

    /** The coordinator has lost contact with a node. */
    NODE_ISOLATED(Topic.NODE),

    /** A node has entered any other state. */
    NODE_STATE_CHANGED(Topic.NODE),

    /** A node has failed so often that it is quarantined. */
    NODE_QUARANTINED(Topic.NODE),

    /** A quarantined node may own VMs again. */
    NODE_QUARANTINE_ENDED(Topic.NODE),

    /** A node has been taken out of the cluster. */
    NODE_REMOVED(Topic.NODE),

    /** Somebody has logged in, or a certificate or token has changed. */
    ACCESS(Topic.NODE),

    /** A watchdog process has something to report. */
    GUARD(Topic.NODE),

    /** Anything else about a VM. */
    VM(Topic.VM),

    /** A VM has been added to the cluster. */
    VM_ADDED(Topic.VM),

    /** A VM has been taken out of the cluster. */
    VM_REMOVED(Topic.VM),

    /** A host has a new VM, which is not in the cluster. */
    VM_APPEARED(Topic.VM),

    /** A VM that was off has gone from its host. */
    VM_VANISHED(Topic.VM),

    /** A VM has new settings. */
    VM_SETTINGS_CHANGED(Topic.VM),

    /** A VM has been assigned to a node. */
    VM_ASSIGNED(Topic.VM),

    /** A guest has been started. */
    VM_STARTED(Topic.VM),

    /** A paused guest runs again. */
    VM_RESUMED(Topic.VM),

    /** A saved guest runs again. */
    VM_RESTORED(Topic.VM),

    /** A VM that should run has no owner, because its host is gone. */
    VM_LOST_ITS_HOST(Topic.VM),

    /** A VM stopped with its host, and did not fail over. Only incidents have it, from the availability history. */
    VM_DOWN_WITH_HOST(Topic.VM),
    /** A VM that is not clustered was last seen on a host that is down. */
    OTHER_VM_LOST(Topic.VM),
    /** An unplanned failover has put a VM's replica in its place, so its latest writes may be lost. */
    VM_FAILS_OVER_TO_REPLICA(Topic.VM),

    /** A guest was found not running, and is restarted on its host. */
    VM_CRASHED(Topic.VM),

    /** An owner cannot run a VM, and leaves it to another node. */
    VM_GIVEN_BACK(Topic.VM),

    /** A VM has failed so often that it is not started again until its next retry. */
    VM_GIVEN_UP(Topic.VM),

    /** A guest has no heartbeat, or is Paused-Critical. */
    VM_HUNG(Topic.VM),

    /** A hung guest has recovered. */
    VM_WORKS_AGAIN(Topic.VM),

    /** A node has paused a guest because its lease is ending. */
    VM_PAUSED_FOR_LEASE(Topic.VM),

    /** A node without a lease turns a guest off. */
    VM_TURNED_OFF_FOR_LEASE(Topic.VM),

    /** A VM is stopped on a failing host, to be started on another. */
    VM_STOPPED_FOR_FAILING_HOST(Topic.VM),

    /** A VM is shut down to free capacity for a more important one. */
    VM_PREEMPTED(Topic.VM),

    /** Anything else about a drain or a resume. */
    DRAIN(Topic.DRAIN),

    /** A node is being drained. */
    DRAIN_BEGUN(Topic.DRAIN),

    /** A drain has completed, failed or been cancelled. */
    DRAIN_ENDED(Topic.DRAIN),

    /** A node is back in service. */
    NODE_RESUMED(Topic.DRAIN),

    /** A step of a move. */
    MIGRATION(Topic.MIGRATION),

    /** A VM is to return to a host that it prefers. */
    FAILBACK_BEGUN(Topic.MIGRATION),

    /** Anything else about an evacuation. */
    EVACUATION(Topic.EVACUATION),

    /** A node is being evacuated. */
    EVACUATION_BEGUN(Topic.EVACUATION),

    /** An evacuation has completed, failed or been cancelled. */
    EVACUATION_ENDED(Topic.EVACUATION),

    /** Anything else about the coordinator. */
    LEADERSHIP(Topic.LEADERSHIP),

    /** A node has become the coordinator. */
    COORDINATOR_ELECTED(Topic.LEADERSHIP),

    /** A node no longer coordinates. */
    COORDINATOR_RESIGNED(Topic.LEADERSHIP),

    /** Anything else that concerns the whole cluster. */
    OPERATION(Topic.OPERATION),

    /** Automatic failover has been resumed. */
    ARMED(Topic.OPERATION),

    /** An operator has suspended automatic failover. */
    DISARMED(Topic.OPERATION),

    /** The cluster has entered safe mode, because the cluster database was lost or is outdated. */
    SAFE_MODE(Topic.OPERATION),

    /** Somebody has stopped the cluster. */
    CLUSTER_STOPPED(Topic.OPERATION),

    /** The cluster has new settings, rules or racks. */
    SETTINGS_CHANGED(Topic.OPERATION),

    /** A rolling update has made a step. */
    MAINTENANCE(Topic.OPERATION),

    /** A problem of the status has lasted for some seconds, or a failover has an outcome. */
    PROBLEM(Topic.OPERATION),

    /** Such a problem is over. */
    PROBLEM_ENDED(Topic.OPERATION),

    /** A notification was sent, or could not be. */
    NOTIFICATION(Topic.OPERATION),

    /** A scheduled backup of the cluster database was not written. */
    BACKUP_FAILED(Topic.OPERATION),

    /** A health check or a node's health has changed. */
    HEALTH(Topic.HEALTH),

    /** A host has a hardware fault. */
    HARDWARE_FAULT(Topic.HEALTH),

    /** A host cannot reach a share. */
    STORAGE_LOST(Topic.HEALTH),

    /** A host reaches a share again. */
    STORAGE_REACHED(Topic.HEALTH),

    /** A node is being fenced. */
    FENCING(Topic.FENCING),

    /** A node has been fenced. */
    NODE_FENCED(Topic.FENCING),

    /** Anything else about voters or ZooKeeper's servers. */
    QUORUM(Topic.QUORUM),

    /** A node has had no quorum for half a minute, because others do not answer. */
    QUORUM_LOST(Topic.QUORUM),

    /** A node that has logged events without quorum has one again. */
    QUORUM_REGAINED(Topic.QUORUM),
    /** An operator has forced quorum with a minority of the nodes. */
    QUORUM_FORCED(Topic.QUORUM);

    private final Topic topic;

    EventKind(Topic topic) {
        this.topic = topic;
    }

    public Topic topic() {
        return topic;
    }

    /** Returns the kind for an event of which only the topic is known. */
    public static EventKind general(Topic topic) {
        return valueOf(topic.name());
    }
}
