package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.requests.Offers;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.OldCopies;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.RecordedFailover;
import io.drover.model.problem.UpdateFaults;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.DurationText;
import io.drover.model.update.RollingUpdate;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What is wrong with the cluster now. It is healthy if there are no problems. The cluster accepts each action that it
 * offers.
 *
 * @param conditions one for each VM of the view
 * @param problems the cluster's first, then those of nodes, then those of VMs
 * @param news what happened in the last ten minutes and does not count against health
 * @param vmRemedies for the VMs about which something can be done, whether or not that is a problem
 * @param nodeRemedies the same for the nodes
 */
public record Diagnosis(
        QuorumView quorum,
        Map<VmId, VmStates.Condition> conditions,
        List<Fault> problems,
        List<Fault> news,
        Map<VmId, Remedy> vmRemedies,
        Map<NodeId, Remedy> nodeRemedies,
        List<Remedy> advice) {
    private static final Duration RECENT = Duration.ofMinutes(10);
    private static final int CRASHES_MAX = 50;

    /** Examines a view without the history, which only the news needs. */
    public static Diagnosis of(ClusterView view, Validation validation, Function<VmId, Optional<Instant>> since) {
        return of(view, validation, since, List.of());
    }

    /**
     * Examines a view. Pure.
     *
     * @param validation may be a little older than the view
     * @param since when a VM entered its state; empty if that was before this coordinator
     * @param failovers the recent ones of the history, which may be a little older than the view
     */
    public static Diagnosis of(
            ClusterView view,
            Validation validation,
            Function<VmId, Optional<Instant>> since,
            List<RecordedFailover> failovers) {
        QuorumView quorum = QuorumView.of(view);
        List<Fault> problems = new ArrayList<>(ClusterProblems.ofControl(view, quorum));
        problems.addAll(ClusterProblems.ofPlacement(view));
        view.nodes().values().forEach(node -> NodeProblems.of(node, view).ifPresent(problems::add));
        problems.addAll(ClusterProblems.ofStorage(view));
        problems.addAll(ClusterProblems.ofDevices(view));
        problems.addAll(ClusterProblems.ofAlerts(view));
        problems.addAll(BlockedProbes.problems(view));
        problems.addAll(ClusterProblems.ofRollingUpdate(view));

        Offers offers = new Offers(view);
        WindowsClusters windows = new WindowsClusters(view);
        DrainProblems drains = new DrainProblems(view, validation, windows);
        List<Remedy> advice = Stream.concat(Advice.of(view).stream(), drains.advice().stream())
                .map(offers::of)
                .filter(each -> !each.isEmpty())
                .toList();
        Map<NodeId, Remedy> nodeRemedies = new TreeMap<>();
        view.nodes().forEach((id, node) -> nodeRemedies.put(id, offers.of(NodeRemedies.of(node, view))));
        nodeRemedies.values().removeIf(Remedy::isEmpty);

        VmStates states = new VmStates(view);
        Map<VmId, Remedy> vmRemedies = new TreeMap<>();
        Map<VmId, VmStates.Condition> conditions = new HashMap<>();
        List<Fault> news = new ArrayList<>();
        for (VmRecord vm : view.vms().values()) {
            VmStates.Condition condition = states.of(vm);
            conditions.put(vm.id(), condition);
            Remedy remedy = states.remedy(vm, condition, offers);
            if (!remedy.isEmpty()) {
                vmRemedies.put(vm.id(), remedy);
            }
            VmProblems.ofCopies(vm, view).ifPresent(problems::add);
            VmProblems.of(vm, condition, since.apply(vm.id()).orElse(view.since()), view)
                    .map(fault -> VmProblems.withToDo(fault, remedy))
                    .ifPresent(problems::add);
            OldCopies.savedAfter(view.now().minus(RECENT), vm, view)
                    .ifPresent(host -> news.add(
                            FaultKind.OLD_COPY_SAVED.about(vm.id(), host).affecting(List.of(host), List.of())));
            if (condition.state() == VmState.RUNNING && news.size() < CRASHES_MAX) {
                recentCrash(vm, view.now()).ifPresent(news::add);
            }
        }
        view.nodes().values().forEach(node -> problems.addAll(VmProblems.ofRegistrations(node, view)));
        problems.addAll(GuestProblems.of(view));
        problems.addAll(new Replications(view).problems());
        problems.addAll(VmProblems.ofUnsafeVms(view, validation));
        problems.addAll(drains.problems());
        problems.addAll(WindowsProblems.of(view, windows));
        problems.addAll(WindowsProblems.ofMissingAgents(windows));
        news.addAll(FailoverNews.after(view.now().minus(RECENT), view, windows, conditions, failovers));
        view.settings().rollingUpdateRun().flatMap(run -> recentEnd(run, view)).ifPresent(news::add);
        AwaitedHosts awaited = AwaitedHosts.of(problems);
        return new Diagnosis(
                quorum,
                Collections.unmodifiableMap(conditions),
                PlannedFaults.marked(problems, view).stream()
                        .map(awaited::withoutDrain)
                        .map(offers::of)
                        .toList(),
                news.stream().map(offers::of).toList(),
                Collections.unmodifiableMap(vmRemedies),
                Collections.unmodifiableMap(nodeRemedies),
                advice.stream().map(awaited::withoutDrain).toList());
    }

    /** Returns the condition of a VM of the view. */
    public VmStates.Condition condition(VmId vm) {
        return Objects.requireNonNull(conditions.get(vm));
    }

    /** The loss of its node is no crash of a VM: it is told as a failover, which outdates earlier crashes. */
    private static Optional<Fault> recentCrash(VmRecord vm, Instant now) {
        return vm.failures().stream()
                .reduce((earlier, later) -> later)
                .filter(failure -> !failure.isFailover() && failure.at().isAfter(now.minus(RECENT)))
                .map(last -> FaultKind.VM_RESTARTED
                        .about(vm.id(), DurationText.format(RECENT), last.node(), last.reason())
                        .affecting(List.of(last.node()), List.of()));
    }

    private static Optional<Fault> recentEnd(RollingUpdate run, ClusterView view) {
        boolean isOver = run.runner().isEmpty() && !run.isPaused();
        return run.changedAt()
                .filter(at -> isOver && at.isAfter(view.now().minus(RECENT)))
                .map(at -> UpdateFaults.rollingUpdateEnded(
                        run, view.settings().updateHistory(), WindowsClusters.withoutAgent(view), at));
    }
}
