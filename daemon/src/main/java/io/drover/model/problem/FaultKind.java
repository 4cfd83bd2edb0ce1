package io.drover.model.problem;

import io.drover.model.Labelled;
import io.drover.model.event.Severity;

/** The kinds of problem and of news that a status lists. */
public enum FaultKind implements Labelled {
    /** The cluster has no coordinator, so no failover or migration can start. */
    NO_COORDINATOR(Severity.ERROR, FaultRemedy.BRING_HOSTS_BACK),

    /** The cluster has lost quorum: too few voters answer. */
    NO_QUORUM(Severity.ERROR, FaultRemedy.BRING_HOSTS_BACK),

    /** A voter is missing, and losing one more would stop the cluster. */
    QUORUM_AT_RISK(Severity.WARNING, FaultRemedy.BRING_VOTER_BACK),

    /** An operator has forced quorum with a minority of the nodes. */
    QUORUM_FORCED(Severity.WARNING, FaultRemedy.NONE),

    /** Automatic failover is suspended, on request or in safe mode. */
    DISARMED(Severity.WARNING, FaultRemedy.ARM),

    /** Somebody has stopped the cluster. */
    CLUSTER_STOPPED(Severity.WARNING, FaultRemedy.START_CLUSTER),

    /** A node is unresponsive, but is not fenced because the coordinator itself may be isolated. */
    FENCING_ON_HOLD(Severity.ERROR, FaultRemedy.NONE),

    /** A node's clock differs from that of most voters. */
    CLOCK_SKEW(Severity.WARNING, FaultRemedy.SET_CLOCK),

    /** A node's lease renewals get no answer at one address of a voter. */
    PATH_BROKEN(Severity.WARNING, FaultRemedy.CHECK_NETWORK),

    /** No voter's probes reach a running host, so its silence would not let its VMs fail over. */
    PROBES_BLOCKED(Severity.WARNING, FaultRemedy.CHECK_NETWORK),
    /** Hosts cannot reach a share. */
    STORAGE_LOST(Severity.ERROR, FaultRemedy.CHECK_STORAGE),

    /** Hosts cannot tell whether they reach a share. */
    STORAGE_UNKNOWN(Severity.WARNING, FaultRemedy.CHECK_STORAGE),
    /** One of a host's own volumes holds files of VMs, and is over 90 % full. */
    LOCAL_VOLUME_FULL(Severity.WARNING, FaultRemedy.FREE_VOLUME_SPACE),
    /** A node's fencing device fails its test. */
    FENCING_DEVICE(Severity.WARNING, FaultRemedy.CHECK_DEVICE),

    /** The agents need a domain controller, and all are VMs of the cluster. */
    NO_COLD_START(Severity.WARNING, FaultRemedy.NONE),

    /** A node does not support the cluster functional level. */
    NODE_TOO_OLD(Severity.WARNING, FaultRemedy.UPGRADE),

    /** A node is unresponsive after a drain, as for a reboot. */
    NODE_AWAY(Severity.WARNING, FaultRemedy.NONE),

    /** A node is isolated or down. One follows the other, so they are one problem. */
    NODE_DOWN(Severity.ERROR, FaultRemedy.CHECK_HOST),

    /** A node is quarantined because it failed too often. */
    NODE_QUARANTINED(Severity.WARNING, FaultRemedy.CLEAR_QUARANTINE),

    /** A drain has left VMs behind. */
    DRAIN_FAILED(Severity.WARNING, FaultRemedy.DRAIN_AGAIN),

    /** A node fails a health check, gets no lease or declines VMs. */
    NODE_UNHEALTHY(Severity.WARNING, FaultRemedy.SEE_EVENTS),

    /** The capacity that is kept for failures is in use. */
    NO_SPARE_ROOM(Severity.WARNING, FaultRemedy.SEE_CAPACITY),

    /** A rule is violated. */
    RULE_BROKEN(Severity.WARNING, FaultRemedy.MEND_RULE),

    /** A VM has failed, or is off although it should run. */
    VM_DOWN(Severity.ERROR, FaultRemedy.EXPLAIN_VM),

    /** A drain has saved a VM or shut it down, as somebody has asked, or a planned failover keeps it off for long. */
    VM_KEPT(Severity.WARNING, FaultRemedy.RESUME_NODE),

    /** The state of a VM is unknown. */
    VM_UNMONITORED(Severity.WARNING, FaultRemedy.EXPLAIN_VM),

    /** A VM should be highly available, and cannot be. */
    VM_UNPROTECTED(Severity.WARNING, FaultRemedy.LOWER_CARE),

    /** A VM is in memory, but is Paused-Critical or unresponsive. */
    VM_HUNG(Severity.ERROR, FaultRemedy.SEE_CONSOLE),

    /** A VM that should run is paused or saved. */
    VM_PAUSED(Severity.WARNING, FaultRemedy.EXPLAIN_VM),

    /** A VM would not be able to fail over if its host failed now. */
    VM_UNSAFE(Severity.WARNING, FaultRemedy.VALIDATE),

    /** A drain of a host would leave roles or VMs behind that are meant to migrate. */
    NODE_UNDRAINABLE(Severity.WARNING, FaultRemedy.VALIDATE),

    /** A host has a registration of a VM that has failed over to another host, and cannot take that VM. */
    STALE_REGISTRATION(Severity.WARNING, FaultRemedy.NONE),

    /** Hyper-V Replica does not keep a VM's replica current. */
    REPLICATION_FAILING(Severity.WARNING, FaultRemedy.NONE),
    /** A host cannot read the state of a VM's replication. */
    REPLICATION_UNKNOWN(Severity.WARNING, FaultRemedy.NONE),

    /** A replica or restored copy has taken a VM's place, or is running although it was rejected. */
    CONFLICTING_COPY(Severity.ERROR, FaultRemedy.CHOOSE_COPY),

    /** A rolling update has hosts left, and has lost its orchestrator without being paused. */
    MAINTENANCE_STOPPED(Severity.WARNING, FaultRemedy.RESUME_MAINTENANCE),
    /** A host has failed in a rolling update that the cluster orchestrated, and is still out of service. */
    MAINTENANCE_FAILED(Severity.WARNING, FaultRemedy.RESUME_NODE),
    /** A rolling update or window did not update a host, and no run has since. */
    UPDATE_MISSED(Severity.WARNING, FaultRemedy.UPDATE_HOST),
    /** The credentials of a person or a program expire within 30 days, or have expired in the last seven. */
    CREDENTIALS_EXPIRING(Severity.WARNING, FaultRemedy.RENEW_CREDENTIALS),
    /** A notification target, or one of its recipients, has not accepted messages for 30 seconds. */
    ALERTS_UNDELIVERED(Severity.WARNING, FaultRemedy.CHECK_TARGET),

    /** News: what has become of the VMs of a failed host. The subject is the host and the time. */
    FAILOVER(Severity.ERROR, FaultRemedy.NONE),

    /** News: a VM runs again after a crash. */
    VM_RESTARTED(Severity.INFO, FaultRemedy.NONE),

    /** News: the old copy of a VM has run beside the one that was recovered from its replica, and is now saved. */
    OLD_COPY_SAVED(Severity.WARNING, FaultRemedy.NONE),

    /** News: a rolling update has ended or stopped. */
    MAINTENANCE_ENDED(Severity.INFO, FaultRemedy.NONE),

    /** A node's Windows cluster does not answer, or has not resumed it. */
    WINDOWS_CLUSTER(Severity.WARNING, FaultRemedy.NONE),

    /** A node, role, volume, network, the witness or the storage of a Windows cluster has a fault. The cause says which. */
    WINDOWS_CLUSTER_DEGRADED(Severity.WARNING, FaultRemedy.CHECK_WINDOWS_NODE),
    /** The coordinator cannot read a record. */
    UNREADABLE_RECORD(Severity.WARNING, FaultRemedy.UPGRADE),

    /** A problem that only a newer coordinator knows, or the end of a list that is cut short. */
    OTHER(Severity.WARNING, FaultRemedy.NONE);

    private final Severity severity;
    private final FaultRemedy usualRemedy;

    FaultKind(Severity severity, FaultRemedy usualRemedy) {
        this.severity = severity;
        this.usualRemedy = usualRemedy;
    }

    Severity usualSeverity() {
        return severity;
    }

    FaultRemedy usualRemedy() {
        return usualRemedy;
    }

    /** Whether a notification says when it is over. */
    public boolean hasEnd() {
        return this != MAINTENANCE_ENDED && this != FAILOVER && this != OLD_COPY_SAVED;
    }
}
