package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.LeaseState;
import io.drover.model.report.GuestReport;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestWork;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Queries over the nodes' reports. */
public final class Reports {
    /** Longer than the interval between a node's reports. */
    public static final Duration NEXT_REPORT = Duration.ofSeconds(1);

    private Reports() {}

    /** Returns a node's report on a guest. */
    public static Optional<GuestReport> guest(ClusterView view, VmId vm, NodeId node) {
        return Optional.ofNullable(view.nodes().get(node)).flatMap(known -> known.guest(vm));
    }

    /** Whether a node reports running a guest. False for a node proved gone, whatever it last reported. */
    public static boolean isRunningOn(ClusterView view, VmId vm, NodeId node) {
        return Optional.ofNullable(view.nodes().get(node))
                .filter(known -> !NodeStates.isGone(known.record()))
                .flatMap(known -> known.guest(vm))
                .filter(guest -> guest.state() == GuestState.RUNNING)
                .isPresent();
    }

    /** Whether a host of the VM reports that its guest executes, and is neither silent nor stalled. */
    public static boolean isWorking(ClusterView view, VmRecord vm) {
        return vm.phase().nodes().stream()
                .flatMap(node -> view.node(node).stream())
                .anyMatch(host -> isWorkingOn(host, vm));
    }

    /** Like {@link #isWorking}, for the last report of one host. */
    public static boolean isWorkingOn(NodeView host, VmRecord vm) {
        return host.guest(vm.id())
                .filter(guest ->
                        GuestWork.isWorking(guest.state(), host.abilities().vitalsOf(vm.spec(), guest)))
                .isPresent();
    }

    /** Whether a VM is paused on an owner that is in contact, and neither the lease nor its storage keeps it so. */
    public static boolean isResumable(ClusterView view, VmRecord vm) {
        return vm.phase() instanceof Phase.Placed placed
                && view.node(placed.owner())
                        .filter(node -> NodeStates.isInContact(node, view))
                        .filter(node -> node.report().orElseThrow().lease().state() == LeaseState.HELD)
                        .flatMap(node -> node.guest(vm.id()))
                        .filter(guest -> guest.state() == GuestState.PAUSED && guest.vitals() != Vitals.STALLED)
                        .isPresent();
    }

    /**
     * Whether a VM is to stay saved. A VM that somebody has started is not, even before its host has changed the
     * record.
     */
    public static boolean isKeptSaved(ClusterView view, VmRecord vm) {
        boolean runs = vm.phase()
                .node()
                .filter(node -> isRunningOn(view, vm.id(), node))
                .isPresent();
        return vm.isParked() || (vm.isKeptSaved() && !runs);
    }

    /** Returns the VM's owner or last owner, if that node is in contact and reports the VM as saved. */
    public static Optional<NodeView> savedOn(ClusterView view, VmRecord vm) {
        return vm.phase()
                .node()
                .flatMap(view::node)
                .filter(node -> node.record().fencing() == FencingState.CLEAR && NodeStates.isHeard(node, view.now()))
                .filter(node -> node.guest(vm.id())
                        .filter(guest -> guest.state() == GuestState.SAVED)
                        .isPresent());
    }

    /** Whether a node has reported recently. */
    public static boolean isHeard(ClusterView view, NodeId node) {
        return Optional.ofNullable(view.nodes().get(node))
                .filter(known -> NodeStates.isHeard(known, view.now()))
                .isPresent();
    }

    /**
     * Returns a node whose last report shows the guest running. Ignores nodes that are gone or being fenced.
     *
     * @param but a node to exclude
     */
    public static Optional<NodeId> runsOn(ClusterView view, VmId vm, Optional<NodeId> but) {
        return view.nodes().entrySet().stream()
                .filter(entry -> !but.equals(Optional.of(entry.getKey())))
                .filter(entry -> entry.getValue().record().fencing() == FencingState.CLEAR
                        && isRunningOn(view, vm, entry.getKey()))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
