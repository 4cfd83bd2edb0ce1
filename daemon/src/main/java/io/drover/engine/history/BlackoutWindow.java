package io.drover.engine.history;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Tells the switch-over of a VM's live migration from a stop. The two hosts poll their guests at different times, so for
 * a moment neither may report the guest as running. Not thread-safe.
 */
final class BlackoutWindow {
    private Instant migratingAt = Instant.MIN;

    /** The hosts that may have taken part in the last migration. */
    private List<NodeId> hosts = List.of();

    /** When a view first lacked a confirmation; empty while the latest has one. */
    private Optional<Instant> missedAt = Optional.empty();

    /**
     * Takes what a view shows.
     *
     * @param workedOn the host of the last confirmation. A guest that has vanished there may have been migrated by hand
     */
    void observe(VmRecord vm, ClusterView view, boolean isConfirmed, String workedOn, Instant now) {
        if (vm.phase() instanceof Phase.Migrating) {
            migratingAt = now;
            hosts = List.copyOf(vm.phase().nodes());
        } else if (!isConfirmed && VmWork.hasVanished(vm, workedOn, view)) {
            migratingAt = now;
            hosts = List.copyOf(view.nodes().keySet());
        }
        missedAt = isConfirmed ? Optional.empty() : missedAt.or(() -> Optional.of(now));
    }

    /**
     * Returns whether a switch-over may still explain why the guest is missing. That ends once all hosts of the migration
     * have polled their guests well after the guest was first missed.
     */
    boolean isOpen(ClusterView view, Instant now) {
        Instant missed = missedAt.orElse(now);
        Instant polled = now.minus(VmWork.sinceOldestPoll(hosts, view));
        return migratingAt.plus(ShiftRecorder.GAP_MAX).isAfter(missed)
                && polled.isBefore(missed.plus(ShiftRecorder.GAP_MAX));
    }
}
