package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.coordinator.view.WindowsHost;
import io.drover.engine.placement.MoveRule;
import io.drover.engine.placement.MoveVerdict;
import io.drover.engine.windows.RoleFit;
import io.drover.engine.windows.RoleQuestions;
import io.drover.model.Grade;
import io.drover.model.NodeId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.RoleStep;
import io.drover.model.problem.MoveObstacles;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.RoleObstacles;
import io.drover.model.vm.MoveCondition;
import io.drover.model.vm.MoveKind;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.WindowsCluster.Role;
import io.drover.model.windows.WindowsNodeState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Chooses the host to which Drover has Windows live migrate a role. Only hosts with an agent count, because the health of
 * the others is unknown. {@link MoveRule} judges them, and a host that is not checked comes last.
 */
public final class RoleTargets {
    private final ClusterView view;
    private final WindowsClusters windows;
    private final List<Operation> running;

    /** The bytes of the roles that are on their way to each host. */
    private final Map<NodeId, Long> arriving = new HashMap<>();

    public RoleTargets(Round round, WindowsClusters windows) {
        this.view = round.view();
        this.windows = windows;
        this.running = round.running();
        running.stream()
                .flatMap(operation -> operation.roles().stream())
                .filter(RoleStep::isAsked)
                .forEach(step -> reserve(step, step.step().target().orElseThrow()));
    }

    /** Counts a role's memory on a host in later choices. */
    public void reserve(RoleStep step, NodeId target) {
        arriving.merge(target, memory(step), Long::sum);
    }

    /** Returns the bytes that a role's guest takes; 0 if that is unknown. */
    public long memory(RoleStep step) {
        return ask(step, RoleQuestions::memory).orElse(0L);
    }

    /** Returns where a role goes if it is asked for now, or why it cannot be. */
    public MovePlanner.Decision choose(RoleStep step, Optional<NodeId> wanted) {
        return whyNotLive(step)
                .<MovePlanner.Decision>map(MovePlanner.Blocked::new)
                .orElseGet(() -> place(step, wanted));
    }

    private Optional<Obstacle> whyNotLive(RoleStep step) {
        Optional<Role> role = view.node(step.source()).flatMap(host -> WindowsClusters.answerOf(host, view)).stream()
                .flatMap(cluster -> cluster.roles().stream())
                .filter(found -> found.group().equals(step.group()))
                .findFirst();
        if (role.isEmpty()) {
            return Optional.of(RoleObstacles.unreported(step.source()));
        } else if (!role.get().state().isMovable()) {
            return Optional.of(RoleObstacles.notOnline(role.get().state()));
        }
        return Optional.empty();
    }

    /** Returns the host with the most free memory of those that take a role. One that has failed to comes last. Windows itself
     * makes a role wait for a backup. */
    private MovePlanner.Decision place(RoleStep step, Optional<NodeId> wanted) {
        List<NodeView> hosts = wanted.map(node -> view.node(node).stream())
                .orElseGet(() -> view.node(step.source()).stream()
                        .flatMap(source -> new WindowsHost(view, windows, source).others()))
                .toList();
        List<Obstacle> obstacles = new ArrayList<>();
        List<NodeView> taking = new ArrayList<>();
        for (NodeView host : hosts) {
            objection(step, host)
                    .or(() -> refusal(step, host, MoveCondition.BACKUP::equals))
                    .ifPresentOrElse(why -> obstacles.add(why), () -> taking.add(host));
        }
        return taking.stream()
                .min(Comparator.comparing(
                                (NodeView host) -> step.step().refusedBy().contains(host.id()))
                        .thenComparing(host ->
                                verdict(step, host).map(MoveVerdict::grade).orElse(Grade.NOT_CHECKED))
                        .thenComparingLong(host -> -free(host)))
                .<MovePlanner.Decision>map(host -> new MovePlanner.Target(
                        host.id(),
                        (wanted.isPresent() ? "as requested" : "it has the most free memory") + doubt(step, host)))
                .orElseGet(() -> new MovePlanner.Blocked(RoleObstacles.noHost(obstacles)));
    }

    /** Returns why a host must not be given a role, whatever memory it has. The obstacle's words are a sentence. */
    public Optional<Obstacle> objection(RoleStep step, NodeView host) {
        return whyClosed(step, host)
                .map(why -> RoleObstacles.closed(why, host.id()))
                .or(() -> refusal(step, host, condition -> condition.isAwaited() || condition == MoveCondition.MEMORY));
    }

    /** Returns why a role could not go to a host even once that is back in service. */
    Optional<Obstacle> misfit(RoleStep step, NodeView host) {
        return refusal(step, host, MoveCondition.BACKUP::equals).map(why -> RoleObstacles.noHost(List.of(why)));
    }

    /** Returns what is known to keep a role on its host in a drain. */
    public Optional<Obstacle> whyStaying(RoleStep step) {
        return inDrain(step)
                .filter(fit -> !fit.is(ConcernKind.ROLE_UNKNOWN) && !fit.is(ConcernKind.ROLE_BUSY))
                .flatMap(RoleFit::obstacle)
                .map(RoleObstacles::staying);
    }

    /** Returns how a role fares if all roles leave its host. */
    Optional<RoleFit> inDrain(RoleStep step) {
        return view.node(step.source()).flatMap(windows::clearance).stream()
                .flatMap(clearance -> clearance.roles().stream())
                .filter(fit -> fit.role().group().equals(step.group()))
                .findFirst();
    }

    /** Returns how a drain by Windows moves a role; empty if that is unread. */
    Optional<MoveKind> kindInDrain(RoleStep step) {
        return ask(step, RoleQuestions::kindInDrain).flatMap(kind -> kind);
    }

    /** Returns, as a further clause, why a live migration to a host has earned no yes; empty if it has. */
    String doubt(RoleStep step, NodeView host) {
        return verdict(step, host)
                .map(MoveVerdict::worst)
                .filter(answer -> answer.grade() != Grade.YES)
                .map(answer -> (answer.grade() == Grade.NO ? "; but " : "; not checked, because ") + answer.why())
                .orElse("");
    }

    private Optional<Obstacle> refusal(RoleStep step, NodeView host, Predicate<MoveCondition> isLeftOut) {
        return verdict(step, host)
                .map(all -> all.apartFrom(isLeftOut).worst())
                .filter(answer -> !answer.isTried())
                .flatMap(answer -> answer.obstacle().map(cause -> MoveObstacles.worded(cause, answer.why())));
    }

    /** Judges a live migration to a host as if that were in service. */
    private Optional<MoveVerdict> verdict(RoleStep step, NodeView host) {
        long taken = arriving.getOrDefault(host.id(), 0L);
        return ask(
                step,
                (questions, role) -> MoveRule.judge(
                        questions.of(role, MoveKind.LIVE),
                        questions.host(WindowsClusters.nameOf(host)).opened().less(taken)));
    }

    private <T> Optional<T> ask(RoleStep step, BiFunction<RoleQuestions, Role, T> question) {
        return view.node(step.source())
                .flatMap(source -> windows.of(source)
                        .flatMap(cluster -> windows.role(step.role(), source)
                                .map(role ->
                                        question.apply(windows.picture(cluster).questions(), role))));
    }

    private Optional<String> whyClosed(RoleStep step, NodeView host) {
        Optional<WindowsNodeState> state = windows.stateOf(host)
                .filter(_ -> windows.of(host).equals(view.node(step.source()).flatMap(windows::of)));
        boolean isEmptied = running.stream()
                .anyMatch(
                        operation -> operation.emptiesNode() && operation.node().equals(Optional.of(host.id())));
        if (state.isEmpty()) {
            return Optional.of("is not in the role's Windows cluster");
        }
        return NodeStates.closed(host, view)
                .or(() -> state.filter(found -> found != WindowsNodeState.UP)
                        .map(found -> "is " + (found.isPaused() ? "paused" : found.text()) + " in its Windows cluster"))
                .or(() -> Optional.of("is being emptied").filter(_ -> isEmptied))
                .or(() -> Optional.of("does not report its Windows cluster")
                        .filter(_ -> WindowsClusters.answerOf(host, view).isEmpty()));
    }

    private long free(NodeView host) {
        return host.report().map(said -> said.resources().memoryAvailable()).orElse(0L)
                - arriving.getOrDefault(host.id(), 0L);
    }
}
