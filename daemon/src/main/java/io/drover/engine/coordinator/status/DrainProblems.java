package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.problem.Obstacles;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.Summaries;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.WindowsNodeState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells of the hosts that could not be drained, before somebody needs them empty. That is a problem where a role or a VM
 * that is meant to migrate cannot, and advice where a VM stays by its own settings. Pure.
 */
final class DrainProblems {

    /** What the other hosts lack, as opposed to what an administrator has chosen. Memory is told for the failover. */
    private static final Set<ObstacleKind> DEFECTS = EnumSet.of(
            ObstacleKind.NO_SWITCH,
            ObstacleKind.UNMET_NEED,
            ObstacleKind.NO_MIGRATION,
            ObstacleKind.TOO_FEW_PROCESSORS,
            ObstacleKind.PINNED);

    private final List<Fault> problems = new ArrayList<>();
    private final List<NodeId> advised = new ArrayList<>();

    /** Finds nothing unless the cluster is at rest, because a host that is away or an operation shows by itself. */
    DrainProblems(ClusterView view, Validation validation, WindowsClusters windows) {
        if (VmProblems.isAtRest(view)) {
            view.nodes().values().forEach(host -> add(view, host, validation, windows));
        }
    }

    List<Fault> problems() {
        return problems;
    }

    Optional<Remedy> advice() {
        return advised.stream()
                .findFirst()
                .map(first -> Remedy.of(
                        "a drain would leave VMs on " + Summaries.names(advised) + "; to see which, and why",
                        ActionKind.PREVIEW_DRAIN,
                        first));
    }

    private void add(ClusterView view, NodeView host, Validation validation, WindowsClusters windows) {
        List<Obstacle> staying = Stream.ofNullable(validation.drains().get(host.id()))
                .filter(drain -> drain.finding() == Validation.Finding.HOSTS_LACK)
                .flatMap(drain -> drain.obstacle().stream())
                .flatMap(all -> all.parts().stream())
                .toList();
        List<Obstacle> defects = Stream.concat(
                        stayingRoles(view, host, windows),
                        staying.stream().filter(vm -> isDefect(vm) && !isToldAsUnsafe(vm, validation)))
                .toList();
        if (!defects.isEmpty()) {
            problems.add(FaultKind.NODE_UNDRAINABLE
                    .about(host.id(), Obstacles.vmsStay(host.id(), defects).why())
                    .affecting(
                            List.of(),
                            defects.stream()
                                    .flatMap(defect -> defect.vm().stream())
                                    .toList())
                    .withToDo(defects.getFirst().remedy()));
        } else if (view.nodes().size() > 1 && staying.stream().anyMatch(vm -> !isToldAsUnsafe(vm, validation))) {
            advised.add(host.id());
        }
    }

    /** Leaves out a role that an update may stop, because its host can be patched. */
    private static Stream<Obstacle> stayingRoles(ClusterView view, NodeView host, WindowsClusters windows) {
        boolean areAllUp = windows.of(host).stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .allMatch(node -> node.state() == WindowsNodeState.UP);
        return windows.clearance(host).filter(_ -> areAllUp).stream()
                .flatMap(clearance -> clearance.roles().stream())
                .filter(fit -> fit.is(ConcernKind.ROLE_PINNED) || fit.is(ConcernKind.ROLE_WITHOUT_MEMORY))
                .filter(fit -> view.vm(fit.role().vm())
                        .filter(vm -> vm.spec().stopForMaintenance())
                        .isEmpty())
                .flatMap(fit -> fit.obstacle().stream());
    }

    private static boolean isDefect(Obstacle ofVm) {
        return ofVm.kind() == ObstacleKind.NO_HOST
                && ofVm.parts().stream().anyMatch(ofHost -> DEFECTS.contains(ofHost.kind()));
    }

    private static boolean isToldAsUnsafe(Obstacle ofVm, Validation validation) {
        return ofVm.vm()
                .map(validation.failovers()::get)
                .filter(failover -> failover.finding() == Validation.Finding.HOSTS_LACK)
                .isPresent();
    }
}
