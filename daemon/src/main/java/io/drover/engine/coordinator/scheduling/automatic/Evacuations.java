package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.operations.LostInMigration;
import io.drover.engine.coordinator.scheduling.targets.Destinations;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.scheduling.targets.PlannedFailoverPermission;
import io.drover.engine.coordinator.scheduling.targets.PlannedFailoverRules;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HealthFindings;
import io.drover.engine.coordinator.view.HostHealth;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.placement.Choice;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.FencingState;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.NodeState;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.StepState;
import io.drover.model.report.NodeReport;
import io.drover.model.settings.HealthPolicy;
import io.drover.model.update.DrainPolicy;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Evacuates unhealthy nodes for as long as they stay unhealthy: by live migration, and as the last step by restarting
 * their VMs elsewhere. A fatal probe begins at the last step; a critical one reaches it after {@code
 * health.restartAfter}.
 */
public final class Evacuations {
    /** A node that reports but has had no session for this long is evacuated: it may not recover by itself. */
    static final Duration ISOLATION = Duration.ofSeconds(60);

    /** Delay before retrying a node that could not be evacuated. */
    public static final Duration PAUSE = Duration.ofSeconds(60);

    /** Evacuations older than this are irrelevant to the current fault. */
    private static final Duration MEMORY = Duration.ofHours(1);

    /** The delay doubles at most this many times, to 16 minutes. */
    private static final int DOUBLINGS = 4;

    private Evacuations() {}

    public static void advance(Round round) {
        ClusterView view = round.view();
        if (!round.isEnabled() || NodeStates.isSettling(view)) {
            return;
        }
        for (NodeView node : view.nodes().values()) {
            Optional<String> cause = cause(node, view);
            if (cause.isPresent()) {
                boolean restarts = isAtLastStep(node, view);
                if (restarts) {
                    cancel(
                            round,
                            node.id(),
                            operation -> !operation.policy().force(),
                            "has no more time for live migrations");
                }
                begin(round, node.id(), cause.get(), restarts);
            } else if (isWell(node, view)) {
                cancel(
                        round,
                        node.id(),
                        operation -> true,
                        HostHealth.whySpared(node, view)
                                .map(why -> "keeps its VMs: " + why)
                                .orElse("is healthy again and keeps its VMs"));
            }
        }
    }

    /** A comparison with other hosts is too weak a reason to stop a guest. */
    private static boolean isAtLastStep(NodeView node, ClusterView view) {
        HealthFindings findings = view.findings().health();
        Instant since = findings.closedSince().get(node.id());
        return since != null
                && HostHealth.worst(node, view)
                        .filter(signal -> !signal.equals(findings.suspicions().get(node.id())))
                        .filter(signal -> signal.level() == HealthLevel.FATAL
                                || HealthPolicy.isOver(view.settings().health().restartAfter(), since, view.now()))
                        .isPresent();
    }

    private static void begin(Round round, NodeId node, String why, boolean restarts) {
        List<VmRecord> here = round.vms().placedOn(node).stream()
                .filter(vm -> !vm.spec().isWatched() && !vm.isParked())
                .toList();
        int count = here.size() + rolesThatCanLeave(round.view(), node);
        if (count == 0 || isBeingEmptied(round, node) || rests(round, node, here, restarts)) {
            return;
        }
        Operation evacuation = evacuation(round, node, why, restarts);
        round.put(
                evacuation,
                Reason.of(
                                Severity.WARNING,
                                EventKind.EVACUATION_BEGUN,
                                node,
                                "is evacuating its " + count
                                        + (restarts ? " VMs by restarting them elsewhere: " : " VMs: ") + why)
                        .in(evacuation.id()));
    }

    private static Operation evacuation(Round round, NodeId node, String why, boolean restarts) {
        return Operation.begun(
                        round.nextOperation(),
                        OperationKind.EVACUATE,
                        Purpose.FAILING_HOST,
                        round.view().now())
                .node(node)
                .reason(why)
                .policy(DrainPolicy.DEFAULT.withForce(restarts))
                .build();
    }

    /** Pausing the last node of a Windows cluster would only keep its roles from being restarted there. */
    private static int rolesThatCanLeave(ClusterView view, NodeId node) {
        NodeView host = view.node(node).orElseThrow();
        // The pause that Drover has asked for takes along the roles that do not run.
        boolean isPauseAsked = host.record().windowsPause().isPresent();
        long roles = host.report().flatMap(NodeReport::windows).stream()
                .flatMap(windows -> windows.cluster().roles().stream())
                .filter(role -> !isPauseAsked || !role.state().isAtRest())
                .count();
        return roles > 0 && new WindowsClusters(view).hasOtherNodeUp(host) ? (int) roles : 0;
    }

    /** Cancels a node's automatic evacuation. */
    private static void cancel(Round round, NodeId node, Predicate<Operation> which, String why) {
        for (Operation operation : round.running()) {
            boolean isMeant = operation.purpose() == Purpose.FAILING_HOST
                    && operation.node().equals(Optional.of(node));
            if (isMeant && which.test(operation) && !operation.cancelRequested()) {
                round.put(
                        operation.cancelling(),
                        Reason.of(Severity.INFO, EventKind.EVACUATION, node, why)
                                .in(operation.id()));
            }
        }
    }

    private static boolean isBeingEmptied(Round round, NodeId node) {
        return round.running().stream()
                .anyMatch(operation -> operation.node().equals(Optional.of(node)) && operation.emptiesNode());
    }

    /**
     * Returns whether to hold off after an evacuation: for a delay, and then until some VM can move. The delay grows
     * with the number of times the VMs moved in the last hour, so an intermittent fault does not bounce them around.
     * The last step does not wait for the live migrations before it.
     */
    private static boolean rests(Round round, NodeId node, List<VmRecord> here, boolean restarts) {
        Instant now = round.view().now();
        List<Operation> recent = round.operations().stream()
                .filter(operation -> operation.kind() == OperationKind.EVACUATE
                        && (!restarts || operation.policy().force())
                        && operation
                                .finishedAt()
                                .filter(end -> Duration.between(end, now).compareTo(MEMORY) <= 0)
                                .isPresent())
                .toList();
        List<Operation> moving = recent.stream()
                .filter(operation -> here.stream().anyMatch(vm -> hasMoved(operation, vm)))
                .toList();
        List<Operation> ofNode = recent.stream()
                .filter(operation -> operation.node().equals(Optional.of(node)))
                .toList();
        Optional<Instant> last = Stream.concat(moving.stream(), ofNode.stream())
                .flatMap(operation -> operation.finishedAt().stream())
                .max(Comparator.naturalOrder());
        if (last.isEmpty()) {
            return false;
        }
        Duration pause = PAUSE.multipliedBy(1L << Math.min(DOUBLINGS, Math.max(0, moving.size() - 1)));
        if (Duration.between(last.get(), now).compareTo(pause) < 0) {
            return true;
        }
        return !ofNode.isEmpty()
                && rolesThatCanLeave(round.view(), node) == 0
                && here.stream().noneMatch(vm -> canLeave(round, node, vm, restarts));
    }

    private static boolean canLeave(Round round, NodeId node, VmRecord vm, boolean restarts) {
        Operation evacuation = evacuation(round, node, "", restarts);
        if (PlannedFailoverPermission.isPermitted(round.view(), evacuation, vm)
                && PlannedFailoverRules.choose(round, round.hosts(), evacuation, vm) instanceof MovePlanner.Target) {
            return true;
        }
        boolean isRestarted = restarts && vm.spec().failsOver();
        VmSpec moving = isRestarted ? vm.spec().atRest() : vm.spec().carryingFiles();
        return (isRestarted || (vm.spec().leavesLive() && !LostInMigration.isRecent(round.view(), vm)))
                && Destinations.toMove(round, round.hosts(), vm.withSpec(moving), node, List.of(), Optional.empty())
                        instanceof Choice.Chosen;
    }

    private static boolean hasMoved(Operation operation, VmRecord vm) {
        return operation
                .step(vm.id())
                .filter(step -> step.state() == StepState.DONE)
                .isPresent();
    }

    /** Returns whether a node reports no problem that calls for evacuation. */
    private static boolean isWell(NodeView node, ClusterView view) {
        NodeState state = NodeStates.of(node, view);
        return (state == NodeState.UP || state == NodeState.PAUSED) && !HostHealth.isCritical(node, view);
    }

    /** Returns why a node must be evacuated. Empty if it need not be, or cannot be asked to send VMs. */
    private static Optional<String> cause(NodeView node, ClusterView view) {
        if (node.record().witness()) {
            return Optional.empty();
        }
        NodeState state = NodeStates.of(node, view);
        return switch (state) {
            case UP, PAUSED ->
                HostHealth.worst(node, view)
                        .filter(signal -> HostHealth.isCritical(node, view))
                        .map(HostHealth::text);
            case QUARANTINED -> Optional.of("it is quarantined, because it failed too often");
            case ISOLATED -> isolation(node, view);
            case JOINING, DOWN -> Optional.empty();
        };
    }

    private static Optional<String> isolation(NodeView node, ClusterView view) {
        boolean lasts = node.record().fencing() == FencingState.CLEAR
                && NodeStates.isHeard(node, view.now())
                && NodeStates.sessionless(node, view).compareTo(ISOLATION) >= 0;
        return lasts ? Optional.of("it " + NodeStates.isolated(node, view)) : Optional.empty();
    }
}
