package io.drover.engine.coordinator.view;

import io.drover.model.FencingState;
import io.drover.model.GuestReport;
import io.drover.model.GuestState;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import java.util.Map;
import java.util.Optional;

/** Questions to the nodes' reports. */
public final class Reports {
    private Reports() {}

    /** What a node says of a guest. */
    public static Optional<GuestReport> guest(ClusterView view, VmId vm, NodeId node) {
        return Optional.ofNullable(view.nodes().get(node)).flatMap(known -> known.guest(vm));
    }

    /** Whether a node says that it executes a guest; one that is proved gone does not, whatever it said last. */
    public static boolean isRunningOn(ClusterView view, VmId vm, NodeId node) {
        return Optional.ofNullable(view.nodes().get(node))
                .filter(known -> !NodeStates.isGone(known.record()))
                .flatMap(known -> known.guest(vm))
                .filter(guest -> guest.state() == GuestState.RUNNING)
                .isPresent();
    }

    /** Whether a node reported lately. */
    public static boolean isHeard(ClusterView view, NodeId node) {
        return Optional.ofNullable(view.nodes().get(node))
                .filter(known -> NodeStates.isHeard(known, view.now()))
                .isPresent();
    }

    /**
     * The node that said last that it executes a guest; the word of a node that is not there any more says nothing.
     *
     * @param but the node that is not asked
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
