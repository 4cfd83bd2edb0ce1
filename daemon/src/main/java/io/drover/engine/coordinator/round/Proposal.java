package io.drover.engine.coordinator.round;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.ClusterViewBuilder;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.event.Reason;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.operation.Operation;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Changes that the coordinator wants to make atomically. They apply only if every record still matches the view. The
 * reasons are reported once the changes are stored.
 *
 * @param operation the operation they belong to
 * @param puts the records to store; at most one VM
 */
public record Proposal(Optional<OperationId> operation, List<Put> puts, List<Reason> reasons) {
    public Proposal {
        puts = List.copyOf(puts);
        reasons = List.copyOf(reasons);
    }

    /** Returns a view as it is once the changes are stored. */
    public ClusterView appliedTo(ClusterView view) {
        ClusterViewBuilder next = ClusterViewBuilder.builder(view);
        SortedMap<NodeId, NodeView> nodes = new TreeMap<>(view.nodes());
        SortedMap<OperationId, Operation> operations = new TreeMap<>(view.operations());
        for (Put put : puts) {
            switch (put) {
                case Put.Vm vm -> next.vms(next.vms().with(vm.next()));
                case Put.ForgetVm vm -> next.vms(next.vms().without(vm.vm()));
                case Put.Voters voters -> next.voters(voters.next());
                case Put.Settings settings -> next.settings(settings.next());
                case Put.Node node ->
                    nodes.computeIfPresent(
                            node.next().id(), (id, old) -> new NodeView(node.next(), old.live(), old.heard()));
                case Put.ForgetNode node -> nodes.remove(node.node());
                case Put.Op op -> operations.put(op.next().id(), op.next());
                case Put.ForgetOp op -> operations.remove(op.operation());
                case Put.Unchanged _ -> {}
            }
        }
        return next.operations(operations).build().reportedBy(nodes);
    }

    /** A record to store or remove. */
    public sealed interface Put {
        /** A VM's record, new or changed. */
        record Vm(VmRecord next) implements Put {}

        /** Removes a VM from the cluster. */
        record ForgetVm(VmId vm) implements Put {}

        /** Checks, without writing it, that a node record the decision relies on still matches the view. */
        record Unchanged(NodeId node) implements Put {}

        /** The voters. */
        record Voters(VoterSet next) implements Put {}

        /** The cluster's settings. */
        record Settings(ClusterSettings next) implements Put {}

        /** Removes a node from the cluster. */
        record ForgetNode(NodeId node) implements Put {}

        /** A node's record. */
        record Node(NodeRecord next) implements Put {}

        /** An operation, new or changed. */
        record Op(Operation next) implements Put {}

        /** A finished operation that is too old to keep. */
        record ForgetOp(OperationId operation) implements Put {}
    }
}
