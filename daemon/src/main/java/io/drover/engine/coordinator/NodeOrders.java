package io.drover.engine.coordinator;

import io.drover.model.VmId;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The coordinator's response to a node's report. Orders are repeated for as long as they apply.
 *
 * @param cancellations moves to cancel
 * @param listings running guests that are about to be clustered; the node must record that its lease covers them and
 *     confirm this in its next report
 */
public record NodeOrders(List<CancelOrder> cancellations, SortedSet<VmId> listings) {
    public static final NodeOrders NONE = new NodeOrders(List.of(), new TreeSet<>());

    public NodeOrders {
        cancellations = List.copyOf(cancellations);
        listings = Collections.unmodifiableSortedSet(new TreeSet<>(listings));
    }
}
