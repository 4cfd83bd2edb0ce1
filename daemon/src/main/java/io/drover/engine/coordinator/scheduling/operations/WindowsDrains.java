package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostHealth;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Resumes;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.TimeOrder;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeState;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.StepState;
import io.drover.model.report.NodeReport;
import io.drover.model.settings.FailbackMode;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.StoppedRole;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsOrder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Has a Windows failover cluster move its own roles off a node that Drover empties. The node's record notes that Drover
 * paused it there before the order is given, so that any later coordinator resumes it, and none resumes a node that a
 * person had paused. A pause that Windows carries out only after the resume is noted again, and so is lifted again.
 */
public final class WindowsDrains {
    /** How long an operation waits for a Windows cluster that does not answer. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** How long Drover's own VMs let the roles go first. A Windows drain may hang, and must not keep them there. */
    private static final Duration ROLES_FIRST = Duration.ofMinutes(30);

    private static final Duration ROLES_FIRST_ON_FAILING_HOST = Duration.ofMinutes(2);

    /** How long an evacuation waits out a refusal. If the host is still failing then, another evacuation begins. */
    private static final Duration REFUSAL_OF_EVACUATION = Duration.ofMinutes(30);

    private WindowsDrains() {}

    /** How far the Windows cluster is with its part of an operation. */
    sealed interface Progress {
        /** It has nothing to do, or has resumed the node. */
        record Done() implements Progress {}

        /**
         * It has no role left on the node.
         *
         * @param isPaused false if it refuses to pause an evacuated node, which keeps the roles that do not run
         */
        record Emptied(boolean isPaused) implements Progress {}

        /**
         * It is at work, or is asked again.
         *
         * @param outcome what the operation fails with if its deadline passes now
         */
        record Pending(String outcome) implements Progress {
            Pending() {
                this("the deadline passed before the Windows cluster had moved its roles");
            }
        }

        /**
         * It will not do it. The text ends with the cmdlet to run.
         *
         * @param hasTried whether it has drained the node, and something has stayed
         */
        record Failed(String text, boolean hasTried) implements Progress {
            Failed(String text) {
                this(text, false);
            }
        }
    }

    /** Notes in the records which nodes Drover pauses, and which it has resumed. */
    public static void advance(Round round) {
        for (NodeView node : round.view().nodes().values()) {
            membership(node, round.view()).ifPresent(windows -> {
                NodeRecord record = round.node(node.id()).orElseThrow();
                Optional<Operation> emptying = emptying(round.view(), node.id());
                boolean isUp = windows.cluster().ownState() == WindowsNodeState.UP;
                boolean isResumed = windows.obeyed()
                        .filter(order -> order.failback().isPresent())
                        .map(WindowsOrder::operation)
                        .equals(record.windowsPause());
                Optional<OperationId> next = record.windowsPause()
                        .or(() -> windows.late().filter(WindowsOrder::isDrain).map(WindowsOrder::operation));
                if (emptying.isPresent() && (isUp || next.isPresent())) {
                    next = emptying.map(Operation::id);
                } else if (isUp
                        && isResumed
                        && (isInService(node, round.view()) || !node.record().hasReturningRoles())) {
                    next = Optional.empty();
                }
                if (!next.equals(record.windowsPause())) {
                    round.put(record.withWindowsPause(next));
                }
            });
        }
    }

    /** Returns what a node's Windows cluster is to do now. */
    public static Optional<WindowsOrder> order(ClusterView view, NodeId id) {
        return view.node(id).flatMap(node -> membership(node, view).flatMap(windows -> order(view, node, windows)));
    }

    private static Optional<WindowsOrder> order(ClusterView view, NodeView node, WindowsMembership windows) {
        Optional<OperationId> pause = node.record().windowsPause();
        Optional<OperationId> emptying = emptying(view, node.id()).map(Operation::id);
        WindowsNodeState state = windows.cluster().ownState();
        if (!windows.cluster().trouble().isEmpty()) {
            return Optional.empty();
        }
        if (emptying.isPresent()) {
            return emptying.filter(_ -> pause.equals(emptying) || state != WindowsNodeState.UP)
                    .map(WindowsOrder::drain);
        }
        Optional<WindowsOrder> forRoles = orderForStoppedRoles(view, node);
        if (forRoles.isPresent()) {
            return forRoles;
        }
        // Until it is paused, Windows may give roles to a host that has been evacuated without a pause.
        if (state == WindowsNodeState.UP && (isEvacuated(view, node) || isResumedLate(node, windows))) {
            return pause.map(WindowsOrder::drain);
        }
        // A refused resume is repeated after its operation has ended, with the same failback.
        Optional<Operation> resume = pause.flatMap(id -> Resumes.after(view, node.id(), id));
        FailbackMode failback = resume.map(known -> asksForEachRole(view, known) ? FailbackMode.NONE : known.failback())
                .orElse(FailbackMode.POLICY);
        return pause.filter(_ -> isInService(node, view)
                        && resume.filter(WindowsDrains::isMoving).isEmpty())
                .map(id -> new WindowsOrder(id, Optional.of(failback)));
    }

    /** Returns whether the call of an earlier resume has opened a node that is drained. */
    private static boolean isResumedLate(NodeView node, WindowsMembership windows) {
        return node.record().isDrained()
                && windows.late().filter(order -> !order.isDrain()).isPresent();
    }

    /** Lifts the pause of a host that is out of service while a role starts there, and then renews it. See {@link StoppedRoles}. */
    private static Optional<WindowsOrder> orderForStoppedRoles(ClusterView view, NodeView node) {
        boolean lifts =
                node.record().stoppedRoles().stream().anyMatch(role -> role.stage() == StoppedRole.Stage.STARTING);
        return node.record()
                .windowsPause()
                .filter(_ -> node.record().hasReturningRoles()
                        && new UpdatedHost(view, node).isUp()
                        && !isInService(node, view))
                .map(pause ->
                        lifts ? new WindowsOrder(pause, Optional.of(FailbackMode.NONE)) : WindowsOrder.drain(pause));
    }

    /**
     * Returns whether Drover itself asks for the roles that a resume brings back. Windows does not say how it has moved a role,
     * so only such a live migration proves an updated host. Roles on a node without an agent cannot be asked for.
     */
    static boolean asksForEachRole(ClusterView view, Operation resume) {
        NodeId id = resume.node().orElseThrow();
        if (resume.roles().isEmpty()
                || view.settings().updateHistory().of(id).unproven().isEmpty()) {
            return false;
        }
        WindowsClusters windows = new WindowsClusters(view);
        return view.node(id)
                .flatMap(windows::of)
                .filter(cluster -> cluster.nodes().stream()
                        .allMatch(node -> windows.host(node.name()).isPresent()))
                .isPresent();
    }

    private static boolean isEvacuated(ClusterView view, NodeView node) {
        return node.record()
                        .windowsPause()
                        .map(id -> view.operations().get(id))
                        .filter(last ->
                                last.kind() == OperationKind.EVACUATE && last.state() == OperationState.COMPLETED)
                        .isPresent()
                && HostHealth.isCritical(node, view)
                && view.settings().failover().isEnabled(view.now())
                && new WindowsClusters(view).hasOtherNodeUp(node);
    }

    /** Roles return after Drover's own VMs, which would otherwise find the host's migration slots taken. */
    private static boolean isMoving(Operation resume) {
        return resume.steps().stream().anyMatch(step -> step.state() == StepState.RUNNING);
    }

    /**
     * Returns what the moves off a node wait for. Its Windows cluster takes all of the host's migration slots while it
     * drains, and Hyper-V refuses a move beyond them.
     */
    static Optional<String> awaited(ClusterView view, NodeId node) {
        boolean hasRoles = view.node(node)
                .flatMap(found -> membership(found, view))
                .filter(windows -> !windows.cluster().roles().isEmpty())
                .isPresent();
        return emptying(view, node)
                .filter(operation -> hasRoles && progress(view, operation) instanceof Progress.Pending)
                .filter(operation -> view.now().isBefore(operation.createdAt().plus(headStart(operation))))
                .map(operation -> "the Windows cluster to move its roles");
    }

    private static Duration headStart(Operation operation) {
        Duration usual = operation.kind() == OperationKind.EVACUATE ? ROLES_FIRST_ON_FAILING_HOST : ROLES_FIRST;
        return operation
                .deadline()
                .map(end -> Duration.between(operation.createdAt(), end).dividedBy(2))
                .filter(half -> half.compareTo(usual) < 0)
                .orElse(usual);
    }

    static boolean isInService(NodeView node, ClusterView view) {
        return NodeStates.of(node, view) == NodeState.UP && !HostHealth.isCritical(node, view);
    }

    /** Returns how far a node's Windows cluster is with a drain, an evacuation or a resume. */
    static Progress progress(ClusterView view, Operation operation) {
        Optional<NodeView> found = operation.node().flatMap(view::node);
        if (found.isEmpty() || operation.leavesRoles()) {
            return new Progress.Done();
        }
        NodeView node = found.get();
        Optional<WindowsMembership> known = membership(node, view);
        boolean isPaused = node.record().windowsPause().isPresent();
        if (known.isEmpty()) {
            // A new agent reports before it has read its Windows cluster.
            boolean isAwaited = node.record().windowsPause().equals(Optional.of(operation.id()))
                    || (isPaused && !NodeStates.isHeard(node, view.now()));
            return isAwaited ? silent(view, operation, "its node does not report") : new Progress.Done();
        }
        WindowsMembership windows = known.get();
        WindowsCluster cluster = windows.cluster();
        // The agent may be about to lift the pause for a role that was to come back.
        boolean mayBeEmptied = operation.emptiesNode() && !node.record().hasReturningRoles();
        boolean isDone =
                operation.emptiesNode() ? mayBeEmptied && cluster.isEmptied() : !isPaused || !isInService(node, view);
        if (isDone) {
            return operation.emptiesNode() ? new Progress.Emptied(true) : new Progress.Done();
        } else if (!cluster.trouble().isEmpty()) {
            return silent(view, operation, cluster.trouble());
        }
        if (StayingRoles.mayKeepRoles(operation)) {
            StayingRoles staying = new StayingRoles(new Round(view), operation, node);
            if (staying.mayBeEmptied(cluster)) {
                return mayBeEmptied && staying.isEmptied(cluster) ? new Progress.Emptied(true) : new Progress.Pending();
            }
        }
        Optional<WindowsOrder> obeyed = standingObeyed(view, node, windows);
        // Windows reports a drain as failed while other roles are still leaving.
        boolean hasFailed = cluster.ownState() == WindowsNodeState.DRAIN_FAILED
                && mayBeEmptied
                && cluster.roles().stream().noneMatch(role -> role.state() == RoleState.PENDING);
        if (obeyed.isEmpty() || (windows.refusal().isEmpty() && !hasFailed)) {
            return new Progress.Pending();
        }
        if (windows.refusal().isEmpty()) {
            return new Progress.Failed(
                    "the Windows cluster could not move all its groups; to see which have stayed: Get-ClusterNode "
                            + cluster.self() + " | Get-ClusterGroup",
                    true);
        } else if (operation.kind() == OperationKind.EVACUATE
                && cluster.roles().stream().allMatch(role -> role.state().isAtRest())) {
            return new Progress.Emptied(false);
        }
        String text = "the Windows cluster refused (" + windows.refusal() + "); run: "
                + obeyed.get().cmdlet(cluster.self());
        return waitsOutRefusal(view, operation) ? new Progress.Pending(text) : new Progress.Failed(text);
    }

    /**
     * Storage Spaces Direct refuses a pause until its repair has ended. That error is not told from others, because its
     * form over WS-Management is unknown. A person who drains a node gets the refusal at once.
     */
    private static boolean waitsOutRefusal(ClusterView view, Operation operation) {
        if (operation.kind() != OperationKind.EVACUATE) {
            return operation.purpose() == Purpose.ROLLING_UPDATE;
        }
        // Only a new evacuation tries again to move a VM that this one has given up.
        return view.now().isBefore(operation.createdAt().plus(REFUSAL_OF_EVACUATION))
                && operation.shownSteps().stream().noneMatch(step -> step.state() == StepState.FAILED);
    }

    /** Returns why the Windows cluster refuses the node's standing order, worded to follow "because". */
    public static Optional<String> refusal(ClusterView view, NodeId id) {
        return view.node(id)
                .flatMap(node -> membership(node, view)
                        .filter(windows -> !windows.refusal().isEmpty())
                        .flatMap(windows -> standingObeyed(view, node, windows)
                                .map(order -> "its Windows cluster refuses to "
                                        + (order.failback().isEmpty() ? "pause" : "resume") + " it: "
                                        + windows.refusal())));
    }

    private static Optional<WindowsOrder> standingObeyed(ClusterView view, NodeView node, WindowsMembership windows) {
        return windows.obeyed().filter(order -> order(view, node, windows).equals(Optional.of(order)));
    }

    private static Progress silent(ClusterView view, Operation operation, String why) {
        Instant since = TimeOrder.later(operation.createdAt(), view.since());
        if (view.now().isBefore(since.plus(PATIENCE))) {
            return new Progress.Pending();
        }
        String text = "the Windows cluster does not answer (" + why + "); see: Get-ClusterNode";
        if (operation.purpose() == Purpose.ROLLING_UPDATE && operation.emptiesNode()) {
            // Such a drain may have waited for long when an agent restarts, and its deadline ends it.
            return new Progress.Pending(text);
        }
        return operation.policy().leavesOthers() ? new Progress.Done() : new Progress.Failed(text);
    }

    static Optional<Operation> emptying(ClusterView view, NodeId node) {
        return running(view, node)
                .filter(operation ->
                        operation.emptiesNode() && !operation.leavesRoles() && !operation.cancelRequested())
                .findFirst();
    }

    private static Stream<Operation> running(ClusterView view, NodeId node) {
        return view.operations().values().stream()
                .filter(operation ->
                        !operation.state().isFinal() && operation.node().equals(Optional.of(node)));
    }

    private static Optional<WindowsMembership> membership(NodeView node, ClusterView view) {
        return node.report().flatMap(NodeReport::windows).filter(_ -> NodeStates.isHeard(node, view.now()));
    }
}
