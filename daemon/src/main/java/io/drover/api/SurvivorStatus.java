package io.drover.api;

import io.drover.codec.Enums;
import io.drover.engine.coordinator.status.LastKnown;
import io.drover.engine.coordinator.status.Replications;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeState;
import io.drover.model.node.VoterSet;
import io.drover.model.problem.Cause;
import io.drover.model.problem.CoordinatorFaults;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.FaultRemedy;
import io.drover.model.problem.WindowsFaults;
import io.drover.model.report.NodeReport;
import io.drover.model.vm.VmRecord;
import io.drover.model.windows.WindowsNodeState;
import io.drover.platform.messages.FaultMessages;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.VmStatus;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The status of a node that has no coordinator. The coordinator's code judges the {@link LastKnown last known} records
 * and this node's own report. Of its findings, only those remain that do not rest on the silence of the other nodes,
 * whose reports nobody receives now. Pure.
 */
public final class SurvivorStatus {
    private static final Set<FaultKind> OF_A_NODE = EnumSet.of(FaultKind.NODE_DOWN, FaultKind.NODE_AWAY);

    private static final Set<FaultKind> OF_WINDOWS =
            EnumSet.of(FaultKind.WINDOWS_CLUSTER, FaultKind.WINDOWS_CLUSTER_DEGRADED, FaultKind.FAILOVER);

    private final NodeId self;
    private final LastKnown known;
    private final Optional<NodeReport> own;
    private final ClusterView view;

    /** Takes this node's latest report, which it has only once it has joined. */
    public SurvivorStatus(NodeId self, LastKnown known, Optional<NodeReport> own, Instant now) {
        this.self = self;
        this.known = known;
        this.own = own;
        this.view = known.view(own, now);
    }

    /**
     * Builds the status.
     *
     * @param why the lack of a coordinator, with the nodes that are known not to answer
     * @param recent the node that coordinated until a moment ago, if any did
     */
    public GetStatusResponse.Builder of(Fault why, Optional<NodeId> recent) {
        Validation replicas = new Validation(Map.of(), Map.of(), new Replications(view).recoveries());
        // Without their reports, all voters would seem to be lost.
        GetStatusResponse.Builder status =
                StatusResponses.of(view.withVoters(VoterSet.NONE), key -> Optional.empty(), replicas);
        List<NodeId> out = outOfWindows();
        List<NodeId> missing = Stream.concat(why.nodes().stream(), out.stream())
                .filter(node -> !node.equals(self))
                .distinct()
                .toList();
        boolean isAnswered = why.cause() == Cause.NONE && known.isCurrent(view.now());
        status.getNodesBuilderList().forEach(node -> correct(node, isAnswered, missing));
        status.getVmsBuilderList().forEach(this::correct);

        Fault lead = recent.flatMap(coordinator -> handover(coordinator, missing))
                .orElseGet(() ->
                        out.isEmpty() ? withWindows(withReplicas(why)) : WindowsFaults.withoutCoordinator(why, out));
        Stream<Fault> others = FaultMessages.problems(status)
                .filter(fault -> isKnown(fault, out))
                .map(SurvivorStatus::withPossibleRemedy);
        FaultMessages.setProblems(status, Stream.concat(Stream.of(lead), others).toList());
        FaultMessages.setNews(
                status,
                FaultMessages.news(status).filter(news -> isKnown(news, out)).toList());
        known.at().map(Times::toProto).ifPresent(status::setKnownAt);
        return status.clearQuorum()
                .clearCoordinatorSince()
                .clearAdvice()
                .clearLeaseAdvice()
                .clearCheckpointAdvice()
                .setQuorate(isAnswered)
                .setAnsweredBy(self.value())
                .setHealth(ClusterHealth.CLUSTER_HEALTH_NO_COORDINATOR);
    }

    private List<NodeId> outOfWindows() {
        WindowsClusters windows = new WindowsClusters(view);
        return view.nodes().values().stream()
                .filter(node -> !node.id().equals(self))
                .filter(node ->
                        windows.stateOf(node).filter(WindowsNodeState::isOut).isPresent())
                .map(NodeView::id)
                .toList();
    }

    /** A host that leaves in order takes the coordinator or ZooKeeper's leader along. Any other that is missing has failed. */
    private Optional<Fault> handover(NodeId coordinator, List<NodeId> missing) {
        List<NodeId> leaving = LastKnown.leaving(view);
        boolean isCaused = leaving.contains(coordinator)
                || leaving.stream().flatMap(node -> view.node(node).stream()).anyMatch(SurvivorStatus::mayHoldVote);
        boolean hasCoordinatorFailed = !leaving.contains(coordinator)
                && view.node(coordinator).flatMap(NodeView::live).isEmpty();
        return isCaused && !hasCoordinatorFailed && leaving.containsAll(missing)
                ? Optional.of(CoordinatorFaults.handover(leaving))
                : Optional.empty();
    }

    /** A host that has left disturbs nothing, unless a rolling update is about to bring it back. */
    private static boolean mayHoldVote(NodeView node) {
        return node.live().isPresent() || node.record().isPausedByUpdate();
    }

    /** Says that the roles do not depend on Drover, as long as their Windows cluster answers. */
    private Fault withWindows(Fault why) {
        return new WindowsClusters(view).all().isEmpty()
                ? why
                : why.withText(why.text() + "; Windows still fails its roles over");
    }

    /** With a third voter, the others may have quorum, and forcing it here would split the cluster. */
    private Fault withReplicas(Fault why) {
        List<VmRecord> vms = view.vms().values().stream()
                .filter(vm -> !Replicas.of(view, vm).isEmpty())
                .toList();
        List<NodeId> hosts = vms.stream()
                .flatMap(vm -> vm.phase().node().stream())
                .distinct()
                .toList();
        boolean missesOtherHost = why.cause() == Cause.HOST_OUT_OF_CONTACT
                || (why.cause() == Cause.NO_ZOOKEEPER && why.remedy() == FaultRemedy.BRING_HOSTS_BACK);
        boolean isPair = own.filter(report -> report.ensembleSize() == 2).isPresent();
        return missesOtherHost && isPair && hosts.size() == 1
                ? CoordinatorFaults.withReplicasHere(
                        why, self, hosts.get(0), vms.stream().map(VmRecord::id).toList())
                : why;
    }

    private static boolean isKnown(Fault fault, List<NodeId> out) {
        return (OF_WINDOWS.contains(fault.kind()) && (fault.kind() != FaultKind.FAILOVER || !out.isEmpty()))
                || (OF_A_NODE.contains(fault.kind()) && out.contains(new NodeId(fault.subject())));
    }

    /** Confirming a host dead takes a coordinator, and Windows does not wait for it. */
    private static Fault withPossibleRemedy(Fault fault) {
        return fault.kind() == FaultKind.NODE_DOWN ? fault.withRemedy(FaultRemedy.START_HOST) : fault;
    }

    private void correct(NodeStatus.Builder shown, boolean isAnswered, List<NodeId> missing) {
        NodeView node = view.node(new NodeId(shown.getName())).orElseThrow();
        shown.setVoter(view.voters().members().contains(node.id()));
        if (node.report().isPresent()) {
            shown.setLease(Enums.LEASE_STATE.toProto(own.orElseThrow().lease().state()));
        } else if (NodeStates.of(node, view) != NodeState.DOWN && !missing.contains(node.id())) {
            boolean isConnected = isAnswered && node.live().isPresent();
            NodeState state = node.id().equals(self) || (isConnected && !hasJoined(node.record()))
                    ? NodeState.JOINING
                    : isConnected ? NodeStates.inContact(node.record(), view.now()) : NodeState.ISOLATED;
            shown.setState(Enums.NODE_STATE.toProto(state))
                    .setMessage(isConnected ? "" : "its state is not known without a coordinator");
        }
    }

    /** A coordinator stores the guests from a host's first report. */
    private static boolean hasJoined(NodeRecord node) {
        return node.witness() || node.unmanaged().incarnation() == node.incarnation();
    }

    private void correct(VmStatus.Builder shown) {
        VmRecord vm = view.vm(new VmId(shown.getName())).orElseThrow();
        if (shown.getState() == io.drover.proto.v1.VmState.VM_STATE_UNMONITORED
                && !vm.spec().isRole()) {
            shown.setMessage("it was last known on " + shown.getNode() + ", and may still run there");
        }
        // Only the host of a replica can say what it holds.
        if (Replicas.of(view, vm).isEmpty()) {
            shown.clearReplicaRecovery();
        }
    }
}
