package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.FencingEvidence;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.model.NodeId;
import io.drover.model.event.Grounds;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.PowerState;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Derives the requests to send to voters and fencing devices. Level-triggered: the result depends only on the view, and
 * is empty once all responses are in.
 */
public final class FencingDuties {
    private FencingDuties() {}

    /**
     * Returns the current duties.
     *
     * @param view a view returned by {@link EvidenceCollector#seen}
     */
    public static List<FencingDuty> of(ClusterView view) {
        List<FencingDuty> duties = new ArrayList<>();
        view.fencingEvidence().values().forEach(evidence -> fence(evidence, view, duties));
        List<NodeView> silent = LostMajority.silentMembers(view);
        for (NodeView node : view.nodes().values()) {
            if (view.findings().fenceable().contains(node.id())
                    && node.record().fencing() != FencingState.FENCING
                    && (silent.contains(node) || isPowerWatched(node, view))) {
                duties.add(new FencingDuty.AskPower(node.id()));
            }
            if (PowerCycles.isPowerOnDue(node, view)) {
                duties.add(new FencingDuty.SwitchOn(node.id()));
            }
        }
        Voters.duties(view, duties);
        return duties;
    }

    private static void fence(FencingEvidence evidence, ClusterView view, List<FencingDuty> duties) {
        TreeSet<NodeId> silent = new TreeSet<>(view.voters().members());
        silent.removeAll(evidence.promiseEnds().keySet());
        if (!silent.isEmpty()) {
            duties.add(new FencingDuty.Revoke(evidence.node(), evidence.incarnation(), silent));
        }
        if (!view.findings().fenceable().contains(evidence.node())) {
            return;
        }
        boolean isOff = evidence.power()
                .filter(power -> power.state() == PowerState.OFF)
                .isPresent();
        boolean isTold = evidence.power().filter(FencingEvidence.Power::offSent).isPresent();
        if (!isOff) {
            duties.add(new FencingDuty.AskPower(evidence.node()));
        }
        if (!isOff && !isTold) {
            view.node(evidence.node())
                    .filter(node ->
                            !PowerCycles.isUnrecorded(node, view) && !PowerReadings.says(PowerState.OFF, node, view))
                    .flatMap(node -> groundsToSwitchOff(node, view))
                    .ifPresent(grounds -> duties.add(new FencingDuty.SwitchOff(evidence.node(), grounds)));
        }
    }

    /** A node is not powered off as soon as it goes silent: it may pause, come back and keep its VMs. */
    static Optional<Grounds> groundsToSwitchOff(NodeView node, ClusterView view) {
        if (isRequested(node.record())) {
            return Optional.of(Grounds.FENCING_REQUESTED);
        }
        Duration lease = view.settings().lease().duration();
        boolean isLongSilent =
                !view.now().isBefore(SignsOfLife.lastOrKnown(node, view).plus(lease));
        return isLongSilent && !wouldOnlyHarm(node, view) ? Optional.of(Grounds.HOST_SILENT) : Optional.empty();
    }

    /** Returns whether an operator has asked for the fencing that is under way. Only then is a reason recorded. */
    static boolean isRequested(NodeRecord node) {
        return node.fencing() == FencingState.FENCING && !node.fencingProof().isEmpty();
    }

    /** Returns whether a host may be running VMs, and none of them would start elsewhere if it were off. */
    private static boolean wouldOnlyHarm(NodeView node, ClusterView view) {
        Collection<VmRecord> vms = view.vms().on(node.id());
        boolean hasGuests = !vms.isEmpty() || !node.record().unmanaged().vms().isEmpty();
        return hasGuests && vms.stream().allMatch(vm -> vm.spec().isUnleased());
    }

    /**
     * Queries power before a node is suspected, because a node that is already off needs no wait. Also queries a gone
     * node for as long as guests not covered by a lease may be running there, and any node during a power cycle.
     */
    private static boolean isPowerWatched(NodeView node, ClusterView view) {
        NodeRecord record = node.record();

        boolean mayRunGuests = !NodeStates.isGone(record)
                || !record.unmanaged().vms().isEmpty()
                || view.vms().on(node.id()).stream().anyMatch(vm -> vm.spec().isFreedByPowerOff());
        return record.powerCycle().isPresent()
                || (record.incarnation() > 0
                        && mayRunGuests
                        && SignsOfLife.silence(node, view)
                                        .compareTo(view.settings().lease().missedAfter())
                                >= 0);
    }
}
