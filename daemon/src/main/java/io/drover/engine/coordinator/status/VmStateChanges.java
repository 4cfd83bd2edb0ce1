package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.VmIndex;
import io.drover.model.FencingState;
import io.drover.model.NodeId;
import io.drover.model.NodeState;
import io.drover.model.VmId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Finds the VMs whose {@link VmStates#state} may differ from one view to the next. Used by one thread. */
public final class VmStateChanges {
    private VmIndex vms = VmIndex.EMPTY;
    private Map<NodeId, Standing> nodes = Map.of();

    /** What the states of VMs depend on in a node, besides its guests. */
    private record Standing(NodeState state, FencingState fencing) {}

    /** Starts from a cluster without VMs. */
    public VmStateChanges() {}

    /** Returns the names to look at again since the previous call. Some may have no record any more. */
    public Set<VmId> next(ClusterView view) {
        Set<VmId> changed = view.vms().changedSince(vms);
        // The states of these also depend on the time and on the settings.
        view.vms().unsettledOrAbsent().forEach(vm -> changed.add(vm.id()));
        Map<NodeId, Standing> now = new HashMap<>();
        view.nodes()
                .forEach((id, node) -> now.put(
                        id,
                        new Standing(NodeStates.of(node, view), node.record().fencing())));
        Set<NodeId> either = new HashSet<>(now.keySet());
        either.addAll(nodes.keySet());
        for (NodeId node : either) {
            if (!Objects.equals(now.get(node), nodes.get(node))) {
                changed.addAll(view.vms().node(node).records().keySet());
                changed.addAll(view.vms().node(node).unplaced());
            }
        }
        vms = view.vms();
        nodes = now;
        return changed;
    }
}
