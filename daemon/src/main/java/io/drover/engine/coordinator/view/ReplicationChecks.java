package io.drover.engine.coordinator.view;

import io.drover.engine.coordinator.view.ReplicationAssessment.Finding;
import io.drover.model.NodeId;
import io.drover.model.problem.ReplicaObstacles;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.ResourceReport;
import io.drover.model.text.DurationText;
import io.drover.model.text.SizeText;
import io.drover.model.text.Summaries;
import io.drover.model.vm.Need;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationFindingKind;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Finds what is wrong with one VM's replication. Hyper-V's own health value summarizes twelve hours, so the age of the last
 * copy is used instead. Pure.
 */
public record ReplicationChecks(VmSpec vm, boolean isRunning) {
    private static final int INTERVALS_TOLERATED = 3;
    private static final Duration AGE_TOLERATED = Duration.ofMinutes(5);
    private static final String MEASURE = "Measure-VMReplication";
    private static final String RESUME = "Resume-VMReplication";

    /** One copy of a VM, and the node that has reported it. */
    public record Side(NodeView node, Replication copy) {}

    /** Checks the copy on the VM's host, and the replica if a node of the cluster has it. */
    public List<Finding> of(Side own, Optional<Side> replica) {
        Optional<Finding> failover = promoted(own).or(() -> replica.flatMap(this::promoted));
        if (failover.isPresent()) {
            // The usual remedies would try to overwrite the copy that now has the newer data.
            return List.of(failover.get());
        }
        List<Finding> findings = new ArrayList<>();
        state(own).ifPresent(findings::add);
        overdue(own).ifPresent(findings::add);
        // A service has rules of its own for disks and for the way back.
        if (own.copy().role() == ReplicationRole.PRIMARY
                && own.copy().state() != ReplicationState.UNKNOWN
                && !own.copy().isWithService()) {
            findings.addAll(ofPrimary(own));
            replica.filter(side -> side.copy().state() != ReplicationState.UNKNOWN)
                    .ifPresent(side -> findings.addAll(ofReplica(own.copy(), side)));
        }
        return Collections.unmodifiableList(findings);
    }

    /** Checks a VM whose host reports nothing about its replication. */
    public List<Finding> withoutOwner(Optional<Side> replica) {
        Finding unreported = new Finding(
                ReplicationFindingKind.UNREPORTED,
                "its host does not report on replication",
                "check that host and its agent, and run there: Get-VMReplication");
        return replica.flatMap(side -> promoted(side).or(() -> overdue(side)))
                .map(worse -> List.of(worse, unreported))
                .orElse(List.of(unreported));
    }

    private Optional<Finding> promoted(Side side) {
        return side.copy().role() == ReplicationRole.PROMOTED ? Optional.of(notReversed(side)) : Optional.empty();
    }

    private Finding notReversed(Side side) {
        return new Finding(
                ReplicationFindingKind.NOT_REVERSED,
                "it has no replica, because it was failed over to "
                        + side.node().id() + " and replication was not reversed",
                Remedy.of(
                        "reverse replication, which overwrites the old copy; for the steps",
                        ActionKind.SHOW_REVERSAL,
                        side.node().id()),
                ReversalSteps.of(vm, side.copy(), side.node().id()));
    }

    private Optional<Finding> state(Side side) {
        return switch (side.copy().state()) {
            case REPLICATING ->
                side.copy().age().isPresent() ? Optional.empty() : unreadable(side, "the time of the last copy");
            case UNKNOWN -> unreadable(side, "the replication state");
            case INITIAL_PENDING ->
                stopped(side, "the initial replication has not started", "Start-VMInitialReplication");
            case INITIAL_IN_PROGRESS -> stopped(side, "the initial replication has not finished", MEASURE);
            case PREPARED_FOR_FAILOVER ->
                Optional.of(new Finding(
                        ReplicationFindingKind.NOT_REPLICATING,
                        "a planned failover was prepared, but not completed",
                        "complete it with Start-VMFailover on the replica, or cancel it with Stop-VMFailover"
                                + " on the primary"));
            // This is not the promoted copy, so the steps to reverse replication would name the wrong hosts.
            case FAILED_OVER ->
                Optional.of(new Finding(
                        ReplicationFindingKind.NOT_REVERSED,
                        "it was failed over to its replica, and replication was not reversed",
                        "find out which copy is current with Get-VMReplication on both hosts"));
            case SUSPENDED -> stopped(side, "replication is paused", RESUME);
            case ERROR -> stopped(side, "Hyper-V reports a replication error", RESUME);
            case RESYNC_REQUIRED -> stopped(side, "a resynchronization is required", RESUME + " -Resynchronize");
            case RESYNCHRONIZING -> stopped(side, "a resynchronization is still running", MEASURE);
            case RESYNC_SUSPENDED -> stopped(side, "the resynchronization is paused", RESUME + " -Resynchronize");
            case IN_TRANSITION ->
                side.copy().age().isEmpty()
                        ? unreadable(side, "the time of the last copy")
                        : Optional.of(new Finding(
                                ReplicationFindingKind.IN_TRANSITION,
                                "a failover, failback, test or disk update is in progress",
                                command(side, MEASURE)));
        };
    }

    private Optional<Finding> stopped(Side side, String text, String cmdlet) {
        return Optional.of(new Finding(ReplicationFindingKind.NOT_REPLICATING, text, command(side, cmdlet)));
    }

    private Optional<Finding> unreadable(Side side, String what) {
        return Optional.of(new Finding(
                ReplicationFindingKind.UNREADABLE, side.node().id() + " cannot read " + what, command(side, MEASURE)));
    }

    /** A VM that is not running has no changes to send. */
    private Optional<Finding> overdue(Side side) {
        Duration limit = side.copy().interval().multipliedBy(INTERVALS_TOLERATED);
        return side.copy()
                .age()
                .filter(age -> isRunning && age.compareTo(limit) > 0 && age.compareTo(AGE_TOLERATED) > 0)
                .map(age -> new Finding(
                        ReplicationFindingKind.OVERDUE,
                        "the last copy is " + DurationText.format(age.truncatedTo(ChronoUnit.MINUTES)) + " old",
                        "check the Replica server and the network, and " + command(side, MEASURE)));
    }

    private List<Finding> ofPrimary(Side side) {
        List<Finding> findings = new ArrayList<>();
        if (!side.copy().excludedDisks().isEmpty()) {
            findings.add(new Finding(
                    ReplicationFindingKind.DISK_EXCLUDED,
                    "the replicated disks do not include "
                            + Summaries.names(side.copy().excludedDisks()),
                    "unless that is intended, list all disks in Set-VMReplication -ReplicatedDisks on "
                            + side.node().id()));
        }
        if (!side.copy().isReplicaServer()) {
            findings.add(new Finding(
                    ReplicationFindingKind.NOT_REVERSIBLE,
                    side.node().id()
                            + " is not a Replica server, so replication could not be reversed after a failover",
                    "enable it there with Set-VMReplicationServer"));
        }
        return findings;
    }

    private List<Finding> ofReplica(Replication primary, Side side) {
        List<Finding> findings = new ArrayList<>();
        NodeId node = side.node().id();
        Replication replica = side.copy();
        ResourceReport host = side.node().report().orElseThrow().resources();
        if (replica.state() == ReplicationState.SUSPENDED && primary.state() != ReplicationState.SUSPENDED) {
            stopped(side, "replication is paused on " + node, RESUME).ifPresent(findings::add);
        }
        Replicas.refusal(vm, node, replica)
                .filter(refusal -> replica.hasTestCopy() || primary.state() != replica.state())
                .ifPresent(refusal -> findings.add(new Finding(
                        kindOf(replica), refusal.why(), refusal.remedy().withoutActions())));
        if (primary.diskSizes().size() == replica.diskSizes().size()
                && !primary.diskSizes().equals(replica.diskSizes())) {
            findings.add(new Finding(
                    ReplicationFindingKind.DISK_SIZES_DIFFER,
                    "the disks of the replica on " + node + " differ in size from the primary's",
                    "resize them there with Resize-VHD"));
        }
        otherSettings(primary, side).ifPresent(findings::add);
        if ((replica.switches().isEmpty() && !primary.switches().isEmpty())
                || !host.networks().containsAll(replica.switches())) {
            findings.add(new Finding(
                    ReplicationFindingKind.NO_SWITCH,
                    "the replica on " + node + " lacks a virtual switch",
                    "connect it there with Connect-VMNetworkAdapter"));
        }
        long ofPrimary = vm.traits().startupMemory() > 0 ? vm.traits().startupMemory() : vm.memory();
        long memory = replica.startupMemory() > 0 ? replica.startupMemory() : ofPrimary;
        if (host.memoryAvailable() < memory) {
            findings.add(new Finding(
                    ReplicationFindingKind.NO_MEMORY,
                    node + " has less free memory than the " + SizeText.format(memory) + " that the VM starts with",
                    "free memory there, or plan to shrink the replica with Set-VMMemory"));
        }
        // A replica boots, so the make of the processors does not matter.
        vm.traits().needs().stream()
                .filter(need -> need.kind() != Need.Kind.PROCESSOR
                        && !side.node().abilities().has(need))
                .forEach(need -> findings.add(
                        new Finding(ReplicationFindingKind.UNMET_NEED, node + " " + need.lack(), need.remedy())));
        return findings;
    }

    /** Hyper-V copies a VM's settings only when its replication begins. */
    private static Optional<Finding> otherSettings(Replication primary, Side side) {
        Replication replica = side.copy();
        boolean areKnown = primary.startupMemory() > 0 && replica.startupMemory() > 0;
        boolean areEqual =
                primary.startupMemory() == replica.startupMemory() && primary.processors() == replica.processors();
        return !areKnown || areEqual
                ? Optional.empty()
                : Optional.of(new Finding(
                        ReplicationFindingKind.SETTINGS_DIFFER,
                        "the replica on " + side.node().id() + " would start with " + sizeOf(replica)
                                + ", and the primary has " + sizeOf(primary),
                        "unless that is intended, change the replica there with Set-VMMemory and Set-VMProcessor"));
    }

    private static String sizeOf(Replication copy) {
        return SizeText.format(copy.startupMemory()) + " of memory and "
                + Summaries.count(copy.processors(), "processor");
    }

    /** Takes a replica that refuses a failover. */
    private static ReplicationFindingKind kindOf(Replication replica) {
        if (replica.hasTestCopy()) {
            return ReplicationFindingKind.TEST_FAILOVER;
        }
        return replica.state() == ReplicationState.IN_TRANSITION
                ? ReplicationFindingKind.IN_TRANSITION
                : ReplicationFindingKind.NOT_REPLICATING;
    }

    private String command(Side side, String cmdlet) {
        return ReplicaObstacles.run(vm, side.node().id(), cmdlet);
    }
}
