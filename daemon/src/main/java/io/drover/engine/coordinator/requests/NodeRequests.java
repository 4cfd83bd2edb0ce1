package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.OperationHistory;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.automatic.MovePreview;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.scheduling.targets.PlannedFailoverPermission;
import io.drover.engine.coordinator.scheduling.targets.Remedies;
import io.drover.engine.coordinator.scheduling.targets.ReturningSteps;
import io.drover.engine.coordinator.scheduling.targets.RolePlans;
import io.drover.engine.coordinator.scheduling.targets.RoleStops;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.HostFault;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeState;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationBuilder;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.RoleStep;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.FailbackMode;
import io.drover.model.text.Summaries;
import io.drover.model.update.RollingUpdate;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Handles node requests: drain, resume and evacuate. */
final class NodeRequests {
    private NodeRequests() {}

    static Verdict drain(ClusterView view, Request.Drain request) {
        Optional<NodeView> found = view.node(request.node());
        if (found.isEmpty()) {
            return Verdicts.unknownNode(view, request.node());
        }
        String what = "node '" + request.node() + "' is not drained";
        Optional<Verdict> refusal = Verdicts.unlessRunning(view, what)
                .or(() -> refusal(view, request, found.get(), what))
                .or(() -> WindowsNotices.unlessSafe(view, request, found.get(), what))
                .or(() -> request.asker() == Request.Drain.Asker.UPDATE
                        ? HostTurns.unlessDue(view, found.get(), what)
                        : Optional.empty());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Round round = new Round(view);
        Operation operation = operation(view, OperationKind.DRAIN, request.node(), request.context())
                .deadline(request.deadline().map(view.now()::plus))
                .target(request.target())
                .policy(request.policy())
                .purpose(request.isForUpdate() ? Purpose.ROLLING_UPDATE : Purpose.REQUEST)
                .build();
        operation = RolePlans.withLeaving(view, new WindowsClusters(view), operation);
        round.put(found.get().record().pausedFor(operation));
        Plan moves = RolePlans.preview(round, operation, MovePreview.of(round, operation));
        Plan plan = WindowsNotices.addedTo(RoleStops.addedTo(moves, view, operation), view, found.get());
        operation = MovePreview.following(round, operation, plan);
        if (request.asker() == Request.Drain.Asker.UPDATE) {
            HostTurns.recordDrain(round, operation);
        }
        int count = plan.moves().size() + plan.blocked().size() + plan.roles().size();
        round.put(
                operation,
                reason(
                        EventKind.DRAIN_BEGUN,
                        operation,
                        "is paused and drained of " + Summaries.count(count, "VM") + because(request.context())));
        return Verdicts.accepted(round, operation, plan);
    }

    private static Optional<Verdict> refusal(ClusterView view, Request.Drain request, NodeView node, String what) {
        Optional<Duration> deadline = request.deadline();
        if (deadline.filter(wait -> wait.isNegative() || wait.isZero()).isPresent()) {
            return Optional.of(new Verdict.Refused(RequestError.of(
                    ErrorKind.USAGE, what, "drain deadline: it is not after now (expected: more than 0s)")));
        }
        if (request.target().isPresent()) {
            NodeId target = request.target().get();
            if (!view.nodes().containsKey(target)) {
                return Optional.of(Verdicts.unknownNode(view, target));
            }
            if (target.equals(request.node())) {
                return Optional.of(Verdicts.refused(
                        what, "its VMs cannot be sent to the node itself", "name another destination, or none"));
            }
        }
        if (node.record().witness()) {
            return Optional.of(ofWitness(what, node.id()));
        }
        NodeState state = NodeStates.of(node, view);
        if (state == NodeState.ISOLATED || state == NodeState.DOWN) {
            return Optional.of(Verdicts.refused(
                    what,
                    state == NodeState.DOWN ? "it is down" : "it is unresponsive, so its VMs cannot be live migrated",
                    Remedies.toOpen(node, view).orElseThrow(),
                    Remedy.of(ActionKind.SHOW_NODE, request.node())));
        }
        Optional<Operation> running = drainOf(view, request.node());
        if (running.isPresent()) {
            return Optional.of(Verdicts.refused(
                    what,
                    "operation " + running.get().id() + " is already draining it",
                    Remedy.of(ActionKind.WATCH_OPERATION, running.get().id())));
        }
        boolean alone = view.nodes().values().stream()
                .noneMatch(other -> !other.id().equals(request.node())
                        && NodeStates.closed(other, view).isEmpty());
        if (alone && !isAnotherJoining(view, request.node())) {
            return Optional.of(Verdicts.refused(
                    what,
                    whyAlone(view, request.node()),
                    view.nodes().values().stream()
                            .filter(other -> !other.id().equals(node.id()))
                            .flatMap(other -> Remedies.toOpen(other, view).stream())
                            .findFirst()
                            .orElse(Remedy.of("add a node")),
                    Remedy.of("to switch the whole cluster off", ActionKind.STOP_CLUSTER)));
        }
        return Optional.empty();
    }

    /** A host can be up and still take no VMs, for example while its watchdog process starts. */
    private static String whyAlone(ClusterView view, NodeId node) {
        return view.nodes().values().stream()
                .filter(other -> !other.id().equals(node)
                        && !other.record().witness()
                        && NodeStates.of(other, view) == NodeState.UP)
                .flatMap(other -> NodeStates.closed(other, view).map(why -> other.id() + " " + why).stream())
                .findFirst()
                .map(why -> "no other host could take its VMs: " + why)
                .orElse("it is the last node that is up: no other host could take its VMs");
    }

    private static Verdict ofWitness(String what, NodeId node) {
        return Verdicts.refused(
                what,
                "it is a witness, which runs no VMs",
                Remedy.of(
                        "stop it before work on its machine: nodes keep their leases as long as a majority of the voters runs"),
                Remedy.of(ActionKind.SHOW_NODE, node));
    }

    private static boolean isAnotherJoining(ClusterView view, NodeId node) {
        return view.nodes().values().stream()
                .anyMatch(other -> !other.id().equals(node)
                        && !other.record().witness()
                        && NodeStates.of(other, view) == NodeState.JOINING);
    }

    private static Optional<Operation> drainOf(ClusterView view, NodeId node) {
        return view.operations().values().stream()
                .filter(operation -> operation.kind() == OperationKind.DRAIN
                        && !operation.state().isFinal()
                        && operation.node().equals(Optional.of(node)))
                // A host shutdown can run beside a requested drain.
                .min(Comparator.comparing(Operation::isForShutdown));
    }

    static Verdict resume(ClusterView view, Request.Resume request) {
        Optional<NodeView> found = view.node(request.node());
        if (found.isEmpty()) {
            return Verdicts.unknownNode(view, request.node());
        }
        Optional<Verdict> refusal = Verdicts.unlessRunning(view, "node '" + request.node() + "' is not resumed");
        if (refusal.isPresent()) {
            return refusal.get();
        }
        NodeRecord node = found.get().record();
        Round round = new Round(view);
        boolean isInService = node.mode() == NodeMode.ACTIVE;
        RollingUpdate run = new RollingUpdateState(view).run();
        if (!isInService) {
            drainOf(view, node.id()).ifPresent(drain -> round.put(drain.cancelling()));
            round.put(node.withMode(
                    NodeMode.ACTIVE,
                    DrainStatus.NOT_INITIATED,
                    Optional.empty(),
                    request.context().reason(),
                    request.context().actor()));
        }
        List<OperationStep> steps = ReturningSteps.returning(round, node.id(), request.failback());
        List<RoleStep> roles = RolePlans.returning(round, node.id(), request.failback());
        List<String> notes = staying(round, node.id(), request.failback(), steps);
        RolePlans.notReturning(view, found.get(), request.failback()).ifPresent(notes::add);
        if (node.isPausedByUpdate() && run.isAt(node.id()) && run.stage() == RollingUpdate.Stage.WORKING) {
            notes.add(
                    "its update command may be running; the rolling update then fails this host, and does not reboot it");
        }
        int count = steps.size() + roles.size();
        if (isInService && (request.failback() != FailbackMode.IMMEDIATE || count == 0 || isBusy(round, node.id()))) {
            return Verdicts.refused(
                    "node '" + node.id() + "' is not resumed",
                    String.join(
                            "; ",
                            Stream.concat(Stream.of("it is not paused"), notes.stream())
                                    .toList()),
                    Remedy.of("to bring its VMs back", Action.failBack(node.id())),
                    Remedy.of(ActionKind.SHOW_NODE, node.id()));
        }
        Operation operation = operation(view, OperationKind.RESUME, node.id(), request.context())
                .failback(request.failback())
                .steps(steps)
                .roles(roles)
                .build();
        Plan plan = RolePlans.preview(round, operation, MovePreview.of(round, operation))
                .withFurtherNotes(notes);
        round.put(
                operation,
                reason(
                        EventKind.NODE_RESUMED,
                        operation,
                        (isInService ? "is in service, " : "is taken back into service, ")
                                + Summaries.count(count, "VM")
                                + (count == 1 ? " returns" : " return")
                                + because(request.context())));
        return Verdicts.accepted(round, operation, plan);
    }

    /** Returns a node to service that a rolling update has left drained. A disarmed cluster moves no VMs back. */
    static void resumeAfterUpdate(Round round, NodeRecord node) {
        String why = "the rolling update has stopped";
        NodeRecord resumed =
                node.withMode(NodeMode.ACTIVE, DrainStatus.NOT_INITIATED, Optional.empty(), why, Operation.SELF);
        drainOf(round.view(), node.id())
                .flatMap(drain -> round.operation(drain.id()))
                .filter(drain -> !drain.state().isFinal() && !drain.isForShutdown())
                .ifPresent(drain -> round.put(drain.cancelling()));
        FailbackMode failback = round.isEnabled() ? FailbackMode.IMMEDIATE : FailbackMode.NONE;
        Operation operation = Operation.begun(
                        round.nextOperation(),
                        OperationKind.RESUME,
                        Purpose.REQUEST,
                        round.view().now())
                .node(node.id())
                .reason(why)
                .failback(failback)
                .steps(ReturningSteps.returning(round, node.id(), failback))
                .roles(RolePlans.returning(round, node.id(), failback))
                .build();
        round.putTogether(
                resumed,
                operation,
                reason(EventKind.NODE_RESUMED, operation, "is taken back into service, because " + why));
    }

    private static boolean isBusy(Round round, NodeId node) {
        return round.running().stream().anyMatch(operation -> operation.node().equals(Optional.of(node)));
    }

    /** Tells which of the VMs that a drain took from a node do not return, why, and how they can. */
    private static List<String> staying(Round round, NodeId node, FailbackMode mode, List<OperationStep> steps) {
        Set<VmId> returning = steps.stream().map(OperationStep::vm).collect(Collectors.toSet());
        Map<Boolean, List<VmId>> byLive = round.vms().displaced().stream()
                .filter(vm -> vm.drainedFrom().equals(Optional.of(node)) && !returning.contains(vm.id()))
                .filter(vm -> vm.phase() instanceof Phase.Placed placed
                        && !placed.owner().equals(node))
                .sorted(Comparator.comparing(VmRecord::id))
                .collect(Collectors.partitioningBy(
                        vm -> vm.spec().leavesLive()
                                || PlannedFailoverPermission.permittedTarget(round.view(), vm)
                                        .equals(Optional.of(node)),
                        Collectors.mapping(VmRecord::id, Collectors.toList())));
        List<String> notes = new ArrayList<>();
        List<VmId> live = byLive.getOrDefault(true, List.of());
        if (!live.isEmpty()) {
            String why = switch (mode) {
                case NONE -> "failback is none";
                case POLICY -> "by default only VMs that prefer " + node + " return";
                case IMMEDIATE -> "another operation has to end first";
            };
            notes.add("not returning: " + Summaries.names(live) + ", because " + why
                    + "; an immediate failback brings them back");
        }
        List<VmId> fixed = byLive.getOrDefault(false, List.of());
        if (!fixed.isEmpty()) {
            notes.add("not returning: " + Summaries.names(fixed)
                    + ", which cannot be live migrated; a migration with a restart brings them back");
        }
        return notes;
    }

    static Verdict evacuate(ClusterView view, Request.Evacuate request) {
        Optional<NodeView> found = view.node(request.node());
        if (found.isEmpty()) {
            return Verdicts.unknownNode(view, request.node());
        }
        String what = "node '" + request.node() + "' is not evacuated";
        if (found.get().record().witness()) {
            return ofWitness(what, request.node());
        }
        NodeState state = NodeStates.of(found.get(), view);
        if (state == NodeState.ISOLATED || state == NodeState.DOWN) {
            return Verdicts.refused(what, "it is unresponsive", Remedy.of(ActionKind.SHOW_NODE, request.node()));
        }
        boolean already = view.operations().values().stream()
                .anyMatch(operation -> !operation.state().isFinal()
                        && operation.node().equals(Optional.of(request.node()))
                        && operation.kind() != OperationKind.RESUME);
        if (already) {
            return Verdicts.refused(
                    what, "it is already being drained or evacuated", Remedy.of(ActionKind.LIST_OPERATIONS));
        }
        Round round = new Round(view);

        Operation operation = operation(view, OperationKind.EVACUATE, request.node(), request.context())
                .build();
        operation = RolePlans.withLeaving(view, new WindowsClusters(view), operation);
        Plan plan = RolePlans.preview(round, operation, MovePreview.of(round, operation));
        operation = MovePreview.following(round, operation, plan);
        round.put(
                operation,
                reason(
                        EventKind.EVACUATION_BEGUN,
                        operation,
                        "is evacuated as requested" + because(request.context())));
        return Verdicts.accepted(round, operation, plan);
    }

    private static OperationBuilder operation(
            ClusterView view, OperationKind kind, NodeId node, Request.Context context) {
        return Operation.begun(OperationHistory.nextOperation(view), kind, Purpose.REQUEST, view.now())
                .node(node)
                .actor(context.actor())
                .reason(context.reason())
                .requestId(context.requestId());
    }

    private static Reason reason(EventKind kind, Operation operation, String text) {
        return Reason.of(Severity.INFO, kind, operation.node().orElseThrow(), text)
                .in(operation.id())
                .by(operation.actor());
    }

    private static String because(Request.Context context) {
        return context.reason().isEmpty() ? "" : " (" + context.reason() + ")";
    }

    static Verdict clearFaults(ClusterView view, Request.ClearFaults request) {
        Optional<NodeView> found = view.node(request.node());
        if (found.isEmpty()) {
            return Verdicts.unknownNode(view, request.node());
        }
        NodeRecord node = found.get().record();
        if (node.openFaults().isEmpty()) {
            return Verdicts.refused(
                    "nothing is cleared on node '" + node.id() + "'",
                    "it has no hardware fault",
                    Remedy.of(ActionKind.SHOW_NODE, node.id()));
        }
        String faults = node.openFaults().stream()
                .map(fault -> fault.found().evidence())
                .collect(Collectors.joining("; "));
        return Verdicts.put(
                view,
                request.context(),
                node.withFaults(node.faults().stream()
                        .map(fault -> new HostFault(fault.found(), true))
                        .toList()),
                Reason.of(
                        Severity.INFO,
                        EventKind.HEALTH,
                        node.id(),
                        "has its hardware faults cleared (" + faults + ")" + Verdicts.because(request.context())));
    }
}
