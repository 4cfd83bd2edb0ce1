package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.node.NodeRecord;
import io.drover.model.problem.Cause;
import io.drover.model.problem.FailedHost;
import io.drover.model.problem.FailoverOutcome;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultCatalog;
import io.drover.model.problem.WindowsFaults;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmState;
import io.drover.model.windows.WindowsNotes.RoleLoss;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Sums up the last failover of each host. It goes by the records, so a new coordinator says the same. Pure. */
final class FailoverNews {
    /** What a VM waits for in the normal course of a failover. */
    private static final Set<Cause> PASSING = EnumSet.of(
            Cause.NONE, Cause.HOST_DOWN, Cause.NO_SLOT, Cause.DEPENDENCY, Cause.WHEREABOUTS_UNKNOWN, Cause.HELD_UP);

    private record Loss(VmRecord vm, Instant at) {}

    private final ClusterView view;
    private final WindowsClusters windows;
    private final Map<VmId, VmStates.Condition> conditions;

    private FailoverNews(ClusterView view, WindowsClusters windows, Map<VmId, VmStates.Condition> conditions) {
        this.view = view;
        this.windows = windows;
        this.conditions = conditions;
    }

    /** Returns one piece of news for each host that has lost VMs or roles after a time. */
    static List<Fault> after(
            Instant time, ClusterView view, WindowsClusters windows, Map<VmId, VmStates.Condition> conditions) {
        Map<NodeId, List<Loss>> byHost = new HashMap<>();
        for (VmRecord vm : view.vms().values()) {
            for (VmFailure failure : vm.failures()) {
                if (failure.isFailover() && failure.at().isAfter(time)) {
                    byHost.computeIfAbsent(failure.node(), unused -> new ArrayList<>())
                            .add(new Loss(vm, failure.at()));
                }
            }
        }
        Map<NodeId, ReplicaFailovers> toReplicas = ReplicaFailovers.after(time, view);
        FailoverNews writer = new FailoverNews(view, windows, conditions);
        List<Fault> news = new ArrayList<>();
        for (NodeView host : view.nodes().values()) {
            List<Loss> losses = byHost.getOrDefault(host.id(), List.of());
            Optional<RoleLoss> ofRoles =
                    host.record().windows().loss().filter(loss -> loss.at().isAfter(time));
            if (writer.isNews(losses) || ofRoles.isPresent() || toReplicas.containsKey(host.id())) {
                news.add(writer.of(host, losses, ofRoles, toReplicas.getOrDefault(host.id(), ReplicaFailovers.NONE)));
            }
        }
        return news;
    }

    /** While a decision is needed and no VM fails over by itself, the host's problem says all there is to say. */
    private boolean isNews(List<Loss> losses) {
        return losses.stream().anyMatch(loss -> loss.vm.spec().isProtected())
                || (!losses.isEmpty()
                        && losses.stream().noneMatch(loss -> condition(loss.vm).cause() == Cause.DECISION_NEEDED));
    }

    private Fault of(NodeView node, List<Loss> losses, Optional<RoleLoss> ofRoles, ReplicaFailovers toReplicas) {
        NodeRecord host = node.record();
        Instant last = losses.stream().map(Loss::at).reduce(Instant.MIN, TimeOrder::later);
        Instant fencedAt =
                host.departures().stream().filter(at -> !at.isAfter(last)).reduce(Instant.MIN, TimeOrder::later);
        Set<VmRecord> vms = new TreeSet<>(Comparator.comparing(VmRecord::id));
        losses.stream().filter(loss -> !loss.at.isBefore(fencedAt)).forEach(loss -> vms.add(loss.vm));
        toReplicas.steps().keySet().forEach(name -> view.vm(name).ifPresent(vms::add));
        boolean isDown = NodeStates.isGone(host);
        if (isDown) {
            vms.addAll(view.vms().placedOn(host.id()));
            // A Replica failover may be ordered long after these were given up.
            view.vms().unsettled().stream()
                    .filter(vm -> NodeProblems.wentDownWith(host.id(), vm))
                    .forEach(vms::add);
        }
        vms.removeIf(vm -> vm.desired() == DesiredState.OFF || vm.spec().isRole());
        FailedHost ifUp = ofRoles.map(loss -> standing(node, loss, view))
                .orElse(losses.isEmpty() ? FailedHost.REPLACED_BY_REPLICAS : FailedHost.BACK);
        Fault news = FaultCatalog.failover(
                host.id(),
                isDown ? FailedHost.DOWN : ifUp,
                TimeOrder.later(
                        TimeOrder.later(last, toReplicas.orderedAt()),
                        ofRoles.map(RoleLoss::at).orElse(last)),
                outcome(vms, toReplicas),
                ofRoles.map(loss -> RoleStates.outcome(node, loss, view, windows))
                        .orElse(FailoverOutcome.NONE));
        return isDown
                ? NodeProblems.remedyWithReplicas(host.id(), view)
                        .map(news::withRemedy)
                        .orElse(news)
                : windows.stateOf(node)
                        .filter(unused -> ifUp == FailedHost.OUT_OF_WINDOWS)
                        .map(state -> news.withRemedy(WindowsFaults.remedy(state)))
                        .orElse(news);
    }

    private VmStates.Condition condition(VmRecord vm) {
        return Objects.requireNonNull(conditions.get(vm.id()));
    }

    /** Windows may miss a host before Drover has fenced it, or without its agent falling silent at all. */
    private static FailedHost standing(NodeView host, RoleLoss loss, ClusterView view) {
        if (loss.isNodeOut()) {
            return NodeStates.isHeard(host, view.now()) ? FailedHost.OUT_OF_WINDOWS : FailedHost.DOWN;
        }
        boolean hasDeparted = host.record().departures().stream()
                .anyMatch(at -> at.isAfter(loss.at().minus(RoleStates.FAILOVER_MAX)));
        return hasDeparted ? FailedHost.BACK : FailedHost.BACK_IN_WINDOWS;
    }

    private FailoverOutcome outcome(Set<VmRecord> vms, ReplicaFailovers toReplicas) {
        SortedMap<NodeId, List<VmId>> restarted = new TreeMap<>();
        List<VmId> starting = new ArrayList<>();
        List<VmId> down = new ArrayList<>();
        List<VmId> unknown = new ArrayList<>();
        List<VmId> undecided = new ArrayList<>();
        for (VmRecord vm : vms) {
            VmStates.Condition condition = condition(vm);
            List<VmId> list = switch (condition.state()) {
                case RUNNING, MIGRATING, STOPPING ->
                    restarted.computeIfAbsent(vm.phase().node().orElseThrow(), unused -> new ArrayList<>());
                case STARTING -> starting;
                case OFF -> PASSING.contains(condition.cause()) && !vm.isKeptSaved() ? starting : down;
                case PAUSED, SAVED, FAILED -> down;
                case UNMONITORED -> condition.cause() == Cause.WHEREABOUTS_UNKNOWN ? starting : unknown;
            };
            if (condition.cause() == Cause.DECISION_NEEDED) {
                undecided.add(vm.id());
            } else {
                (condition.state() != VmState.RUNNING && toReplicas.isUnderWay(vm.id()) ? starting : list).add(vm.id());
            }
        }
        return new FailoverOutcome(restarted, starting, down, unknown, toReplicas.outcome(undecided, view));
    }
}
