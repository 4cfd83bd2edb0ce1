package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.coordinator.view.WindowsHost;
import io.drover.engine.windows.Clearance;
import io.drover.engine.windows.RoleFit;
import io.drover.model.NodeId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.RoleStep;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.RoleObstacles;
import io.drover.model.report.NodeReport;
import io.drover.model.windows.Concern;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.WindowsCluster.Role;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsNodeState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses the host to which Drover has Windows live migrate a role. Only hosts with an agent count, because the health of
 * the others is unknown. {@link RoleFit} says whether a role fits. Where it cannot tell, Windows is left to refuse.
 */
public final class RoleTargets {
    private final ClusterView view;
    private final WindowsClusters windows;
    private final List<Operation> running;

    /** The bytes of the roles that are on their way to each host. */
    private final Map<NodeId, Long> arriving = new HashMap<>();

    private final Map<NodeId, List<RoleFit>> drains = new HashMap<>();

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
        return view.node(step.source())
                .flatMap(host -> fit(step, host))
                .map(RoleFit::memoryBytes)
                .orElse(0L);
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
        return membership(step)
                .filter(said -> said.roleAnswers().isEmpty())
                .map(said -> RoleObstacles.oldAgent(step.source()));
    }

    /** Returns the host with the most free memory of those that take a role. One that has failed to comes last. */
    private MovePlanner.Decision place(RoleStep step, Optional<NodeId> wanted) {
        List<NodeView> hosts = wanted.map(node -> view.node(node).stream())
                .orElseGet(() -> view.node(step.source()).stream()
                        .flatMap(source -> new WindowsHost(view, windows, source).others()))
                .toList();
        List<Obstacle> obstacles = new ArrayList<>();
        List<NodeView> taking = new ArrayList<>();
        for (NodeView host : hosts) {
            objection(step, host)
                    .or(() -> lackOfMemory(step, host))
                    .ifPresentOrElse(why -> obstacles.add(why.at(host.id())), () -> taking.add(host));
        }
        return taking.stream()
                .min(Comparator.comparing(
                                (NodeView host) -> step.step().refusedBy().contains(host.id()))
                        .thenComparingLong(host -> -free(host)))
                .<MovePlanner.Decision>map(host -> new MovePlanner.Target(
                        host.id(), wanted.isPresent() ? "as requested" : "it has the most free memory"))
                .orElseGet(() -> new MovePlanner.Blocked(RoleObstacles.noHost(obstacles)));
    }

    /** Returns why a host must not be given a role, whatever memory it has. */
    public Optional<Obstacle> objection(RoleStep step, NodeView host) {
        return whyClosed(step, host)
                .map(why -> RoleObstacles.closed(why, host.id()))
                .or(() -> notAnOwner(step, host));
    }

    /** Returns why a role could not go to a host even once that is back in service. */
    Optional<Obstacle> misfit(RoleStep step, NodeView host) {
        return notAnOwner(step, host)
                .or(() -> lackOfMemory(step, host))
                .map(why -> RoleObstacles.noHost(List.of(why.at(host.id()))));
    }

    /** Returns what is known to keep a role on its host in a drain. */
    public Optional<Obstacle> whyStaying(RoleStep step) {
        return inDrain(step)
                .flatMap(RoleFit::concern)
                .filter(concern -> concern.kind().onDrain() == ConcernKind.Effect.DEFEATS)
                .map(RoleObstacles::of);
    }

    /** Returns how a role fares if all roles leave its host. */
    Optional<RoleFit> inDrain(RoleStep step) {
        return drains
                .computeIfAbsent(
                        step.source(),
                        node -> view.node(node)
                                .flatMap(windows::clearance)
                                .map(Clearance::roles)
                                .orElse(List.of()))
                .stream()
                .filter(fit -> fit.role().group().equals(step.group()))
                .findFirst();
    }

    private Optional<Obstacle> notAnOwner(RoleStep step, NodeView host) {
        return concern(step, host, ConcernKind.ROLE_PINNED).map(_ -> RoleObstacles.notAnOwner());
    }

    private Optional<Obstacle> lackOfMemory(RoleStep step, NodeView host) {
        return concern(step, host, ConcernKind.ROLE_WITHOUT_MEMORY).map(_ -> RoleObstacles.noMemory());
    }

    private Optional<Concern> concern(RoleStep step, NodeView host, ConcernKind kind) {
        return fit(step, host).flatMap(RoleFit::concern).filter(concern -> concern.kind() == kind);
    }

    private Optional<RoleFit> fit(RoleStep step, NodeView host) {
        return windows.of(host)
                .flatMap(cluster -> windows.role(step.role(), host)
                        .map(role -> RoleFit.on(
                                windows.picture(cluster),
                                role,
                                WindowsClusters.nameOf(host),
                                arriving.getOrDefault(host.id(), 0L))));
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

    private Optional<WindowsMembership> membership(RoleStep step) {
        return view.node(step.source()).flatMap(NodeView::report).flatMap(NodeReport::windows);
    }
}
