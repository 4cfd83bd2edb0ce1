package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.VoterSet;
import io.drover.model.operation.Operation;
import io.drover.model.operation.Purpose;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.VmRecord;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A snapshot of everything the coordinator knows.
 *
 * @param epoch the coordinator's epoch
 * @param since when it took over; it waits one lease for nodes it has not heard from
 * @param now the time on its clock, which never goes back
 * @param vms the VMs by name, indexed with the reports of {@code nodes}
 * @param voters the nodes whose promises count
 * @param fencingEvidence the evidence on each node that is being fenced
 * @param findings its other observations; {@link Findings#NONE} until {@code EvidenceCollector.seen} is called
 * @param unreadable the error for each record this version cannot read, by path such as {@code vms/vm1}. These records
 *     are left alone. The objects they describe are missing from the other maps, but are neither gone nor free
 */
@RecordBuilder
public record ClusterView(
        long epoch,
        Instant since,
        Instant now,
        ClusterSettings settings,
        SortedMap<NodeId, NodeView> nodes,
        VmIndex vms,
        SortedMap<OperationId, Operation> operations,
        VoterSet voters,
        SortedMap<NodeId, FencingEvidence> fencingEvidence,
        Findings findings,
        SortedMap<String, String> unreadable)
        implements ClusterViewBuilder.With {
    /** Why a record from a newer release is left alone. */
    public static final String TOO_OLD = "the coordinator is too old to read its record";

    /** Most views reuse the maps of another view. */
    private static final Class<?> UNMODIFIABLE =
            Collections.unmodifiableSortedMap(new TreeMap<>()).getClass();

    /** Copies the maps unless they are unmodifiable, in which case their backing maps must not change. */
    public ClusterView {
        nodes = sorted(nodes);

        operations = sorted(operations);
        fencingEvidence = sorted(fencingEvidence);
        unreadable = sorted(unreadable);
    }

    /** Creates a view of the stored and reported state, with no findings yet. */
    public ClusterView(
            long epoch,
            Instant since,
            Instant now,
            ClusterSettings settings,
            SortedMap<NodeId, NodeView> nodes,
            Map<VmId, VmRecord> vms,
            SortedMap<OperationId, Operation> operations,
            VoterSet voters,
            SortedMap<NodeId, FencingEvidence> fencingEvidence) {
        this(
                epoch,
                since,
                now,
                settings,
                nodes,
                VmIndex.of(vms).reportedBy(nodes),
                operations,
                voters,
                fencingEvidence,
                Findings.NONE,
                new TreeMap<>());
    }

    /**
     * Whether nothing has happened between two views: the records are the same, the same nodes are heard, and their reports
     * differ only in counters, ages and measurements. Findings and evidence are not compared.
     */
    @SuppressWarnings("ReferenceEquality") // comparing two indexes would go through all VMs
    public boolean saysTheSameAs(ClusterView other) {
        boolean isSame = epoch == other.epoch
                && vms == other.vms
                && nodes.size() == other.nodes.size()
                && Objects.equals(settings, other.settings)
                && Objects.equals(voters, other.voters)
                && operations.equals(other.operations)
                && unreadable.equals(other.unreadable);
        if (!isSame) {
            return false;
        }
        Iterator<NodeView> others = other.nodes.values().iterator();
        for (NodeView node : nodes.values()) {
            NodeView then = others.next();
            if (!node.saysTheSameAs(then) || NodeStates.isHeard(node, now) != NodeStates.isHeard(then, other.now)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether nothing has happened since an earlier view, and nothing is under way that time alone would soon change:
     * every node is heard, every VM is where it should be, and no operation runs.
     */
    public boolean isIdleSince(ClusterView earlier) {
        return saysTheSameAs(earlier)
                && findings.equals(earlier.findings)
                && vms.unsettledOrAbsent().isEmpty()
                && nodes.values().stream().allMatch(node -> NodeStates.isHeard(node, now))
                && operations.values().stream()
                        .allMatch(operation -> operation.state().isFinal());
    }

    /** Returns the view with other nodes, and its VMs indexed with their reports. */
    public ClusterView reportedBy(SortedMap<NodeId, NodeView> others) {
        return ClusterViewBuilder.builder(this)
                .nodes(others)
                .vms(vms.reportedBy(others))
                .build();
    }

    public Optional<NodeView> node(NodeId node) {
        return Optional.ofNullable(nodes.get(node));
    }

    /** Returns the operation that keeps all VMs off, while the cluster is stopped. */
    public Optional<Operation> clusterStop() {
        for (Operation operation : operations.values()) {
            if (operation.purpose() == Purpose.CLUSTER_STOP
                    && !operation.state().isFinal()) {
                return Optional.of(operation);
            }
        }
        return Optional.empty();
    }

    public Optional<VmRecord> vm(VmId vm) {
        return Optional.ofNullable(vms.get(vm));
    }

    public boolean hasUnreadableSettings() {
        return unreadable.containsKey("config");
    }

    /** Whether the VM has a record that cannot be read. */
    public boolean isUnreadable(VmId vm) {
        return unreadable.containsKey("vms/" + vm);
    }

    /** Returns the VMs whose records cannot be read. */
    public List<VmId> unreadableVms() {
        return unreadable.keySet().stream()
                .filter(path -> path.startsWith("vms/"))
                .map(path -> new VmId(path.substring("vms/".length())))
                .toList();
    }

    /** Whether the node has a record that cannot be read. */
    public boolean isUnreadable(NodeId node) {
        return !unreadable.isEmpty() && unreadable.containsKey("nodes/" + node);
    }

    /** Whether any node has a record that cannot be read. */
    public boolean hasUnreadableNode() {
        return unreadable.keySet().stream().anyMatch(path -> path.startsWith("nodes/"));
    }

    private static <K extends Comparable<K>, V> SortedMap<K, V> sorted(SortedMap<K, V> map) {
        if (map.isEmpty()) {
            return Collections.emptySortedMap();
        }
        return UNMODIFIABLE.isInstance(map) ? map : Collections.unmodifiableSortedMap(new TreeMap<>(map));
    }
}
