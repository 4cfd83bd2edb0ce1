package io.drover.engine.history;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.vm.VmRecord;
import io.drover.model.windows.WindowsCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Follows the signs of life of a VM's host while that host sends no reports. A host that outlives its agent may still run
 * the guest, so a later failover must not date the outage back to the agent's end. Not thread-safe.
 */
final class SilentHostSigns {
    private Instant aliveAt = Instant.MIN;

    /** Whether the guest has shown a sign of life on its fenced host, in the open lapse. */
    private boolean hasOutlivedFence;

    /** Takes the last sign that the voters have seen, which is all that a new coordinator knows. */
    void inherit(VmRecord vm, ClusterView view, Instant now) {
        vm.phase()
                .node()
                .flatMap(view::node)
                .flatMap(node -> VmWork.sinceSignOfLife(node, view))
                .ifPresent(age -> aliveAt = now.minus(age));
    }

    /** Takes the signs that the voters and Windows see, until these break off: later ones may come from a new boot. */
    void follow(VmRecord vm, OpenLapse lapse, ClusterView view, WindowsClusters windows, Instant now) {
        if (lapse.host().isEmpty()) {
            return;
        }
        Optional<Duration> byVoters = view.node(new NodeId(lapse.host()))
                .filter(node -> VmWork.mayOutliveAgent(vm, node, view))
                .flatMap(node -> VmWork.sinceSignOfLife(node, view));
        Optional<Duration> byWindows =
                Optional.of(WindowsCluster.HEARTBEATS).filter(_ -> RoleWork.isOnline(vm, windows));
        Instant unbrokenUntil = TimeOrder.later(aliveAt, lapse.since()).plus(UnseenTime.TOLERANCE);
        Stream.concat(byVoters.stream(), byWindows.stream())
                .map(now::minus)
                .filter(unbrokenUntil::isAfter)
                .forEach(at -> aliveAt = TimeOrder.later(aliveAt, at));
    }

    boolean hasOutlivedFence() {
        return hasOutlivedFence;
    }

    void outliveFence(Instant now) {
        aliveAt = now;
        hasOutlivedFence = true;
    }

    void endLapse() {
        hasOutlivedFence = false;
    }

    /** Returns whether the last sign is final. Until then, each poll would change a lapse that showed it. */
    boolean haveEnded(Instant now) {
        return hasOutlivedFence
                || now.isAfter(aliveAt.plus(WindowsCluster.HEARTBEATS).plus(ShiftRecorder.GAP_MAX));
    }

    /**
     * Returns until when the host outlived its agent; empty if the lapse alone tells as much.
     *
     * @param hasWorked whether this coordinator has seen the VM work
     */
    Optional<Instant> last(OpenLapse lapse, boolean hasWorked) {
        boolean tellsMore = hasOutlivedFence
                || aliveAt.isAfter(lapse.since().plus(ShiftRecorder.GAP_MAX))
                || (!hasWorked && aliveAt.isAfter(Instant.MIN));
        return Optional.of(aliveAt).filter(_ -> !lapse.isOutage() && tellsMore);
    }
}
