package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.engine.coordinator.view.WindowsHost;
import io.drover.model.Limits;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.Operation;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.update.HostTurn;
import io.drover.model.update.RollingUpdate;
import io.drover.model.vm.VmRecord;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsCluster;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The coordinator's part in a host's turn of a rolling update: the changes that must be atomic with another decision,
 * or must happen without the update's leader. Pure.
 */
public final class HostTurns {
    private HostTurns() {}

    /** Returns an untouched host to service if nobody leads the update any more. */
    public static void advance(Round round) {
        RollingUpdateState state = new RollingUpdateState(round.view());
        if (!state.isLed() && resumeUntouched(round)) {
            restart(round);
        }
    }

    /** Resumes the update's current host if no command has begun on it, and returns whether it did. */
    static boolean resumeUntouched(Round round) {
        RollingUpdate run = new RollingUpdateState(round.view()).run();
        Optional<NodeRecord> host = pausedHost(round).filter(node -> run.isBeforeCommand() && !round.isStopped());
        host.ifPresent(node -> NodeRequests.resumeAfterUpdate(round, node));
        return host.isPresent();
    }

    /**
     * Ends the turn of a host that is not about to reboot, and returns that host. It then stops and starts with the
     * cluster like any other, even if it is the only one to get its power back.
     */
    static Optional<NodeId> yieldToClusterStop(Round round) {
        RollingUpdate run = new RollingUpdateState(round.view()).run();
        boolean yields =
                run.isBeforeCommand() || (run.stage() == RollingUpdate.Stage.WORKING && run.incarnation() == 0);
        Optional<NodeId> host = pausedHost(round).filter(node -> yields).map(NodeRecord::id);
        if (host.isPresent()) {
            restart(round);
        }
        return host;
    }

    private static Optional<NodeRecord> pausedHost(Round round) {
        return new RollingUpdateState(round.view())
                .run().pending().stream().findFirst().flatMap(round::node).filter(NodeRecord::isPausedByUpdate);
    }

    private static void restart(Round round) {
        RollingUpdateState state = new RollingUpdateState(round.view());
        round.put(round.view()
                .settings()
                .withRollingUpdate(
                        state.run()
                                .waiting()
                                .revised()
                                .withChangedAt(Optional.of(round.view().now())),
                        state.lead().withTurn(Optional.empty())));
    }

    /** Refuses an update's drain that a cancellation or an administrator's drain has overtaken. */
    static Optional<Verdict> unlessDue(ClusterView view, NodeView host, String what) {
        boolean isOutOfTurn = view.settings()
                .rollingUpdateRun()
                .filter(run -> !run.isAt(host.id()) || run.stage() == RollingUpdate.Stage.WAITING)
                .isPresent();
        boolean isOverridden =
                new UpdatedHost(view, host).turn().isPresent() && !host.record().isPausedByUpdate();
        return isOutOfTurn || isOverridden
                ? Optional.of(Verdicts.refused(
                        what, "the rolling update no longer works on it", Remedy.of(ActionKind.SHOW_UPDATE)))
                : Optional.empty();
    }

    /** Stores an update's drain as that of the current turn. It withdraws an earlier order to reboot. */
    static void recordDrain(Round round, Operation drain) {
        ClusterSettings settings = round.view().settings();
        HostTurn turn = turnOf(round.view(), drain);
        settings.rollingUpdateRun()
                .ifPresent(run -> round.put(settings.withRollingUpdate(
                        run.incarnation() == 0 ? run : run.withIncarnation(0).revised(),
                        settings.rollingUpdateLead().withTurn(Optional.of(turn)))));
    }

    /** A second drain finds the host empty, so the turn keeps what the first has found. */
    private static HostTurn turnOf(ClusterView view, Operation drain) {
        NodeView host = view.node(drain.node().orElseThrow()).orElseThrow();
        Optional<HostTurn> before = new UpdatedHost(view, host).turn();
        Stream<VmId> vms = view.vms().on(host.id()).stream()
                .filter(vm -> !vm.spec().isWatched() && Reports.isWorking(view, vm))
                .map(VmRecord::id);
        WindowsHost windows = new WindowsHost(view, host);
        Stream<String> roles = windows.cluster().stream()
                .flatMap(cluster -> cluster.roles().stream())
                .filter(role -> role.state() == RoleState.ONLINE)
                .map(WindowsCluster.Role::group);
        return new HostTurn(
                host.id(),
                drain.id(),
                Optional.empty(),
                merged(before.map(HostTurn::vms), vms),
                merged(before.map(HostTurn::roles), roles));
    }

    private static <T extends Comparable<T>> List<T> merged(Optional<List<T>> earlier, Stream<T> now) {
        return Stream.concat(earlier.stream().flatMap(List::stream), now)
                .distinct()
                .limit(Limits.VMS_PER_NODE)
                .sorted()
                .toList();
    }

    /**
     * Returns why a change of the run must not order its host's reboot. The coordinator decides one request or round at
     * a time, so it gives the host no VM between this check and the stored order.
     */
    static Optional<String> objectionToReboot(ClusterView view, RollingUpdate next) {
        return hostToReboot(view, next).flatMap(updated -> {
            NodeRecord node = updated.host().record();
            if (view.clusterStop().isPresent() || !view.settings().failover().isEnabled(view.now())) {
                return Optional.of("the cluster is stopped, or automatic failover is suspended");
            } else if (node.mode() != NodeMode.PAUSED) {
                return Optional.of(node.id() + " is in service");
            }
            return updated.blockingVms().stream().findFirst().map(vm -> "VM " + vm + " is on " + node.id());
        });
    }

    /** Returns the turn to store with a change of the run. A cancellation keeps it, because the reboot may still come. */
    static Optional<HostTurn> after(ClusterView view, RollingUpdate next) {
        Optional<HostTurn.OrderedReboot> order = hostToReboot(view, next)
                .map(updated -> new HostTurn.OrderedReboot(
                        view.now(), updated.host().live().map(LiveNode::bootId).orElse("")));
        return view.settings()
                .rollingUpdateLead()
                .turn()
                .filter(turn -> next.stage() != RollingUpdate.Stage.WAITING)
                .map(turn -> turn.withReboot(next.incarnation() == 0 ? Optional.empty() : order.or(turn::reboot)))
                .filter(turn -> next.isAt(turn.node()) || turn.reboot().isPresent());
    }

    private static Optional<UpdatedHost> hostToReboot(ClusterView view, RollingUpdate next) {
        RollingUpdate before = new RollingUpdateState(view).run();
        boolean ordersReboot = next.stage() == RollingUpdate.Stage.WORKING
                && next.incarnation() > 0
                && (before.stage() != next.stage() || before.incarnation() != next.incarnation());
        return next.pending().stream()
                .findFirst()
                .filter(node -> ordersReboot)
                .flatMap(view::node)
                .map(host -> new UpdatedHost(view, host))
                .filter(updated -> updated.turn().isPresent());
    }
}
