package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.report.NodeReport;
import io.drover.model.vm.VmRecord;
import io.drover.model.windows.WindowsCluster;
import java.util.List;
import java.util.Set;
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
        if (node.report().isPresent()) {
            return outside(view, node.id());
        }
        // A Windows cluster fails its roles over to the other nodes.
        Set<String> roles = view.nodes().keySet().stream()
                .flatMap(other -> roles(view, other).stream())
                .collect(Collectors.toSet());
        return unclustered(view, node.record().unmanaged().lastKnown().stream(), roles);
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
                .map(VmRecord::id);
        return Stream.concat(outside(view, node).stream().map(Obstacles::notClustered), watched.map(Obstacles::watched))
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
