package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.report.GuestReport;
import io.drover.model.report.NodeReport;
import io.drover.model.vm.VmRecord;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsNotes;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the VMs on a node that Drover does not move. A reboot of its host would stop them. */
public final class OtherVms {

    private OtherVms() {}

    /** Returns the guests in a node's memory that have no record, without the roles of a Windows cluster. */
    public static List<VmId> outside(ClusterView view, NodeId node) {
        return unclustered(view, view.vms().node(node).unplaced().stream(), roles(view, node));
    }

    /** Like {@link #outside}, but goes by its record for a node that has not reported to this coordinator. */
    public static List<VmId> lastKnown(ClusterView view, NodeView node) {
        List<VmId> found = node.report().isPresent()
                ? outside(view, node.id())
                : unclustered(view, node.record().unmanaged().lastKnown().stream(), Set.of());
        // A role's guest arrives before its host lists the role, and a failed host's roles are on the others.
        Set<VmId> roles = found.isEmpty() ? Set.of() : allRoles(view);
        return found.stream().filter(vm -> !roles.contains(vm)).toList();
    }

    /** Returns the VMs that any host reports as roles of a Windows failover cluster, or was last known to have as such. */
    public static Set<VmId> allRoles(ClusterView view) {
        return view.nodes().values().stream()
                .flatMap(node -> Stream.concat(
                        roles(view, node.id()).stream().map(VmId::of),
                        node.record().windows().all().map(WindowsNotes.NotedRole::vm)))
                .collect(Collectors.toSet());
    }

    private static List<VmId> unclustered(ClusterView view, Stream<VmId> guests, Set<String> roles) {
        return guests.filter(vm -> view.vm(vm).isEmpty() && !view.isUnreadable(vm) && !roles.contains(vm.value()))
                .sorted()
                .toList();
    }

    /** Returns the obstacle of each VM that a drain leaves on a node without trying to move it. */
    public static List<Obstacle> left(ClusterView view, NodeId node) {
        Set<String> roles = roles(view, node);
        Stream<VmId> watched = view.vms().placedOn(node).stream()
                .filter(vm -> vm.spec().isWatched() && !roles.contains(vm.id().value()))
                // The record of a role that has left names this node a little longer.
                .filter(vm -> !vm.spec().isRole()
                        || Reports.guest(view, vm.id(), node)
                                .filter(GuestReport::isInMemory)
                                .isPresent())
                .map(VmRecord::id);
        Function<VmId, Obstacle> unmanaged =
                view.node(node).filter(WindowsClusters::isMember).isPresent()
                        ? Obstacles::noRole
                        : Obstacles::notClustered;
        return Stream.concat(outside(view, node).stream().map(unmanaged), watched.map(Obstacles::watched))
                .toList();
    }

    /** Returns the names of the VMs that a Windows failover cluster has on a node. */
    public static Set<String> roles(ClusterView view, NodeId node) {
        return view.node(node).flatMap(NodeView::report).flatMap(NodeReport::windows).stream()
                .flatMap(windows -> windows.cluster().roles().stream())
                .map(WindowsCluster.Role::name)
                .collect(Collectors.toSet());
    }
}
