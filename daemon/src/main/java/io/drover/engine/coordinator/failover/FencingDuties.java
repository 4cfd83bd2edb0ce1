package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.FencingEvidence;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.PowerReadings;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.model.NodeId;
import io.drover.model.event.Grounds;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.PowerState;
import io.drover.model.node.ProofKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Derives the requests to send to voters and fencing devices. Level-triggered: the result depends only on the view, and
 * is empty once all responses are in.
 */
public final class FencingDuties {
    /** How long a requested power-off is repeated. Later, somebody may have repaired the host and be starting it. */
    private static final Duration REQUEST_LASTS = Duration.ofMinutes(15);

    private FencingDuties() {}

    /**
     * Returns the current duties.
     *
     * @param view a view returned by {@link EvidenceCollector#seen}
     */
    public static List<FencingDuty> of(ClusterView view) {
        List<FencingDuty> duties = new ArrayList<>();
        view.fencingEvidence().values().forEach(evidence -> revoke(evidence, view, duties));
        List<NodeView> silent = LostMajority.silentMembers(view);
        for (NodeView node : view.nodes().values()) {
            if (view.findings().fenceable().contains(node.id())
                    && (silent.contains(node) || isPowerPolled(node, view))) {
                duties.add(new FencingDuty.AskPower(node.id()));
            }
            if (!view.findings().orderedOff().contains(node.id())) {
                groundsToSwitchOff(node, view)
                        .filter(grounds -> !PowerCycles.isUnrecorded(node, view))
                        .ifPresent(grounds -> duties.add(new FencingDuty.SwitchOff(node.id(), grounds)));
            }
            if (PowerCycles.isPowerOnDue(node, view)) {
                duties.add(new FencingDuty.SwitchOn(node.id()));
            }
        }
        Voters.duties(view, duties);
        return duties;
    }

    private static void revoke(FencingEvidence evidence, ClusterView view, List<FencingDuty> duties) {
        TreeSet<NodeId> silent = new TreeSet<>(view.voters().members());
        silent.removeAll(evidence.promiseEnds().keySet());
        if (!silent.isEmpty()) {
            duties.add(new FencingDuty.Revoke(evidence.node(), evidence.incarnation(), silent));
        }
    }

    /** A node is not powered off as soon as it goes silent: it may pause, come back and keep its VMs. */
    static Optional<Grounds> groundsToSwitchOff(NodeView node, ClusterView view) {
        NodeRecord record = node.record();
        boolean mayBeOn = record.fencing() == FencingState.FENCING || record.proof() == ProofKind.LEASE_EXPIRED;
        if (!mayBeOn
                || !view.findings().fenceable().contains(node.id())
                || PowerReadings.says(PowerState.OFF, node, view)) {
            return Optional.empty();
        }
        if (isRequested(record, view)) {
            return Optional.of(Grounds.FENCING_REQUESTED);
        }
        Duration lease = view.settings().longestLease().duration();
        boolean isLongSilent =
                !view.now().isBefore(SignsOfLife.silentSince(node, view).plus(lease));
        return isLongSilent && new SilentHost(view, node).needsPowerOff()
                ? Optional.of(Grounds.HOST_SILENT)
                : Optional.empty();
    }

    /** Returns whether an operator's request to fence the node stands. */
    static boolean isRequested(NodeRecord node, ClusterView view) {
        return hasUndatedRequest(node)
                || node.powerOffRequestedAt()
                        .filter(at -> view.now().isBefore(at.plus(REQUEST_LASTS)))
                        .isPresent();
    }

    /** Releases up to 0.5.0 have stored only a request's reason, where the proof stands once the node is fenced. */
    private static boolean hasUndatedRequest(NodeRecord node) {
        return node.fencing() == FencingState.FENCING && !node.fencingProof().isEmpty();
    }

    private static boolean isPowerPolled(NodeView node, ClusterView view) {
        return awaitsPowerOff(node, view)
                || node.record().powerCycle().isPresent()
                || (hasMissedRenewal(node, view) && mayRunGuests(node, view));
    }

    private static boolean awaitsPowerOff(NodeView node, ClusterView view) {
        NodeRecord record = node.record();
        return record.fencing() == FencingState.FENCING
                || ObservationPlan.isObserved(node, view)
                || (isRequested(record, view) && !record.proof().isOff());
    }

    /** That is before the node is suspected, because one that is off already needs no wait. */
    private static boolean hasMissedRenewal(NodeView node, ClusterView view) {
        return node.record().incarnation() > 0
                && SignsOfLife.isSilentFor(node, view, view.settings().lease().missedAfter());
    }

    /** Fencing says nothing about the guests that no lease covers. */
    private static boolean mayRunGuests(NodeView node, ClusterView view) {
        NodeRecord record = node.record();
        boolean hasUnleasedVm = view.vms().on(node.id()).stream()
                .anyMatch(vm -> vm.spec().isUnleased() && !vm.spec().isRole());
        return !NodeStates.isGone(record)
                || !record.unmanaged().vms().isEmpty()
                || hasUnleasedVm
                || (!record.isConfirmedOff() && Replicas.canRecoverAny(view, node.id()));
    }
}
