package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Destinations;
import io.drover.engine.coordinator.scheduling.targets.LiveChecks;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.placement.Choice;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.MoveAnswer;
import io.drover.model.Grade;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Obstacle;
import io.drover.model.settings.AffinityRule;
import io.drover.model.text.ByteCount;
import io.drover.model.text.Summaries;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmState;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Explains a VM's placement, or why it has none.
 *
 * @param sentences what the VM is doing, why, and what comes next
 * @param candidates each node, and whether the VM could run there
 */
public record Explanation(List<String> sentences, List<Candidate> candidates) {
    public Explanation {
        sentences = List.copyOf(sentences);
        candidates = List.copyOf(candidates);
    }

    /**
     * Whether a VM could run on a node.
     *
     * @param why the objection, or the points in the node's favor
     */
    public record Candidate(NodeId node, Optional<Obstacle> obstacle, String why) {
        public boolean possible() {
            return obstacle.isEmpty();
        }
    }

    /** Explains one VM from the cluster view. */
    public static Explanation of(VmRecord vm, ClusterView view) {
        List<String> sentences = new ArrayList<>();
        VmStates.Condition condition = VmStates.of(vm, view);
        String name = vm.id().value();
        sentences.add(name + " is " + words(condition.state()) + place(vm)
                + (condition.message().isEmpty() ? "" : ": " + condition.message()));
        if (vm.spec().isRole()) {
            sentences.add("it is a role of a Windows failover cluster, which places it and fails it over");
            return new Explanation(sentences, candidatesOfRole(vm.id(), view));
        }
        new Arrivals(view).of(vm).ifPresent(arrival -> sentences.add(arrival.why()));
        sentences.addAll(preferences(vm, view));
        if (vm.desired() != DesiredState.RUNNING || condition.state() != VmState.RUNNING) {
            sentences.add("it should be " + (vm.desired() == DesiredState.RUNNING ? "running" : "off"));
        }
        vm.drainedFrom()
                .ifPresent(node -> sentences.add("a drain moved it from " + node + ", and it may return there"));
        // A move that succeeded, or began on another node, is no reason for the VM to be where it is now.
        vm.lastMigration()
                .filter(last -> last.outcome() != MigrationResult.Outcome.SUCCEEDED)
                .filter(last -> vm.phase().node().equals(Optional.of(last.source())))
                .ifPresent(last -> sentences.add("its last move, " + last.source() + " to " + last.target() + ", "
                        + (last.outcome() == MigrationResult.Outcome.NO_SLOT
                                ? "found no free migration slot"
                                : last.outcome().name().toLowerCase(Locale.ROOT))
                        + (last.reason().isEmpty() ? "" : ": " + last.reason())));
        for (VmFailure failure : vm.failures()) {
            sentences.add("at " + failure.at().truncatedTo(ChronoUnit.SECONDS) + " on " + failure.node() + ": "
                    + failure.reason());
        }
        if (!view.settings().failover().isEnabled(view.now())) {
            sentences.add("automatic failover is suspended: automatic starts and moves are off");
        }
        view.operations().values().stream()
                .filter(operation -> !operation.state().isFinal())
                .filter(operation -> operation
                        .step(vm.id())
                        .filter(step -> !step.state().isFinal())
                        .isPresent())
                .findFirst()
                .ifPresent(operation -> sentences.add("operation " + operation.id() + " is working on it"
                        + Optional.of(operation.step(vm.id()).orElseThrow().message())
                                .filter(text -> !text.isEmpty())
                                .map(text -> ": " + text)
                                .orElse("")));
        return new Explanation(sentences, candidates(vm, view));
    }

    /** Returns what binds the VM to nodes and to other VMs. */
    private static List<String> preferences(VmRecord vm, ClusterView view) {
        List<String> preferences = new ArrayList<>();
        if (!vm.spec().possibleOwners().isEmpty()) {
            preferences.add("it may run only on " + Summaries.names(vm.spec().possibleOwners()));
        }
        if (!vm.spec().preferredOwners().isEmpty()) {
            preferences.add("it prefers " + Summaries.names(vm.spec().preferredOwners()));
        }
        if (!vm.spec().startAfter().isEmpty()) {
            preferences.add("it starts after " + Summaries.names(vm.spec().startAfter()));
        }
        for (AffinityRule rule : view.settings().rules()) {
            if (rule.vms().contains(vm.id())) {
                List<VmId> others = rule.vms().stream()
                        .filter(other -> !other.equals(vm.id()))
                        .toList();
                preferences.add("rule '" + rule.name() + "' keeps it "
                        + (rule.kind() == AffinityRule.Kind.TOGETHER ? "with " : "apart from ")
                        + Summaries.names(others) + rule.scopeText() + (rule.enforced() ? "" : " where possible"));
            }
        }
        return preferences;
    }

    private static String words(VmState state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    private static String place(VmRecord vm) {
        return vm.phase() instanceof Phase.Stopped
                ? ""
                : vm.phase().node().map(node -> " on " + node).orElse("");
    }

    private static List<Candidate> candidates(VmRecord vm, ClusterView view) {
        Round round = new Round(view);

        Set<NodeId> here = vm.phase().nodes();
        List<Candidate> candidates = new ArrayList<>();
        for (Host host : round.hosts()) {
            if (here.contains(host.id()) && !(vm.phase() instanceof Phase.Stopped)) {
                candidates.add(new Candidate(host.id(), Optional.empty(), "it is there"));
                continue;
            }
            Optional<Obstacle> objection = obstacle(round, vm, host.id()).or(() -> doubt(round, vm, host.id()));
            candidates.add(new Candidate(
                    host.id(), objection, objection.map(Obstacle::why).orElseGet(() -> speaksFor(vm, host))));
        }
        return candidates;
    }

    /** Returns why a live migration has not earned a yes, although the host could start the VM. */
    private static Optional<Obstacle> doubt(Round round, VmRecord vm, NodeId host) {
        return vm.phase() instanceof Phase.Placed placed
                        && vm.spec().leavesLive()
                        && Reports.isRunningOn(round.view(), vm.id(), placed.owner())
                ? LiveChecks.doubts(round, List.of(new Plan.Move(vm.id(), MoveKind.LIVE, placed.owner(), host, 0, "")))
                        .stream()
                        .findFirst()
                        .map(why -> why.at(host))
                : Optional.empty();
    }

    /** Judges a live migration to each other node that has an agent. */
    private static List<Candidate> candidatesOfRole(VmId vm, ClusterView view) {
        WindowsClusters windows = new WindowsClusters(view);
        List<Candidate> candidates = new ArrayList<>();
        windows.role(vm)
                .filter(role -> role.state().isMovable())
                .ifPresent(role -> windows.host(role.owner()).ifPresent(owner -> {
                    for (NodeView host : view.nodes().values()) {
                        if (!host.id().equals(owner.id()) && windows.of(host).equals(windows.of(owner))) {
                            MoveAnswer answer = new LiveMoves(view, windows)
                                    .live(owner, vm, host)
                                    .worst();
                            candidates.add(new Candidate(
                                    host.id(),
                                    answer.obstacle(),
                                    answer.grade() == Grade.YES ? "it could migrate there" : answer.why()));
                        }
                    }
                }));
        return candidates;
    }

    /** Asks what a start or a move to that host would ask. A VM that cannot move live would have to restart. */
    private static Optional<Obstacle> obstacle(Round round, VmRecord vm, NodeId host) {
        Choice choice = vm.phase() instanceof Phase.Stopped
                ? Destinations.toStart(round, vm, Set.of(), Optional.of(host))
                : Destinations.toMove(
                        round, vm, vm.spec().leavesLive() ? MoveKind.LIVE : MoveKind.RESTART, Optional.of(host));
        return choice instanceof Choice.Nowhere nowhere
                ? Optional.of(nowhere.refusals().get(0))
                : Optional.empty();
    }

    private static String speaksFor(VmRecord vm, Host host) {
        int rank = vm.spec().preferredOwners().indexOf(host.id());
        return ByteCount.text(host.memoryFree()) + " free" + (rank < 0 ? "" : ", preferred owner number " + (rank + 1));
    }
}
