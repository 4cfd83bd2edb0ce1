package io.drover.api;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.StepPages;
import io.drover.coordination.Versioned;
import io.drover.coordination.codec.Enums;
import io.drover.engine.coordinator.status.NodeMessages;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeState;
import io.drover.model.node.VoterSet;
import io.drover.model.operation.Operation;
import io.drover.model.operation.StepPage;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultCatalog;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.VmRecord;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Builds a status from the records alone, for when no coordinator answers. Thread-safe. */
public final class StoredStatus {
    /** Marks a view that has no reports, because no coordinator has made it. */
    private static final long NO_EPOCH = 0;

    private final RecordStore store;
    private final InstantSource clock;
    private final SharedAnswer<ClusterView> views;

    /** Takes the time after which a read is given up, so that the next can begin. */
    public StoredStatus(RecordStore store, InstantSource clock, Duration limit) {
        this.store = store;
        this.clock = clock;
        this.views =
                new SharedAnswer<>(() -> read().toCompletableFuture().orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS));
    }

    /** Reads the records. Callers that wait at the same time share one read. */
    public CompletionStage<ClusterView> view() {
        return views.get();
    }

    private CompletionStage<ClusterView> read() {
        return store.list(RecordKind.NODES)
                .thenCombine(store.list(RecordKind.LIVE), StoredStatus::nodeViews)
                .thenCombine(
                        store.list(RecordKind.VMS), (nodes, vms) -> withoutReports(nodes, byKey(vms, VmRecord::id)))
                .thenCombine(
                        store.list(RecordKind.OPERATIONS)
                                .thenCombine(store.list(RecordKind.STEPS), StoredStatus::withSteps),
                        ClusterView::withOperations)
                .thenCombine(read(RecordKey.VOTERS, VoterSet.NONE), ClusterView::withVoters)
                .thenCombine(read(RecordKey.CONFIG, ClusterSettings.UNSTORED), ClusterView::withSettings);
    }

    /** A record that this version cannot read must not hide the others. */
    private <T> CompletionStage<T> read(RecordKey<T> key, T otherwise) {
        return store.read(key)
                .thenApply(found -> found.map(Versioned::value).orElse(otherwise))
                .exceptionally(failure -> otherwise);
    }

    private static SortedMap<OperationId, Operation> withSteps(
            List<Versioned<Operation>> heads, List<Versioned<StepPage>> pages) {
        Map<RecordKey<StepPage>, StepPage> byKey =
                pages.stream().collect(Collectors.toMap(Versioned::key, Versioned::value));
        SortedMap<OperationId, Operation> operations = new TreeMap<>();
        heads.forEach(head -> StepPages.join(head.value(), key -> Optional.ofNullable(byKey.get(key)))
                .ifPresent(whole -> operations.put(whole.id(), whole)));
        return operations;
    }

    private static SortedMap<NodeId, NodeView> nodeViews(
            List<Versioned<NodeRecord>> nodes, List<Versioned<LiveNode>> live) {
        SortedMap<NodeId, LiveNode> sessions = byKey(live, LiveNode::id);
        SortedMap<NodeId, NodeView> views = new TreeMap<>();
        nodes.forEach(node -> views.put(
                node.value().id(),
                new NodeView(
                        node.value(),
                        Optional.ofNullable(sessions.get(node.value().id())),
                        Optional.empty())));
        return views;
    }

    private static <K extends Comparable<K>, T> SortedMap<K, T> byKey(List<Versioned<T>> records, Function<T, K> key) {
        SortedMap<K, T> map = new TreeMap<>();
        records.forEach(record -> map.put(key.apply(record.value()), record.value()));
        return map;
    }

    private ClusterView withoutReports(SortedMap<NodeId, NodeView> nodes, SortedMap<VmId, VmRecord> vms) {
        Instant now = clock.instant();
        return new ClusterView(
                NO_EPOCH,
                now,
                now,
                ClusterSettings.UNSTORED,
                nodes,
                vms,
                new TreeMap<>(),
                VoterSet.NONE,
                new TreeMap<>());
    }

    /** Builds the status of such a view, or of a former coordinator's last one. The caller sets its problems. */
    public static GetStatusResponse.Builder of(ClusterView view) {
        if (view.epoch() != NO_EPOCH) {
            return StatusResponses.of(view, key -> Optional.empty(), Validation.NONE);
        }
        // Without their reports, all voters would seem to be lost.
        GetStatusResponse.Builder status =
                StatusResponses.of(view.withVoters(VoterSet.NONE), key -> Optional.empty(), Validation.NONE);
        for (NodeStatus.Builder shown : status.getNodesBuilderList()) {
            NodeView node = view.node(new NodeId(shown.getName())).orElseThrow();
            shown.setVoter(view.voters().members().contains(node.id()));
            insteadOfJoining(node, view)
                    .filter(unused -> hasJoined(node.record()))
                    .ifPresent(state -> shown.setState(Enums.NODE_STATE.toProto(state))
                            .setMessage(NodeMessages.of(node, state, view)));
        }
        return status;
    }

    /** Without a coordinator, a node in service seems to be joining. Returns its state by its record then. */
    static Optional<NodeState> insteadOfJoining(NodeView node, ClusterView view) {
        return NodeStates.of(node, view) == NodeState.JOINING
                ? Optional.of(NodeStates.inContact(node.record(), view.now()))
                : Optional.empty();
    }

    /** A coordinator stores the guests from a host's first report. */
    private static boolean hasJoined(NodeRecord node) {
        return node.witness() || node.unmanaged().incarnation() == node.incarnation();
    }

    /** Returns why there is no coordinator, although the records could be read. */
    public static Fault problem(ClusterView view) {
        long connected = view.voters().members().stream()
                .filter(voter -> view.node(voter).flatMap(NodeView::live).isPresent())
                .count();
        return connected >= view.voters().majority() ? FaultCatalog.election() : FaultCatalog.noCoordinator();
    }
}
