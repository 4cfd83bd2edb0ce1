package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.scheduling.operations.StoppedRoles;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.windows.ClusterConcerns;
import io.drover.engine.windows.WindowsPicture;
import io.drover.model.Finding;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeState;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.SignalFaults;
import io.drover.model.problem.WindowsFaults;
import io.drover.model.report.NodeReport;
import io.drover.model.update.RollingUpdate;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsNodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the problems of the Windows failover clusters that hosts belong to. A host has one at most. Pure. */
public final class WindowsProblems {
    private WindowsProblems() {}

    static List<Fault> of(ClusterView view, WindowsClusters windows) {
        List<Fault> problems = new ArrayList<>();
        for (WindowsCluster cluster : windows.all()) {
            cluster.nodes().stream()
                    .filter(node -> node.state().isOut())
                    .forEach(node ->
                            ofNodeThatIsOut(cluster, node, view, windows).ifPresent(problems::add));
            problems.addAll(WindowsFaults.ofRoles(cluster));
            boolean isUpdating = isUpdating(view);
            new ClusterConcerns(windows.picture(cluster))
                    .all().stream()
                            .flatMap(concern -> SignalFaults.of(concern, cluster, isUpdating).stream())
                            .map(fault -> fault.cause() == Cause.VOLUME_WITHOUT_ACCESS
                                    ? fault.affecting(List.of(), stalled(cluster, windows))
                                    : fault)
                            .forEach(problems::add);
        }
        for (NodeView host : view.nodes().values()) {
            host.report()
                    .flatMap(NodeReport::windows)
                    .filter(_ -> NodeStates.isHeard(host, view.now()))
                    .filter(_ -> windows.stateOf(host)
                            .filter(WindowsNodeState::isOut)
                            .isEmpty())
                    .flatMap(membership -> ofMembership(host.record(), membership, view))
                    .or(() -> StoppedRoles.problems(view, host).findFirst())
                    .ifPresent(problems::add);
        }
        return problems;
    }

    /** Returns the problems of the nodes that have no agent. A node that is out has that problem instead. */
    static List<Fault> ofMissingAgents(WindowsClusters windows) {
        return windows.all().stream()
                .flatMap(cluster -> cluster.nodes().stream()
                        .filter(node -> !node.state().isOut()
                                && windows.host(node.name()).isEmpty())
                        .map(node -> WindowsFaults.withoutAgent(cluster, node)))
                .toList();
    }

    /** Returns the concerns of a cluster that are no problem, or not yet. */
    public static List<String> notices(ClusterView view, WindowsPicture picture) {
        boolean isUpdating = isUpdating(view);
        return new ClusterConcerns(picture)
                .all().stream()
                        .filter(concern -> !SignalFaults.isToldElsewhere(concern.kind())
                                && SignalFaults.of(concern, picture.cluster(), isUpdating)
                                        .isEmpty())
                        .map(Finding::text)
                        .toList();
    }

    /** Returns whether a rolling update runs its commands on a host, or reboots it. */
    private static boolean isUpdating(ClusterView view) {
        RollingUpdateState state = new RollingUpdateState(view);
        return state.isLed() && !state.run().pending().isEmpty() && state.run().stage() == RollingUpdate.Stage.WORKING;
    }

    /** Windows does not say which roles use a volume, but their guests are Paused-Critical when it is gone. */
    private static List<VmId> stalled(WindowsCluster cluster, WindowsClusters windows) {
        return cluster.roles().stream()
                .filter(role -> windows.host(role.owner())
                        .flatMap(host -> host.guest(role.vm()))
                        .filter(guest -> guest.vitals() == Vitals.STALLED)
                        .isPresent())
                .map(WindowsCluster.Role::vm)
                .toList();
    }

    private static Optional<Fault> ofNodeThatIsOut(
            WindowsCluster cluster, WindowsCluster.Node node, ClusterView view, WindowsClusters windows) {
        Fault fault = WindowsFaults.nodeOut(cluster, node);
        Optional<NodeView> known = windows.host(node.name());
        if (known.isEmpty()) {
            return Optional.of(fault);
        }
        NodeView host = known.get();
        NodeState state = NodeStates.of(host, view);
        if (state == NodeState.DOWN || state == NodeState.ISOLATED) {
            return Optional.empty();
        }
        Fault ofHost = fault.affecting(List.of(host.id()), fault.vms());
        boolean failsOver = !host.record().windows().roles().isEmpty() && node.state() != WindowsNodeState.QUARANTINED;
        return Optional.of(failsOver ? ofHost.because(Cause.WINDOWS_FAILOVER) : ofHost);
    }

    /**
     * Returns the monitored roles that last ran on a host, and that no host runs now. Windows says nothing of them while it
     * has no quorum.
     */
    static List<VmId> idleRoles(NodeId host, ClusterView view) {
        return view.vms().values().stream()
                .filter(vm -> vm.spec().isRole() && vm.desired() == DesiredState.RUNNING)
                .filter(vm -> vm.phase().node().equals(Optional.of(host)))
                .map(VmRecord::id)
                .filter(vm -> Reports.runsOn(view, vm, Optional.empty()).isEmpty())
                .toList();
    }

    /**
     * Returns whether a host reports the guests of the roles that it last ran as stopped, and nothing shows that a role
     * runs. A cluster that merely does not answer proves nothing.
     */
    private static boolean hasStoppedItsRoles(NodeRecord node, ClusterView view) {
        return !node.windows().roles().isEmpty()
                && node.windows().roles().stream()
                        .allMatch(role -> Reports.guest(view, role.vm(), node.id())
                                .filter(guest -> !guest.isInMemory())
                                .isPresent())
                && view.nodes().values().stream()
                        .allMatch(other -> WindowsClusters.answerOf(other, view).isEmpty()
                                && (NodeStates.isHeard(other, view.now())
                                        || other.record().windows().roles().isEmpty()))
                && roles(view)
                        .allMatch(role ->
                                Reports.runsOn(view, role, Optional.empty()).isEmpty());
    }

    private static Stream<VmId> roles(ClusterView view) {
        return view.vms().values().stream().filter(vm -> vm.spec().isRole()).map(VmRecord::id);
    }

    private static Optional<Fault> ofMembership(NodeRecord node, WindowsMembership windows, ClusterView view) {
        WindowsCluster cluster = windows.cluster();
        if (!cluster.trouble().isEmpty() && hasStoppedItsRoles(node, view)) {
            return Optional.of(WindowsFaults.stopped(
                    node.id(), cluster.trouble(), roles(view).toList()));
        } else if (!cluster.trouble().isEmpty()) {
            return Optional.of(WindowsFaults.windowsClusterSilent(node.id(), cluster.trouble())
                    .affecting(List.of(), idleRoles(node.id(), view)));
        }
        return windows.obeyed()
                .filter(order ->
                        order.failback().isPresent() && !windows.refusal().isEmpty())
                .filter(_ -> node.windowsPause().isPresent())
                .map(order -> WindowsFaults.windowsNodePaused(node.id(), order.cmdlet(cluster.self())));
    }
}
