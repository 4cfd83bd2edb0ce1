package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.operations.ClusterStop;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.scheduling.targets.StopOrder;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.NodeMode;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationBuilder;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.Purpose;
import io.drover.model.problem.Obstacles;
import io.drover.model.text.Summaries;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Handles the request to stop the whole cluster. {@link ClusterStop} carries it out. */
final class ClusterStopRequests {
    private static final int WAVES_SHOWN = 20;

    private ClusterStopRequests() {}

    /**
     * A second request joins the first, because each host's UPS software may send one. It also marks the hosts that have
     * returned meanwhile, because their power is failing again.
     */
    static Verdict stop(ClusterView view, Request.StopCluster request) {
        Request.Context context = request.context();
        Plan plan = Plan.EMPTY.withNotes(notes(view));
        Round round = new Round(view);
        Optional<Operation> earlier = view.clusterStop();
        if (earlier.filter(Operation::cancelRequested).isPresent()) {
            return Verdicts.refused(
                    "the cluster is not stopped", "it is just starting again", "try again in a few seconds");
        }
        markHosts(round, context);
        Optional<Instant> deadline = request.deadline().map(view.now()::plus);
        if (earlier.isPresent()) {
            return Verdicts.accepted(round, again(round, earlier.get(), deadline), plan);
        }
        Operation stop = Operation.begun(round.nextOperation(), OperationKind.STOP, Purpose.CLUSTER_STOP, view.now())
                .actor(context.actor())
                .reason(context.reason())
                .requestId(context.requestId())
                .deadline(deadline)
                .build();
        round.running().stream()
                .filter(other -> other.kind() != OperationKind.START && other.kind() != OperationKind.STOP)
                .forEach(move -> round.put(move.cancelling()));
        round.put(
                stop,
                Reason.of(
                                Severity.WARNING,
                                EventKind.CLUSTER_STOPPED,
                                Reason.CLUSTER,
                                "is stopped" + Verdicts.because(context))
                        .in(stop.id())
                        .by(context.actor()));
        return Verdicts.accepted(round, stop, plan);
    }

    private static void markHosts(Round round, Request.Context context) {
        Optional<NodeId> updated = HostTurns.yieldToClusterStop(round);
        round.view().nodes().values().stream()
                .map(NodeView::record)
                .filter(node ->
                        (node.mode() == NodeMode.ACTIVE && !node.witness()) || updated.equals(Optional.of(node.id())))
                .forEach(node -> round.put(node.withMode(
                        NodeMode.LEAVING,
                        DrainStatus.NOT_INITIATED,
                        Optional.empty(),
                        "the cluster stops",
                        context.actor())));
    }

    /** The earlier of two deadlines counts. */
    private static Operation again(Round round, Operation stop, Optional<Instant> deadline) {
        if (deadline.filter(next -> !stop.isPastDeadline(next)).isEmpty()) {
            return stop;
        }
        Operation sooner = OperationBuilder.builder(stop).deadline(deadline).build();
        round.put(sooner);
        return sooner;
    }

    private static List<String> notes(ClusterView view) {
        List<String> notes = new ArrayList<>();
        Set<VmRecord> left = new LinkedHashSet<>(ClusterStop.running(view));
        while (!left.isEmpty()) {
            List<VmRecord> wave = notes.size() < WAVES_SHOWN ? StopOrder.first(left) : List.copyOf(left);
            notes.add((notes.isEmpty() ? "first: " : "then: ")
                    + Summaries.names(wave.stream().map(VmRecord::id).toList()));
            wave.forEach(left::remove);
        }
        for (NodeId node : view.nodes().keySet()) {
            Obstacles.vmsByReason(OtherVms.left(view, node))
                    .forEach((why, vms) ->
                            notes.add("left to " + node + ": " + Summaries.names(vms) + " (" + why + ")"));
        }
        return notes;
    }
}
