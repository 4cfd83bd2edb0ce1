package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.OperationHistory;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.scheduling.targets.RolePlans;
import io.drover.engine.coordinator.scheduling.targets.RoleTargets;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.RoleStep;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.NameMatch;
import io.drover.model.text.Summaries;
import io.drover.model.vm.MoveKind;
import io.drover.model.windows.WindowsCluster.Role;
import java.util.List;
import java.util.Optional;

/** Handles the requests to migrate a role of a Windows failover cluster, whether or not Drover monitors it. */
final class RoleRequests {
    private RoleRequests() {}

    /** Returns empty unless the request names a role. */
    static Optional<Verdict> migrate(ClusterView view, Request.MigrateVm request) {
        return named(view, request.vm())
                .map(role -> migrate(new Round(view), new WindowsClusters(view), request, role));
    }

    /** Returns empty unless the request names a role. Drover has no call that stops its migration. */
    static Optional<Verdict> cancel(ClusterView view, Request.CancelVm request) {
        return named(view, request.vm())
                .map(role -> Verdicts.refused(
                        "nothing is cancelled",
                        "VM '" + role.vm() + "' is a role, and only its Windows cluster can stop its migration",
                        RolePlans.operationOn(new Round(view), role)
                                .map(operation -> Remedy.of(
                                        "to ask for no further attempt", ActionKind.CANCEL_OPERATION, operation.id()))
                                .orElse(Remedy.of("use Failover Cluster Manager"))));
    }

    private static Optional<Role> named(ClusterView view, VmId typed) {
        if (view.vm(typed).filter(vm -> !vm.spec().isRole()).isPresent()) {
            return Optional.empty();
        }
        WindowsClusters windows = new WindowsClusters(view);
        List<String> names = windows.all().stream()
                .flatMap(cluster -> cluster.roles().stream())
                .map(role -> role.vm().value())
                .distinct()
                .toList();
        return NameMatch.of(typed.value(), names).flatMap(name -> windows.role(new VmId(name)));
    }

    private static Verdict migrate(Round round, WindowsClusters windows, Request.MigrateVm request, Role role) {
        ClusterView view = round.view();
        String what = "VM '" + role.vm() + "' is not migrated";
        Optional<NodeView> source = windows.host(role.owner());
        List<String> alike = windows.all().stream()
                .flatMap(cluster -> cluster.roles().stream())
                .filter(other -> other.vm().equals(role.vm()))
                .map(Role::group)
                .toList();
        Optional<Operation> busy = RolePlans.operationOn(round, role);
        if (request.target().filter(node -> !view.nodes().containsKey(node)).isPresent()) {
            return Verdicts.unknownNode(view, request.target().get());
        } else if (request.kind() != MoveKind.LIVE || !request.storage().isEmpty()) {
            return Verdicts.refused(
                    what,
                    "it is a role of a Windows cluster, which Drover only live migrates, and without its files",
                    "ask for a live migration without storage, or use Failover Cluster Manager");
        } else if (alike.size() > 1) {
            return Verdicts.refused(
                    what,
                    "several roles have a VM of that name: " + Summaries.names(alike),
                    "use Failover Cluster Manager");
        } else if (source.isEmpty()) {
            return Verdicts.refused(what, role.owner() + " has no agent", "use Failover Cluster Manager");
        } else if (request.target().equals(source.map(NodeView::id))) {
            return Verdicts.refused(what, "it is on " + source.get().id() + " already", "choose another target");
        } else if (busy.isPresent()) {
            return Verdicts.refused(
                    what,
                    "operation " + busy.get().id() + " is working on it",
                    Remedy.of(ActionKind.WATCH_OPERATION, busy.get().id()));
        }
        RoleStep step = RoleStep.queued(role.vm(), role.group(), source.get().id());
        RoleTargets targets = new RoleTargets(round, windows);
        MovePlanner.Decision decision = targets.choose(step, request.target());
        if (decision instanceof MovePlanner.Blocked blocked) {
            return Verdicts.refused(
                    what, blocked.obstacle().why(), blocked.obstacle().remedy());
        }
        MovePlanner.Target target = (MovePlanner.Target) decision;
        Plan plan = Plan.EMPTY.withRoles(List.of(new Plan.RoleMove(
                step,
                Optional.of(MoveKind.LIVE),
                Optional.of(target.node()),
                targets.memory(step),
                "a Windows role; " + target.why())));
        Operation operation = Operation.begun(
                        OperationHistory.nextOperation(view), OperationKind.MIGRATE, Purpose.REQUEST, view.now())
                .vm(role.vm())
                .actor(request.context().actor())
                .reason(request.context().reason())
                .requestId(request.context().requestId())
                .target(request.target())
                .roles(List.of(step.map(queued -> queued.begun(target.node(), view.now()))))
                .build();
        round.put(operation, VmRequests.reason(operation, "is live migrated by its Windows cluster, as requested"));
        return Verdicts.accepted(round, operation, plan);
    }
}
