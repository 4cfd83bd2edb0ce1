package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.UnmanagedGuests;
import io.drover.model.report.NodeReport;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.Optional;
import java.util.TreeSet;

/** Records the ownerless guests that each node runs or may start, for when the node is unreachable. */
public final class UnmanagedGuestNotes {
    private UnmanagedGuestNotes() {}

    public static void advance(Round round) {
        for (NodeView node : round.view().nodes().values()) {
            round.node(node.id()).filter(record -> !record.witness()).ifPresent(record -> {
                UnmanagedGuests next = next(round, node, record);
                if (!next.equals(record.unmanaged())) {
                    round.put(record.withUnmanaged(next));
                }
            });
        }
    }

    private static UnmanagedGuests next(Round round, NodeView node, NodeRecord record) {
        if (Suspicion.isOff(node, round.view())) {
            // It runs nothing, regardless of its lease.

            return record.unmanaged().off(record.incarnation());
        }
        if (record.fencing() != FencingState.CLEAR
                || !NodeStates.isHeard(node, round.view().now())) {
            return record.unmanaged();
        }
        NodeReport report = node.report().orElseThrow();
        TreeSet<VmId> found = new TreeSet<>();
        for (VmId vm : round.vms().node(node.id()).unplaced()) {
            GuestState state = node.guest(vm).orElseThrow().state();
            if ((state == GuestState.RUNNING || state == GuestState.PAUSED) && isNobodys(round, vm, node.id())) {
                found.add(vm);
            }
        }
        for (VmId vm : report.mayStart()) {
            if (hasNoRecord(round, vm)) {
                found.add(vm);
            }
        }
        return new UnmanagedGuests(record.incarnation(), found);
    }

    private static boolean hasNoRecord(Round round, VmId vm) {
        return round.vm(vm).isEmpty() && !round.view().isUnreadable(vm);
    }

    private static boolean isNobodys(Round round, VmId vm, NodeId node) {
        Optional<VmRecord> record = round.vm(vm);
        if (record.isEmpty()) {
            return hasNoRecord(round, vm);
        }
        Phase phase = record.get().phase();
        // A node that has just stopped the VM may not have reported that yet.
        return phase instanceof Phase.Assigned
                || (phase instanceof Phase.Stopped && !phase.node().equals(Optional.of(node)));
    }
}
