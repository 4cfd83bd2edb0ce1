package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.ReplicaPreview;
import io.drover.engine.coordinator.scheduling.targets.ReplicaRecovery;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.PlannedFailovers;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.ReplicationAssessment;
import io.drover.engine.coordinator.view.ReplicationAssessment.Finding;
import io.drover.engine.coordinator.view.ReplicationChecks;
import io.drover.engine.coordinator.view.ReplicationChecks.Side;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.VmFaults;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.Summaries;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationFindingKind;
import io.drover.model.vm.ReplicationHealth;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.VmRecord;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Assesses Hyper-V Replica for the VMs of a view, from the reports of the hosts on both sides. Pure. */
public final class Replications {
    private final ClusterView view;
    private final Map<String, List<Side>> byGuid = new HashMap<>();

    public Replications(ClusterView view) {
        this.view = view;
        for (NodeView node : view.nodes().values()) {
            node.abilities()
                    .replications()
                    .forEach((guid, copy) ->
                            byGuid.computeIfAbsent(guid, _ -> new ArrayList<>()).add(new Side(node, copy)));
        }
    }

    /** Returns empty unless the VM's host reports replication, or another host a replica. */
    public Optional<ReplicationAssessment> of(VmRecord vm) {
        List<Side> sides = byGuid.isEmpty() ? null : byGuid.get(Replication.keyOf(vm.spec()));
        if (sides == null) {
            return Optional.empty();
        }
        Optional<NodeView> owner = vm.phase().node().flatMap(view::node);
        Predicate<Side> isOwn =
                side -> vm.phase().node().equals(Optional.of(side.node().id()));
        Optional<Side> own = sides.stream().filter(isOwn).findFirst();
        // With extended replication there are two replicas, and the one with the newer copy counts.
        Optional<Side> replica = sides.stream()
                .filter(isOwn.negate())
                .filter(side -> side.copy().role().isReplica() && isHeard(side.node()))
                .min(Comparator.comparing((Side side) -> side.copy().role() != ReplicationRole.PROMOTED)
                        .thenComparing(side -> side.copy().age().orElse(ChronoUnit.FOREVER.getDuration())));
        boolean isRunning = owner.filter(this::isHeard)
                .flatMap(node -> node.guest(vm.id()))
                .filter(guest -> guest.state() == GuestState.RUNNING)
                .isPresent();
        ReplicationChecks checks = new ReplicationChecks(vm.spec(), isRunning);
        if (own.isPresent() && isHeard(own.get().node())) {
            List<Finding> findings = checks.of(own.get(), replica).stream()
                    .filter(finding -> finding.kind().health() == ReplicationHealth.WARNING
                            || !PlannedFailovers.mayOutdateSurveys(view, vm))
                    .toList();
            return Optional.of(new ReplicationAssessment(own.get().copy(), findings));
        }
        // The age of the replica matters most when the primary's host has died.
        ReplicationRole role = own.map(side -> side.copy().role()).orElse(ReplicationRole.UNKNOWN);
        return replica.map(side -> side.copy()
                        .outdated()
                        .withRole(role)
                        .withPeer(side.node().abilities().computer())
                        .withAge(side.copy().age()))
                .or(() -> own.map(side -> side.copy().outdated()))
                .map(facts -> new ReplicationAssessment(facts, checks.withoutOwner(replica)));
    }

    /** Previews the loss of each host for its replicated VMs that are not highly available. */
    public Map<VmId, ReplicaRecovery> recoveries() {
        if (byGuid.isEmpty()) {
            return Map.of();
        }
        Round round = new Round(view);
        Map<Optional<NodeId>, List<VmRecord>> byHost = view.vms().values().stream()
                .filter(vm -> !vm.spec().isProtected() && byGuid.containsKey(Replication.keyOf(vm.spec())))
                .collect(Collectors.groupingBy(vm -> vm.phase().node()));
        return byHost.values().stream()
                .flatMap(vms -> ReplicaPreview.ofHostLoss(round, vms).stream())
                .collect(Collectors.toMap(recovery -> recovery.vm().id(), recovery -> recovery));
    }

    private boolean isHeard(NodeView node) {
        return NodeStates.isHeard(node, view.now());
    }

    /** A missing report is no problem here: it is brief after a move, and a silent host is a problem of its own. */
    List<Fault> problems() {
        return view.vms().values().stream()
                .flatMap(vm -> of(vm).flatMap(found -> problem(vm, found.findings())).stream())
                .toList();
    }

    /** Returns the first of a VM's findings that is a problem of the status. */
    Optional<Fault> problem(VmRecord vm, List<Finding> findings) {
        for (Finding finding : findings) {
            if (finding.kind().health() == ReplicationHealth.FAILING) {
                return Optional.of(FaultKind.REPLICATION_FAILING
                        .about(vm.id(), finding.text())
                        .withToDo(finding.remedy())
                        .affecting(silentHostsOfCopies(vm.id()), List.of()));
            } else if (finding.kind() == ReplicationFindingKind.UNREADABLE) {
                return Optional.of(FaultKind.REPLICATION_UNKNOWN
                        .about(vm.id(), finding.text())
                        .withToDo(finding.remedy()));
            } else if (finding.kind() == ReplicationFindingKind.TEST_FAILOVER) {
                return Optional.of(VmFaults.replicaRefuses(vm.id(), finding.text(), finding.remedy()));
            }
        }
        return Replicas.failedTest(view, vm).map(test -> VmFaults.replicaTestFailed(vm.id(), test));
    }

    /** While the host of the other copy is down, nothing can be replicated or reversed. */
    private List<NodeId> silentHostsOfCopies(VmId vm) {
        return view.vm(vm).orElseThrow().otherCopies().stream()
                .map(OtherCopy::node)
                .filter(node -> !Reports.isHeard(view, node))
                .toList();
    }

    /** Warnings do not lower the cluster's health, because an excluded disk or a disconnected replica may be intended. */
    Optional<Remedy> advice() {
        Map<VmId, Finding> warnings = worstFindings();
        warnings.values()
                .removeIf(worst -> worst.kind().health() != ReplicationHealth.WARNING
                        || worst.kind() == ReplicationFindingKind.TEST_FAILOVER);
        return warnings.values().stream()
                .findFirst()
                .map(first -> Remedy.of(
                        "the replication of " + Summaries.names(warnings.keySet()) + " has warnings, such as: "
                                + first.text() + "; see",
                        ActionKind.VALIDATE));
    }

    private Map<VmId, Finding> worstFindings() {
        Map<VmId, Finding> worst = new TreeMap<>();
        for (VmRecord vm : view.vms().values()) {
            of(vm).flatMap(found -> found.findings().stream().findFirst())
                    .ifPresent(finding -> worst.put(vm.id(), finding));
        }
        return worst;
    }
}
