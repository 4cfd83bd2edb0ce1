package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.operations.LostInMigration;
import io.drover.engine.coordinator.scheduling.targets.Destinations;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.placement.Choice;
import io.drover.model.FencingState;
import io.drover.model.HealthLevel;
import io.drover.model.NodeId;
import io.drover.model.NodeState;
import io.drover.model.Operation;
import io.drover.model.OperationKind;
import io.drover.model.Purpose;
import io.drover.model.Reason;
import io.drover.model.Severity;
import io.drover.model.StepState;
import io.drover.model.Topic;
import io.drover.model.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Automatically evacuates unhealthy nodes by live migration, for as long as they stay unhealthy. */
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
        if (!round.isArmed() || NodeStates.isSettling(view)) {
            return;
        }
        for (NodeView node : view.nodes().values()) {
            Optional<String> cause = cause(node, view);
            if (cause.isPresent()) {
                begin(round, node.id(), cause.get());
            } else if (isWell(node, view)) {
                end(round, node.id());
            }
        }
    }

    private static void begin(Round round, NodeId node, String why) {
        List<VmRecord> here = round.vms().placedOn(node).stream()
                .filter(vm -> !vm.spec().isWatched() && !vm.isParked())
                .toList();
        int count = here.size() + OtherVms.roles(round.view(), node).size();
        if (count == 0 || isBeingEmptied(round, node) || rests(round, node, here)) {
            return;
        }
        Operation evacuation = Operation.begun(
                        round.nextOperation(),
                        OperationKind.EVACUATE,
                        Purpose.FAILING_HOST,
                        round.view().now())
                .node(node)
                .reason(why)
                .build();
        round.put(
                evacuation,
                Reason.of(Severity.WARNING, Topic.EVACUATION, node, "is evacuating its " + count + " VMs: " + why)
                        .in(evacuation.id()));
    }

    /** Cancels the automatic evacuation of a recovered node, which keeps its remaining VMs. */
    private static void end(Round round, NodeId node) {
        for (Operation operation : round.running()) {
            boolean isMeant = operation.purpose() == Purpose.FAILING_HOST
                    && operation.node().equals(Optional.of(node));
            if (isMeant && !operation.cancelRequested()) {
                round.put(
                        operation.cancelling(),
                        Reason.of(Severity.INFO, Topic.EVACUATION, node, "is healthy again and keeps its VMs")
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
     */
    private static boolean rests(Round round, NodeId node, List<VmRecord> here) {
        Instant now = round.view().now();
        List<Operation> recent = round.operations().stream()
                .filter(operation -> operation.kind() == OperationKind.EVACUATE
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
                && OtherVms.roles(round.view(), node).isEmpty()
                && here.stream()
                        .noneMatch(vm -> vm.spec().leavesLive()
                                && !LostInMigration.isRecent(round.view(), vm)
                                && Destinations.toMove(
                                                round,
                                                round.hosts(),
                                                vm.withSpec(vm.spec().carryingFiles()),
                                                node,
                                                List.of(),
                                                Optional.empty())
                                        instanceof Choice.Chosen);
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
        return (state == NodeState.UP || state == NodeState.PAUSED)
                && node.health().compareTo(HealthLevel.CRITICAL) < 0;
    }

    /** Returns why a node must be evacuated. Empty if it need not be, or cannot be asked to send VMs. */
    private static Optional<String> cause(NodeView node, ClusterView view) {
        if (node.record().witness()) {
            return Optional.empty();
        }
        NodeState state = NodeStates.of(node, view);
        return switch (state) {
            case UP, PAUSED -> illness(node);
            case QUARANTINED -> Optional.of("it is quarantined, since it was lost too often");
            case ISOLATED -> isolation(node, view);
            case JOINING, DOWN -> Optional.empty();
        };
    }

    private static Optional<String> illness(NodeView node) {
        if (node.health().compareTo(HealthLevel.CRITICAL) < 0) {
            return Optional.empty();
        }
        return Optional.of(NodeStates.worstProbe(node)
                .map(probe -> "probe " + probe.name() + " is "
                        + probe.level().name().toLowerCase(Locale.ROOT) + ": " + probe.evidence())
                .orElse("it reports critical"));
    }

    private static Optional<String> isolation(NodeView node, ClusterView view) {
        boolean lasts = node.record().fencing() == FencingState.CLEAR
                && NodeStates.isHeard(node, view.now())
                && NodeStates.sessionless(node, view).compareTo(ISOLATION) >= 0;
        return lasts ? Optional.of("it " + NodeStates.isolated(node, view)) : Optional.empty();
    }
}
