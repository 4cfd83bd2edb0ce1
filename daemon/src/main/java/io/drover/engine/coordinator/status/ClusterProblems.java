package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.scheduling.targets.SpareCapacity;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HealthFindings;
import io.drover.engine.coordinator.view.HealthFindings.HostDoubt;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OwnQuorum;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.engine.coordinator.view.TurnQuestions;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeState;
import io.drover.model.node.OlderAgents;
import io.drover.model.problem.Doubt;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultCatalog;
import io.drover.model.problem.UpdateFaults;
import io.drover.model.report.NodeReport;
import io.drover.model.update.RollingUpdate;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the problems of the cluster as a whole, and of what its hosts share. Pure. */
final class ClusterProblems {
    private ClusterProblems() {}

    /** Returns what limits the cluster's decisions. */
    static List<Fault> ofControl(ClusterView view, QuorumView quorum) {
        List<Fault> problems = new ArrayList<>();
        boolean isNeeded = !OwnQuorum.isUnneeded(view);
        if (quorum.isAtRisk() && (isNeeded || quorum.spare() < 0)) {
            problems.add(FaultCatalog.weakQuorum(quorum.spare(), QuorumView.silent(quorum.voters()), quorum.text()));
        }
        view.settings().forcedQuorum().map(FaultCatalog::quorumForced).ifPresent(problems::add);
        view.clusterStop().map(FaultCatalog::clusterStopped).ifPresent(problems::add);
        List<NodeId> suspects =
                Suspicion.all(view).stream().map(Suspicion::node).toList();
        if (!view.settings().failover().isEnabled(view.now())) {
            problems.add(FaultCatalog.suspended(view.settings().failover()));
        } else if (isNeeded && !suspects.isEmpty()) {
            suspects.stream()
                    .flatMap(node -> Suspicion.hindrance(view.node(node).orElseThrow(), view).stream())
                    .findFirst()
                    .ifPresent(why -> problems.add(FaultCatalog.fencingOnHold(suspects, why)));
        }
        view.unreadable().forEach((path, why) -> problems.add(FaultCatalog.unreadable(path, why)));
        view.nodes().values().forEach(node -> ofClock(node).ifPresent(problems::add));
        view.nodes().values().stream()
                .flatMap(node -> node.live().stream())
                .filter(agent -> OlderAgents.isTooOld(agent.version()))
                .forEach(agent -> problems.add(FaultCatalog.tooOld(agent.id())));
        recentReports(view).flatMap(report -> ofPaths(report, view)).forEach(problems::add);
        return problems;
    }

    private static Optional<Fault> ofClock(NodeView node) {
        return node.report()
                .map(said -> said.health().clockAhead())
                .filter(ahead -> !ahead.isZero())
                .map(ahead -> FaultCatalog.clockSkew(node.id(), ahead));
    }

    /** A voter that nobody hears is a problem of its own, and the ways to it are not listed. */
    private static Stream<Fault> ofPaths(NodeReport report, ClusterView view) {
        Instant lately = view.now().minus(Reports.NEXT_REPORT.multipliedBy(3).dividedBy(2));
        return report.lease().brokenPaths().stream()
                .filter(path -> view.node(path.voter())
                        .flatMap(NodeView::heard)
                        .filter(heard -> heard.at().isAfter(lately))
                        .isPresent())
                .map(path -> FaultCatalog.pathBroken(report.node(), path));
    }

    /** Returns what is wrong with where the VMs are. */
    static List<Fault> ofPlacement(ClusterView view) {
        List<Fault> problems = new ArrayList<>();
        List<VmId> controllers = ColdStart.neededFirst(view);
        if (!controllers.isEmpty()) {
            problems.add(FaultCatalog.noColdStart(controllers));
        }
        // A drain or a failure may use that room, and shows by itself.
        if (view.settings().placement().spareHosts() > 0
                && view.nodes().values().stream().allMatch(node -> NodeStates.of(node, view) == NodeState.UP)) {
            SpareCapacity.shortage(view).map(FaultCatalog::noSpareRoom).ifPresent(problems::add);
        }
        RuleStates.broken(view)
                .forEach(broken -> problems.add(FaultCatalog.ruleBroken(broken.rule(), broken.where(), broken.why())));
        return problems;
    }

    /** Returns what a rolling update has left undone. */
    static List<Fault> ofRollingUpdate(ClusterView view) {
        RollingUpdateState state = new RollingUpdateState(view);
        RollingUpdate run = state.run();
        List<NodeId> failed = state.leftDrained();
        List<Fault> problems = new ArrayList<>();
        run.failed().forEach((node, setback) -> {
            if (failed.contains(node)) {
                problems.add(UpdateFaults.leftDrained(
                        node, setback, view.settings().updateHistory().of(node)));
            }
        });
        if (state.isRunnerSilent()) {
            problems.add(FaultCatalog.rollingUpdateStopped(run, run.runner() + " is unresponsive"));
        } else if (state.isBrokenOff()) {
            problems.add(FaultCatalog.rollingUpdateStopped(
                    run, "its process has ended in the middle of that host's update"));
        } else if (state.isGivenUp() && failed.isEmpty()) {
            problems.add(FaultCatalog.rollingUpdateStopped(run, state.lead().note()));
        }
        view.settings().updateHistory().hosts().forEach((host, entry) -> {
            if (!failed.contains(host)) {
                UpdateFaults.of(
                                host,
                                entry,
                                () -> TurnQuestions.ofAnyTurn(view, host).flatMap(HostAfterUpdate::shortfall))
                        .ifPresent(problems::add);
            }
        });
        return problems;
    }

    /** Returns one problem for each share that hosts have lost, and one for each that they cannot check. */
    static List<Fault> ofStorage(ClusterView view) {
        Map<String, List<NodeId>> losers = new TreeMap<>();
        view.findings()
                .health()
                .lostSince()
                .keySet()
                .forEach(loss -> losers.computeIfAbsent(loss.share(), _ -> new ArrayList<>())
                        .add(loss.node()));
        List<Fault> problems = new ArrayList<>();
        losers.forEach((share, nodes) -> {
            boolean isReached = recentReports(view)
                    .anyMatch(report -> report.abilities().host().reach(share).isReached());
            problems.add(FaultCatalog.storageLost(share, nodes, usersOf(share, nodes, view), isReached));
        });
        problems.addAll(ofUncheckedStorage(view));
        return problems;
    }

    private static List<Fault> ofUncheckedStorage(ClusterView view) {
        HealthFindings found = view.findings().health();
        Map<String, List<HostDoubt>> byShare = found.doubtedSince().keySet().stream()
                .filter(each -> each.doubt().isOfStorage() && found.lasts(each, view.now()))
                .collect(Collectors.groupingBy(each -> each.doubt().subject(), TreeMap::new, Collectors.toList()));
        List<Fault> problems = new ArrayList<>();
        byShare.forEach((share, doubts) -> problems.add(FaultCatalog.storageUnknown(
                share,
                doubts.stream().map(HostDoubt::node).toList(),
                doubts.stream().anyMatch(each -> each.doubt().kind() == Doubt.Kind.ACCESS))));
        return problems;
    }

    private static List<VmId> usersOf(String share, List<NodeId> nodes, ClusterView view) {
        return nodes.stream()
                .flatMap(node -> view.node(node).stream())
                .flatMap(node -> view.vms().on(node.id()).stream()
                        .filter(vm -> node.abilities().sharesOf(vm.spec()).contains(share)))
                .map(VmRecord::id)
                .distinct()
                .toList();
    }

    /** Returns one problem for each node whose devices fail a test. */
    static List<Fault> ofDevices(ClusterView view) {
        Map<NodeId, Fault> problems = new TreeMap<>();
        recentReports(view)
                .forEach(report -> report.health()
                        .deviceFaults()
                        .forEach((node, trouble) ->
                                problems.putIfAbsent(node, FaultCatalog.fencingDevice(node, trouble, report.node()))));
        return List.copyOf(problems.values());
    }

    /** Returns one problem for each notification target that its sender does not reach. */
    static List<Fault> ofAlerts(ClusterView view) {
        Map<String, Fault> problems = new TreeMap<>();
        recentReports(view)
                .forEach(report -> report.health()
                        .undeliveredAlerts()
                        .forEach((target, why) -> problems.putIfAbsent(
                                target, FaultCatalog.alertsUndelivered(target, report.node(), why))));
        return List.copyOf(problems.values());
    }

    private static Stream<NodeReport> recentReports(ClusterView view) {
        return view.nodes().values().stream()
                .filter(node -> NodeStates.isHeard(node, view.now()))
                .flatMap(node -> node.report().stream());
    }
}
