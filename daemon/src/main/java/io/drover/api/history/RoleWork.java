package io.drover.api.history;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.event.OutageCause;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsCluster;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Says what a Windows failover cluster adds to {@link VmWork} for a monitored role, whose record lags behind. Pure. */
final class RoleWork {
    private RoleWork() {}

    /**
     * Returns the poll that shows a role working. That of the host which last had it counts for as long as there is one:
     * if that host has died, the role's start elsewhere would otherwise pass for a live migration.
     *
     * @param lastHost the name of that host; empty if there is none
     */
    static Optional<VmWork.Confirmation> confirmation(VmRecord vm, String lastHost, ClusterView view) {
        List<VmWork.Confirmation> all = view.nodes().values().stream()
                .filter(host -> !isDownWith(vm, host))
                .flatMap(host -> VmWork.confirmation(vm, host.id(), view).stream())
                .toList();
        return all.stream()
                .filter(found -> found.host().value().equals(lastHost))
                .findFirst()
                .or(() -> all.stream().min(Comparator.comparing(VmWork.Confirmation::age)));
    }

    /** Returns whether a role has gone down with the host of this name, which is still out of its Windows cluster. */
    static boolean isDownWith(VmRecord vm, String host, ClusterView view) {
        return !host.isEmpty()
                && view.node(new NodeId(host))
                        .filter(node -> isDownWith(vm, node))
                        .isPresent();
    }

    private static boolean isDownWith(VmRecord vm, NodeView host) {
        return host.record()
                .windows()
                .loss()
                .filter(loss -> loss.isNodeOut()
                        && loss.all().anyMatch(role -> role.vm().equals(vm.id())))
                .isPresent();
    }

    /** Returns whether a role may run on a node without an agent, where Windows does not say that it is down. */
    private static boolean mayRunBeyondAgents(VmRecord vm, WindowsClusters windows) {
        return windows.mayBeBeyondAgents(vm.id())
                && windows.role(vm.id()).filter(role -> role.state().isAtRest()).isEmpty();
    }

    /** Returns the node without an agent on which Windows reports a role as online. */
    static Optional<String> nodeWithoutAgent(VmRecord vm, WindowsClusters windows) {
        return windows.role(vm.id())
                .filter(role -> role.state() == RoleState.ONLINE && windows.isBeyondAgents(role))
                .map(role -> role.owner().toLowerCase(Locale.ROOT));
    }

    /** Returns why a role has no confirmation. Its record takes any guest that is off for one that somebody has stopped. */
    static OutageCause lack(VmRecord vm, ClusterView view, WindowsClusters windows) {
        Optional<WindowsCluster.Role> role = windows.role(vm.id());
        OutageCause byRecord = VmWork.lack(vm, view);
        if (mayRunBeyondAgents(vm, windows)) {
            return OutageCause.UNSEEN;
        } else if (role.isEmpty()) {
            return vm.phase() instanceof Phase.Stopped && windows.mayRunUnseen() ? OutageCause.UNSEEN : byRecord;
        }
        return switch (role.get().state()) {
            case FAILED -> OutageCause.CRASHED;
            case OFFLINE -> OutageCause.STOPPED;
            case UNKNOWN -> byRecord.isPlanned() ? OutageCause.UNSEEN : byRecord;
            case ONLINE, PARTLY_ONLINE, PENDING -> byRecord;
        };
    }
}
