package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds stale registrations: what a Hyper-V host keeps of a VM that another host has imported from the same files.
 * Pure.
 *
 * <p>Such a host refuses to receive the VM. It can start the VM only if the registration has recovered, which no report
 * tells. So a VM that has an owner never leaves for that host, and no forecast counts on the host. A VM without an
 * owner is down anyway, so it may be started there, but only after all other hosts.
 *
 * <p>A registration of an earlier definition bars its host outright: see {@link
 * io.drover.model.report.HostAbilities#retired}.
 */
public final class StaleRegistrations {
    private StaleRegistrations() {}

    /** Returns the VMs that cannot go to a node, because they have an owner and the node has a stale registration. */
    public static Set<VmId> barring(NodeView node, VmIndex vms) {
        return vms.node(node.id()).leftOver().stream()
                .map(vms::get)
                .filter(vm -> vm != null && isOwned(vm) && isStaleOn(node, vm))
                .map(VmRecord::id)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the VMs that run on their owners, and that a node has registered with the same definition. */
    public static List<VmRecord> sharing(NodeView node, ClusterView view) {
        return barring(node, view.vms()).stream()
                .sorted()
                .flatMap(vm -> view.vm(vm).stream())
                .filter(vm ->
                        vm.phase() instanceof Phase.Placed placed && Reports.isRunningOn(view, vm.id(), placed.owner()))
                .toList();
    }

    /** Returns whether a VM has an owner, so that a stale registration bars a host and does not just rank it last. */
    public static boolean isOwned(VmRecord vm) {
        return vm.phase() instanceof Phase.Placed || vm.phase() instanceof Phase.Migrating;
    }

    /** Returns the nodes that have a stale registration of a VM. */
    public static Set<NodeId> nodes(ClusterView view, VmRecord vm) {
        return view.nodes().values().stream()
                .filter(node -> isStaleOn(node, vm))
                .map(NodeView::id)
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether a node has the VM registered, but not in memory, while the record names another node. For a VM
     * that is off, the record names the last owner. A VM that never had an owner has no stale registration.
     */
    private static boolean isStaleOn(NodeView node, VmRecord vm) {
        return node.guest(vm.id()).filter(guest -> !guest.isInMemory()).isPresent()
                && vm.phase().node().filter(owner -> !owner.equals(node.id())).isPresent()
                && node.report()
                        .filter(report -> report.abilities().hasRegistrations())
                        .isPresent();
    }
}
