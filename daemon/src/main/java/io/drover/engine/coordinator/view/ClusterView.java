package io.drover.engine.coordinator.view;

import io.drover.model.ClusterSettings;
import io.drover.model.NodeId;
import io.drover.model.Operation;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import io.drover.model.VoterSet;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All that the coordinator knows, at one moment.
 *
 * @param epoch its epoch
 * @param since when it took over; it waits one lease for nodes that it has not heard of
 * @param now by its clock, which never goes back
 * @param settings of the cluster
 * @param nodes by name
 * @param vms by name, indexed with the reports of {@code nodes}
 * @param operations by name
 * @param voters whose promises count
 * @param takeovers what is known of the nodes that are being fenced, by name
 * @param findings what else it has found out; {@link Findings#NONE} until {@code EvidenceCollector.seen} has been asked
 * @param unreadable records that are there and that this version cannot read, by path such as {@code vms/vm1}, with what is
 *     wrong. They are left alone: what they are about is not among the above, and is neither gone nor free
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
        SortedMap<NodeId, FencingEvidence> takeovers,
        Findings findings,
        SortedMap<String, String> unreadable)
        implements ClusterViewBuilder.With {
    /** Why a record from a newer release is left alone. */
    public static final String TOO_OLD = "the coordinator is too old to read its record";

    /** Most views are made of the maps of another one. */
    private static final Class<?> UNMODIFIABLE =
            Collections.unmodifiableSortedMap(new TreeMap<>()).getClass();

    /** Copies the maps, but for those that cannot be modified: nobody may change what is behind them. */
    public ClusterView {
        nodes = sorted(nodes);

        operations = sorted(operations);
        takeovers = sorted(takeovers);
        unreadable = sorted(unreadable);
    }

    /** All that is stored and reported, before anything has been found out. */
    public ClusterView(
            long epoch,
            Instant since,
            Instant now,
            ClusterSettings settings,
            SortedMap<NodeId, NodeView> nodes,
            Map<VmId, VmRecord> vms,
            SortedMap<OperationId, Operation> operations,
            VoterSet voters,
            SortedMap<NodeId, FencingEvidence> takeovers) {
        this(
                epoch,
                since,
                now,
                settings,
                nodes,
                VmIndex.of(vms).reportedBy(nodes),
                operations,
                voters,
                takeovers,
                Findings.NONE,
                new TreeMap<>());
    }

    /** Looks up a node. */
    public Optional<NodeView> node(NodeId node) {
        return Optional.ofNullable(nodes.get(node));
    }

    /** Looks up a VM. */
    public Optional<VmRecord> vm(VmId vm) {
        return Optional.ofNullable(vms.get(vm));
    }

    /** Whether the cluster has a VM whose record cannot be read. */
    public boolean isUnreadable(VmId vm) {
        return unreadable.containsKey("vms/" + vm);
    }

    /** VMs whose records cannot be read. */
    public List<VmId> unreadableVms() {
        return unreadable.keySet().stream()
                .filter(path -> path.startsWith("vms/"))
                .map(path -> new VmId(path.substring("vms/".length())))
                .toList();
    }

    /** Whether the cluster has a node whose record cannot be read. */
    public boolean isUnreadable(NodeId node) {
        return unreadable.containsKey("nodes/" + node);
    }

    private static <K extends Comparable<K>, V> SortedMap<K, V> sorted(SortedMap<K, V> map) {
        return UNMODIFIABLE.isInstance(map) ? map : Collections.unmodifiableSortedMap(new TreeMap<>(map));
    }
}
