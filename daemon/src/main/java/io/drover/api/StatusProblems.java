package io.drover.api;

import io.drover.coordination.codec.Enums;
import io.drover.engine.coordinator.scheduling.targets.ShutdownRules;
import io.drover.engine.coordinator.scheduling.targets.SpareRoom;
import io.drover.engine.coordinator.status.ColdStart;
import io.drover.engine.coordinator.status.QuorumView;
import io.drover.engine.coordinator.status.RuleStates;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.model.Care;
import io.drover.model.DrainStatus;
import io.drover.model.FailoverPolicy;
import io.drover.model.HealthLevel;
import io.drover.model.Maintenance;
import io.drover.model.NodeId;
import io.drover.model.NodeMode;
import io.drover.model.NodeRecord;
import io.drover.model.NodeState;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import io.drover.model.VmSpec;
import io.drover.model.VmState;
import io.drover.model.text.DurationText;
import io.drover.model.text.Words;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.VmStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Words the problems that a status lists. {@link io.drover.model.FaultKind} knows each by how it begins. Pure. */
final class StatusProblems {
    private static final Duration RECENT = Duration.ofMinutes(10);

    private StatusProblems() {}

    static List<String> ofCluster(ClusterView view, QuorumView quorum) {
        List<String> problems = new ArrayList<>();
        if (quorum.isAtRisk()) {
            problems.add(quorum.text());
        }
        view.settings()
                .forcedQuorum()
                .ifPresent(forced -> problems.add("the quorum is " + forced.reason()
                        + "; start the missing hosts only where they can reach this one, or remove them"));
        view.clusterStop()
                .ifPresent(stop -> problems.add("the cluster is stopped by " + stop.actor()
                        + (stop.reason().isEmpty() ? "" : " (" + stop.reason() + ")")
                        + "; its VMs start when the hosts have restarted, or with: drover cluster start"));
        FailoverPolicy failover = view.settings().failover();
        if (!failover.isArmed(view.now())) {
            problems.add("the cluster is disarmed"
                    + failover.armedAgainAt()
                            .map(at -> " until " + at.truncatedTo(ChronoUnit.SECONDS))
                            .orElse("")
                    + (failover.disarmReason().isEmpty() ? "" : " (" + failover.disarmReason() + ")")
                    + ": automatic fencing, starts and moves are off");
        } else if (!Suspicion.all(view).isEmpty()) {
            Suspicion.hindrance(view).ifPresent(why -> problems.add("fencing is on hold: " + why));
        }
        view.unreadable()
                .forEach((path, why) -> problems.add(path + " is left alone, because the coordinator cannot read it ("
                        + why + "); update Drover on all nodes"));
        view.nodes().values().stream()
                .flatMap(node -> clockProblem(node).stream())
                .forEach(problems::add);
        view.nodes().values().stream()
                .flatMap(node -> node.report().stream())
                .filter(report ->
                        report.abilities().featureLevel() < view.settings().featureLevel())
                .forEach(report -> problems.add(
                        "node " + report.node() + " is too old for the cluster's feature level: upgrade it"));
        view.nodes().values().forEach(node -> problems.addAll(pathProblems(node, view)));
        List<String> controllers =
                ColdStart.neededFirst(view).stream().map(VmId::value).toList();
        if (!controllers.isEmpty()) {
            problems.add(
                    "no VM would start after a power failure: the agents need a domain controller, and all are VMs of this cluster ("
                            + String.join(", ", controllers)
                            + "); take one out and let Hyper-V start it, or log in by certificate");
        }
        // A drain or a failure may use that room, and shows by itself.
        if (view.settings().placement().spareHosts() > 0
                && view.nodes().values().stream().allMatch(node -> NodeStates.of(node, view) == NodeState.UP)) {
            SpareRoom.shortage(view)
                    .ifPresent(why -> problems.add("the spare room is gone: " + why + "; see: drover capacity"));
        }
        RuleStates.broken(view)
                .forEach(broken -> problems.add("rule " + broken.rule().name() + " does not hold: " + broken.where()
                        + (broken.why().isEmpty() ? "" : "; " + broken.why())));
        return problems;
    }

    /** A voter that nobody hears is a problem of its own, and the ways to it are not listed. */
    private static List<String> pathProblems(NodeView node, ClusterView view) {
        Instant lately = view.now().minus(Reports.NEXT_REPORT.multipliedBy(3).dividedBy(2));
        return node.report().filter(report -> NodeStates.isHeard(node, view.now())).stream()
                .flatMap(report -> report.lease().brokenPaths().stream())
                .filter(path -> view.node(path.voter())
                        .flatMap(NodeView::heard)
                        .filter(heard -> heard.at().isAfter(lately))
                        .isPresent())
                .map(path -> "the way from " + node.id() + " to " + path.voter() + " at " + path.address()
                        + " is broken: lease renewals get no answer")
                .toList();
    }

    private static Optional<String> clockProblem(NodeView node) {
        return node.report()
                .map(said -> said.health().clockAhead())
                .filter(ahead -> !ahead.isZero())
                .map(ahead -> "the clock of node " + node.id() + " is "
                        + DurationText.format(
                                Duration.ofSeconds(ahead.abs().plusMillis(500).toSeconds()))
                        + (ahead.isNegative() ? " behind" : " ahead of")
                        + " that of most voters: set it, and start the agent there again");
    }

    static Optional<String> ofNode(NodeView node, NodeStatus.Builder status, ClusterView view) {
        return plannedAbsence(node, view)
                .or(() -> nodeProblem(status, NodeStates.leaseless(node, view).compareTo(NodeStates.SILENCE) >= 0));
    }

    /** A node that was drained and runs no VM may go away without anybody being woken. */
    private static Optional<String> plannedAbsence(NodeView node, ClusterView view) {
        NodeRecord record = node.record();
        NodeState state = NodeStates.of(node, view);
        boolean isDrained = record.mode() == NodeMode.PAUSED && record.drainStatus() == DrainStatus.COMPLETED;
        boolean isAway = (state == NodeState.DOWN || state == NodeState.ISOLATED)
                && (isDrained || view.clusterStop().isPresent())
                && view.vms().on(node.id()).stream().allMatch(VmRecord::isParked);
        return isAway
                ? Optional.of("node " + node.id() + (isDrained ? " is away after its drain" : " is away")
                        + (record.reason().isEmpty() ? "" : " (" + record.reason() + ")"))
                : Optional.empty();
    }

    private static Optional<String> nodeProblem(NodeStatus.Builder status, boolean getsNoLease) {
        boolean bad = switch (status.getState()) {
            case NODE_STATE_UP, NODE_STATE_PAUSED, NODE_STATE_JOINING ->
                status.getHealthValue()
                                > Enums.HEALTH_LEVEL
                                        .toProto(HealthLevel.HEALTHY)
                                        .getNumber()
                        || status.getDrainStatus() == io.drover.proto.v1.DrainStatus.DRAIN_STATUS_FAILED
                        || status.getClosedForCount() > 0
                        || getsNoLease;
            case NODE_STATE_ISOLATED, NODE_STATE_QUARANTINED, NODE_STATE_DOWN, NODE_STATE_UNSPECIFIED, UNRECOGNIZED ->
                true;
        };
        String what = "node " + status.getName() + " is "
                + status.getState().name().substring("NODE_STATE_".length()).toLowerCase(java.util.Locale.ROOT);
        return bad
                ? Optional.of(what + (status.getMessage().isEmpty() ? "" : ": " + status.getMessage()))
                : Optional.empty();
    }

    static Optional<String> ofVm(VmRecord vm, VmStatus.Builder status, ClusterView view) {
        VmState state = Enums.VM_STATE.fromProto(status.getState());
        boolean waits = state == VmState.OFF && vm.desired() == io.drover.model.DesiredState.RUNNING;
        if (waits && view.clusterStop().isPresent()) {
            return Optional.empty();
        }
        Optional<NodeId> host = waits || state == VmState.SAVED ? ShutdownRules.keptFor(view, vm) : Optional.empty();
        if (host.isPresent()) {
            return Optional.of(
                    "VM " + vm.id() + " waits for its host; to bring it back: drover node resume " + host.get());
        }
        if (state == VmState.FAILED || state == VmState.UNMONITORED || waits) {
            return Optional.of("VM " + vm.id() + " is " + state.name().toLowerCase(java.util.Locale.ROOT) + ": "
                    + status.getMessage());
        }
        VmSpec spec = vm.spec();
        if (spec.care() == Care.PROTECTED
                && !spec.isProtected()
                && vm.desired() == io.drover.model.DesiredState.RUNNING) {
            return Optional.of("VM " + vm.id() + " is not protected: " + status.getObstacle()
                    + "; to accept that: drover vm set " + vm.id().argument() + " care=" + Words.of(spec.degree()));
        }
        return Optional.empty();
    }

    /** Returns the sentence for a maintenance run that has lately ended, or has stopped without being paused. */
    static Optional<String> endOf(Maintenance run, Instant now) {
        boolean isOver = run.runner().isEmpty() && !run.isPaused();
        return run.changedAt()
                .filter(at -> isOver && at.isAfter(now.minus(RECENT)))
                .map(at -> "the maintenance run has " + (run.pending().isEmpty() ? "ended" : "stopped") + " at "
                        + at.truncatedTo(ChronoUnit.SECONDS) + " with " + run.counts()
                        + "; see: drover maintenance status");
    }

    /** Returns the sentence for a VM that has crashed lately. The loss of its node is told as the node's problem. */
    static Optional<String> recentCrash(VmRecord vm, Instant now) {
        return vm.failures().stream()
                .filter(failure -> !failure.isFailover() && failure.at().isAfter(now.minus(RECENT)))
                .reduce((earlier, later) -> later)
                .map(last -> "VM " + vm.id() + " runs again after a failure in the last " + DurationText.format(RECENT)
                        + ", on " + last.node() + ": " + last.reason());
    }
}
