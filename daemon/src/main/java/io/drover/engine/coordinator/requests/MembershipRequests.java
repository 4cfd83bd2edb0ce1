package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.failover.VoterChoice;
import io.drover.engine.coordinator.failover.Voters;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.RemainingVms;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeState;
import io.drover.model.node.VoterSet;
import io.drover.model.operation.Operation;
import io.drover.model.problem.RefusalCode;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.IntegrationType;
import io.drover.model.settings.Integrations;
import io.drover.model.text.Summaries;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Handles membership requests: remove, add-voter and remove-voter. */
final class MembershipRequests {
    private MembershipRequests() {}

    static Verdict remove(ClusterView view, Request.RemoveNode request) {
        Optional<NodeView> found = view.node(request.node());
        if (found.isEmpty()) {
            return Verdicts.unknownNode(view, request.node());
        }
        NodeId id = request.node();
        String what = "node '" + id + "' is not removed";
        Optional<Verdict> refusal = removeRefusal(view, found.get(), what)
                .or(() -> request.force()
                        ? Optional.empty()
                        : guestsRefusal(found.get().record(), what));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Reason reason = Reason.of(
                        Severity.INFO,
                        EventKind.NODE_REMOVED,
                        id,
                        "is removed from the cluster" + Verdicts.because(request.context()))
                .by(request.context().actor());
        List<Reason> reasons = new ArrayList<>(List.of(reason));
        new RemainingVms(view)
                .on(found.get())
                .forEach((vm, note) -> reasons.add(Reason.of(
                                Severity.INFO,
                                EventKind.VM,
                                vm,
                                "is still registered on the removed node " + id + ": " + note)
                        .on(id)
                        .by(request.context().actor())));
        List<Proposal.Put> puts = new ArrayList<>(List.of(new Proposal.Put.ForgetNode(id)));
        Integrations integrations = view.settings().integrations();
        integrations
                .find(IntegrationType.BMC, id.value())
                .ifPresent(bmc -> puts.add(
                        new Proposal.Put.Settings(view.settings().withIntegrations(integrations.without(bmc)))));
        return new Verdict.Accepted(new Proposal(Optional.empty(), puts, reasons), Optional.empty(), Plan.EMPTY);
    }

    private static Optional<Verdict> removeRefusal(ClusterView view, NodeView node, String what) {
        NodeId id = node.id();
        if (NodeStates.of(node, view) != NodeState.DOWN || node.live().isPresent()) {
            return Optional.of(Verdicts.refused(
                    what,
                    "it is not down",
                    Remedy.of("drain it, shut its host or its agent down, and ask again"),
                    Remedy.later("if it is permanently off", Action.of(ActionKind.CONFIRM_DEAD, id))));
        }
        List<VmId> owned = view.vms().addedOn(id).stream().map(VmRecord::id).toList();
        if (!owned.isEmpty()) {
            return Optional.of(Verdicts.refused(
                    what, "it still owns VMs: " + Summaries.names(owned), howToRelease(view, node.record())));
        }
        if (view.voters().members().contains(id)) {
            return Optional.of(Verdicts.refused(what, "it is a voter", Remedy.of(ActionKind.REMOVE_VOTER, id)));
        }
        return view.operations().values().stream()
                .filter(operation ->
                        !operation.state().isFinal() && operation.node().equals(Optional.of(id)))
                .map(Operation::id)
                .findFirst()
                .map(operation -> Verdicts.refused(
                        what,
                        "operation " + operation + " is working on it",
                        Remedy.of(ActionKind.CANCEL_OPERATION, operation)));
    }

    private static Remedy howToRelease(ClusterView view, NodeRecord node) {
        List<Remedy> steps = new ArrayList<>();
        if (!node.isConfirmedOff()) {
            steps.add(Remedy.of(
                    "make sure that the host is off and stays off, then", ActionKind.CONFIRM_DEAD, node.id()));
        }
        if (!view.settings().failover().isEnabled(view.now())) {
            steps.add(Remedy.of(
                    "no VMs are released while automatic failover is suspended; resume it",
                    ActionKind.RESUME_FAILOVER));
        }
        steps.add(Remedy.of("repeat this once the VMs are released, which takes a few seconds"));
        return steps.stream().reduce(Remedy.NONE, Remedy::and);
    }

    /** Only the node's record keeps these guests from being added and started on another host. */
    private static Optional<Verdict> guestsRefusal(NodeRecord node, String what) {
        List<VmId> guests = node.unmanaged().vms().stream().limit(5).toList();
        return guests.isEmpty()
                ? Optional.empty()
                : Optional.of(Verdicts.refused(
                        what,
                        "it may still run VMs that are not clustered, which could then be started twice: "
                                + Summaries.all(guests),
                        Remedy.of(
                                "switch its host off, or never add those guests; then",
                                Action.of(ActionKind.REMOVE_NODE, node.id()).with(ActionOption.FORCE))));
    }

    static Verdict addVoter(ClusterView view, Request.AddVoter request) {
        Optional<NodeView> found = view.node(request.node());
        if (found.isEmpty()) {
            return Verdicts.unknownNode(view, request.node());
        }
        NodeRecord record = found.get().record();
        String what = "node '" + record.id() + "' does not become a voter";
        if (record.voter()) {
            String why = view.voters().members().contains(record.id())
                    ? "it is already a voter"
                    : "it is about to become a voter";
            return Verdicts.refused(what, why, Remedy.of(ActionKind.SHOW_QUORUM));
        }
        if (VoterChoice.wanted(view) >= VoterSet.MOST) {
            return Verdicts.refused(
                    what,
                    VoterSet.MOST + " nodes are configured to vote already, which is the limit",
                    Remedy.of("first remove another", ActionKind.REMOVE_VOTER));
        }
        if (!VoterChoice.isAlive(record.id(), view)) {
            return Verdicts.refused(
                    what,
                    "it is unresponsive, so its vote would weaken the quorum",
                    Remedy.of(ActionKind.SHOW_NODE, record.id()));
        }
        return Verdicts.put(
                view,
                request.context(),
                record.withChosenVote(true),
                Reason.of(
                        Severity.INFO,
                        EventKind.QUORUM,
                        record.id(),
                        "will vote, as requested" + Verdicts.because(request.context())));
    }

    static Verdict removeVoter(ClusterView view, Request.RemoveVoter request) {
        Optional<NodeView> found = view.node(request.node());
        if (found.isEmpty()) {
            return Verdicts.unknownNode(view, request.node());
        }
        NodeRecord record = found.get().record();
        String what = "node '" + record.id() + "' remains a voter";
        boolean isMember = view.voters().members().contains(record.id());
        if (!record.voter()) {
            String why = isMember ? "it does so in the place of another, until that one is back" : "it is not a voter";
            return isMember
                    ? Verdicts.refused(RefusalCode.NOT_A_VOTER, what, why, Remedy.of(ActionKind.SHOW_QUORUM))
                    : Verdicts.refused(
                            RefusalCode.NOT_A_VOTER,
                            "node '" + record.id() + "' is not removed from the voters",
                            why,
                            Remedy.of(ActionKind.SHOW_QUORUM));
        }
        Optional<String> loss = isMember ? loss(view, record.id()) : Optional.empty();
        boolean isLast = VoterChoice.wanted(view) == 1;
        if (isLast || (loss.isPresent() && !request.force())) {
            return Verdicts.refused(
                    what,
                    isLast ? "it is the only configured voter" : loss.get(),
                    Remedy.of("first add a node that is up", ActionKind.ADD_VOTER));
        }
        return Verdicts.put(
                view,
                request.context(),
                record.withChosenVote(false),
                Reason.of(
                        Severity.INFO,
                        EventKind.QUORUM,
                        record.id(),
                        "will stop voting, as requested" + Verdicts.because(request.context())));
    }

    /** Describes, with counts, how removing a voter would lose quorum. Empty if it would not. */
    private static Optional<String> loss(ClusterView view, NodeId node) {
        VoterSet rest = view.voters().without(node);
        long alive = rest.members().stream()
                .filter(member -> VoterChoice.isAlive(member, view))
                .count();
        return alive >= rest.majority()
                ? Optional.empty()
                : Optional.of("quorum would be lost: of " + rest.members().size() + " voters left ("
                        + Voters.names(rest.members()) + ") " + alive + " answer, " + rest.majority()
                        + " are needed");
    }
}
