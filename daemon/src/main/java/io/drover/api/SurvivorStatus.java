package io.drover.api;

import io.drover.coordination.codec.Enums;
import io.drover.engine.coordinator.failover.RoleNotes;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.Reason;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultCatalog;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.FaultRemedy;
import io.drover.model.problem.WindowsFaults;
import io.drover.model.report.NodeReport;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsState;
import io.drover.platform.messages.FaultMessages;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeStatus;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells what a Windows failover cluster knows while Drover has no coordinator, as after the loss of one of two hosts.
 * Windows has a witness of its own, and goes on. The coordinator's code judges this node's own report together with the
 * nodes' last known records; no record is written, and nothing is decided. Of two hosts outside a Windows cluster, the
 * survivor tells only which replicas it has. Thread-safe.
 */
public final class SurvivorStatus {
    private static final Set<FaultKind> OF_A_NODE = EnumSet.of(FaultKind.NODE_DOWN, FaultKind.NODE_AWAY);

    private static final Set<FaultKind> OF_WINDOWS =
            EnumSet.of(FaultKind.WINDOWS_CLUSTER, FaultKind.WINDOWS_CLUSTER_DEGRADED, FaultKind.FAILOVER);

    private final Consumer<Reason> events;
    private List<NodeRecord> records = List.of();

    /** Takes the receiver of the events that make up an incident. */
    public SurvivorStatus(Consumer<Reason> events) {
        this.events = events;
    }

    /** Notes the nodes' records, as read while there was a coordinator. */
    public synchronized void recordsAre(List<NodeRecord> stored) {
        records = List.copyOf(stored);
    }

    /** Notes which roles have gone down with another node, and which run again. Call it only without a coordinator. */
    public synchronized void observe(NodeReport own, Instant now) {
        Round round = new Round(view(own, now));
        RoleNotes.advance(round);
        records = records.stream()
                .map(node -> round.node(node.id()).orElseThrow())
                .toList();
        // In a larger cluster, each survivor and the next coordinator would log the same events.
        if (records.size() == 2) {
            round.proposals().forEach(proposal -> proposal.reasons().forEach(events));
        }
    }

    /**
     * Adds the Windows cluster, this node, the nodes that Windows counts as out, and their problems and news.
     *
     * @param status has the lack of a coordinator as its problem
     */
    public synchronized void addTo(GetStatusResponse.Builder status, NodeReport own, Instant now) {
        if (own.windows().isEmpty()) {
            FaultMessages.setProblems(
                    status,
                    FaultMessages.problems(status)
                            .map(fault -> withReplicas(fault, own))
                            .toList());
            return;
        }
        ClusterView view = view(own, now);
        GetStatusResponse.Builder seen = StatusResponses.of(view, key -> Optional.empty(), Validation.NONE);
        List<NodeId> out = seen.getNodesList().stream()
                .filter(node -> !node.getName().equals(own.node().value()) && isOut(node))
                .map(node -> new NodeId(node.getName()))
                .toList();
        Predicate<Fault> isKnown = fault -> OF_WINDOWS.contains(fault.kind())
                || (OF_A_NODE.contains(fault.kind()) && out.contains(new NodeId(fault.subject())));
        Stream<Fault> noCoordinator = FaultMessages.problems(status)
                .map(fault -> out.isEmpty() ? fault : WindowsFaults.withoutCoordinator(fault, out));
        FaultMessages.setProblems(
                status,
                Stream.concat(
                                noCoordinator,
                                FaultMessages.problems(seen).filter(isKnown).map(SurvivorStatus::withPossibleRemedy))
                        .toList());
        FaultMessages.setNews(status, FaultMessages.news(seen).filter(isKnown).toList());

        SortedMap<String, NodeStatus> nodes = new TreeMap<>();
        status.getNodesList().forEach(node -> nodes.put(node.getName(), node));
        seen.getNodesList().stream()
                .filter(node -> node.getName().equals(own.node().value()) || isOut(node))
                .forEach(node ->
                        nodes.put(node.getName(), withStored(node, nodes.getOrDefault(node.getName(), node), view)));
        if (!out.isEmpty()) {
            // It is from before their loss.
            status.clearQuorum();
        }
        status.clearNodes()
                .addAllNodes(nodes.values())
                .clearWindowsClusters()
                .addAllWindowsClusters(seen.getWindowsClustersList())
                .setAt(seen.getAt());
    }

    /** With a third server, the others may have quorum, and forcing it here would split the cluster. */
    private static Fault withReplicas(Fault fault, NodeReport own) {
        List<VmId> replicas = own.abilities().host().copyReports().entrySet().stream()
                .filter(copy -> copy.getValue().role() == ReplicationRole.STANDBY)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        boolean missesOtherHost = fault.cause() == Cause.HOST_OUT_OF_CONTACT
                || (fault.cause() == Cause.NO_ZOOKEEPER && fault.remedy() == FaultRemedy.BRING_HOSTS_BACK);
        return missesOtherHost && own.ensembleSize() == 2 && !replicas.isEmpty()
                ? FaultCatalog.withReplicasHere(fault, own.node(), replicas)
                : fault;
    }

    /** Confirming a host dead takes a coordinator, and Windows does not wait for it. */
    private static Fault withPossibleRemedy(Fault fault) {
        return fault.kind() == FaultKind.NODE_DOWN ? fault.withRemedy(FaultRemedy.START_HOST) : fault;
    }

    private static boolean isOut(NodeStatus node) {
        String state = node.getWindows().getStateInCluster();
        return !state.isEmpty()
                && WindowsState.parse(state, WindowsNodeState.UNKNOWN).isOut();
    }

    /** The records of VMs and voters are not kept here. */
    private static NodeStatus withStored(NodeStatus node, NodeStatus stored, ClusterView view) {
        NodeStatus.Builder shown = node.toBuilder();
        view.node(new NodeId(node.getName()))
                .flatMap(known -> StoredStatus.insteadOfJoining(known, view))
                .ifPresent(state -> shown.setState(Enums.NODE_STATE.toProto(state)));
        return shown.clearVms()
                .addAllVms(stored.getVmsList())
                .clearOtherVms()
                .setVoter(stored.getVoter())
                .build();
    }

    private ClusterView view(NodeReport own, Instant now) {
        SortedMap<NodeId, NodeView> nodes = new TreeMap<>();
        for (NodeRecord node : records) {
            Optional<NodeView.Heard> heard = Optional.of(new NodeView.Heard(own, now))
                    .filter(unused -> node.id().equals(own.node()));
            nodes.put(node.id(), new NodeView(node, Optional.empty(), heard));
        }
        return new ClusterView(
                0,
                Instant.EPOCH,
                now,
                ClusterSettings.UNSTORED,
                nodes,
                Map.of(),
                new TreeMap<>(),
                VoterSet.NONE,
                new TreeMap<>());
    }
}
