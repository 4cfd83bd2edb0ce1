package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.PlannedFailovers;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.ReplicationAssessment.Finding;
import io.drover.engine.coordinator.view.ReplicationChecks;
import io.drover.engine.coordinator.view.ReplicationChecks.Side;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.Placement;
import io.drover.model.NodeId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.problem.PlannedFailoverObstacles;
import io.drover.model.problem.ReplicaObstacles;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationFindingKind;
import io.drover.model.vm.ReplicationHealth;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether a VM may move to its replica's host by a planned failover, before its guest is touched. Pure. */
public final class PlannedFailoverRules {
    /** After a restart in vain, the cluster does not try again by itself for this long. */
    private static final Duration REST = Duration.ofHours(1);

    private PlannedFailoverRules() {}

    /**
     * Returns the replica's host, or why the VM cannot move there.
     *
     * @param hosts all hosts, current or as planned, without memory kept for this VM
     */
    public static MovePlanner.Decision choose(Round round, List<Host> hosts, Operation operation, VmRecord vm) {
        ClusterView view = round.view();
        Optional<Obstacle> obstacle = ofVm(round, vm).or(() -> ofReplication(view, vm));
        if (obstacle.isEmpty()) {
            Replicas.Standby replica = Replicas.of(view, vm).get(0);
            obstacle = ofOperation(view, operation, vm, replica.host())
                    .or(() -> ofGroup(round, operation, vm, replica.host().id()))
                    .or(() -> ofTarget(round, hosts, vm, replica));
        }
        return obstacle.<MovePlanner.Decision>map(found -> new MovePlanner.Blocked(found.holding(vm.id())))
                .orElseGet(() -> {
                    NodeId target = Replicas.of(view, vm).get(0).host().id();
                    String warning = isRated(view, vm, ReplicationHealth.WARNING)
                            ? "; Hyper-V rates the health of its replication as Warning"
                            : findings(view, vm).stream()
                                    .findFirst()
                                    .map(finding -> "; the VM first waits for its replication: " + finding.text())
                                    .orElse("");
                    return new MovePlanner.Target(
                            target, "restarts on " + target + " from its replica; no data is lost" + warning);
                });
    }

    private static Optional<Obstacle> ofVm(Round round, VmRecord vm) {
        ClusterView view = round.view();
        boolean isSuspended = vm.phase()
                .node()
                .flatMap(host -> Reports.guest(view, vm.id(), host))
                .filter(guest -> guest.state() == GuestState.SAVED || guest.state() == GuestState.PAUSED)
                .isPresent();
        if (vm.spec().isRole()) {
            return Optional.of(ReplicaObstacles.clusterRole());
        } else if (vm.spec().isWatched()) {
            return Optional.of(Obstacles.watched(vm.id()));
        } else if (vm.spec().isProtected()) {
            return Optional.of(PlannedFailoverObstacles.highlyAvailable(vm.id()));
        } else if (!vm.conflictingHosts().isEmpty()) {
            return Optional.of(Obstacles.conflictingCopy(vm));
        } else if (vm.isKeptSaved() || isSuspended) {
            return Optional.of(PlannedFailoverObstacles.saved(vm.id()));
        } else if (isTested(round, vm)) {
            return Optional.of(Obstacles.busy(vm.id(), "the test of its replica"));
        }
        return vm.phase() instanceof Phase.Stopped ? Optional.empty() : TemporaryStop.MOVE.obstacle(round, vm);
    }

    private static boolean isTested(Round round, VmRecord vm) {
        return round.running().stream()
                .filter(operation -> operation.kind() == OperationKind.REPLICA_TEST)
                .flatMap(operation -> operation.step(vm.id()).stream())
                .anyMatch(step -> !step.state().isFinal());
    }

    /** If this finds nothing, the VM has exactly one standby replica. */
    private static Optional<Obstacle> ofReplication(ClusterView view, VmRecord vm) {
        List<Replicas.Standby> replicas = Replicas.of(view, vm);
        List<Replication> copies = Stream.concat(
                        own(view, vm).stream().map(Side::copy),
                        replicas.stream().map(Replicas.Standby::replication))
                .toList();
        if (copies.stream().anyMatch(Replication::isClusterRole)) {
            return Optional.of(ReplicaObstacles.clusterRole());
        } else if (replicas.size() > 1 || copies.stream().anyMatch(Replication::isExtended)) {
            return Optional.of(PlannedFailoverObstacles.extended());
        }
        return findings(view, vm).stream()
                .filter(finding -> !passes(view, vm, finding))
                .findFirst()
                .map(finding -> PlannedFailoverObstacles.finding(finding.kind(), finding.text(), finding.remedy()))
                .or(() -> replicas.isEmpty() ? Optional.of(ReplicaObstacles.noReplica()) : Optional.empty())
                .or(() -> own(view, vm)
                        .filter(_ -> isRated(view, vm, ReplicationHealth.FAILING))
                        .map(side -> PlannedFailoverObstacles.finding(
                                ReplicationFindingKind.NOT_REPLICATING,
                                "Hyper-V rates the health of its replication as Critical",
                                Remedy.of(ReplicaObstacles.run(
                                        vm.spec(), side.node().id(), "Measure-VMReplication")))));
    }

    /** Microsoft asks for the health Normal before a planned failover. In other states, the findings say more. */
    private static boolean isRated(ClusterView view, VmRecord vm, ReplicationHealth health) {
        return !wasJustMoved(view, vm)
                && own(view, vm)
                        .map(Side::copy)
                        .filter(copy -> copy.state() == ReplicationState.REPLICATING)
                        .filter(copy -> copy.hypervisorHealth() == health)
                        .isPresent();
    }

    /** Returns what the guest should not be stopped for yet, although it should pass by itself. */
    public static Optional<String> catchingUp(ClusterView view, VmRecord vm) {
        boolean isSurveyed = own(view, vm).isPresent()
                && Replicas.of(view, vm).stream()
                        .noneMatch(replica -> replica.replication().state() == ReplicationState.UNKNOWN);
        return isSurveyed
                ? findings(view, vm).stream().map(Finding::text).findFirst()
                : Optional.of("its hosts have not described both copies yet");
    }

    /** Replication fails or resynchronizes while a host is away, and catches up when it is back. */
    private static boolean passes(ClusterView view, VmRecord vm, Finding finding) {
        return switch (finding.kind()) {
            case OVERDUE, IN_TRANSITION, UNREPORTED, SETTINGS_DIFFER -> true;
            case NOT_REPLICATING ->
                wasJustMoved(view, vm)
                        || Stream.concat(
                                        own(view, vm).map(Side::copy).stream(),
                                        Replicas.of(view, vm).stream().map(Replicas.Standby::replication))
                                .map(Replication::state)
                                .anyMatch(state ->
                                        state == ReplicationState.ERROR || state == ReplicationState.RESYNCHRONIZING);
            case NOT_REVERSED, UNREADABLE -> wasJustMoved(view, vm);
            case TEST_FAILOVER, DISK_EXCLUDED, DISK_SIZES_DIFFER, NO_SWITCH, NO_MEMORY, UNMET_NEED, NOT_REVERSIBLE ->
                false;
        };
    }

    private static boolean wasJustMoved(ClusterView view, VmRecord vm) {
        return PlannedFailovers.mayOutdateSurveys(view, vm)
                || PlannedFailovers.hasJustBegun(view, vm)
                || vm.replica()
                        .underWay()
                        .filter(planned -> PlannedFailovers.hasPassedCheck(view, vm, planned.source()))
                        .isPresent();
    }

    /** A replica of another size works, and may be meant for a smaller host. */
    private static List<Finding> findings(ClusterView view, VmRecord vm) {
        Optional<Side> replica = Replicas.of(view, vm).stream()
                .findFirst()
                .map(standby -> new Side(standby.host(), standby.replication()));
        return own(view, vm)
                .map(side -> new ReplicationChecks(vm.spec(), vm.phase() instanceof Phase.Placed).of(side, replica))
                .orElse(List.of())
                .stream()
                .filter(finding -> finding.kind() != ReplicationFindingKind.SETTINGS_DIFFER)
                .toList();
    }

    private static Optional<Side> own(ClusterView view, VmRecord vm) {
        return vm.phase()
                .node()
                .flatMap(view::node)
                .flatMap(host -> host.abilities().replicationOf(vm.spec()).map(copy -> new Side(host, copy)));
    }

    /** The calls are not confirmed on every host, so only a person may have a real VM be the first to try them. */
    private static Optional<Obstacle> ofOperation(ClusterView view, Operation operation, VmRecord vm, NodeView target) {
        NodeView source = vm.phase().node().flatMap(view::node).orElse(null);
        boolean isRequested = operation.kind() == OperationKind.MIGRATE && !operation.isAutomatic();
        if (source == null || !NodeStates.isInContact(source, view)) {
            return Optional.of(
                    Obstacles.ownerOutOfContact(vm.id(), vm.phase().node().orElseThrow()));
        } else if (!isRequested
                && !(source.abilities().hasTestedPlannedFailover()
                        && target.abilities().hasTestedPlannedFailover())) {
            return Optional.of(PlannedFailoverObstacles.notTested(source.id(), target.id()));
        }
        return vm.replica()
                .planned()
                .filter(last -> operation.isAutomatic()
                        && last.stage() == PlannedFailover.Stage.CANCELLED
                        && view.now().isBefore(last.since().plus(REST)))
                .map(last -> PlannedFailoverObstacles.failedLately(vm.id(), last.failure()));
    }

    /** VMs that must be together leave only if all can. A requested move has made sure of that. */
    private static Optional<Obstacle> ofGroup(Round round, Operation operation, VmRecord vm, NodeId target) {
        if (operation.kind() == OperationKind.MIGRATE || operation.policy().force()) {
            return Optional.empty();
        }
        return round.affinity().group(vm.id()).stream()
                .flatMap(name -> round.vm(name).stream())
                .filter(member -> !member.id().equals(vm.id())
                        && member.desired() == DesiredState.RUNNING
                        && !Replicas.isOn(member, target)
                        && !member.spec().leavesLive()
                        && !PlannedFailoverPermission.permittedTarget(round.view(), member)
                                .equals(Optional.of(target)))
                .findFirst()
                .map(member -> Obstacles.partnerStays(vm.id(), member.id()));
    }

    private static Optional<Obstacle> ofTarget(Round round, List<Host> hosts, VmRecord vm, Replicas.Standby replica) {
        NodeId target = replica.host().id();
        List<Host> withCopies = hosts.stream().map(Host::forReplicas).toList();
        return withCopies.stream()
                .filter(host -> host.id().equals(target))
                .findFirst()
                .flatMap(Placement.objections(CopyChoices.specOn(replica, vm.spec()), withCopies, round.affinity()))
                .map(refusal -> PlannedFailoverObstacles.ofTarget(
                        target,
                        refusal,
                        Remedies.toOpen(replica.host(), round.view())
                                .orElse(refusal.remedy().orElse(Remedy.of(ActionKind.SHOW_NODE, target)))));
    }
}
