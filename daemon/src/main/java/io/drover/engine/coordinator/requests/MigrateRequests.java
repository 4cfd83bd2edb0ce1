package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.automatic.MovePreview;
import io.drover.engine.coordinator.scheduling.operations.MoveSteps;
import io.drover.engine.coordinator.scheduling.targets.Destinations;
import io.drover.engine.coordinator.scheduling.targets.MoveOrder;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.scheduling.targets.PlannedFailoverPermission;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.placement.Choice;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.problem.ReplicaObstacles;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Handles requests to move a VM. VMs tied to it by enforced affinity rules move too, or none move. */
final class MigrateRequests {
    private MigrateRequests() {}

    static Verdict migrate(ClusterView view, Request.MigrateVm request) {
        Optional<VmRecord> found = view.vm(request.vm());
        if (found.isEmpty()) {
            return Verdicts.unknownVm(view, request.vm());
        }
        VmRecord vm = found.get();
        Optional<Verdict> refusal = refusal(view, request, vm);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Round round = new Round(view);
        NodeId source = vm.phase().node().orElseThrow();
        boolean isStorageOnly = isStorageOnly(request, source);
        Optional<NodeId> target = isStorageOnly ? request.target() : target(round, vm, request);
        List<VmRecord> movers = isStorageOnly ? List.of(vm) : movers(round, vm, target);
        Optional<Verdict> tied = movers.stream()
                .filter(member -> !member.id().equals(vm.id()))
                .flatMap(member -> tied(view, request, member).stream())
                .findFirst();
        if (tied.isPresent()) {
            return tied.get();
        }
        List<OperationStep> steps =
                movers.stream().map(member -> step(view, request, member)).toList();
        Operation operation = VmRequests.operation(round.view(), OperationKind.MIGRATE, vm, request.context(), target)
                .withSteps(steps);
        Plan plan = MovePreview.of(round, operation);
        if (!plan.blocked().isEmpty()) {
            Obstacle first = plan.blocked().get(0);
            VmId held = first.vm().orElseThrow();
            String whose = held.equals(vm.id()) ? "" : "for " + held + ", which moves with it: ";
            Verdict blocked = steps.stream().anyMatch(OperationStep::isPlannedFailover)
                    ? Verdicts.refused(what(vm), whose + first.why(), first.remedy())
                    : Verdicts.refused(
                            what(vm), whose + first.why(), Remedy.of("choose another target"), first.remedy());
            return Previews.showing(plan, blocked);
        }
        return begin(round, operation, plan);
    }

    private static OperationStep step(ClusterView view, Request.MigrateVm request, VmRecord vm) {
        OperationStep step =
                OperationStep.waiting(vm.id(), kind(request, vm), vm.phase().node(), "");
        return isPlannedFailover(view, request, vm)
                ? step.byPlannedFailover()
                : step.with(vm.id().equals(request.vm()) ? request.storage() : StoragePlan.NONE);
    }

    /** Naming the replica's host permits it. Otherwise it takes the VM's setting, and a request for a restart. */
    private static boolean isPlannedFailover(ClusterView view, Request.MigrateVm request, VmRecord vm) {
        boolean isRestart = request.kind() == MoveKind.RESTART;
        if (request.target().isEmpty()) {
            return isRestart
                    && PlannedFailoverPermission.permittedTarget(view, vm).isPresent();
        }
        boolean isPermitted = vm.id().equals(request.vm()) || vm.spec().plannedFailover();
        return (isRestart || !request.isKindGiven())
                && isPermitted
                && request.storage().isEmpty()
                && isReplicaHost(view, vm, request.target().get());
    }

    private static boolean isReplicaHost(ClusterView view, VmRecord vm, NodeId node) {
        return Replicas.of(view, vm).stream()
                .anyMatch(replica -> replica.host().id().equals(node));
    }

    private static Verdict begin(Round round, Operation operation, Plan plan) {
        round.put(operation, VmRequests.reason(operation, "is moved as requested"));
        if (operation.steps().size() > 1) {
            // A transaction touches only one VM, so the moves begin in the next round.
            return Verdicts.accepted(round, operation, plan);
        }
        // The first step begins in the same round: its records are stored together with the operation.
        Operation begun = MoveSteps.start(round, operation);
        round.put(begun);
        return Verdicts.accepted(round, begun, plan);
    }

    /** Returns whether only the VM's files move. */
    private static boolean isStorageOnly(Request.MigrateVm request, NodeId source) {
        return !request.storage().isEmpty()
                && request.target().map(source::equals).orElse(true);
    }

    private static String what(VmRecord vm) {
        return "VM '" + vm.id() + "' is not migrated";
    }

    /** Returns how a VM moves. Accompanying VMs migrate live if they can. */
    private static MoveKind kind(Request.MigrateVm request, VmRecord vm) {
        boolean alongside = !vm.id().equals(request.vm());
        return alongside && vm.spec().leavesLive() ? MoveKind.LIVE : request.kind();
    }

    /** Returns the requested node or, failing that, a single node that suits the VM's whole group. */
    private static Optional<NodeId> target(Round round, VmRecord vm, Request.MigrateVm request) {
        if (request.target().isPresent() || !round.affinity().isGrouped(vm.id())) {
            return request.target();
        }
        return Destinations.toMove(round, vm, request.kind(), Optional.empty()) instanceof Choice.Chosen chosen
                ? Optional.of(chosen.target())
                : Optional.empty();
    }

    /** Returns the VM and the members of its group that are not on the target. */
    private static List<VmRecord> movers(Round round, VmRecord vm, Optional<NodeId> target) {
        List<VmRecord> movers = new ArrayList<>();
        for (VmId name : round.affinity().group(vm.id())) {
            round.vm(name)
                    .filter(member -> name.equals(vm.id())
                            || (member.desired() == DesiredState.RUNNING
                                    && !(member.phase() instanceof Phase.Stopped)
                                    && !(member.phase() instanceof Phase.Placed placed
                                            && target.equals(Optional.of(placed.owner())))))
                    .ifPresent(movers::add);
        }
        return MoveOrder.of(movers);
    }

    private static Optional<Verdict> refusal(ClusterView view, Request.MigrateVm request, VmRecord vm) {
        if (request.target().isPresent()
                && !view.nodes().containsKey(request.target().get())) {
            return Optional.of(Verdicts.unknownNode(view, request.target().get()));
        }
        if (vm.spec().isWatched()) {
            return ProtectionLevels.unlessManaged(what(vm), vm.spec());
        }
        Optional<String> why = immovable(view, request, vm);
        if (why.isPresent()) {
            return Optional.of(Verdicts.refused(what(vm), why.get(), remedy(view, request, vm)));
        }
        if (!(vm.phase() instanceof Phase.Placed placed)) {
            return Optional.empty();
        }
        if (!request.storage().isEmpty() && request.kind() != MoveKind.LIVE) {
            return Optional.of(Verdicts.refused(
                    what(vm),
                    "storage migration requires a running VM",
                    Remedy.of("use", Action.repeat(ActionOption.TYPE, "live"))));
        }
        return request.target().equals(Optional.of(placed.owner()))
                        && request.storage().isEmpty()
                ? Optional.of(
                        Verdicts.refused(what(vm), "it is on " + placed.owner() + " already", "choose another target"))
                : Optional.empty();
    }

    /** Returns why a VM cannot move now, or empty if it can. */
    private static Optional<String> immovable(ClusterView view, Request.MigrateVm request, VmRecord vm) {
        Optional<String> busy = new Round(view)
                .operationOn(vm.id())
                .map(operation -> "operation " + operation.id() + " is working on it")
                .or(() -> vm.replica().underWay().map(planned -> "it " + planned.text()));
        boolean isPlannedFailover = isPlannedFailover(view, request, vm);
        if (isPlannedFailover && vm.phase() instanceof Phase.Stopped) {
            return busy;
        }
        if (!(vm.phase() instanceof Phase.Placed placed)) {
            return Optional.of(
                    vm.phase() instanceof Phase.Migrating
                            ? "it is already moving"
                            : "it does not run, so there is nothing to move");
        }
        boolean isStaying = isStorageOnly(request, placed.owner());
        if (vm.spec().isWatched() || (!isStaying && !isPlannedFailover && isNotLive(request, vm))) {
            return Optional.of(
                    Obstacles.notLive(vm.spec().takingAlong(request.storage())).why());
        }
        if (busy.isPresent()) {
            return busy;
        }
        if (vm.desired() == DesiredState.OFF) {
            return Optional.of("it is being shut down");
        }
        if (!Reports.isHeard(view, placed.owner()) || !Reports.isRunningOn(view, vm.id(), placed.owner())) {
            return Optional.of(placed.owner() + " does not report it running");
        }
        return Optional.empty();
    }

    /** Returns whether a VM is asked to move live, and cannot. */
    private static boolean isNotLive(Request.MigrateVm request, VmRecord vm) {
        VmSpec spec = vm.id().equals(request.vm()) ? vm.spec().takingAlong(request.storage()) : vm.spec();
        return kind(request, vm) == MoveKind.LIVE && !spec.leavesLive();
    }

    private static Remedy remedy(ClusterView view, Request.MigrateVm request, VmRecord vm) {
        if (!(vm.phase() instanceof Phase.Placed placed)) {
            return Remedy.of(ActionKind.SHOW_VM, vm.id());
        }
        Optional<NodeId> replicaHost = Replicas.of(view, vm).stream()
                .map(replica -> replica.host().id())
                .filter(host -> request.target().map(host::equals).orElse(true))
                .findFirst();
        boolean isNotLive = isNotLive(request, vm) && !isPlannedFailover(view, request, vm);
        if (isNotLive && replicaHost.isPresent()) {
            return Remedy.of(
                    "to restart it from its replica, without losing data",
                    ReplicaObstacles.byPlannedFailover(vm.id(), replicaHost.get()));
        } else if (isNotLive) {
            return vm.spec()
                    .traits()
                    .pin()
                    .map(mobilityLimit -> mobilityLimit == MobilityLimit.LOCAL_FILES
                            ? Obstacles.withFiles(vm.id())
                            : Remedy.of("change that in Hyper-V first"))
                    .orElse(Remedy.of(
                            "to stop it, and start it on the other node, add",
                            Action.repeat(ActionOption.TYPE, "restart")));
        }
        return new Round(view)
                .operationOn(vm.id())
                .map(busy -> Remedy.of(ActionKind.WATCH_OPERATION, busy.id()))
                .orElse(
                        vm.desired() == DesiredState.OFF
                                ? Remedy.of(ActionKind.SHOW_VM, vm.id())
                                : Remedy.of(ActionKind.SHOW_NODE, placed.owner()));
    }

    /** Refuses the group's move if this member cannot move. */
    private static Optional<Verdict> tied(ClusterView view, Request.MigrateVm request, VmRecord member) {
        return immovable(view, request, member)
                .map(why -> Verdicts.refused(
                        "VM '" + request.vm() + "' is not migrated",
                        member.id() + " must stay on the same host as this VM, and cannot move: " + why,
                        remedy(view, request, member),
                        Remedy.of("change the rules of the cluster")));
    }
}
