package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.failover.Fencing;
import io.drover.engine.coordinator.failover.HostEvidence;
import io.drover.engine.coordinator.failover.ObservationPlan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeRecordBuilder;
import io.drover.model.node.ProofKind;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.IntegrationType;
import io.drover.model.text.Summaries;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Handles the fence, confirm-dead and clear-quarantine requests. */
final class FencingRequests {
    private FencingRequests() {}

    static Verdict fence(ClusterView view, Request.Fence request) {
        Optional<NodeView> found = view.node(request.node());
        if (found.isEmpty()) {
            return Verdicts.unknownNode(view, request.node());
        }
        NodeRecord record = found.get().record();
        String what = "node '" + record.id() + "' is not fenced";
        boolean mayStillBeOn = record.proof() == ProofKind.LEASE_EXPIRED
                && view.findings().fenceable().contains(record.id());
        Optional<Verdict> refusal =
                settled(record, what).filter(_ -> !mayStillBeOn).or(() -> fenceRefusal(view, found.get(), what));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        String who = "requested by " + request.context().actor() + Verdicts.because(request.context());
        Verdict fenced = Verdicts.put(
                view,
                request.context(),
                NodeRecordBuilder.builder(mayStillBeOn ? record : record.withFencing(FencingState.FENCING, who))
                        .powerOffRequestedAt(view.now())
                        .build(),
                Reason.of(Severity.WARNING, EventKind.FENCING, record.id(), "is being fenced: " + who));
        return isCoordinator(view, record.id())
                ? new Verdict.ForNextCoordinator("it is to be fenced, and cannot do that itself", fenced)
                : fenced;
    }

    private static Optional<Verdict> settled(NodeRecord record, String what) {
        if (record.incarnation() == 0) {
            return Optional.of(
                    Verdicts.refused(what, "it has never joined", Remedy.of(ActionKind.REMOVE_NODE, record.id())));
        } else if (NodeStates.isGone(record)) {
            String how = record.fencing() == FencingState.LEFT ? "it has left" : "it is fenced: ";
            return Optional.of(
                    Verdicts.refused(what, how + record.fencingProof(), Remedy.of(ActionKind.SHOW_NODE, record.id())));
        }
        return Optional.empty();
    }

    private static Optional<Verdict> fenceRefusal(ClusterView view, NodeView node, String what) {
        NodeId id = node.id();
        if (node.record().fencing() == FencingState.FENCING) {
            return Optional.of(Verdicts.refused(
                    what,
                    "it is being fenced already: " + NodeStates.fencingProgress(node, view),
                    Remedy.of(ActionKind.SHOW_NODE, id)));
        } else if (isCoordinator(view, id) && !hasSuccessor(view)) {
            return Optional.of(Verdicts.refused(
                    what,
                    "it is the coordinator, and no other host could take that over",
                    Remedy.of(ActionKind.LIST_NODES)));
        } else if (node.record().witness()) {
            return Optional.of(
                    Verdicts.refused(what, "it is a witness and runs no VMs", Remedy.of(ActionKind.REMOVE_VOTER, id)));
        }
        boolean lives = NodeStates.isHeard(node, view.now());
        return lives && !mayHaveDevice(view, id)
                ? Optional.of(Verdicts.refused(
                        what,
                        "it is reachable and has no fencing device, so it would rejoin at once",
                        Remedy.of(ActionKind.DRAIN_NODE, id),
                        Remedy.of("switch the host off, then ask again")))
                : Optional.empty();
    }

    /** No node uses its own device. The next coordinator knows for certain whether this one has any. */
    private static boolean mayHaveDevice(ClusterView view, NodeId node) {
        Set<NodeId> known = view.findings().fenceable();
        return isCoordinator(view, node)
                ? !known.isEmpty()
                        || view.settings()
                                .integrations()
                                .find(IntegrationType.BMC, node.value())
                                .isPresent()
                : known.contains(node);
    }

    private static boolean isCoordinator(ClusterView view, NodeId node) {
        return view.findings().self().equals(Optional.of(node));
    }

    private static boolean hasSuccessor(ClusterView view) {
        return view.nodes().values().stream()
                .anyMatch(other -> !isCoordinator(view, other.id())
                        && !other.record().witness()
                        && other.record().fencing() == FencingState.CLEAR
                        && other.live().isPresent()
                        && NodeStates.isHeard(other, view.now()));
    }

    static Verdict confirmDead(ClusterView view, Request.ConfirmDead request) {
        Optional<Verdict> refusal = refusalOnceOff(view, request)
                .or(() ->
                        confirmRefusal(view, request, view.node(request.node()).orElseThrow()));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        String proof = "confirmed dead by " + request.context().actor() + Verdicts.because(request.context());
        NodeRecord confirmed = confirmed(view.node(request.node()).orElseThrow().record(), proof, view);
        return Verdicts.put(view, request.context(), confirmed, Fencing.told(confirmed));
    }

    /** Returns the refusal that switching the host off would not end. */
    static Optional<Verdict> refusalOnceOff(ClusterView view, Request.ConfirmDead request) {
        Optional<NodeView> found = view.node(request.node());
        if (found.isEmpty()) {
            return Optional.of(Verdicts.unknownNode(view, request.node()));
        }
        NodeRecord record = found.get().record();
        // A node that is down keeps the VMs that are unprotected or saved, or that wait for it or for their storage.
        // Other VMs may wait for its handles.
        boolean isNews = !record.isConfirmedOff()
                && (record.powerCycle().isPresent()
                        || ObservationPlan.isObserved(found.get(), view)
                        || !view.vms().on(record.id()).isEmpty()
                        || Replicas.canRecoverAny(view, record.id()));
        return settled(record, notConfirmed(record.id())).filter(_ -> !isNews);
    }

    private static String notConfirmed(NodeId node) {
        return "node '" + node + "' is not confirmed dead";
    }

    /**
     * Returns the record of a node that an operator has confirmed to be off. That covers its guests without a lease
     * too.
     */
    static NodeRecord confirmed(NodeRecord node, String proof, ClusterView view) {
        return NodeRecordBuilder.builder(
                        Fencing.fenced(node, new Fencing.Proof(ProofKind.ADMINISTRATOR, proof), view.now()))
                .unmanaged(node.unmanaged().off(node.incarnation()))
                .confirmedOff(node.incarnation())
                .build();
    }

    private static Optional<Verdict> confirmRefusal(ClusterView view, Request.ConfirmDead request, NodeView node) {
        NodeId id = node.id();
        String what = notConfirmed(id);
        if (request.context().reason().isBlank()) {
            return Optional.of(new Verdict.Refused(RequestError.of(
                    ErrorKind.USAGE,
                    what,
                    "no reason is given (expected: how you made sure that it is off)",
                    Remedy.of(ActionKind.CONFIRM_DEAD, id))));
        }
        Duration lease = view.settings().lease().duration();
        Duration age = Duration.between(SignsOfLife.lastOrKnown(node, view), view.now());
        if (age.compareTo(lease) < 0) {
            // Refused even with force: an incarnation that has just joined may be starting VMs now.
            String sign = SignsOfLife.last(node, view).isPresent()
                    ? "it is alive: it reported or renewed its lease "
                    : "it rejoined, or this coordinator was elected, ";
            return Optional.of(Verdicts.refused(
                    what,
                    sign + Suspicion.seconds(age) + " ago",
                    Remedy.of("switch it off, and ask again after " + lease.toSeconds() + " s"),
                    Remedy.of(ActionKind.FENCE_NODE, id)));
        }
        if (request.force()) {
            return Optional.empty();
        }
        return doubt(view, node)
                .map(why -> Verdicts.refused(
                        what,
                        why,
                        Remedy.of("make sure again that it is off, and add", Action.repeat(ActionOption.FORCE))));
    }

    /** Returns why the coordinator cannot verify that the node shows no sign of life. */
    private static Optional<String> doubt(ClusterView view, NodeView node) {
        Duration lease = view.settings().lease().duration();
        if (SignsOfLife.silence(node, view).compareTo(lease) < 0) {
            return Optional.of("the coordinator can reach too few voters to check whether the node renews its lease: "
                    + SignsOfLife.heardVoters(view).size() + " of "
                    + view.voters().members().size() + ", " + view.voters().majority() + " needed for one lease");
        }
        return node.live()
                .filter(session -> session.incarnation() == node.record().incarnation())
                .map(session -> "it is still connected to ZooKeeper")
                .or(() -> new HostEvidence(view, node).currentSignOfLife());
    }

    static Verdict clearQuarantine(ClusterView view, Request.ClearQuarantine request) {
        Optional<NodeView> found = view.node(request.node());
        if (found.isEmpty()) {
            return Verdicts.unknownNode(view, request.node());
        }
        NodeRecord record = found.get().record();
        if (!NodeStates.isQuarantined(record, view.now())) {
            return Verdicts.refused(
                    "node '" + record.id() + "' is not taken out of quarantine",
                    "it is not quarantined; it failed "
                            + Summaries.times(record.departures().size()) + " recently",
                    Remedy.of(ActionKind.SHOW_NODE, record.id()));
        }
        return Verdicts.put(
                view,
                request.context(),
                record.withQuarantine(List.of(), Optional.empty()),
                Reason.of(
                        Severity.INFO,
                        EventKind.NODE_QUARANTINE_ENDED,
                        record.id(),
                        "is taken out of quarantine as requested" + Verdicts.because(request.context())));
    }
}
