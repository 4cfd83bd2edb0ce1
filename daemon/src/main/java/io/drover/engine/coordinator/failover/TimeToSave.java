package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.engine.lease.LongPromise;
import io.drover.model.TimeOrder;
import io.drover.model.node.FencingState;
import io.drover.model.report.GuestReport;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;

/**
 * Delays the power-off of a silent host that also runs VMs which do not fail over. If it is only cut off, it frees the
 * disks of its highly available VMs by saving them, and the others can keep running. Nobody can tell that from a crash,
 * so a crashed host gets the same time. Pure.
 */
public final class TimeToSave {
    /** How long a host may take to save its next guest. A watchdog process leaves the first 20 s to its agent. */
    static final Duration SAVING = Duration.ofSeconds(30);

    private TimeToSave() {}

    /** Returns how long after its fencing a host that frees no disk is left on; zero if it runs no other VMs. */
    public static Duration of(NodeView node, ClusterView view) {
        return runsOtherVms(node, view) ? view.settings().lease().keepPaused().plus(SAVING) : Duration.ZERO;
    }

    /** Returns whether the power-off need not wait any longer for the sake of the host's other VMs. */
    static boolean isOver(NodeView node, ClusterView view) {
        Duration time = of(node, view);
        return time.isZero() || (!view.now().isBefore(leaseEnd(node, view).plus(time)) && !isSaving(node, view));
    }

    /** Only the fencing shows how long the host's lease was. Until then, it may be the longest that voters grant. */
    private static Instant leaseEnd(NodeView node, ClusterView view) {
        LeaseTerms lease = view.settings().longestLease();
        Instant earliest = SignsOfLife.lastOrKnown(node, view).plus(lease.duration());
        return node.record().departures().stream()
                .filter(fencedAt -> node.record().fencing() == FencingState.FENCED)
                .reduce((earlier, later) -> later)
                .map(fencedAt -> TimeOrder.later(earliest, fencedAt))
                .filter(end -> end.isBefore(earliest.plus(LongPromise.LONGER_MOST)))
                .orElse(earliest.plus(LongPromise.LONGER_MOST));
    }

    /** Many guests take long to save, and each one that fails over shows that the host is still at it. */
    private static boolean isSaving(NodeView node, ClusterView view) {
        return view.vms().values().stream()
                .flatMap(vm -> vm.failovers().stream())
                .filter(failover -> failover.node().equals(node.id()))
                .map(VmFailure::at)
                .anyMatch(at -> Duration.between(at, view.now()).abs().compareTo(SAVING) < 0);
    }

    private static boolean runsOtherVms(NodeView node, ClusterView view) {
        return view.vms().on(node.id()).stream().anyMatch(vm -> staysAndMayRun(vm, node))
                || !node.record().windows().roles().isEmpty()
                || !OtherVms.lastKnown(view, node).isEmpty();
    }

    private static boolean staysAndMayRun(VmRecord vm, NodeView node) {
        return (vm.spec().isUnleased() || !vm.spec().isProtected())
                && ((vm.desired() == DesiredState.RUNNING && !vm.isKeptSaved())
                        || node.guest(vm.id()).filter(GuestReport::isInMemory).isPresent());
    }
}
