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
import io.drover.model.problem.NodeFaults;
import io.drover.model.problem.RecordedFailover;
import io.drover.model.problem.WindowsFaults;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmState;
import io.drover.model.windows.WindowsNotes.RoleLoss;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sums up the last failover of each host. The history says how each outage has ended, so what becomes of a VM later
 * changes nothing. A VM's present state counts only until then. Pure.
 */
final class FailoverNews {
    /** What a VM waits for in the normal course of a failover. */
    private static final Set<Cause> PASSING = EnumSet.of(
            Cause.NONE,
            Cause.HOST_DOWN,
            Cause.NO_SLOT,
            Cause.DEPENDENCY,
            Cause.START_DELAY,
            Cause.WHEREABOUTS_UNKNOWN,
            Cause.HELD_UP);

    private record Loss(VmId vm, NodeId host, Instant at, boolean isProtected) {}

    private final ClusterView view;
    private final WindowsClusters windows;
    private final Map<VmId, VmStates.Condition> conditions;
    private final Map<VmId, List<RecordedFailover>> history;

    private FailoverNews(
            ClusterView view,
            WindowsClusters windows,
            Map<VmId, VmStates.Condition> conditions,
            List<RecordedFailover> history) {
        this.view = view;
        this.windows = windows;
        this.conditions = conditions;
        this.history = history.stream().collect(Collectors.groupingBy(RecordedFailover::vm));
    }

    /** Returns one piece of news for each host that has lost VMs or roles after a time. */
    static List<Fault> after(
            Instant time,
            ClusterView view,
            WindowsClusters windows,
            Map<VmId, VmStates.Condition> conditions,
            List<RecordedFailover> history) {
        Map<NodeId, List<Loss>> byHost =
                losses(view, history).filter(loss -> loss.at.isAfter(time)).collect(Collectors.groupingBy(Loss::host));
        Map<NodeId, ReplicaFailovers> toReplicas = ReplicaFailovers.after(time, view);
        FailoverNews writer = new FailoverNews(view, windows, conditions, history);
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

    /** The records have a failover a moment before the history, and a notification must not go out without it. */
    private static Stream<Loss> losses(ClusterView view, List<RecordedFailover> history) {
        return Stream.concat(
                history.stream()
                        .filter(failover -> !failover.isToReplica())
                        .map(failover -> new Loss(
                                failover.vm(), failover.host(), failover.decidedAt(), failover.wasHighlyAvailable())),
                view.vms().values().stream()
                        .flatMap(vm -> vm.failovers().stream()
                                .map(failure -> new Loss(
                                        vm.id(),
                                        failure.node(),
                                        failure.at(),
                                        vm.spec().isProtected()))));
    }

    /** While a decision is needed and no VM fails over by itself, the host's problem says all there is to say. */
    private boolean isNews(List<Loss> losses) {
        return losses.stream().anyMatch(Loss::isProtected)
                || (!losses.isEmpty()
                        && losses.stream()
                                .flatMap(loss -> Stream.ofNullable(conditions.get(loss.vm)))
                                .noneMatch(condition -> condition.cause() == Cause.DECISION_NEEDED));
    }

    private Fault of(NodeView node, List<Loss> losses, Optional<RoleLoss> ofRoles, ReplicaFailovers toReplicas) {
        NodeRecord host = node.record();
        Instant last = losses.stream().map(Loss::at).reduce(Instant.MIN, TimeOrder::later);
        Instant fencedAt =
                host.departures().stream().filter(at -> !at.isAfter(last)).reduce(Instant.MIN, TimeOrder::later);
        SortedMap<VmId, Instant> decidedAt = new TreeMap<>();
        losses.stream()
                .filter(loss -> !loss.at.isBefore(fencedAt))
                .forEach(loss -> decidedAt.merge(loss.vm, loss.at, TimeOrder::later));
        toReplicas
                .steps()
                .forEach((vm, step) -> decidedAt.put(vm, step.startedAt().orElse(Instant.MAX)));
        boolean isDown = NodeStates.isGone(host);
        if (isDown) {
            // A Replica failover may be ordered long after the unsettled ones were given up.
            Stream.concat(
                            view.vms().placedOn(host.id()).stream(),
                            view.vms().unsettled().stream().filter(vm -> NodeProblems.wentDownWith(host.id(), vm)))
                    .forEach(vm -> decidedAt.putIfAbsent(vm.id(), Instant.MAX));
        }
        FailedHost ifUp = ofRoles.map(loss -> standing(node, loss, view))
                .orElse(losses.isEmpty() ? FailedHost.REPLACED_BY_REPLICAS : FailedHost.BACK);
        Fault news = NodeFaults.failover(
                host.id(),
                isDown ? FailedHost.DOWN : ifUp,
                TimeOrder.later(
                        TimeOrder.later(last, toReplicas.orderedAt()),
                        ofRoles.map(RoleLoss::at).orElse(last)),
                outcome(decidedAt, toReplicas),
                ofRoles.map(loss -> RoleStates.outcome(node, loss, view, windows))
                        .orElse(FailoverOutcome.NONE));
        return isDown
                ? NodeRemedies.withWayBack(news, host.id(), view)
                : windows.stateOf(node)
                        .filter(_ -> ifUp == FailedHost.OUT_OF_WINDOWS)
                        .map(state -> news.withRemedy(WindowsFaults.remedy(state)))
                        .orElse(news);
    }

    /** Returns the history's failover that was decided at this time, once its outage has ended. */
    private Optional<RecordedFailover> finished(VmId vm, Instant decidedAt) {
        return history.getOrDefault(vm, List.of()).stream()
                .filter(failover -> failover.decidedAt().equals(decidedAt) && failover.isOver())
                .findFirst();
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

    /** Takes when each VM's failover was decided; {@link Instant#MAX} if it has not been. */
    private FailoverOutcome outcome(SortedMap<VmId, Instant> decidedAt, ReplicaFailovers toReplicas) {
        SortedMap<NodeId, List<VmId>> restarted = new TreeMap<>();
        List<VmId> starting = new ArrayList<>();
        List<VmId> down = new ArrayList<>();
        List<VmId> unknown = new ArrayList<>();
        List<VmId> undecided = new ArrayList<>();
        for (Map.Entry<VmId, Instant> entry : decidedAt.entrySet()) {
            Optional<RecordedFailover> finished = finished(entry.getKey(), entry.getValue());
            finished.flatMap(RecordedFailover::backOn)
                    .ifPresent(host -> restarted
                            .computeIfAbsent(host, _ -> new ArrayList<>())
                            .add(entry.getKey()));
            VmRecord vm = view.vms().get(entry.getKey());
            if (finished.isPresent()
                    || vm == null
                    || vm.desired() == DesiredState.OFF
                    || vm.spec().isRole()) {
                continue;
            }
            VmStates.Condition condition = Objects.requireNonNull(conditions.get(vm.id()));
            List<VmId> list = switch (condition.state()) {
                case RUNNING, MIGRATING, STOPPING ->
                    restarted.computeIfAbsent(vm.phase().node().orElseThrow(), _ -> new ArrayList<>());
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
