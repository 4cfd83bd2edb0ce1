package io.drover.engine.coordinator;

import io.drover.model.VmId;
import io.drover.model.WindowsOrder;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The coordinator's response to a node's report. Orders are repeated for as long as they apply.
 *
 * @param cancellations moves to cancel
 * @param listings running guests that are about to be clustered; the node must record that its lease covers them and
 *     confirm this in its next report
 * @param sampleDisks a few disks of each share that VMs use; the node reports the shares of which it reaches none
 * @param orphans the node's VMs that wait for their files, and whose former host is still proved dead
 * @param windows what its Windows failover cluster is to do
 * @param cleared the node's VMs that have waited for their dependencies, and may start now
 */
public record NodeOrders(
        List<CancelOrder> cancellations,
        SortedSet<VmId> listings,
        List<String> sampleDisks,
        List<VmId> orphans,
        Optional<WindowsOrder> windows,
        List<VmId> cleared) {
    public static final NodeOrders NONE =
            new NodeOrders(List.of(), new TreeSet<>(), List.of(), List.of(), Optional.empty(), List.of());

    public NodeOrders {
        cancellations = List.copyOf(cancellations);
        listings = Collections.unmodifiableSortedSet(new TreeSet<>(listings));
        sampleDisks = List.copyOf(sampleDisks);
        orphans = List.copyOf(orphans);
        cleared = List.copyOf(cleared);
    }
}
