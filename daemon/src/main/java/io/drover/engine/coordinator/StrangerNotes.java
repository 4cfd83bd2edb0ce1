package io.drover.engine.coordinator;

import io.drover.model.PowerState;
import io.drover.model.FencingState;
import io.drover.model.GuestState;
import io.drover.model.NodeId;
import io.drover.model.NodeRecord;
import io.drover.model.NodeReport;
import io.drover.model.Phase;
import io.drover.model.Strangers;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import java.util.Optional;
import java.util.TreeSet;

/** Keeps on record which guests the nodes execute, or may start, that are nobody's, for the time when they cannot be asked. */
final class StrangerNotes {
    private StrangerNotes() {}

    /** One round. */
    static void advance(Draft draft) {
        for (NodeView node : draft.view().nodes().values()) {
            draft.node(node.id()).filter(record -> !record.witness()).ifPresent(record -> {
                Strangers next = next(draft, node, record);
                if (!next.equals(record.strangers())) {
                    draft.put(record.withStrangers(next));
                }
            });
        }
    }

    private static Strangers next(Draft draft, NodeView node, NodeRecord record) {
        if (isWithoutPower(draft.view(), node)) {
            return new Strangers(record.incarnation(), new TreeSet<>());
        }
        if (record.fencing() != FencingState.CLEAR
                || !NodeStates.isHeard(node, draft.view().now())) {
            return record.strangers();
        }
        NodeReport report = node.report().orElseThrow();
        TreeSet<VmId> found = new TreeSet<>();
        for (VmId vm : draft.vms().node(node.id()).unplaced()) {
            GuestState state = node.guest(vm).orElseThrow().state();
            if ((state == GuestState.RUNNING || state == GuestState.PAUSED) && isNobodys(draft, vm, node.id())) {
                found.add(vm);
            }
        }
        for (VmId vm : report.mayStart()) {
            if (hasNoRecord(draft, vm)) {
                found.add(vm);
            }
        }
        return new Strangers(record.incarnation(), found);
    }

    /**
     * Whether its fencing device said, since the node was last heard, that it has no power: then it executes nothing, whatever
     * is known of its lease.
     */
    private static boolean isWithoutPower(ClusterView view, NodeView node) {
        return Optional.ofNullable(view.findings().powers().get(node.id()))
                .filter(power -> power.state() == PowerState.OFF
                        && power.at().isAfter(SignsOfLife.lastOrKnown(node, view)))
                .isPresent();
    }

    private static boolean hasNoRecord(Draft draft, VmId vm) {
        return draft.vm(vm).isEmpty() && !draft.view().isUnreadable(vm);
    }

    private static boolean isNobodys(Draft draft, VmId vm, NodeId node) {
        Optional<VmRecord> record = draft.vm(vm);
        if (record.isEmpty()) {
            return hasNoRecord(draft, vm);
        }
        Phase phase = record.get().phase();
        // Who has just stopped it may not have reported that yet.
        return phase instanceof Phase.Assigned
                || (phase instanceof Phase.Stopped && !phase.node().equals(Optional.of(node)));
    }
}
