package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.automatic.JointPlan;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.scheduling.targets.SpareCapacity;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.event.Reason;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.Operation;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RefusalCode;
import io.drover.model.problem.RequestError;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.NearMiss;
import io.drover.model.text.Summaries;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.Optional;

/** Builds the answers that several kinds of request share. */
final class Verdicts {
    private Verdicts() {}

    static Verdict refused(String what, String why, String... remedies) {
        return refused(RefusalCode.OTHER, what, why, remedies);
    }

    static Verdict refused(RefusalCode code, String what, String why, String... remedies) {
        return new Verdict.Refused(
                RequestError.of(ErrorKind.REFUSED, what, why, remedies).coded(code));
    }

    static Verdict refused(String what, String why, Remedy best, Remedy... others) {
        return refused(RefusalCode.OTHER, what, why, best, others);
    }

    static Verdict refused(RefusalCode code, String what, String why, Remedy best, Remedy... others) {
        return new Verdict.Refused(
                RequestError.of(ErrorKind.REFUSED, what, why, best, others).coded(code));
    }

    static Verdict unknownNode(ClusterView view, NodeId node) {
        if (view.isUnreadable(node)) {
            return unreadable("node '" + node + "'");
        }
        return new Verdict.Refused(RequestError.of(
                        ErrorKind.USAGE,
                        "there is no node '" + node + "'",
                        "the cluster's nodes are " + Summaries.all(view.nodes().keySet())
                                + NearMiss.hint(node.value(), References.nodeNames(view)),
                        Remedy.of(ActionKind.LIST_NODES))
                .coded(RefusalCode.NO_SUCH_NODE));
    }

    /** Refuses to act on an unreadable record. */
    static Verdict unreadable(String what) {
        return refused(
                RefusalCode.UNREADABLE_RECORD,
                "cannot act on " + what,
                ClusterView.TOO_OLD,
                Remedy.of("upgrade Drover on all nodes"),
                Remedy.of(ActionKind.SHOW_STATUS));
    }

    static Verdict unknownVm(ClusterView view, VmId vm) {
        if (view.isUnreadable(vm)) {
            return unreadable("VM '" + vm + "'");
        }
        return new Verdict.Refused(References.noSuchVm(view, vm.value()));
    }

    /** Refuses a request while the cluster is stopped. */
    static Optional<Verdict> unlessRunning(ClusterView view, String what) {
        return view.clusterStop()
                .map(stop -> refused(
                        RefusalCode.CLUSTER_STOPPED,
                        what,
                        "the cluster is stopped",
                        Remedy.of(ActionKind.START_CLUSTER)));
    }

    /** Refuses a start that would use room which is kept for host failures. */
    static Optional<Verdict> unlessSpare(ClusterView view, String what, VmRecord vm, NodeId node) {
        return SpareCapacity.objection(view, vm, node)
                .map(why -> refused(
                        RefusalCode.SPARE_ROOM,
                        what,
                        why,
                        Remedy.of("stop another VM, add a node, or lower placement.spareHosts"),
                        Remedy.of(ActionKind.SHOW_CAPACITY)));
    }

    /** Refuses a VM that would wait for itself. */
    static Optional<Verdict> unlessOrderly(ClusterView view, String what, VmSpec vm) {
        return StartOrder.circle(view, vm)
                .map(circle ->
                        refused(RefusalCode.START_ORDER_CIRCLE, what, circle, "take one of them out of startAfter"));
    }

    /**
     * Returns whether other VMs may move or shut down for a start. If room is to be kept spare, there is none to make.
     */
    static boolean makesRoom(Round round, VmSpec vm) {
        return round.view().settings().placement().spareHosts() == 0 && JointPlan.makesRoom(round, vm);
    }

    static Verdict unknownOperation(OperationId operation) {
        return new Verdict.Refused(RequestError.of(
                        ErrorKind.USAGE,
                        "there is no operation '" + operation + "'",
                        "it never existed, or it ended too long ago",
                        Remedy.of(ActionKind.LIST_OPERATIONS))
                .coded(RefusalCode.NO_SUCH_OPERATION));
    }

    static Verdict accepted(Round round, Operation operation, Plan plan) {
        return new Verdict.Accepted(round.together(Optional.of(operation.id())), Optional.of(operation.id()), plan);
    }

    /** Returns the verdict for a request that updates one node record. */
    static Verdict put(ClusterView view, Request.Context context, NodeRecord next, Reason reason) {
        Round round = new Round(view);
        round.put(next, reason.by(context.actor()));
        return new Verdict.Accepted(round.together(Optional.empty()), Optional.empty(), Plan.EMPTY);
    }

    static String because(Request.Context context) {
        return context.reason().isBlank() ? "" : ": " + context.reason();
    }
}
