package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.GuestReport;
import io.drover.model.report.NodeReport;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells nodes which guest a name means. Records and reports are joined by name, but a host that has never read a VM's
 * record knows only what people have called the guest there. Pure.
 */
public final class GuestNames {

    private GuestNames() {}

    /**
     * Returns the identifiers, by name, of the VMs that a node reports under other names, and of those about to be
     * added whose name or identifier it reports.
     */
    public static Map<VmId, String> orders(Map<VmId, VmRecord> vms, Collection<Request> waiting, NodeReport report) {
        Set<String> unknown = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (GuestReport guest : report.guests()) {
            VmRecord named = vms.get(guest.vm());
            if (!guest.identifier().isEmpty() && (named == null || !named.spec().mayBe(guest.identifier()))) {
                unknown.add(guest.identifier());
            }
        }
        if (unknown.isEmpty()) {
            return Map.of();
        }
        Map<VmId, String> orders = new HashMap<>();
        for (VmRecord vm : vms.values()) {
            if (unknown.contains(vm.spec().hypervisorId())
                    && !identifier(vm.spec()).isEmpty()) {
                orders.put(vm.id(), identifier(vm.spec()));
            }
        }
        for (Request request : waiting) {
            if (request instanceof Request.AddVm add
                    && !vms.containsKey(add.spec().id())) {
                VmId name = add.spec().id();
                String identifier = identifier(add.spec());
                boolean isHere = unknown.contains(identifier)
                        || report.guests().stream().anyMatch(guest -> guest.vm().equals(name));
                if (isHere
                        && !identifier.isEmpty()
                        && orders.values().stream().noneMatch(identifier::equalsIgnoreCase)) {
                    orders.putIfAbsent(name, identifier);
                }
            }
        }
        return Collections.unmodifiableMap(orders);
    }

    /** Returns a node whose report would mislead as to where a new VM runs, until it has obeyed its orders. */
    static Optional<NodeId> misleading(ClusterView view, VmSpec vm) {
        String identifier = identifier(vm);
        if (identifier.isEmpty()) {
            return Optional.empty();
        }
        return view.nodes().values().stream()
                .filter(node -> !NodeStates.isGone(node.record()))
                .filter(node -> node.report().stream()
                        .flatMap(report -> report.guests().stream())
                        .filter(guest -> guest.state() != GuestState.OFF
                                && !guest.identifier().isEmpty())
                        .anyMatch(guest ->
                                guest.vm().equals(vm.id()) != guest.identifier().equalsIgnoreCase(identifier)))
                .map(NodeView::id)
                .findFirst();
    }

    private static String identifier(VmSpec vm) {
        return ProtectedGuests.Entry.of(vm).identifier();
    }
}
