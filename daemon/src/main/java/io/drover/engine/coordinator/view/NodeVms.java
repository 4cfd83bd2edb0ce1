package io.drover.engine.coordinator.view;

import io.drover.model.PersistentMap;
import io.drover.model.PersistentSet;
import io.drover.model.VmId;
import io.drover.model.report.GuestReport;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Compares the VMs that the records put on one node with the guests that the node reports.
 *
 * @param records the VMs whose phase names the node
 * @param guests the node's last report
 * @param absent the VMs on record that the node does not have in memory
 * @param unplaced the guests in memory that no record places on the node
 * @param leftOver the guests that are off or saved, and whose phase does not name the node
 */
public record NodeVms(
        PersistentMap<VmId, VmRecord> records,
        Map<VmId, GuestReport> guests,
        PersistentSet<VmId> absent,
        PersistentSet<VmId> unplaced,
        PersistentSet<VmId> leftOver) {

    static final NodeVms NONE = new NodeVms(
            PersistentMap.empty(), Map.of(), PersistentSet.empty(), PersistentSet.empty(), PersistentSet.empty());

    NodeVms with(VmRecord vm) {
        return new NodeVms(records.with(vm.id(), vm), guests, absent, unplaced, leftOver).compared(vm.id());
    }

    NodeVms without(VmId vm) {
        return new NodeVms(records.without(vm), guests, absent, unplaced, leftOver).compared(vm);
    }

    NodeVms reporting(Map<VmId, GuestReport> reported) {
        NodeVms next = new NodeVms(records, reported, absent, unplaced, leftOver);
        for (VmId vm : next.guestsChangedSince(this)) {
            next = next.compared(vm);
        }
        return next;
    }

    /** Returns the guests that are reported differently, or in only one of the two reports. */
    List<VmId> guestsChangedSince(NodeVms earlier) {
        if (hasReport(earlier.guests)) {
            return List.of();
        }
        List<VmId> changed = new ArrayList<>();
        guests.forEach((vm, guest) -> {
            if (!guest.equals(earlier.guests.get(vm))) {
                changed.add(vm);
            }
        });
        earlier.guests.keySet().stream().filter(vm -> !guests.containsKey(vm)).forEach(changed::add);
        return Collections.unmodifiableList(changed);
    }

    /** Tests identity, which is cheap. Missing an equal copy only costs a comparison. */
    @SuppressWarnings("ReferenceEquality")
    boolean hasReport(Map<VmId, GuestReport> reported) {
        return guests == reported;
    }

    private NodeVms compared(VmId vm) {
        VmRecord record = records.get(vm);
        GuestReport guest = guests.get(vm);
        boolean isInMemory = guest != null && guest.isInMemory();
        boolean isPlaced = record != null && record.phase() instanceof Phase.Placed;
        return new NodeVms(
                records,
                guests,
                absent.with(vm, record != null && !isInMemory),
                unplaced.with(vm, isInMemory && !isPlaced),
                leftOver.with(vm, guest != null && !isInMemory && record == null));
    }
}
