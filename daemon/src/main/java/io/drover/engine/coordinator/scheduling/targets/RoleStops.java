package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.update.UpdateGate;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.RoleStep;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.problem.RoleObstacles;
import io.drover.model.report.NodeReport;
import io.drover.model.text.Summaries;
import io.drover.model.update.Immovable;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.VmRecord;
import io.drover.model.windows.ConcernKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Says whether a drain's {@link Immovable} covers a role that cannot leave its host. Only the role's own {@code
 * stopForMaintenance} permits that. Pure.
 */
public final class RoleStops {
    private RoleStops() {}

    /** Returns whether a role has that setting. */
    public static boolean isPermitted(ClusterView view, VmId role) {
        return view.vm(role)
                .filter(vm -> vm.spec().isRole() && vm.spec().stopForMaintenance())
                .isPresent();
    }

    /**
     * Returns why an operation fails for a role, with the ways out; empty if its policy covers the role.
     *
     * @param pin why the role cannot leave
     */
    public static Optional<Obstacle> objection(ClusterView view, Operation operation, RoleStep step, Obstacle pin) {
        VmId vm = step.step().vm();
        Immovable immovable = operation.policy().immovable();
        if (!operation.isRequestedDrain() || !isLasting(view, step)) {
            return Optional.of(pin);
        } else if (!isPermitted(view, vm)) {
            return Optional.of(RoleObstacles.stopNotPermitted(pin, vm, operation.policy()));
        } else if (immovable == Immovable.FAIL) {
            return Optional.of(RoleObstacles.stopNotAsked(pin, operation.policy()));
        } else if (immovable == Immovable.SAVE && hasDevice(view.vm(vm).orElseThrow())) {
            return Optional.of(Obstacles.notSavable(vm));
        }
        boolean isPaused = Reports.guest(view, vm, step.source())
                .filter(guest -> guest.state() == GuestState.PAUSED)
                .isPresent();
        return isPaused && immovable.stopsVm()
                ? Optional.of(RoleObstacles.paused(pin))
                : oldAgent(view, step.source()).map(node -> RoleObstacles.tooOldToStop(pin, node));
    }

    /** A role that waits for its storage or for a backup will be able to leave. */
    private static boolean isLasting(ClusterView view, RoleStep step) {
        return has(view, step, ConcernKind.ROLE_PINNED) || has(view, step, ConcernKind.ROLE_WITHOUT_MEMORY);
    }

    /** Returns whether a role would meet this concern in a drain of its host. */
    public static boolean has(ClusterView view, RoleStep step, ConcernKind concern) {
        return view.node(step.source()).flatMap(new WindowsClusters(view)::clearance).stream()
                .flatMap(clearance -> clearance.roles().stream())
                .anyMatch(fit -> fit.role().group().equals(step.group()) && fit.is(concern));
    }

    private static boolean hasDevice(VmRecord vm) {
        return vm.spec().traits().mobilityLimits().contains(MobilityLimit.ASSIGNED_DEVICE);
    }

    /** An agent of release 0.8 cannot stop a role, and as the coordinator it would bring none back. */
    private static Optional<NodeId> oldAgent(ClusterView view, NodeId host) {
        return view.nodes().values().stream()
                .filter(node -> node.live()
                                .filter(live -> UpdateGate.isFormer(live.version()))
                                .isPresent()
                        || (node.id().equals(host)
                                && node.report()
                                        .flatMap(NodeReport::windows)
                                        .filter(windows ->
                                                windows.powerAnswers().isEmpty())
                                        .isPresent()))
                .map(NodeView::id)
                .findFirst();
    }

    /** Returns what happens to a role that is covered, worded to follow its name. */
    public static String outcome(Operation drain, Obstacle pin) {
        return drain.policy().immovable().outcome(drain.node().orElseThrow()) + ", because it cannot leave: "
                + pin.why();
    }

    /** Moves the roles that a drain covers from the obstacles of its plan to the notes, and gives the others their ways out. */
    public static Plan addedTo(Plan plan, ClusterView view, Operation drain) {
        List<Obstacle> blocked = new ArrayList<>();
        Map<VmId, String> covered = new LinkedHashMap<>();
        for (Obstacle obstacle : plan.blocked()) {
            Optional<RoleStep> role = drain.roles().stream()
                    .filter(step -> obstacle.vm().equals(Optional.of(step.step().vm())))
                    .findFirst();
            role.ifPresentOrElse(
                    step -> objection(view, drain, step, obstacle)
                            .ifPresentOrElse(
                                    why -> blocked.add(why.holding(step.step().vm())),
                                    () -> covered.put(step.step().vm(), outcome(drain, obstacle))),
                    () -> blocked.add(obstacle));
        }
        List<String> notes = new ArrayList<>();
        if (blocked.isEmpty() || !drain.policy().immovable().stopsVm()) {
            covered.forEach((vm, outcome) -> notes.add(vm + " " + outcome));
        } else if (!covered.isEmpty()) {
            notes.add("not stopped unless the drain can complete: " + Summaries.names(List.copyOf(covered.keySet())));
        }
        return plan.withBlocked(blocked).withFurtherNotes(notes);
    }
}
