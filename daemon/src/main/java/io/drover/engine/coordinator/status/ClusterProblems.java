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
import io.drover.model.node.VoterPath;
import io.drover.model.operation.Operation;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Doubt;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.FaultRemedy;
import io.drover.model.problem.NodeFaults;
import io.drover.model.problem.UpdateFaults;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.NodeReport;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.settings.ForcedQuorum;
import io.drover.model.text.DurationText;
import io.drover.model.text.Summaries;
import io.drover.model.update.RollingUpdate;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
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
            problems.add(NodeFaults.weakQuorum(quorum.spare(), QuorumView.silent(quorum.voters()), quorum.text()));
        }
        view.settings().forcedQuorum().map(ClusterProblems::quorumForced).ifPresent(problems::add);
        view.clusterStop().map(ClusterProblems::clusterStopped).ifPresent(problems::add);
        List<NodeId> suspects =
                Suspicion.all(view).stream().map(Suspicion::node).toList();
        if (!view.settings().failover().isEnabled(view.now())) {
            problems.add(suspended(view.settings().failover()));
        } else if (isNeeded && !suspects.isEmpty()) {
            suspects.stream()
                    .flatMap(node -> Suspicion.hindrance(view.node(node).orElseThrow(), view).stream())
                    .findFirst()
                    .ifPresent(why -> problems.add(
                            FaultKind.FENCING_ON_HOLD.about("", why).affecting(suspects, List.of())));
        }
        view.unreadable().forEach((path, why) -> problems.add(FaultKind.UNREADABLE_RECORD.about(path, why)));
        view.nodes().values().forEach(node -> ofClock(node).ifPresent(problems::add));
        view.nodes().values().stream()
                .flatMap(node -> node.live().stream())
                .filter(agent -> OlderAgents.isTooOld(agent.version()))
                .forEach(agent -> problems.add(FaultKind.NODE_TOO_OLD.about(agent.id())));
        recentReports(view).flatMap(report -> ofPaths(report, view)).forEach(problems::add);
        return problems;
    }

    private static Optional<Fault> ofClock(NodeView node) {
        return node.report()
                .map(said -> said.health().clockAhead())
                .filter(ahead -> !ahead.isZero())
                .map(ahead -> clockSkew(node.id(), ahead));
    }

    /** A voter that nobody hears is a problem of its own, and the ways to it are not listed. */
    private static Stream<Fault> ofPaths(NodeReport report, ClusterView view) {
        Instant lately = view.now().minus(Reports.NEXT_REPORT.multipliedBy(3).dividedBy(2));
        return report.lease().brokenPaths().stream()
                .filter(path -> view.node(path.voter())
                        .flatMap(NodeView::heard)
                        .filter(heard -> heard.at().isAfter(lately))
                        .isPresent())
                .map(path -> pathBroken(report.node(), path));
    }

    /** Returns what is wrong with where the VMs are. */
    static List<Fault> ofPlacement(ClusterView view) {
        List<Fault> problems = new ArrayList<>();
        List<VmId> controllers = ColdStart.neededFirst(view);
        if (!controllers.isEmpty()) {
            problems.add(FaultKind.NO_COLD_START
                    .about("", controllers.stream().map(VmId::value).collect(Collectors.joining(", ")))
                    .because(Cause.DEPENDENCY)
                    .affecting(List.of(), controllers));
        }
        // A drain or a failure may use that room, and shows by itself.
        if (view.settings().placement().spareHosts() > 0
                && view.nodes().values().stream().allMatch(node -> NodeStates.of(node, view) == NodeState.UP)) {
            SpareCapacity.shortage(view)
                    .map(why -> FaultKind.NO_SPARE_ROOM.about("", why).because(Cause.NO_CAPACITY))
                    .ifPresent(problems::add);
        }
        RuleStates.broken(view)
                .forEach(broken -> problems.add(FaultKind.RULE_BROKEN
                        .about(
                                broken.rule().name(),
                                broken.where(),
                                broken.why().isEmpty() ? "" : "; " + broken.why())
                        .affecting(List.of(), List.copyOf(broken.rule().vms()))));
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
            problems.add(UpdateFaults.rollingUpdateStopped(run, run.runner() + " is unresponsive"));
        } else if (state.isBrokenOff()) {
            problems.add(UpdateFaults.rollingUpdateStopped(
                    run, "its process has ended in the middle of that host's update"));
        } else if (state.isGivenUp() && failed.isEmpty()) {
            problems.add(UpdateFaults.rollingUpdateStopped(run, state.lead().note()));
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
            problems.add(NodeFaults.storageLost(share, nodes, usersOf(share, nodes, view), isReached));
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
        byShare.forEach((share, doubts) -> problems.add(storageUnknown(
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
                        .forEach((node, trouble) -> problems.putIfAbsent(
                                node, FaultKind.FENCING_DEVICE.about(node, trouble, report.node()))));
        return List.copyOf(problems.values());
    }

    /** Returns one problem for each notification target that its sender does not reach. */
    static List<Fault> ofAlerts(ClusterView view) {
        Map<String, Fault> problems = new TreeMap<>();
        recentReports(view)
                .forEach(report -> report.health()
                        .undeliveredAlerts()
                        .forEach((target, why) -> problems.putIfAbsent(
                                target, FaultKind.ALERTS_UNDELIVERED.about(target, report.node(), why))));
        return List.copyOf(problems.values());
    }

    private static Stream<NodeReport> recentReports(ClusterView view) {
        return view.nodes().values().stream()
                .filter(node -> NodeStates.isHeard(node, view.now()))
                .flatMap(node -> node.report().stream());
    }

    private static Fault quorumForced(ForcedQuorum forced) {
        return FaultKind.QUORUM_FORCED
                .about("", forced.reason())
                .because(Cause.REQUESTED)
                .withToDo(Remedy.of(
                        "bring each missing host back as its own problem says, or remove it", ActionKind.EVICT_NODE));
    }

    private static Fault clusterStopped(Operation stop) {
        return FaultKind.CLUSTER_STOPPED
                .about("", stop.actor(), Summaries.bracketed(stop.reason()))
                .because(Cause.REQUESTED);
    }

    private static Fault suspended(FailoverPolicy policy) {
        String until = policy.resumesAt()
                .map(at -> " until " + at.truncatedTo(ChronoUnit.SECONDS))
                .orElse("");
        Fault fault = FaultKind.DISARMED.about("", until, Summaries.bracketed(policy.suspensionReason()));
        return policy.mode() == FailoverPolicy.Mode.SAFE_MODE
                ? fault.because(Cause.SAFE_MODE).withRemedy(FaultRemedy.RESTORE)
                : fault.because(Cause.REQUESTED);
    }

    private static Fault clockSkew(NodeId node, Duration ahead) {
        Duration rounded = Duration.ofSeconds(ahead.abs().plusMillis(500).toSeconds());
        return FaultKind.CLOCK_SKEW.about(
                node, DurationText.format(rounded), ahead.isNegative() ? "behind" : "ahead of");
    }

    private static Fault pathBroken(NodeId from, VoterPath path) {
        // Metrics have this as the subject, so it is a name and keeps its form.
        String way = String.join(" ", from.value(), "to", path.voter().value(), "at", path.address());
        return FaultKind.PATH_BROKEN.about(way).affecting(List.of(from, path.voter()), List.of());
    }

    private static Fault storageUnknown(String share, List<NodeId> nodes, boolean isDenied) {
        Fault fault = FaultKind.STORAGE_UNKNOWN
                .about(share, Summaries.names(nodes), isDenied ? "access is denied" : "the checks fail")
                .affecting(nodes, List.of());
        return isDenied ? fault.withRemedy(FaultRemedy.GRANT_ACCESS) : fault;
    }
}
