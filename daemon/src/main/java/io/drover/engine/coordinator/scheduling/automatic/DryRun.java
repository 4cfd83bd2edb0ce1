package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.operations.Operations;
import io.drover.engine.coordinator.scheduling.operations.RestartSteps;
import io.drover.engine.coordinator.scheduling.targets.Links;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.scheduling.targets.PlannedFailoverPermission;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationBuilder;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.ClusterSettingsBuilder;
import io.drover.model.text.ByteCount;
import io.drover.model.update.DrainPolicy;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Advances an operation by its real steps, in rounds that are never stored. {@link AssumedWork} stands in for the hosts.
 * No time passes, so a VM that cannot move is noted with its obstacle and left where it is.
 */
public final class DryRun {
    /** Longer than the head start of a Windows cluster's roles. */
    private static final Duration AGE = Duration.ofHours(1);

    /** More than the rounds of the longest chain of moves that make room for one another. */
    private static final int ROUNDS_MAX = 100;

    private final ClusterView before;
    private final OperationId id;
    private final List<Plan.Move> moves = new ArrayList<>();
    private final Set<VmId> decided = new HashSet<>();
    private final Map<VmId, Obstacle> blocked = new LinkedHashMap<>();

    /** What each VM waits for before it moves, and what ends by itself. */
    private final Map<VmId, Obstacle> delays = new HashMap<>();

    private ClusterView view;

    private DryRun(ClusterView before, OperationId id) {
        this.before = before;
        this.id = id;
        // Slots only decide when a VM moves, and each round for one would plan all the others again.
        this.view = before.withSettings(ClusterSettingsBuilder.builder(before.settings())
                .migrationsPerNode(ClusterSettings.MIGRATIONS_PER_NODE_MAX)
                .migrationsPerCluster(ClusterSettings.MIGRATIONS_MAX)
                .build());
    }

    /** Runs an operation of a view to its end. */
    public static DryRun of(ClusterView view, Operation operation) {
        DryRun dryRun = new DryRun(view, operation.id());
        dryRun.run(operation);
        return dryRun;
    }

    /** Returns the operation's moves, and those that make room for them, in the order they begin. */
    List<Plan.Move> moves() {
        return List.copyOf(moves);
    }

    List<Obstacle> blocked() {
        return List.copyOf(blocked.values());
    }

    /** Returns the cluster as the operation leaves it. */
    public ClusterView after() {
        return view.withSettings(before.settings());
    }

    private void run(Operation asked) {
        // What else stays on the host is no reason to hold back a restart here: the preview tells both.
        DrainPolicy policy = asked.policy();
        store(OperationBuilder.builder(asked)
                .createdAt(asked.emptiesNode() ? asked.createdAt().minus(AGE) : asked.createdAt())
                .deadline(Optional.empty())
                .policy(new DrainPolicy(
                        policy.force(),
                        true,
                        policy.immovable(),
                        policy.defersPlannedFailovers(),
                        policy.leavesRoles(),
                        policy.prefersPlannedFailovers()))
                .build()
                .mapSteps(step -> step.state() == StepState.FAILED
                        ? leave(
                                step,
                                PlannedFailoverPermission.notLive(
                                        view, view.vm(step.vm()).orElseThrow()))
                        : step.state() == StepState.WAITING ? step.from(view.now()) : step));
        asked.node().ifPresent(node -> view = AssumedWork.departed(view, node));
        int rounds = 0;
        do {
            view = AssumedWork.finished(view, other -> other.id().equals(id) || isNew(other));
        } while (rounds++ < ROUNDS_MAX && isOpen() && advance());
    }

    private boolean isOpen() {
        return operation().steps().stream().anyMatch(step -> !step.state().isFinal());
    }

    private boolean isNew(Operation other) {
        return !before.operations().containsKey(other.id());
    }

    /** Runs one round, and returns whether another may change something. */
    private boolean advance() {
        Round round = round(view);
        view = round.result();
        noteMoves(round);
        Map<VmId, Obstacle> obstacles = new HashMap<>();
        for (OperationStep step : operation().steps()) {
            if (step.state() == StepState.WAITING && !isHeld(step)) {
                round.obstacle(id, step.vm()).ifPresent(obstacle -> obstacles.put(step.vm(), obstacle));
            }
        }
        if (passDelays(obstacles) || !round.proposals().isEmpty() || finishOthers(obstacles)) {
            return true;
        } else if (obstacles.isEmpty()) {
            operation().steps().stream()
                    .filter(DryRun::isHeld)
                    .forEach(step -> moves.add(move(round, step, round.whyChosen(step.vm()))));
            return false;
        }
        store(operation()
                .mapSteps(step -> Optional.ofNullable(obstacles.get(step.vm()))
                        .map(obstacle -> leave(step, obstacle))
                        .orElse(step)));
        return true;
    }

    /** Ends the waits that end by themselves, and returns whether there were any. */
    private boolean passDelays(Map<VmId, Obstacle> obstacles) {
        Map<VmId, Obstacle> passing = new HashMap<>(obstacles);
        passing.entrySet()
                .removeIf(each -> delays.containsKey(each.getKey())
                        || !AssumedWork.isPassing(view, each.getKey(), each.getValue()));
        delays.putAll(passing);
        view = AssumedWork.passed(view, passing.keySet());
        return !passing.isEmpty();
    }

    /** Finishes the moves of other operations if this one waits for them, and returns whether there were any. */
    private boolean finishOthers(Map<VmId, Obstacle> obstacles) {
        ClusterView waiting = view;
        if (obstacles.values().stream()
                .map(Obstacle::kind)
                .anyMatch(kind -> kind.isQueue() || kind == ObstacleKind.BUSY || kind == ObstacleKind.ROOM_COMING)) {
            view = AssumedWork.finished(view, other -> true);
        }
        return !view.operations().equals(waiting.operations());
    }

    /** Returns a round in which only the operations of a view have advanced. */
    public static Round round(ClusterView view) {
        Round round = new Round(view);
        Operations.advanceOthers(round);
        JointPlan.advance(round);
        Operations.advanceLeaving(round);
        return round;
    }

    private void noteMoves(Round round) {
        for (Operation other : round.running()) {
            if (other.isForPlacement() && isNew(other)) {
                other.steps().stream()
                        .filter(step -> step.state() == StepState.RUNNING)
                        .forEach(step -> moves.add(move(round, step, other.reason())));
            }
        }
        for (OperationStep step : operation().steps()) {
            if (step.state() == StepState.RUNNING && !step.isKept() && decided.add(step.vm())) {
                moves.add(move(round, step, round.whyChosen(step.vm())));
            }
        }
    }

    /** A restart has a target while it only waits for other VMs, or for roles, to leave. */
    private static boolean isHeld(OperationStep step) {
        return step.state() == StepState.WAITING
                && step.kind() != MoveKind.LIVE
                && step.target().isPresent();
    }

    private Plan.Move move(Round round, OperationStep step, String why) {
        VmRecord vm = round.view().vm(step.vm()).orElseThrow();
        NodeId source = vm.phase().node().orElseThrow();
        NodeId target = step.target().orElseThrow();
        String delay = Optional.ofNullable(delays.get(vm.id()))
                .map(obstacle -> "; after " + obstacle.why())
                .orElse("");
        if (source.equals(target)) {
            return new Plan.Move(
                    vm.id(),
                    step.kind(),
                    source,
                    source,
                    0,
                    "it stays; " + step.storage().text() + delay);
        }
        long copied = MovePlanner.moving(vm.spec(), step).traits().carriedBytes();
        String files = copied == 0 ? "" : "; with up to " + ByteCount.text(copied) + " of local files";
        return new Plan.Move(
                vm.id(),
                step.kind(),
                source,
                target,
                vm.spec().memory(),
                why + files + warning(round, step, vm, source, target) + delay,
                copied);
    }

    private static String warning(Round round, OperationStep step, VmRecord vm, NodeId source, NodeId target) {
        if (step.kind() == MoveKind.LIVE) {
            return Links.doubt(round.view(), vm, source, target)
                    .map(doubt -> "; " + doubt)
                    .orElse("");
        }
        boolean restarts = step.kind() == MoveKind.QUICK && !RestartSteps.isSaved(round, step);
        return restarts ? "; it restarts, because a saved guest cannot leave " + source : "";
    }

    /** Ends a step as one that keeps its VM, so that no other waits for it. */
    private OperationStep leave(OperationStep step, Obstacle obstacle) {
        blocked.put(step.vm(), obstacle);
        return step.by(MoveKind.RESTART)
                .begun(step.source().orElseThrow(), view.now())
                .ended(StepState.DONE, view.now(), "", Remedy.NONE, Optional.empty());
    }

    private Operation operation() {
        return Objects.requireNonNull(view.operations().get(id));
    }

    private void store(Operation operation) {
        Round round = new Round(view);
        round.put(operation);
        view = round.result();
    }
}
