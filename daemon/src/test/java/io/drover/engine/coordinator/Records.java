package io.drover.engine.coordinator;

import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.UsualSettings;
import io.drover.model.VmId;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.operation.Operation;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.VmRecord;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The stored records: a proposal is stored as a whole, and only over what its view had. */
final class Records {
    private final TreeMap<NodeId, NodeRecord> nodes = new TreeMap<>();
    private VoterSet voters = VoterSet.NONE;
    private final TreeMap<VmId, VmRecord> vms = new TreeMap<>();
    private final TreeMap<OperationId, Operation> operations = new TreeMap<>();

    private ClusterSettings settings = UsualSettings.NEWEST;

    ClusterSettings settings() {
        return settings;
    }

    void settings(ClusterSettings settings) {
        this.settings = settings;
    }

    VoterSet voters() {
        return voters;
    }

    void put(VoterSet next) {
        voters = next;
    }

    SortedMap<NodeId, NodeRecord> nodes() {
        return nodes;
    }

    SortedMap<VmId, VmRecord> vms() {
        return vms;
    }

    SortedMap<OperationId, Operation> operations() {
        return operations;
    }

    /** Stores a proposal; false if a record has changed since the view. */
    boolean commit(ClusterView view, Proposal proposal, Invariants invariants) {
        long touched = proposal.puts().stream()
                .filter(put -> put instanceof Proposal.Put.Vm || put instanceof Proposal.Put.ForgetVm)
                .count();
        if (touched > 1) {
            throw new AssertionError("one proposal touches " + touched + " VMs: " + proposal);
        }
        if (proposal.puts().stream().anyMatch(put -> hasChanged(view, put))) {
            return false;
        }
        proposal.puts().forEach(put -> apply(put, invariants));
        return true;
    }

    private boolean hasChanged(ClusterView view, Proposal.Put put) {
        return switch (put) {
            case Proposal.Put.Vm vm -> hasChanged(view, vm.next().id());
            case Proposal.Put.ForgetVm forget -> hasChanged(view, forget.vm());
            case Proposal.Put.Node node -> hasChanged(view, node.next().id());
            case Proposal.Put.Unchanged same -> hasChanged(view, same.node());
            case Proposal.Put.ForgetNode forget -> hasChanged(view, forget.node());
            case Proposal.Put.Voters _ -> !voters.equals(view.voters());
            case Proposal.Put.Op op -> {
                OperationId id = op.next().id();
                yield !Optional.ofNullable(operations.get(id))
                        .equals(Optional.ofNullable(view.operations().get(id)));
            }
            default -> put instanceof Proposal.Put.Settings && !settings.equals(view.settings());
        };
    }

    private boolean hasChanged(ClusterView view, NodeId node) {
        NodeView seen = view.nodes().get(node);
        return seen == null || !seen.record().equals(nodes.get(node));
    }

    private boolean hasChanged(ClusterView view, VmId vm) {
        return !Optional.ofNullable(vms.get(vm))
                .equals(Optional.ofNullable(view.vms().get(vm)));
    }

    private void apply(Proposal.Put put, Invariants invariants) {
        if (put instanceof Proposal.Put.Vm vm) {
            invariants.decided(vms.get(vm.next().id()), vm.next());
            vms.put(vm.next().id(), vm.next());
        } else if (put instanceof Proposal.Put.ForgetVm forget) {
            vms.remove(forget.vm());
        } else if (put instanceof Proposal.Put.Node node) {
            invariants.decided(nodes.get(node.next().id()), node.next());
            nodes.put(node.next().id(), node.next());
        } else if (put instanceof Proposal.Put.ForgetNode forget) {
            nodes.remove(forget.node());
        } else if (put instanceof Proposal.Put.Voters next) {
            voters = next.next();
        } else if (put instanceof Proposal.Put.Op op) {
            invariants.decided(operations.get(op.next().id()), op.next());
            operations.put(op.next().id(), op.next());
        } else if (put instanceof Proposal.Put.ForgetOp forget) {
            operations.remove(forget.operation());
        } else if (put instanceof Proposal.Put.Settings next) {
            settings = next.next();
        }
    }
}
