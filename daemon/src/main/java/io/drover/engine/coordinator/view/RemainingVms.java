package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.text.NameOrder;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the VMs that would stay on a host if its node were removed, and could be lost with its disks. Immutable. */
public final class RemainingVms {
    private static final String OF_A_ROLE = "it is a role, which its Windows cluster moves and fails over";

    private final ClusterView view;
    private final Set<VmId> roles;
    private final Map<NodeId, List<VmRecord>> stopped = new HashMap<>();

    /** Reads all VMs of the view once. */
    public RemainingVms(ClusterView view) {
        this.view = view;
        this.roles = OtherVms.allRoles(view);
        for (VmRecord vm : view.vms().values()) {
            if (vm.phase() instanceof Phase.Stopped phase) {
                phase.lastOwner()
                        .ifPresent(node -> stopped.computeIfAbsent(node, _ -> new ArrayList<>())
                                .add(vm));
            }
        }
    }

    /** Returns the last host of a VM that has no owner and is not about to fail over, unless that host is removed. */
    public static Optional<NodeId> hostOf(VmRecord vm, ClusterView view) {
        boolean stays = vm.desired() == DesiredState.OFF || !vm.spec().failsOver();
        return stays && vm.phase() instanceof Phase.Stopped phase
                ? phase.lastOwner().filter(node -> view.node(node).isPresent())
                : Optional.empty();
    }

    /**
     * Returns a node's remaining VMs, each with what the removal means for it. Unclustered VMs that are off are known
     * only if the node has reported to this coordinator.
     */
    public SortedMap<VmId, String> on(NodeView node) {
        SortedMap<VmId, String> notes = new TreeMap<>(Comparator.comparing(VmId::value, NameOrder::compare));
        NodeVms reported = view.vms().node(node.id());
        Stream.of(
                        reported.leftOver().stream(),
                        reported.unplaced().stream(),
                        node.record().unmanaged().lastKnown().stream())
                .flatMap(Function.identity())
                .filter(vm -> view.vm(vm).isEmpty() && !view.isUnreadable(vm))
                .forEach(vm -> notes.put(
                        vm, roles.contains(vm) ? OF_A_ROLE : "it is not in the cluster, so Drover does not move it"));
        stopped.getOrDefault(node.id(), List.of()).forEach(vm -> notes.put(vm.id(), note(vm, node.id())));
        if (NodeStates.isGone(node.record()) || !NodeStates.isHeard(node, view.now())) {
            view.vms().placedOn(node.id()).forEach(vm -> notes.put(vm.id(), note(vm, node.id())));
        }
        return notes;
    }

    private String note(VmRecord vm, NodeId host) {
        VmSpec spec = vm.spec();
        if (spec.isRole()) {
            return OF_A_ROLE;
        }
        Optional<String> obstacle = spec.traits()
                .pin()
                .map(MobilityLimit::text)
                .or(() -> HostSuitability.noOtherHost(view, spec, host))
                .or(() -> spec.isWatched() ? Optional.of("Drover only monitors it") : Optional.empty());
        if (obstacle.isPresent()) {
            return obstacle.get() + "; move or restore it yourself, or remove it from the cluster";
        }
        return vm.desired() == DesiredState.RUNNING && spec.failsOver()
                ? "it fails over as soon as another host can take it"
                : "you can start it on another host afterwards";
    }
}
