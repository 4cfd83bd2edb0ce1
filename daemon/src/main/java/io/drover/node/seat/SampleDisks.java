package io.drover.node.seat;

import io.drover.engine.coordinator.StorageOrders;
import io.drover.engine.coordinator.view.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/** Keeps {@link StorageOrders#sampleDisks} for a while, because choosing them goes through all VMs. */
final class SampleDisks {
    private static final Duration KEPT = Duration.ofSeconds(10);

    private List<String> disks = List.of();
    private Instant until = Instant.MIN;

    List<String> at(Instant now, Supplier<ClusterView> view) {
        if (!now.isBefore(until)) {
            disks = StorageOrders.sampleDisks(view.get().vms());
            until = now.plus(KEPT);
        }
        return disks;
    }
}
