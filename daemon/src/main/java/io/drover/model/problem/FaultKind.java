package io.drover.model.problem;

import io.drover.model.Labelled;
import io.drover.model.event.Severity;

/** The kinds of problem and of news that a status lists. */
public enum FaultKind implements Labelled {
    /** Nothing is decided. */
    NO_COORDINATOR(Severity.ERROR, FaultRemedy.BRING_HOSTS_BACK),

    /** Too few voters answer. */
    NO_QUORUM(Severity.ERROR, FaultRemedy.BRING_HOSTS_BACK),

    /** A voter is missing, and one more would stop the cluster. */
    QUORUM_AT_RISK(Severity.WARNING, FaultRemedy.BRING_VOTER_BACK),

    /** A minority goes on because somebody has forced it. */
    QUORUM_FORCED(Severity.WARNING, FaultRemedy.NONE),

    /** Automatic action is off, on request or in safe mode. */
    DISARMED(Severity.WARNING, FaultRemedy.ARM),

    /** Somebody has stopped the cluster. */
    CLUSTER_STOPPED(Severity.WARNING, FaultRemedy.START_CLUSTER),

    /** A node is suspected, but the coordinator may be the one that is cut off. */
    FENCING_ON_HOLD(Severity.ERROR, FaultRemedy.NONE),

    /** A node's clock differs from that of most voters. */
    CLOCK_SKEW(Severity.WARNING, FaultRemedy.SET_CLOCK),

    /** A node's renewals get no answer at one address of a voter. */
    PATH_BROKEN(Severity.WARNING, FaultRemedy.CHECK_NETWORK),

    /** Hosts do not reach a share. */
    STORAGE_LOST(Severity.ERROR, FaultRemedy.CHECK_STORAGE),

    /** Hosts cannot tell whether they reach a share. */
    STORAGE_UNKNOWN(Severity.WARNING, FaultRemedy.CHECK_STORAGE),
    /** A node's fencing device fails its test. */
    FENCING_DEVICE(Severity.WARNING, FaultRemedy.CHECK_DEVICE),

    /** The agents need a domain controller, and all are VMs of the cluster. */
    NO_COLD_START(Severity.WARNING, FaultRemedy.NONE),

    /** A node does not know the cluster's feature level. */
    NODE_TOO_OLD(Severity.WARNING, FaultRemedy.UPGRADE),

    /** A node is silent after a drain, as for a reboot. */
    NODE_AWAY(Severity.WARNING, FaultRemedy.NONE),

    /** A node is isolated or down. One follows the other, so they are one problem. */
    NODE_DOWN(Severity.ERROR, FaultRemedy.CHECK_HOST),

    /** A node was lost too often. */
    NODE_QUARANTINED(Severity.WARNING, FaultRemedy.CLEAR_QUARANTINE),

    /** A drain has left VMs behind. */
    DRAIN_FAILED(Severity.WARNING, FaultRemedy.DRAIN_AGAIN),

    /** A node fails a probe, gets no lease or declines VMs. */
    NODE_UNHEALTHY(Severity.WARNING, FaultRemedy.SEE_EVENTS),

    /** The room that is kept for failures is in use. */
    NO_SPARE_ROOM(Severity.WARNING, FaultRemedy.SEE_CAPACITY),

    /** A rule does not hold. */
    RULE_BROKEN(Severity.WARNING, FaultRemedy.MEND_RULE),

    /** A VM has failed, or is off although it should run. */
    VM_DOWN(Severity.ERROR, FaultRemedy.EXPLAIN_VM),

    /** A drain has saved a VM or shut it down, as somebody has asked. */
    VM_KEPT(Severity.WARNING, FaultRemedy.RESUME_NODE),

    /** The cluster cannot see a VM. */
    VM_UNMONITORED(Severity.WARNING, FaultRemedy.EXPLAIN_VM),

    /** A VM should be protected, and cannot be. */
    VM_UNPROTECTED(Severity.WARNING, FaultRemedy.LOWER_CARE),

    /** A VM is in memory, but does not execute or does not answer. */
    VM_HUNG(Severity.ERROR, FaultRemedy.SEE_CONSOLE),

    /** A VM that should run is paused or saved. */
    VM_PAUSED(Severity.WARNING, FaultRemedy.EXPLAIN_VM),

    /** A VM could not fail over. */
    VM_UNSAFE(Severity.WARNING, FaultRemedy.VALIDATE),

    /** A host has a registration of a VM that lives elsewhere, and cannot take that VM. */
    STALE_REGISTRATION(Severity.WARNING, FaultRemedy.NONE),

    /** Hyper-V Replica does not keep a VM's replica current. */
    REPLICATION_FAILING(Severity.WARNING, FaultRemedy.NONE),
    /** A host cannot read the state of a VM's replication. */
    REPLICATION_UNKNOWN(Severity.WARNING, FaultRemedy.NONE),

    /** A replica or restored copy has taken a VM's place, or is running although it was rejected. */
    CONFLICTING_COPY(Severity.ERROR, FaultRemedy.CHOOSE_COPY),

    /** A maintenance run has hosts left, and nobody leads it or has paused it. */
    MAINTENANCE_STOPPED(Severity.WARNING, FaultRemedy.RESUME_MAINTENANCE),
    /** A host has failed in a maintenance run that the cluster has led, and is still out of service. */
    MAINTENANCE_FAILED(Severity.WARNING, FaultRemedy.RESUME_NODE),
    /** A maintenance run or window did not update a host, and no run has since. */
    UPDATE_MISSED(Severity.WARNING, FaultRemedy.UPDATE_HOST),
    /** News: a VM runs again after a crash. */
    VM_RESTARTED(Severity.INFO, FaultRemedy.NONE),

    /** News: a maintenance run has ended or stopped. */
    MAINTENANCE_ENDED(Severity.INFO, FaultRemedy.NONE),

    /** A node's Windows cluster does not answer, or has not resumed it. */
    WINDOWS_CLUSTER(Severity.WARNING, FaultRemedy.NONE),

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

    public Severity severity() {
        return severity;
    }

    FaultRemedy usualRemedy() {
        return usualRemedy;
    }

    /** Whether VMs are down, or would not be restarted. */
    public boolean isCritical() {
        return severity == Severity.ERROR;
    }

    /** Whether a notification says when it is over. */
    public boolean hasEnd() {
        return this != MAINTENANCE_ENDED;
    }
}
