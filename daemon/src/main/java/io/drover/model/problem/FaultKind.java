package io.drover.model.problem;

import io.drover.model.Labelled;
import io.drover.model.event.Severity;
import io.drover.model.text.Summaries;
import java.util.function.Function;

/**
 * Declares each kind of problem and of news that a status lists: its severity, its remedy, how it is grouped, its title
 * and its text. The name is its label, and the comment is its line in the reference.
 *
 * <p>In a title or a text, {0} stands for the subject, and {1} to {9} for the facts that the finder passes to {@link
 * #about}. A title has no full stop, and begins with a capital letter or a name. Any title or text may be reworded,
 * because programs rely on the labels.
 */
@SuppressWarnings("ImmutableEnumChecker") // the titles are functions without state
public enum FaultKind implements Labelled {
    /** The cluster has no coordinator, so no failover or migration can start. */
    NO_COORDINATOR(
            Severity.ERROR, FaultRemedy.BRING_HOSTS_BACK, Grouping.UNDER_ITS_NODES, CoordinatorFaults::title, "{1}"),

    /** The cluster has lost quorum: too few voters answer. */
    NO_QUORUM(Severity.ERROR, FaultRemedy.BRING_HOSTS_BACK, Grouping.ALONE, "The cluster has lost quorum", "{1}"),

    /** A voter is missing, and losing one more would stop the cluster. */
    QUORUM_AT_RISK(
            Severity.WARNING,
            FaultRemedy.BRING_VOTER_BACK,
            Grouping.UNDER_ITS_NODES,
            "One more failure would cost Drover its quorum",
            "{1}"),

    /** An operator has forced quorum with a minority of the nodes. */
    QUORUM_FORCED(Severity.WARNING, FaultRemedy.NONE, Grouping.ALONE, "The quorum is forced", "the quorum is {1}"),

    /** Automatic failover is suspended, on request or in safe mode. */
    DISARMED(
            Severity.WARNING,
            FaultRemedy.ARM,
            Grouping.ALONE,
            group -> group.cause() == Cause.SAFE_MODE
                    ? "Safe mode: the cluster database is lost or outdated"
                    : "Automatic failover is suspended",
            "the cluster is disarmed{1}{2}: automatic failover is suspended, so automatic fencing, starts and "
                    + "moves are off"),

    /** Somebody has stopped the cluster. */
    CLUSTER_STOPPED(
            Severity.WARNING,
            FaultRemedy.START_CLUSTER,
            Grouping.ALONE,
            "The cluster is stopped",
            "the cluster is stopped by {1}{2}; its VMs start when the hosts have restarted"),

    /** A node is unresponsive, but is not fenced because the coordinator itself may be isolated. */
    FENCING_ON_HOLD(
            Severity.ERROR,
            FaultRemedy.NONE,
            Grouping.UNDER_ITS_NODES,
            "Failovers are on hold",
            "fencing is on hold: {1}"),

    /** A node's clock differs from that of most voters. */
    CLOCK_SKEW(
            Severity.WARNING,
            FaultRemedy.SET_CLOCK,
            Grouping.ALONE,
            "The clock of {0} is wrong",
            "the clock of node {0} is {1} {2} that of most voters: correct the clock"),

    /** A node's lease renewals get no answer at one address of a voter. */
    PATH_BROKEN(
            Severity.WARNING,
            FaultRemedy.CHECK_NETWORK,
            Grouping.ALIKE,
            group -> group.count() == 1
                    ? "A network path between hosts is broken"
                    : group.count() + " network paths between hosts are broken",
            "the way from {0} is broken: lease renewals get no answer"),

    /** No voter's probes reach a running host, so its silence would not let its VMs fail over. */
    PROBES_BLOCKED(
            Severity.WARNING,
            FaultRemedy.CHECK_NETWORK,
            Grouping.ALONE,
            "No probe reaches {0}, which would delay its failover",
            "no voter gets an answer from {0} at {1}; if it fails, its VMs wait until their disks are free or it "
                    + "is known to be off"),

    /** Hosts cannot reach a share. */
    STORAGE_LOST(
            Severity.ERROR,
            FaultRemedy.CHECK_STORAGE,
            Grouping.ALONE,
            "{0} is unreachable",
            "storage {0} is not reached by {1}"),

    /** Hosts cannot tell whether they reach a share. */
    STORAGE_UNKNOWN(
            Severity.WARNING,
            FaultRemedy.CHECK_STORAGE,
            Grouping.ALONE,
            "{0} cannot be checked",
            "storage {0} cannot be checked by {1}: {2}, so VMs may not start there"),

    /** One of a host's own volumes holds files of VMs, and is over 90 % full. */
    LOCAL_VOLUME_FULL(
            Severity.WARNING,
            FaultRemedy.FREE_VOLUME_SPACE,
            Grouping.ALONE,
            "The volume {0} is nearly full",
            "the volume {0} has {1}, and {2} would pause when it is full"),

    /** A node's fencing device fails its test. */
    FENCING_DEVICE(
            Severity.WARNING,
            FaultRemedy.CHECK_DEVICE,
            Grouping.UNDER_ITS_HOST,
            "The fencing device of {0} fails its test",
            "the fencing device of node {0} {1} (asked by {2})"),

    /** The agents need a domain controller, and all are VMs of the cluster. */
    NO_COLD_START(
            Severity.WARNING,
            FaultRemedy.NONE,
            Grouping.ALONE,
            "No VM would start after a power failure",
            "no VM would start after a power failure: the agents need a domain controller, and all are VMs of "
                    + "this cluster ({1}); take one out and let Hyper-V start it, or log in by certificate"),

    /** A node does not support the cluster functional level. */
    NODE_TOO_OLD(
            Severity.WARNING,
            FaultRemedy.UPGRADE,
            Grouping.ALONE,
            "{0} needs an upgrade",
            "node {0} is too old for this cluster, because it runs a release before 0.8: upgrade it"),

    /** A node is unresponsive after a drain, as for a reboot. */
    NODE_AWAY(
            Severity.WARNING,
            FaultRemedy.NONE,
            Grouping.HOST_AWAY,
            "{0} is offline for maintenance",
            "node {0} is away{1}{2}"),

    /** A node is isolated or down. One follows the other, so they are one problem. */
    NODE_DOWN(
            Severity.ERROR,
            FaultRemedy.CHECK_HOST,
            Grouping.HOST_OUT,
            group -> group.subject()
                    + (group.cause() == Cause.HOST_DOWN ? " is down" : " is unresponsive")
                    + group.decision(),
            "node {0} is {1}{2}"),

    /** A node is quarantined because it failed too often. */
    NODE_QUARANTINED(
            Severity.WARNING,
            FaultRemedy.CLEAR_QUARANTINE,
            Grouping.ALONE,
            "{0} is quarantined after repeated failures",
            "node {0} is {1}{2}"),

    /** A drain has left VMs behind. */
    DRAIN_FAILED(
            Severity.WARNING,
            FaultRemedy.DRAIN_AGAIN,
            Grouping.UNDER_ITS_HOST,
            group -> group.subject() + (group.cause() == Cause.HARDWARE_FAULT ? " has a hardware fault, and" : "")
                    + " still has VMs after its drain",
            "node {0} is {1}{2}"),

    /** A node fails a health check, gets no lease or declines VMs. */
    NODE_UNHEALTHY(
            Severity.WARNING,
            FaultRemedy.SEE_EVENTS,
            Grouping.ALONE,
            group -> group.subject()
                    + switch (group.cause()) {
                        case HARDWARE_FAULT -> " has a hardware fault";
                        case NO_LEASE -> " cannot renew its lease";
                        case DECLINES_VMS -> " takes no VMs";
                        default -> " fails a health check";
                    },
            "node {0} is {1}{2}"),

    /** The capacity that is kept for failures is in use. */
    NO_SPARE_ROOM(
            Severity.WARNING,
            FaultRemedy.SEE_CAPACITY,
            Grouping.ALONE,
            "There is too little spare capacity",
            "the spare room is gone (too little failover capacity): {1}"),

    /** A rule is violated. */
    RULE_BROKEN(
            Severity.WARNING,
            FaultRemedy.MEND_RULE,
            Grouping.ALONE,
            "The rule {0} is violated",
            "rule {0} does not hold: {1}{2}"),

    /** A VM has failed, or is off although it should run. */
    VM_DOWN(
            Severity.ERROR,
            FaultRemedy.EXPLAIN_VM,
            Grouping.VM_UNDER_ANY_CAUSE,
            group -> group.vmsAre("down") + group.decision(),
            "VM {0} is {1}{2}"),

    /** A drain has saved a VM or shut it down, as somebody has asked, or a planned failover keeps it off for long. */
    VM_KEPT(
            Severity.WARNING,
            FaultRemedy.RESUME_NODE,
            Grouping.VM_UNDER_ITS_NODES,
            group -> group.vmsAre(
                    "stopped for a " + (group.cause() == Cause.PLANNED_FAILOVER ? "planned failover" : "drain")),
            "VM {0} {1}"),

    /** The state of a VM is unknown. */
    VM_UNMONITORED(
            Severity.WARNING,
            FaultRemedy.EXPLAIN_VM,
            Grouping.VM_UNDER_ITS_NODES,
            group -> group.vmsAre("unmonitored") + group.decision(),
            "VM {0} is {1}{2}"),

    /** A VM should be highly available, and cannot be. */
    VM_UNPROTECTED(
            Severity.WARNING,
            FaultRemedy.LOWER_CARE,
            Grouping.VM,
            group -> group.vmOrCount() + " cannot be highly available",
            "VM {0} is not protected: {1}"),

    /** A VM is in memory, but is Paused-Critical or unresponsive. */
    VM_HUNG(
            Severity.ERROR,
            FaultRemedy.SEE_CONSOLE,
            Grouping.VM_UNDER_ANY_CAUSE,
            group -> group.vmsAre(
                    switch (group.cause()) {
                        case DISKS_STALLED -> "Paused-Critical";
                        case SLOW_START -> "slow to start";
                        default -> "hung";
                    }),
            "VM {0} is {1}"),

    /** A VM that should run is paused or saved. */
    VM_PAUSED(
            Severity.WARNING,
            FaultRemedy.EXPLAIN_VM,
            Grouping.VM_UNDER_ANY_CAUSE,
            group -> group.vmsAre("paused or saved"),
            "VM {0} is {1}{2}"),

    /** A VM would not be able to fail over if its host failed now. */
    VM_UNSAFE(
            Severity.WARNING,
            FaultRemedy.VALIDATE,
            Grouping.VM,
            group -> group.vmOrCount() + " would not be able to fail over",
            "VM {0} could not fail over{1}: {2}"),

    /** A drain of a host would leave roles or VMs behind that are meant to migrate. */
    NODE_UNDRAINABLE(
            Severity.WARNING,
            FaultRemedy.VALIDATE,
            Grouping.ALONE,
            "{0} cannot be drained",
            "node {0} cannot be drained: {1}"),

    /** A host has a registration of a VM that has failed over to another host, and cannot take that VM. */
    STALE_REGISTRATION(
            Severity.WARNING,
            FaultRemedy.NONE,
            Grouping.ALIKE,
            group -> group.count() == 1
                    ? "A host has a stale registration"
                    : "Hosts have " + group.count() + " stale registrations",
            "node {1} cannot take VM {2}, because it has a stale registration of that VM: {3}"),

    /** Hyper-V Replica does not keep a VM's replica current. */
    REPLICATION_FAILING(
            Severity.WARNING,
            FaultRemedy.NONE,
            Grouping.VM_UNDER_ITS_NODES,
            group -> group.vmsAre("not being replicated"),
            "the replica of {0} is not kept current: {1}"),

    /** A host cannot read the state of a VM's replication. */
    REPLICATION_UNKNOWN(
            Severity.WARNING,
            FaultRemedy.NONE,
            Grouping.VM,
            group -> "The replication of " + group.vmOrCount() + " cannot be checked",
            "the replication of {0} cannot be checked: {1}"),

    /** A replica or restored copy has taken a VM's place, or is running although it was rejected. */
    CONFLICTING_COPY(
            Severity.ERROR,
            FaultRemedy.CHOOSE_COPY,
            Grouping.ALONE,
            group -> group.subject() + " has conflicting copies on "
                    + Summaries.names(group.lead().nodes()),
            "VM {0}{1} has {2} on {3}, {4}"),

    /** A rolling update has hosts left, and has lost its orchestrator without being paused. */
    MAINTENANCE_STOPPED(
            Severity.WARNING,
            FaultRemedy.RESUME_MAINTENANCE,
            Grouping.ALONE,
            "The rolling update has stopped",
            "the rolling update has stopped at {1}{2}"),

    /** A host has failed in a rolling update that the cluster orchestrated, and is still out of service. */
    MAINTENANCE_FAILED(Severity.WARNING, FaultRemedy.RESUME_NODE, Grouping.HOST_OUT, UpdateFaults::title, "{1}"),

    /** A rolling update or window did not update a host, and no run has since. */
    UPDATE_MISSED(Severity.WARNING, FaultRemedy.UPDATE_HOST, Grouping.UNDER_ITS_HOST, UpdateFaults::title, "{0} {1}"),

    /** The credentials of a person or a program expire within 30 days, or have expired in the last seven. */
    CREDENTIALS_EXPIRING(
            Severity.WARNING,
            FaultRemedy.RENEW_CREDENTIALS,
            Grouping.ALONE,
            "The credentials of {0} must be renewed",
            "the credentials of {0} ({1}, serial number {2}) {3} at {4}"),

    /** A notification target, or one of its recipients, has not accepted messages for 30 seconds. */
    ALERTS_UNDELIVERED(
            Severity.WARNING,
            FaultRemedy.CHECK_TARGET,
            Grouping.ALONE,
            "Alerts do not reach {0}",
            "{1} cannot deliver alerts to {0}: {2}"),

    /** News: what has become of the VMs of a failed host. The subject is the host and the time. */
    FAILOVER(Severity.ERROR, FaultRemedy.NONE, Grouping.ALONE, FaultGroup::firstClause, "{1} {2}: {3}"),

    /** News: a VM runs again after a crash. */
    VM_RESTARTED(
            Severity.INFO,
            FaultRemedy.NONE,
            Grouping.ALONE,
            "{0} failed and was restarted",
            "VM {0} runs again after a failure in the last {1}; it failed on {2}: {3}"),

    /** News: the old copy of a VM has run beside the one that was recovered from its replica, and is now saved. */
    OLD_COPY_SAVED(
            Severity.WARNING,
            FaultRemedy.NONE,
            Grouping.ALIKE,
            group -> "The old copy of " + group.vmOrCount() + " has run, and is now saved",
            "the old copy of {0} has run on {1} beside the recovered VM, and is now saved; what clients wrote to "
                    + "it meanwhile is only in that copy"),

    /** News: a rolling update has ended or stopped. */
    MAINTENANCE_ENDED(
            Severity.INFO,
            FaultRemedy.NONE,
            Grouping.ALONE,
            FaultGroup::firstClause,
            "the rolling update has {1} at {0} with {2}"),

    /** A node's Windows cluster does not answer, or has not resumed it. */
    WINDOWS_CLUSTER(
            Severity.WARNING,
            FaultRemedy.NONE,
            Grouping.UNDER_ITS_HOST,
            group -> group.cause() == Cause.WINDOWS_STOPPED
                    ? "The Windows cluster has stopped, and all roles are off"
                    : "The Windows cluster of " + group.subject() + " needs attention",
            "the Windows cluster {1}"),

    /** A node, role, volume, network, the witness or the storage of a Windows cluster has a fault. The cause says which. */
    WINDOWS_CLUSTER_DEGRADED(
            Severity.WARNING,
            FaultRemedy.CHECK_WINDOWS_NODE,
            Grouping.UNDER_ITS_NODES_OR_VMS,
            group -> WindowsFaults.title(group.lead(), group.count()),
            "{1}"),

    /** The coordinator cannot read a record. */
    UNREADABLE_RECORD(
            Severity.WARNING,
            FaultRemedy.UPGRADE,
            Grouping.ALONE,
            "A record in the cluster database cannot be read",
            "{0} is left alone, because the coordinator cannot read it ({1}); upgrade Drover on all nodes"),

    /** A problem that only a newer coordinator knows, or the end of a list that is cut short. */
    OTHER(Severity.WARNING, FaultRemedy.NONE, Grouping.ALONE, FaultGroup::firstClause, "and {1} more problems");

    private final Severity severity;
    private final FaultRemedy remedy;
    private final Grouping grouping;
    private final Function<FaultGroup, String> title;
    private final String text;

    FaultKind(Severity severity, FaultRemedy remedy, Grouping grouping, String title, String text) {
        this(severity, remedy, grouping, group -> fill(title, group.subject()), text);
    }

    FaultKind(
            Severity severity, FaultRemedy remedy, Grouping grouping, Function<FaultGroup, String> title, String text) {
        this.severity = severity;
        this.remedy = remedy;
        this.grouping = grouping;
        this.title = title;
        this.text = text;
    }

    /**
     * Creates a problem of this kind, with the kind's text and remedy.
     *
     * @param subject the node, VM, share, rule or record; empty for the whole cluster
     * @param facts one for each of the text's places from {1} on
     */
    public Fault about(Object subject, Object... facts) {
        return Fault.of(this, subject, fill(text, subject, facts));
    }

    /** Fills in a title or a text. {@link java.text.MessageFormat} would drop apostrophes, and format numbers by locale. */
    private static String fill(String template, Object subject, Object... facts) {
        StringBuilder filled = new StringBuilder();
        int done = 0;
        for (int open = template.indexOf('{'); open >= 0; open = template.indexOf('{', done)) {
            int place = template.charAt(open + 1) - '0';
            filled.append(template, done, open).append(place == 0 ? subject : facts[place - 1]);
            done = open + "{0}".length();
        }
        return filled.append(template, done, template.length()).toString();
    }

    Severity usualSeverity() {
        return severity;
    }

    FaultRemedy usualRemedy() {
        return remedy;
    }

    Grouping grouping() {
        return grouping;
    }

    String title(FaultGroup group) {
        return title.apply(group);
    }

    /** Returns whether a notification says when the problem is over. */
    public boolean hasEnd() {
        return this != MAINTENANCE_ENDED && this != FAILOVER && this != OLD_COPY_SAVED;
    }
}
