package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the registrations that a Hyper-V host has kept of a VM which was imported elsewhere in place. The host refuses to
 * receive such a VM, and starts it only if the registration has recovered, which no report tells. So no VM leaves its owner
 * for such a host, and no forecast counts on it. A VM that is down has nothing to lose, and tries it last. Pure.
 *
 * <p>A registration of an earlier definition bars its host outright: see {@link io.drover.model.report.HostAbilities#retired}.
 */
public final class StaleRegistrations {
    private StaleRegistrations() {}

    /** Returns the VMs that cannot go to a node, by the given records. */
    public static Set<VmId> barring(NodeView node, VmIndex vms) {
        return vms.node(node.id()).leftOver().stream()
                .map(vms::get)
                .filter(vm -> vm != null && isOwned(vm) && isOn(node, vm))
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

    /** Returns whether a VM has an owner to lose. */
    public static boolean isOwned(VmRecord vm) {
        return vm.phase() instanceof Phase.Placed || vm.phase() instanceof Phase.Migrating;
    }

    /** Returns the nodes that have a stale registration of a VM. */
    public static Set<NodeId> nodes(ClusterView view, VmRecord vm) {
        return view.nodes().values().stream()
                .filter(node -> isOn(node, vm))
                .map(NodeView::id)
                .collect(Collectors.toSet());
    }

    /** The real registration of a VM that is off is with its last owner. One that never had an owner has no stale one. */
    private static boolean isOn(NodeView node, VmRecord vm) {
        return node.guest(vm.id()).filter(guest -> !guest.isInMemory()).isPresent()
                && vm.phase().node().filter(owner -> !owner.equals(node.id())).isPresent()
                && node.report()
                        .filter(report -> report.abilities().hasRegistrations())
                        .isPresent();
    }
}
