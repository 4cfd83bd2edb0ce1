package io.drover.node.seat;

import io.drover.engine.coordinator.StorageOrders;
import io.drover.engine.coordinator.view.VmIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Keeps {@link StorageOrders#samples} for a while, because choosing them goes through all VMs. */
final class SampleDisks {
    /** Shorter than a host takes to give up on a share, so that a disk that has moved does not count as lost. */
    private static final Duration KEPT = Duration.ofSeconds(2);

    private Map<String, List<String>> samples = Map.of();
    private List<String> parents = List.of();
    private VmIndex chosenFrom = VmIndex.EMPTY;
    private Instant until = Instant.MIN;

    @SuppressWarnings("ReferenceEquality") // comparing two indexes would go through all VMs too
    Map<String, List<String>> at(Instant now, VmIndex vms) {
        if (vms != chosenFrom && !now.isBefore(until)) {
            samples = StorageOrders.samples(vms);
            parents = StorageOrders.localParents(vms);
            chosenFrom = vms;
            until = now.plus(KEPT);
        }
        return samples;
    }

    /** Returns the {@link StorageOrders#localParents} that were chosen with the last samples. */
    List<String> parents() {
        return parents;
    }
}
