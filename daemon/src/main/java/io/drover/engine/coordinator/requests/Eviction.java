package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeState;
import io.drover.model.problem.FaultRemedies;
import io.drover.model.problem.RefusalCode;
import io.drover.model.problem.RequestError;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.Summaries;
import java.util.List;
import java.util.Optional;

/**
 * The requests that take a node out of its cluster, for all clients. They are planned from the present state, by the
 * code that decides them, so an interrupted eviction may be planned again. Pure.
 *
 * @param steps none if it is refused
 */
public record Eviction(Remedy steps, Optional<RequestError> refusal) {
    /** What the operator knows of the host. */
    public enum Host {
        /** Nothing that the cluster does not know. */
        FAILED,
        /** It is off, and stays off. */
        POWERED_OFF,
        /** It works, and will drain itself and stop its agent. */
        LEAVING
    }

    public static Eviction of(ClusterView view, NodeId id, Host host) {
        NodeView node = view.nodes().get(id);
        if (node == null) {
            return refused(view, Verdicts.unknownNode(view, id));
        }
        List<VmId> owed = node.record().owedRoles();
        if (host == Host.LEAVING && !owed.isEmpty()) {
            return refused(
                    view,
                    Verdicts.refused(
                            "node " + id + " cannot be evicted",
                            "Drover has stopped " + Summaries.names(owed) + " there, and nobody would start it again",
                            Remedy.of("first return the node to service", ActionKind.RESUME_NODE, id)));
        }
        NodeState state = NodeStates.of(node, view);
        boolean isSilent = host == Host.POWERED_OFF && state == NodeState.ISOLATED;
        Action removal = Action.of(ActionKind.REMOVE_NODE, id).with(ActionOption.FORCE);
        Remedy steps = Remedy.NONE;
        if (host != Host.LEAVING && state != NodeState.DOWN && !isSilent) {
            return refused(view, notDown(id));
        } else if (host != Host.LEAVING && (isSilent || !view.vms().addedOn(id).isEmpty())) {
            Action confirmation = Action.of(ActionKind.CONFIRM_DEAD, id);
            Verdict confirmed = decide(view, confirmation);
            if (host == Host.FAILED || confirmed instanceof Verdict.Refused) {
                // The removal's refusal says how to release the VMs.
                return refused(view, isSilent ? confirmed : decide(view, removal));
            }
            steps = Remedy.of(
                    "record that " + id + " is powered off, so that its VMs may start on other hosts", confirmation);
        }
        Action unvoting = Action.of(ActionKind.REMOVE_VOTER, id);
        if (!(decide(view, unvoting) instanceof Verdict.Refused refused)) {
            steps = steps.and(Remedy.of("remove " + id + " from the voters", unvoting));
        } else if (refused.problem().code() != RefusalCode.NOT_A_VOTER) {
            return refused(view, refused);
        }
        return new Eviction(
                steps.and(Remedy.later("evict node " + id + " and stop tracking its unclustered VMs", removal)),
                Optional.empty());
    }

    private static Verdict decide(ClusterView view, Action action) {
        return Intake.decide(view, ActionRequests.of(action).orElseThrow());
    }

    private static Verdict notDown(NodeId id) {
        return Verdicts.refused(
                "node " + id + " cannot be evicted",
                "the node is not down",
                Remedy.of("if the node still works, run on it", ActionKind.LEAVE_FOR_GOOD),
                FaultRemedies.confirmDead("if the node is permanently off", id));
    }

    private static Eviction refused(ClusterView view, Verdict refusal) {
        return new Eviction(Remedy.NONE, Optional.of(((Verdict.Refused) new Offers(view).of(refusal)).problem()));
    }
}
