package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.report.AbilityReport;
import io.drover.model.report.GuestReport;
import io.drover.model.report.NodeReport;
import io.drover.model.settings.ShutdownPolicy;
import io.drover.model.update.Immovable;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Says how a VM leaves a host that shuts down, by the {@link ShutdownPolicy}, and whether it waits for its host. */
public final class ShutdownRules {
    /** How long the installed hooks hold a shutdown up, less a margin. */
    private static final Duration HOOK_WAITS = Duration.ofMinutes(8);

    private static final Duration LEAST_FOR_MOVES = Duration.ofMinutes(2);

    /** A VM whose backup has not ended by then may not be savable either, and needs the rest of the time to shut down. */
    private static final Duration BUSY_WAIT = Duration.ofMinutes(5);

    /** Hosts that were shut down together boot at different speeds. */
    private static final Duration KEEPER_WAIT = Duration.ofMinutes(3);

    private ShutdownRules() {}

    /**
     * Returns whether a VM that has not left yet must be saved or shut down now, so that it stops before its host.
     *
     * @param isBusy whether a backup or the like keeps it from moving
     */
    public static boolean isOutOfTime(Round round, Operation operation, boolean isBusy) {
        Duration forMoves = TimeOrder.longer(
                LEAST_FOR_MOVES, HOOK_WAITS.minus(round.view().settings().shutdownTimeout()));
        return operation.isForShutdown()
                && !round.view()
                        .now()
                        .isBefore(
                                operation.createdAt().plus(isBusy ? TimeOrder.shorter(BUSY_WAIT, forMoves) : forMoves));
    }

    /**
     * Returns whether a migration may go on although its host's shutdown is out of time. A save would write more than the
     * migration has left to send, so the migration gets the time of that save if its pace so far is enough.
     */
    public static boolean mayFinish(ClusterView view, Operation shutdown, OperationStep step, VmRecord vm) {
        NodeId source = shutdown.node().orElseThrow();
        Instant now = view.now();
        long spentMillis = Duration.between(step.startedAt().orElse(now), now).toMillis();
        long leftMillis =
                Duration.between(now, shutdown.createdAt().plus(HOOK_WAITS)).toMillis();
        return withoutMigration(view, vm, source) == MoveKind.QUICK
                && Reports.guest(view, vm.id(), source)
                        .flatMap(GuestReport::move)
                        .filter(move -> move.bytesLeft() < vm.spec().memory())
                        .filter(move ->
                                (double) move.bytesLeft() * spentMillis < (double) move.bytesSent() * leftMillis)
                        .isPresent();
    }

    /**
     * Returns how a VM stops that does not leave its host live. It is saved, as Hyper-V would do, unless its own stop
     * action or the policy says otherwise, or it has a device that rules a save out.
     */
    public static MoveKind withoutMigration(ClusterView view, VmRecord vm, NodeId owner) {
        boolean isSaved = policy(view) == ShutdownPolicy.DRAIN
                && canSave(view, owner)
                && !vm.own().forbidsSave()
                && vm.spec().traits().mobilityLimits().isEmpty()
                && (Reports.isRunningOn(view, vm.id(), owner) || Reports.isResumable(view, vm));
        return isSaved ? MoveKind.QUICK : MoveKind.RESTART;
    }

    /** Returns whether a host can save its guests so that another can restore them. QEMU cannot. */
    public static boolean canSave(ClusterView view, NodeId host) {
        return view.node(host)
                .flatMap(NodeView::report)
                .map(NodeReport::abilities)
                .filter(AbilityReport::hasRegistrations)
                .isPresent();
    }

    /** Returns the running drain for the shutdown of a node's host. */
    public static Optional<Operation> drainOf(Round round, NodeId node) {
        return round.running().stream()
                .filter(operation ->
                        operation.isForShutdown() && operation.node().equals(Optional.of(node)))
                .findFirst();
    }

    /** Returns the shutdown drain that takes precedence over a requested drain of the same node. */
    public static Optional<Operation> overriding(Round round, Operation operation) {
        return operation.kind() == OperationKind.DRAIN && !operation.isForShutdown()
                ? drainOf(round, operation.node().orElseThrow())
                : Optional.empty();
    }

    /**
     * Returns whether a requested drain must leave a VM to its host's shutdown. The drain stays open, so that it
     * continues if the shutdown is cancelled.
     */
    public static boolean isOverridden(Round round, Operation operation, VmId vm) {
        if (operation.kind() != OperationKind.DRAIN || operation.isForShutdown()) {
            return false;
        }
        boolean stopsWithHost = round.vm(vm)
                .flatMap(VmRecord::stopRequest)
                .flatMap(request -> round.operation(request.operation()))
                .filter(Operation::isForShutdown)
                .isPresent();
        return stopsWithHost
                || overriding(round, operation)
                        .flatMap(shutdown -> shutdown.step(vm))
                        .filter(step -> !step.state().isFinal())
                        .isPresent();
    }

    /** Returns whether the VMs must shut down with the host and stay on it. */
    public static boolean freezes(Round round, Operation operation) {
        return operation.isForShutdown() && policy(round.view()) == ShutdownPolicy.FREEZE;
    }

    /** Returns whether a VM that does not migrate is left to the automatic actions of its host. QEMU has none. */
    public static boolean leavesToHypervisor(Round round, Operation operation, VmRecord vm) {
        return operation.isForShutdown()
                && !vm.spec().isProtected()
                && vm.phase()
                        .node()
                        .flatMap(round.view()::node)
                        .flatMap(NodeView::report)
                        .filter(report -> report.abilities().hasRegistrations())
                        .isPresent();
    }

    private static ShutdownPolicy policy(ClusterView view) {
        return view.settings().failover().shutdownPolicy();
    }

    /** Returns how a VM leaves a node whose host is shutting down. */
    static MoveKind kind(ClusterView view, VmRecord vm, NodeId owner) {
        return vm.spec().movesLive() && policy(view) == ShutdownPolicy.DRAIN
                ? MoveKind.LIVE
                : withoutMigration(view, vm, owner);
    }

    /** Returns the node that a VM was shut down with, if the VM should try it first. */
    static Optional<NodeId> firstChoice(Round round, VmRecord vm) {
        return wasShutDownWith(vm)
                .filter(node -> Optional.ofNullable(round.view().nodes().get(node))
                        .filter(known -> NodeStates.closed(known, round.view()).isEmpty())
                        .isPresent());
    }

    /** Returns why a VM must wait for the node it was shut down with, or empty if it may start. */
    public static Optional<String> awaited(Round round, VmRecord vm) {
        if (round.isStopped()) {
            return Optional.of("waiting for the cluster to start");
        }
        Optional<NodeId> kept = keptFor(round.view(), vm);
        if (kept.isPresent() || policy(round.view()) != ShutdownPolicy.FREEZE) {
            return kept.map(node -> "waiting for " + node + " to be resumed")
                    .or(() -> awaitedKeeper(round, vm).map(node -> "waiting for " + node + ", which has its memory"));
        }
        return wasShutDownWith(vm)
                .flatMap(round::node)
                .filter(node -> node.mode() == NodeMode.LEAVING
                        && (node.fencing() == FencingState.CLEAR || node.fencing() == FencingState.LEFT))
                .map(node -> "waiting for " + node.id() + ", with which it was shut down and will start again");
    }

    /** Returns the absent host that a VM was saved with, for a while. Any other host would boot the VM from its disks. */
    private static Optional<NodeId> awaitedKeeper(Round round, VmRecord vm) {
        ClusterView view = round.view();
        return wasShutDownWith(vm)
                .filter(host -> vm.savedState().isKeptBy(host))
                .filter(host -> round.node(host)
                        .filter(node -> NodeStates.isGone(node) && !node.isConfirmedOff())
                        .isPresent())
                .filter(host -> round.operations().stream()
                        .filter(drain -> drain.isForShutdown() && drain.node().equals(Optional.of(host)))
                        .map(drain -> TimeOrder.later(drain.finishedAt().orElse(drain.createdAt()), view.since()))
                        .anyMatch(since -> view.now().isBefore(since.plus(KEEPER_WAIT))));
    }

    /** Returns the paused node whose drain has saved a VM or shut it down, because it could not leave. */
    public static Optional<NodeId> keptFor(ClusterView view, VmRecord vm) {
        return (vm.isParked() ? vm.phase().node() : wasShutDownWith(vm))
                .flatMap(view::node)
                .filter(node -> !isReleasedByUpdate(view, vm, node))
                .map(NodeView::record)
                .filter(node -> node.mode() == NodeMode.PAUSED && !node.isConfirmedOff())
                .map(NodeRecord::id)
                .filter(node ->
                        vm.isParked() || drainThatKept(view, vm.id(), node).isPresent());
    }

    /** Only its own host can restore a saved VM, so its memory is given up only for a failover. */
    private static boolean isReleasedByUpdate(ClusterView view, VmRecord vm, NodeView node) {
        UpdatedHost host = new UpdatedHost(view, node);
        boolean failsOver = NodeStates.isGone(node.record())
                && vm.spec().failsOver()
                && !List.copyOf(vm.spec().possibleOwners()).equals(List.of(node.id()));
        boolean hasWaitedEnough = !host.keepsVmsStopped() || (failsOver && !vm.isParked() && host.isOverdue());
        return node.record().isPausedByUpdate() && hasWaitedEnough && (host.isUp() || !vm.isParked() || failsOver);
    }

    /** Returns whether a drain has shut a VM down and owes it a start. An administrator's drain does once it is resumed. */
    static boolean isOwedAStart(ClusterView view, VmRecord vm) {
        return wasShutDownWith(vm)
                .flatMap(view::node)
                .flatMap(node -> drainThatKept(view, vm.id(), node.id())
                        .filter(drain -> drain.purpose() == Purpose.ROLLING_UPDATE
                                || node.record().mode() == NodeMode.ACTIVE))
                .filter(drain -> drain.policy().immovable() == Immovable.SHUT_DOWN)
                .isPresent();
    }

    private static Optional<Operation> drainThatKept(ClusterView view, VmId vm, NodeId node) {
        return view.operations().values().stream()
                .filter(operation -> operation.emptiesNode() && operation.node().equals(Optional.of(node)))
                .sorted(Comparator.comparing(Operation::createdAt).reversed())
                .filter(drain -> drain.step(vm).isPresent())
                .findFirst()
                .filter(drain -> drain.step(vm).orElseThrow().isKept());
    }

    private static Optional<NodeId> wasShutDownWith(VmRecord vm) {
        return vm.phase() instanceof Phase.Stopped stopped
                ? stopped.lastOwner().filter(node -> vm.drainedFrom().equals(Optional.of(node)))
                : Optional.empty();
    }
}
