package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeState;
import io.drover.model.node.VoterPath;
import io.drover.model.operation.Operation;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.AffinityRule;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.settings.ForcedQuorum;
import io.drover.model.text.DurationText;
import io.drover.model.text.ShellWords;
import io.drover.model.text.Summaries;
import io.drover.model.text.Words;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TurnReport;
import io.drover.model.update.UpdateHistory;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.ReplicaRecord;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmState;
import io.drover.model.windows.WindowsNotes;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes each problem of a status from its facts, and words it. Any sentence here may be reworded. Clients
 * up to release 0.3.0 would then no longer know the kind of that problem. Pure.
 */
public final class FaultCatalog {
    private FaultCatalog() {}

    public static Fault noCoordinator() {
        return Fault.of(
                FaultKind.NO_COORDINATOR,
                "",
                "there is no coordinator: this is the last stored state, and no failover or migration" + " can start");
    }

    public static Fault probesBlocked(NodeId host, List<String> addresses) {
        return Fault.of(
                FaultKind.PROBES_BLOCKED,
                host.value(),
                "no voter gets an answer from " + host + " at " + Summaries.names(addresses)
                        + "; if it fails, its VMs wait until their disks are free or it is known to be off");
    }

    /** ZooKeeper answers, and most voters are connected to it. */
    public static Fault election() {
        String text =
                "there is no coordinator, and an election is in progress: running VMs keep running, and this is the"
                        + " last stored state";
        return Fault.of(FaultKind.NO_COORDINATOR, "", text).withRemedy(FaultRemedy.NONE);
    }

    /** Takes the hosts that shut down in order, or that a rolling update reboots. */
    public static Fault handover(List<NodeId> leaving) {
        String text = "the coordinator and the quorum are being handed over for " + Summaries.names(leaving)
                + ", which takes a few seconds; running VMs keep running";
        return Fault.of(FaultKind.NO_COORDINATOR, "", text)
                .because(Cause.HANDOVER)
                .withRemedy(FaultRemedy.NONE)
                .planned(true);
    }

    /** The answering node cannot become the coordinator, because it joins only once its hypervisor answers. */
    public static Fault waitsForHypervisor(NodeId self, String why) {
        String text = "there is no coordinator, and " + self + " cannot join until its hypervisor answers: " + why;
        return Fault.of(FaultKind.NO_COORDINATOR, "", text).withRemedy(FaultRemedy.CHECK_HYPERVISOR);
    }

    public static Fault coordinatorSilent() {
        return Fault.of(FaultKind.NO_COORDINATOR, "", "there is no coordinator that answers");
    }

    /** The records could not be read for a status. */
    public static Fault recordsUnread(String why) {
        String text = "the coordination service does not answer (" + why
                + "): running VMs keep running, but no failover or migration can start without ZooKeeper,"
                + " and this status may be outdated";
        return Fault.of(FaultKind.NO_COORDINATOR, "", text).because(Cause.NO_ZOOKEEPER);
    }

    /** Takes the hosts whose ZooKeeper servers do not answer, and those whose servers have lost data. */
    public static Fault noServerMajority(List<String> silent, List<String> damaged) {
        List<String> reasons = new ArrayList<>();
        if (!silent.isEmpty()) {
            reasons.add("no ZooKeeper server answers on " + String.join(", ", silent));
        }
        if (!damaged.isEmpty()) {
            reasons.add("ZooKeeper's data is damaged on " + String.join(", ", damaged));
        }
        return recordsUnread(String.join("; ", reasons));
    }

    /** The node that sends notifications does not reach ZooKeeper. */
    public static Fault cutOff(NodeId self) {
        String text = "the coordination service does not answer " + self
                + ": the cluster has lost its quorum, or this node is isolated";
        return Fault.of(FaultKind.NO_COORDINATOR, "", text)
                .because(Cause.HOST_OUT_OF_CONTACT)
                .affecting(List.of(self), List.of())
                .withRemedy(FaultRemedy.NONE);
    }

    /** Adds to a loss of quorum between two hosts that this one has the replicas of the other's VMs. */
    public static Fault withReplicasHere(Fault lost, NodeId self, NodeId other, List<VmId> vms) {
        String text = self + " has no contact with " + other
                + ", and has no quorum alone: its own VMs keep running, and it has replicas of " + Summaries.names(vms)
                + ", which Drover does not start by itself";
        return Fault.of(lost.kind(), lost.subject(), text)
                .because(lost.cause())
                .affecting(List.of(other), vms)
                .withRemedy(FaultRemedy.FORCE_QUORUM_FOR_REPLICAS);
    }

    /** Stands for the problems that a page of a status leaves out. */
    public static Fault more(int count) {
        return Fault.of(FaultKind.OTHER, "", "and " + count + " more problems").because(Cause.TOO_MANY);
    }

    /** Takes how many more voters may fail, which is negative without a quorum, and the quorum's own summary. */
    public static Fault weakQuorum(int spare, List<NodeId> silent, String summary) {
        return Fault.of(spare < 0 ? FaultKind.NO_QUORUM : FaultKind.QUORUM_AT_RISK, "", summary)
                .affecting(silent, List.of());
    }

    public static Fault quorumForced(ForcedQuorum forced) {
        String text = "the quorum is " + forced.reason();
        return Fault.of(FaultKind.QUORUM_FORCED, "", text)
                .because(Cause.REQUESTED)
                .withToDo(Remedy.of(
                        "bring each missing host back as its own problem says, or remove it", ActionKind.EVICT_NODE));
    }

    public static Fault replicationFailing(VmId vm, String why, Remedy remedy) {
        return Fault.of(FaultKind.REPLICATION_FAILING, vm, "the replica of " + vm + " is not kept current: " + why)
                .withToDo(remedy);
    }

    public static Fault replicationUnknown(VmId vm, String why, Remedy remedy) {
        return Fault.of(FaultKind.REPLICATION_UNKNOWN, vm, "the replication of " + vm + " cannot be checked: " + why)
                .withToDo(remedy);
    }

    public static Fault clusterStopped(Operation stop) {
        String text = "the cluster is stopped by " + stop.actor() + bracketed(stop.reason())
                + "; its VMs start when the hosts have restarted";
        return Fault.of(FaultKind.CLUSTER_STOPPED, "", text).because(Cause.REQUESTED);
    }

    public static Fault suspended(FailoverPolicy policy) {
        String until = policy.resumesAt()
                .map(at -> " until " + at.truncatedTo(ChronoUnit.SECONDS))
                .orElse("");
        String text = "the cluster is disarmed" + until + bracketed(policy.suspensionReason())
                + ": automatic failover is suspended, so automatic fencing, starts and moves are off";
        Fault fault = Fault.of(FaultKind.DISARMED, "", text);
        return policy.mode() == FailoverPolicy.Mode.SAFE_MODE
                ? fault.because(Cause.SAFE_MODE).withRemedy(FaultRemedy.RESTORE)
                : fault.because(Cause.REQUESTED);
    }

    public static Fault fencingOnHold(List<NodeId> suspects, String why) {
        return Fault.of(FaultKind.FENCING_ON_HOLD, "", "fencing is on hold: " + why)
                .affecting(suspects, List.of());
    }

    public static Fault unreadable(String path, String why) {
        String text = path + " is left alone, because the coordinator cannot read it (" + why
                + "); upgrade Drover on all nodes";
        return Fault.of(FaultKind.UNREADABLE_RECORD, path, text);
    }

    public static Fault clockSkew(NodeId node, Duration ahead) {
        Duration rounded = Duration.ofSeconds(ahead.abs().plusMillis(500).toSeconds());
        String text = "the clock of node " + node + " is " + DurationText.format(rounded)
                + (ahead.isNegative() ? " behind" : " ahead of")
                + " that of most voters: correct the clock";
        return Fault.of(FaultKind.CLOCK_SKEW, node, text);
    }

    public static Fault tooOld(NodeId node) {
        return Fault.of(
                FaultKind.NODE_TOO_OLD,
                node,
                "node " + node + " is too old for this cluster, because it runs a release before 0.8: upgrade it");
    }

    public static Fault pathBroken(NodeId from, VoterPath path) {
        // Metrics have this as the subject, so it is a name and keeps its form.
        String way = String.join(" ", from.value(), "to", path.voter().value(), "at", path.address());
        return Fault.of(FaultKind.PATH_BROKEN, way, "the way from " + way + " is broken: lease renewals get no answer")
                .affecting(List.of(from, path.voter()), List.of());
    }

    public static Fault noColdStart(List<VmId> controllers) {
        String text =
                "no VM would start after a power failure: the agents need a domain controller, and all are VMs of this"
                        + " cluster ("
                        + controllers.stream().map(VmId::value).collect(Collectors.joining(", "))
                        + "); take one out and let Hyper-V start it, or log in by certificate";
        return Fault.of(FaultKind.NO_COLD_START, "", text)
                .because(Cause.DEPENDENCY)
                .affecting(List.of(), controllers);
    }

    public static Fault noSpareRoom(String why) {
        return Fault.of(FaultKind.NO_SPARE_ROOM, "", "the spare room is gone (too little failover capacity): " + why)
                .because(Cause.NO_CAPACITY);
    }

    public static Fault ruleBroken(AffinityRule rule, String where, String why) {
        String text = "rule " + rule.name() + " does not hold: " + where + (why.isEmpty() ? "" : "; " + why);
        return Fault.of(FaultKind.RULE_BROKEN, rule.name(), text).affecting(List.of(), List.copyOf(rule.vms()));
    }

    public static Fault storageLost(String share, List<NodeId> nodes, List<VmId> vms, boolean isReachedByOthers) {
        String who = isReachedByOthers || nodes.size() == 1
                ? Summaries.names(nodes)
                : "any host; no VM is moved, and the guests keep their memory";
        return Fault.of(FaultKind.STORAGE_LOST, share, "storage " + share + " is not reached by " + who)
                .affecting(nodes, vms);
    }

    public static Fault storageUnknown(String share, List<NodeId> nodes, boolean isDenied) {
        String text = "storage " + share + " cannot be checked by " + Summaries.names(nodes)
                + (isDenied ? ": access is denied" : ": the checks fail") + ", so VMs may not start there";
        Fault fault = Fault.of(FaultKind.STORAGE_UNKNOWN, share, text).affecting(nodes, List.of());
        return isDenied ? fault.withRemedy(FaultRemedy.GRANT_ACCESS) : fault;
    }

    public static Fault fencingDevice(NodeId node, String trouble, NodeId asker) {
        return Fault.of(
                FaultKind.FENCING_DEVICE,
                node,
                "the fencing device of node " + node + " " + trouble + " (asked by " + asker + ")");
    }

    public static Fault windowsClusterSilent(NodeId node, String trouble) {
        return windowsCluster(node, "does not answer: " + trouble);
    }

    public static Fault windowsNodePaused(NodeId node, String cmdlet) {
        return windowsCluster(node, "has not resumed it; run: " + cmdlet);
    }

    /** A role that Drover has stopped for a drain of the node should run again. */
    public static Fault roleNotBack(NodeId node, WindowsNotes.NotedRole role, String why) {
        return windowsCluster(
                        node,
                        "has not started " + role.vm() + ", which Drover stopped for a drain (" + why
                                + "); run: Start-ClusterGroup " + ShellWords.powerShell(role.group()))
                .affecting(List.of(node), List.of(role.vm()));
    }

    private static Fault windowsCluster(NodeId node, String what) {
        return Fault.of(FaultKind.WINDOWS_CLUSTER, node, "the Windows cluster of node " + node + " " + what);
    }

    public static Fault nodeAway(NodeRecord node, boolean isDrained) {
        String text =
                "node " + node.id() + (isDrained ? " is away after its drain" : " is away") + bracketed(node.reason());
        return Fault.of(FaultKind.NODE_AWAY, node.id(), text).because(Cause.REQUESTED);
    }

    /** A node that is down, quarantined or unhealthy, or whose drain has failed. */
    public static Fault ofNode(FaultKind kind, NodeId node, NodeState state, String message) {
        return Fault.of(kind, node, "node " + node + " is " + Words.of(state) + explained(message));
    }

    /** A VM that is down, unmonitored or paused. */
    public static Fault ofVm(FaultKind kind, VmId vm, VmState state, String message) {
        return Fault.of(kind, vm, "VM " + vm + " is " + Words.of(state) + explained(message));
    }

    public static Fault vmKept(VmId vm, NodeId host) {
        return Fault.of(FaultKind.VM_KEPT, vm, "VM " + vm + " waits for its host")
                .because(Cause.HOST_OUT_OF_SERVICE)
                .withToDo(Remedy.of("to bring it back", ActionKind.RESUME_NODE, host));
    }

    /** The VM must have a planned failover on record. Nobody is notified. */
    public static Fault vmInPlannedFailover(VmRecord vm) {
        String text =
                "VM " + vm.id() + " " + vm.replica().planned().orElseThrow().text() + "; it has yet to start";
        return Fault.of(FaultKind.VM_KEPT, vm.id(), text)
                .because(Cause.PLANNED_FAILOVER)
                .withRemedy(FaultRemedy.EXPLAIN_VM)
                .planned(true);
    }

    public static Fault vmUnprotected(VmSpec vm) {
        String text = "VM " + vm.id() + " is not protected: "
                + vm.traits().pin().map(MobilityLimit::text).orElse("");
        return Fault.of(FaultKind.VM_UNPROTECTED, vm.id(), text)
                .withToDo(Remedy.of(
                        "to accept that",
                        Action.setVm(vm.id(), "protection", vm.effectiveLevel().word())));
    }

    public static Fault vmSilent(VmSpec vm, String message, Optional<String> whyNotReset) {
        String next = whyNotReset
                .map(why -> "it is not reset, because " + why)
                .orElse("it is reset after " + DurationText.format(vm.resetAfter()));
        return vmHung(vm.id(), Cause.NO_HEARTBEAT, "silent: " + orUnanswered(message) + "; " + next);
    }

    /** Returns the fault of a silent guest that Drover does not manage. */
    public static Fault vmSilent(VmId vm, String message) {
        return vmHung(vm, Cause.NO_HEARTBEAT, "silent: " + orUnanswered(message));
    }

    /** Takes what is left of the volume, worded to follow "has", and the VMs that have files on it. */
    public static Fault localVolumeFull(NodeId node, String volume, String left, List<String> vms) {
        String subject = volume + " of " + node;
        return Fault.of(
                        FaultKind.LOCAL_VOLUME_FULL,
                        subject,
                        "the volume " + subject + " has " + left + ", and " + Summaries.names(vms)
                                + " would pause when it is full")
                .affecting(List.of(node), List.of());
    }

    public static Fault vmStalled(VmId vm, String message) {
        return vmHung(vm, Cause.DISKS_STALLED, "stalled: it is waiting for its storage" + bracketed(message))
                .withRemedy(FaultRemedy.CHECK_DISKS);
    }

    public static Fault vmStuckInStart(VmId vm, String message) {
        return vmHung(vm, Cause.SLOW_START, "stalled: its start has not completed" + explained(message))
                .withRemedy(FaultRemedy.EXPLAIN_VM);
    }

    private static Fault vmHung(VmId vm, Cause cause, String how) {
        return Fault.of(FaultKind.VM_HUNG, vm, "VM " + vm + " is " + how).because(cause);
    }

    /** Takes the obstacle of each role or VM that would stay. The first has the remedy. */
    public static Fault undrainable(NodeId host, List<Obstacle> staying) {
        List<VmId> vms =
                staying.stream().flatMap(obstacle -> obstacle.vm().stream()).toList();
        return Fault.of(
                        FaultKind.NODE_UNDRAINABLE,
                        host,
                        "node " + host + " cannot be drained: "
                                + Obstacles.vmsStay(host, staying).why())
                .affecting(List.of(), vms)
                .withToDo(staying.getFirst().remedy());
    }

    public static Fault vmUnsafe(VmId vm, String why) {
        return Fault.of(FaultKind.VM_UNSAFE, vm, "VM " + vm + " could not fail over: " + why)
                .because(Cause.NO_CAPACITY);
    }

    public static Fault replicaRefuses(VmId vm, String why, Remedy remedy) {
        return vmUnrecoverable(vm, why)
                .because(Cause.NONE)
                .withRemedy(FaultRemedy.NONE)
                .withToDo(remedy);
    }

    public static Fault replicaTestFailed(VmId vm, ReplicaRecord.TestResult test) {
        return vmUnrecoverable(vm, "its last test, " + test.operation() + ", has failed")
                .because(Cause.NONE)
                .withRemedy(FaultRemedy.TEST_REPLICA);
    }

    public static Fault vmUnrecoverable(VmId vm, String why) {
        return Fault.of(FaultKind.VM_UNSAFE, vm, "VM " + vm + " could not fail over to its replica: " + why)
                .because(Cause.NO_CAPACITY);
    }

    /** Takes what keeps the registration from being removed. */
    public static Fault conflictingCopy(VmRecord vm) {
        return ofCopies(
                vm,
                vm.conflictingHosts(),
                "a conflicting copy",
                vm.isBlockedByCopy()
                        ? "which may have newer data; Drover starts neither, and turns neither off"
                        : "which has stopped, but may have data that the original lacks; Drover keeps the original"
                                + " available");
    }

    public static Fault rejectedCopyRuns(VmRecord vm, List<NodeId> hosts) {
        return ofCopies(vm, hosts, "a rejected copy", "which is running; turn that copy off in Hyper-V")
                .withRemedy(FaultRemedy.NONE);
    }

    private static Fault ofCopies(VmRecord vm, List<NodeId> hosts, String what, String detail) {
        String text =
                "VM " + vm.id() + vm.phase().node().map(node -> " on " + node).orElse("") + " has " + what + " on "
                        + Summaries.names(hosts) + ", " + detail;
        return Fault.of(FaultKind.CONFLICTING_COPY, vm.id(), text)
                .affecting(
                        Stream.concat(vm.phase().node().stream(), hosts.stream())
                                .distinct()
                                .toList(),
                        List.of());
    }

    public static Fault staleRegistration(VmId vm, NodeId host, String why) {
        String text =
                "node " + host + " cannot take VM " + vm + ", because it has a stale registration of that VM: " + why;
        return Fault.of(FaultKind.STALE_REGISTRATION, vm + "@" + host, text).affecting(List.of(host), List.of(vm));
    }

    public static Fault vmRestarted(VmId vm, VmFailure last, Duration within) {
        String text = "VM " + vm + " runs again after a failure in the last " + DurationText.format(within)
                + "; it failed on " + last.node() + ": " + last.reason();
        return Fault.of(FaultKind.VM_RESTARTED, vm, text).affecting(List.of(last.node()), List.of());
    }

    /** The time is part of the subject, so that each failover is told once. */
    public static Fault failover(NodeId host, boolean isStillDown, Instant at, FailoverOutcome outcome) {
        return failover(host, isStillDown ? FailedHost.DOWN : FailedHost.BACK, at, outcome, FailoverOutcome.NONE);
    }

    /** Also tells what has become of the host's roles in a Windows cluster. */
    public static Fault failover(NodeId host, FailedHost now, Instant at, FailoverOutcome vms, FailoverOutcome roles) {
        String text = host + " " + now.text() + ": " + FailoverOutcome.text(vms, roles);
        return Fault.of(FaultKind.FAILOVER, host + "@" + at.truncatedTo(ChronoUnit.SECONDS), text)
                .because(roles.starting().isEmpty() ? vms.progress() : Cause.WINDOWS_FAILOVER)
                .affecting(
                        List.of(host),
                        Stream.concat(vms.notRunning(), roles.notRunning()).toList())
                .withRemedy(now.remedy());
    }

    public static Fault rollingUpdateStopped(RollingUpdate run, String why) {
        return Fault.of(
                        FaultKind.MAINTENANCE_STOPPED,
                        "",
                        "the rolling update has stopped at " + run.current() + explained(why))
                .affecting(run.pending(), List.of());
    }

    public static Fault rollingUpdateFailed(NodeId node, String why) {
        return Fault.of(FaultKind.MAINTENANCE_FAILED, node, "the update of " + node + " has failed: " + why)
                .withToDo(Remedy.of("once the host is fixed", ActionKind.RESUME_NODE, node));
    }

    public static Fault credentialsExpire(String holder, String role, String serial, Instant at, Instant now) {
        return Fault.of(
                FaultKind.CREDENTIALS_EXPIRING,
                holder,
                "the credentials of " + holder + " (" + role + ", serial number " + serial
                        + (at.isBefore(now) ? ") expired at " : ") expire at ") + at);
    }

    public static Fault alertsUndelivered(String target, NodeId sender, String why) {
        return Fault.of(
                FaultKind.ALERTS_UNDELIVERED, target, sender + " cannot deliver alerts to " + target + ": " + why);
    }

    /** The time is the subject, so that each run is told once. */
    public static Fault rollingUpdateEnded(
            RollingUpdate run, UpdateHistory history, List<String> withoutAgent, Instant at) {
        Instant second = at.truncatedTo(ChronoUnit.SECONDS);
        boolean isComplete = run.failed().isEmpty() && run.pending().isEmpty();
        List<TurnReport> turns = history.turnsOf(run);
        long skipped = turns.stream()
                .filter(turn -> run.done().contains(turn.node()) && turn.hadNothingToInstall())
                .count();
        String text = "the rolling update has " + (run.pending().isEmpty() ? "ended" : "stopped") + " at " + second
                + " with " + Summaries.count(run.done().size() - (int) skipped, "host") + " updated"
                + (skipped == 0 ? "" : ", " + skipped + " already up to date")
                + (isComplete ? "" : ", " + run.unfinished())
                + WindowsFaults.notPatched(withoutAgent)
                        .map(nodes -> "; " + nodes)
                        .orElse("")
                + turns.stream().map(turn -> "; " + turn.text()).collect(Collectors.joining());
        return Fault.of(FaultKind.MAINTENANCE_ENDED, second, text)
                .because(isComplete ? Cause.NONE : Cause.UPDATE_FAILED)
                .withToDo(Remedy.of("for the report", ActionKind.SHOW_UPDATE))
                .affecting(run.pending(), List.of());
    }

    private static String bracketed(String reason) {
        return reason.isEmpty() ? "" : " (" + reason + ")";
    }

    private static String explained(String message) {
        return message.isEmpty() ? "" : ": " + message;
    }

    private static String orUnanswered(String message) {
        return message.isEmpty() ? "it does not answer" : message;
    }
}
