package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.windows.RoleFit;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.RoleStep;
import io.drover.model.problem.Obstacle;
import io.drover.model.settings.FailbackMode;
import io.drover.model.text.Summaries;
import io.drover.model.vm.MoveKind;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.WindowsCluster.Role;
import io.drover.model.windows.WindowsNodeState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Says which roles of a Windows failover cluster an operation moves, and where. Pure. */
public final class RolePlans {
    private RolePlans() {}

    /** Adds the roles that a drain or an evacuation has no step for yet. */
    public static Operation withLeaving(ClusterView view, WindowsClusters windows, Operation operation) {
        NodeView host = view.node(operation.node().orElseThrow()).orElseThrow();
        if (operation.leavesRoles() || WindowsClusters.answerOf(host, view).isEmpty()) {
            return operation;
        }
        List<RoleStep> steps = new ArrayList<>(operation.roles());
        Set<String> known = steps.stream().map(RoleStep::group).collect(Collectors.toSet());
        windows.rolesOn(host).stream()
                .filter(role -> !known.contains(role.group()))
                .forEach(role -> steps.add(RoleStep.queued(role.vm(), role.group(), host.id())));
        return operation.withRoles(steps);
    }

    /** Returns the steps of the roles that a resume brings back. With a policy, only Windows knows which return. */
    public static List<RoleStep> returning(Round round, NodeId node, FailbackMode mode) {
        NodeView host = round.view().node(node).orElseThrow();
        if (mode != FailbackMode.IMMEDIATE || !WindowsClusters.isMember(host)) {
            return List.of();
        }
        WindowsClusters windows = new WindowsClusters(round.view());
        if (isPausedByAPerson(windows, host)) {
            return List.of();
        }
        List<RoleStep> steps = new ArrayList<>();
        for (Role role : windows.awayFrom(host)) {
            if (operationOn(round, role)
                    .filter(other -> !other.node().equals(Optional.of(node)))
                    .isEmpty()) {
                windows.host(role.owner())
                        .ifPresent(source -> steps.add(RoleStep.queued(role.vm(), role.group(), source.id())));
            }
        }
        return Collections.unmodifiableList(steps);
    }

    /** Tells which of the roles that had to leave a host a resume does not bring back, and how they can return. */
    public static Optional<String> notReturning(ClusterView view, NodeView host, FailbackMode mode) {
        WindowsClusters windows = new WindowsClusters(view);
        List<VmId> away = windows.awayFrom(host).stream().map(Role::vm).toList();

        if (away.isEmpty()) {
            return Optional.empty();
        } else if (isPausedByAPerson(windows, host)) {
            return Optional.of("not returning: " + Summaries.names(away)
                    + ", because the node was paused outside Drover; run: Resume-ClusterNode -Name "
                    + WindowsClusters.nameOf(host) + " -Failback Immediate");
        }
        return switch (mode) {
            case IMMEDIATE -> Optional.empty();
            case NONE ->
                Optional.of("not returning: " + Summaries.names(away)
                        + ", because failback is none; an immediate failback brings them back");
            case POLICY ->
                Optional.of("their failback policy in Windows decides whether " + Summaries.names(away)
                        + " return; an immediate failback brings them back");
        };
    }

    /** Drover does not resume such a node in Windows, so it takes no roles. */
    private static boolean isPausedByAPerson(WindowsClusters windows, NodeView host) {
        return host.record().windowsPause().isEmpty()
                && windows.stateOf(host).filter(WindowsNodeState::isPaused).isPresent();
    }

    /** Returns the running operation that has yet to move a role. */
    public static Optional<Operation> operationOn(Round round, Role role) {
        return round.running().stream()
                .filter(operation -> operation.roles().stream()
                        .anyMatch(step -> step.isOpen() && step.group().equals(role.group())))
                .findFirst();
    }

    /** Adds the roles of a new drain, evacuation or resume to its plan. */
    public static Plan preview(Round round, Operation operation, Plan plan) {
        if (operation.roles().isEmpty()) {
            return plan;
        }
        RoleTargets targets = new RoleTargets(round, new WindowsClusters(round.view()));
        Optional<NodeView> home =
                operation.node().filter(_ -> !operation.emptiesNode()).flatMap(round.view()::node);
        List<Plan.RoleMove> moves = new ArrayList<>();
        List<Obstacle> doubts = new ArrayList<>();
        List<Obstacle> blocked = new ArrayList<>(plan.blocked());
        for (RoleStep step : operation.roles()) {
            Optional<Obstacle> obstacle =
                    home.isPresent() ? targets.misfit(step, home.get()) : targets.whyStaying(step);
            if (obstacle.isPresent()) {
                blocked.add(obstacle.get().holding(step.step().vm()));
            } else {
                String why = home.map(host -> "a Windows role that was there before" + targets.doubt(step, host))
                        .orElseGet(() -> whyLeaving(targets, step));
                // A drain is Windows' own, and follows the role's settings. Drover asks only for live migrations.
                Optional<MoveKind> kind = home.isPresent() ? Optional.of(MoveKind.LIVE) : targets.kindInDrain(step);
                moves.add(new Plan.RoleMove(step, kind, home.map(NodeView::id), targets.memory(step), why));
                targets.inDrain(step)
                        .filter(_ -> home.isEmpty())
                        .flatMap(RoleFit::obstacle)
                        .ifPresent(doubts::add);
                home.ifPresent(host -> targets.reserve(step, host.id()));
            }
        }
        return plan.withRoles(moves)
                .withBlocked(blocked)
                .withFurtherDoubts(doubts)
                .withFurtherNotes(interruptions(moves));
    }

    private static List<String> interruptions(List<Plan.RoleMove> moves) {
        List<VmId> stopped = moves.stream()
                .filter(Plan.RoleMove::stopsGuest)
                .map(move -> move.step().step().vm())
                .toList();
        return stopped.isEmpty()
                ? List.of()
                : List.of("Windows saves or stops " + Summaries.names(stopped)
                        + " instead of a live migration, which disconnects users; MoveTypeThreshold and"
                        + " DefaultMoveType decide that");
    }

    private static String whyLeaving(RoleTargets targets, RoleStep step) {
        return "a Windows role; Windows chooses the host"
                + targets.inDrain(step)
                        .flatMap(RoleFit::concern)
                        .map(concern -> (concern.kind() == ConcernKind.ROLE_BUSY ? "; " : "; not checked, because ")
                                + concern.text())
                        .orElse("");
    }
}
