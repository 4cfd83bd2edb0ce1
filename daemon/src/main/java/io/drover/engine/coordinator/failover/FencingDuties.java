package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.FencingEvidence;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.model.FencingState;
import io.drover.model.NodeId;
import io.drover.model.PowerState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * What has to be asked of voters and fencing devices now. Level-triggered: follows from the view alone, and is empty as
 * soon as the answers are in.
 */
public final class FencingDuties {
    private FencingDuties() {}

    /**
     * The duties of this moment.
     *
     * @param view as {@link EvidenceCollector#seen} returned it
     */
    public static List<FencingDuty> of(ClusterView view) {
        List<FencingDuty> duties = new ArrayList<>();
        view.takeovers().values().forEach(evidence -> takeOver(evidence, view, duties));
        view.nodes().values().forEach(node -> watchPower(node, view, duties));
        Voters.duties(view, duties);
        return duties;
    }

    private static void takeOver(FencingEvidence evidence, ClusterView view, List<FencingDuty> duties) {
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
        if (!isOff && !isTold && mayBeSwitchedOff(evidence, view)) {
            duties.add(new FencingDuty.SwitchOff(evidence.node()));
        }
    }

    /** A node is not shot at the first silence: it may still pause and come back, and it keeps its VMs if it does. */
    private static boolean mayBeSwitchedOff(FencingEvidence evidence, ClusterView view) {
        NodeView node = view.nodes().get(evidence.node());
        if (node == null) {
            return false;
        }
        // Why it is being fenced is on record only if somebody asked for that: then nothing is waited for.
        boolean isAsked = !node.record().fencingProof().isEmpty();
        Duration lease = view.settings().lease().duration();
        return isAsked
                || !view.now().isBefore(SignsOfLife.lastOrKnown(node, view).plus(lease));
    }

    /**
     * Power is asked for before anybody is suspected: a node that is off already need not be waited for. The same of one that is
     * gone, for as long as guests that no lease holds may go on there.
     */
    private static void watchPower(NodeView node, ClusterView view, List<FencingDuty> duties) {
        boolean isSilent = view.findings().fenceable().contains(node.id())
                && node.record().incarnation() > 0
                && (node.record().fencing() == FencingState.CLEAR
                        || (NodeStates.isGone(node.record())
                                && !node.record().strangers().vms().isEmpty()))
                && SignsOfLife.silence(node, view)
                                .compareTo(view.settings().lease().missedAfter())
                        >= 0;
        if (isSilent) {
            duties.add(new FencingDuty.AskPower(node.id()));
        }
    }
}
