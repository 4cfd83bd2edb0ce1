package io.drover.engine.history;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.event.OutageCause;
import io.drover.model.history.LostGuest;
import io.drover.model.report.GuestReport;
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

    /** Returns the roles that last went down with a host. */
    static List<LostGuest> lostWith(NodeView host) {
        return host.record().windows().loss().stream()
                .flatMap(loss -> loss.all()
                        .map(role -> new LostGuest(role.vm().value(), host.id().value(), loss.at(), Optional.empty())))
                .toList();
    }

    /** Returns whether Windows reports a role as online. Its host then sent heartbeats until a moment ago. */
    static boolean isOnline(VmRecord vm, WindowsClusters windows) {
        return windows.role(vm.id())
                .filter(role -> role.state() == RoleState.ONLINE)
                .isPresent();
    }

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

    /**
     * Returns why a role has no confirmation, as far as Windows or the guest's host states that. The record proves
     * nothing, because it takes any guest that is off or gone for one that somebody has stopped.
     */
    static OutageCause lack(VmRecord vm, ClusterView view, WindowsClusters windows) {
        List<NodeView> hosts = view.nodes().values().stream()
                .filter(host -> NodeStates.isHeard(host, view.now())
                        && host.guest(vm.id()).isPresent())
                .toList();
        for (NodeView host : hosts) {
            GuestReport guest = host.guest(vm.id()).orElseThrow();
            Optional<OutageCause> ailment = VmWork.ailment(host.abilities().vitalsOf(vm.spec(), guest));
            if (guest.state().isExecuting() || (guest.isInMemory() && ailment.isPresent())) {
                return ailment.orElse(OutageCause.UNSEEN);
            }
        }
        if (mayRunBeyondAgents(vm, windows)) {
            return OutageCause.UNSEEN;
        } else if (hosts.stream().anyMatch(host -> hasStoppedWithWindows(vm, host, view, windows))) {
            return OutageCause.WINDOWS_STOPPED;
        }
        return windows.role(vm.id())
                .map(role -> switch (role.state()) {
                    case FAILED -> OutageCause.CRASHED;
                    case OFFLINE -> offline(role, windows);
                    case ONLINE, PARTLY_ONLINE, PENDING, UNKNOWN -> OutageCause.UNSEEN;
                })
                .orElse(OutageCause.UNSEEN);
    }

    /** Returns whether the role last ran on this host, for which no Windows cluster answers any more. */
    private static boolean hasStoppedWithWindows(
            VmRecord vm, NodeView host, ClusterView view, WindowsClusters windows) {
        return WindowsClusters.answerOf(host, view).isEmpty()
                && windows.of(host).isEmpty()
                && host.record().windows().roles().stream()
                        .anyMatch(role -> role.vm().equals(vm.id()));
    }

    private static OutageCause offline(WindowsCluster.Role role, WindowsClusters windows) {
        if (windows.isStranded(role)) {
            return OutageCause.UNSEEN;
        }
        return windows.isStoppedOnPurpose(role) ? OutageCause.STOPPED : OutageCause.HOST_WORK;
    }
}
