package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.operations.RestartSteps;
import io.drover.engine.coordinator.scheduling.operations.StorageSteps;
import io.drover.engine.coordinator.scheduling.targets.CheckedPlan;
import io.drover.engine.coordinator.scheduling.targets.Links;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.scheduling.targets.PlannedFailoverPermission;
import io.drover.engine.coordinator.scheduling.targets.PlannedFailoverRules;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.PlanChecker;
import io.drover.engine.placement.Solution;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.maintenance.Immovable;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.report.NodeReport;
import io.drover.model.text.ByteCount;
import io.drover.model.text.Summaries;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Shows what a new operation would do, by the same choices that {@link MovePlanner} makes later. Single use. */
public final class MovePreview {

    private final Round round;
    private final Operation operation;
    private final List<Host> hosts;
    private final Map<VmId, NodeId> reserved = new HashMap<>();
    private final List<Plan.Move> moves = new ArrayList<>();
    private final List<Obstacle> blocked = new ArrayList<>();

    /** What happens to each guest that stops on its host, worded to follow its name. */
    private final Map<VmId, String> stops = new LinkedHashMap<>();

    private MovePreview(Round round, Operation operation) {
        this.round = round;
        this.operation = operation;
        this.hosts = new ArrayList<>(round.hosts());
    }

    /** Returns the moves that make room, if any, and then those of the operation, each placed after those before it. */
    public static Plan of(Round round, Operation asked) {
        return new MovePreview(round, asked.emptiesNode() ? MovePlanner.withLeavingVms(round, asked) : asked).plan();
    }

    /** Returns what the dry run of a drain without options would show. */
    public static Plan ofDrain(ClusterView view, NodeRecord node) {
        Round round = new Round(view);
        Operation drain = Operation.begun(round.nextOperation(), OperationKind.DRAIN, Purpose.REQUEST, view.now())
                .node(node.id())
                .build();
        round.put(node.pausedFor(drain));
        return of(round, drain);
    }

    private Plan plan() {
        for (OperationStep step : operation.steps()) {
            NodeId source = step.source().orElseThrow();
            if (!step.state().isFinal() && StorageSteps.isMeant(step, source, MovePlanner.wanted(operation, step))) {
                String why = "it stays; " + step.storage().text();
                return new Plan(List.of(new Plan.Move(step.vm(), step.kind(), source, source, 0, why)), List.of());
            }
        }
        if (operation.emptiesNode()) {
            change(operation.node().orElseThrow(), host -> host.closedFor("is being evacuated"));
            JointPlan.of(round, hosts, operation).ifPresent(this::follow);
        }
        // A VM without a place in a joint plan must not take another's.
        operation.steps().stream()
                .sorted(Comparator.comparing(step -> !reserved.containsKey(step.vm())))
                .forEach(this::add);
        Plan plan = CheckedPlan.of(round, moves, blocked);
        return operation.emptiesNode() ? withOthers(plan, operation.node().orElseThrow()) : plan;
    }

    /** Says what happens to the VMs that cannot leave, and adds those that Drover does not move. */
    private Plan withOthers(Plan plan, NodeId node) {
        List<Obstacle> all = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (Obstacle obstacle : plan.blocked()) {
            Optional<Obstacle> objection =
                    obstacle.vm().flatMap(round::vm).flatMap(vm -> MovePlanner.objectionToStop(round, operation, vm));
            if (operation.policy().immovable() == Immovable.FAIL || objection.isPresent()) {
                all.add(objection.orElse(obstacle));
            } else {
                VmId vm = obstacle.vm().orElseThrow();
                String outcome =
                        operation.policy().immovable().outcome(node) + ", because it cannot leave: " + obstacle.why();
                if (operation.policy().immovable().stopsVm()) {
                    stops.put(vm, outcome);
                } else {
                    notes.add(vm + " " + outcome);
                }
            }
        }
        List<Obstacle> others = OtherVms.left(round.view(), node);
        if (operation.mindsOthers()) {
            all.addAll(others);
        } else {
            Obstacles.vmsByReason(others)
                    .forEach((why, vms) -> notes.add("staying: " + Summaries.names(vms) + " (" + why + ")"));
        }
        round.view()
                .node(node)
                .flatMap(NodeView::report)
                .flatMap(NodeReport::windows)
                .ifPresent(windows -> notes.add("its Windows cluster pauses the host and moves its "
                        + Summaries.count(windows.cluster().roles().size(), "role")));
        return withStops(new Plan(plan.moves(), all, notes), node);
    }

    /** A requested drain that leaves a VM behind stops no guest. A saved VM is not in its way. */
    private Plan withStops(Plan plan, NodeId node) {
        if (!operation.isRequestedDrain()) {
            return plan;
        }
        List<String> notes = new ArrayList<>(plan.notes());
        round.vms().placedOn(node).stream()
                .filter(vm -> !vm.spec().isWatched() && Reports.isKeptSaved(round.view(), vm))
                .forEach(vm -> notes.add(vm.id() + " is saved, and stays with its host"));
        Stream<VmId> restarted = plan.moves().stream()
                .filter(move -> move.kind() != MoveKind.LIVE)
                .map(Plan.Move::vm);
        List<VmId> stopped = Stream.concat(restarted, stops.keySet().stream()).toList();
        if (plan.blocked().isEmpty()) {
            stops.forEach((vm, outcome) -> notes.add(vm + " " + outcome));
        } else if (!stopped.isEmpty()) {
            notes.add("not stopped unless the drain can complete: " + Summaries.names(stopped));
        }
        return plan.withNotes(notes);
    }

    private void follow(Solution plan) {
        for (Solution.Shift shift : plan.shifts()) {
            PlanChecker.Move move = shift.move();
            change(move.source(), host -> host.without(move.vm()));
            change(move.target(), host -> host.with(move.vm()));
            moves.add(new Plan.Move(
                    move.vm().id(),
                    MoveKind.LIVE,
                    move.source(),
                    move.target(),
                    move.vm().memory(),
                    shift.why()));
        }
        plan.placed()
                .forEach(placed ->
                        placed.demand().group().movers().forEach(vm -> reserved.put(vm.id(), placed.target())));
    }

    private void add(OperationStep step) {
        VmRecord vm = round.vm(step.vm()).orElseThrow();
        if (step.state().isFinal()) {
            // Nothing else ends a step before its operation has begun.
            blocked.add(PlannedFailoverPermission.notLive(round.view(), vm));
            return;
        }
        if (step.kind() == MoveKind.QUICK && operation.isRequestedDrain()) {
            stops.put(vm.id(), Immovable.PAUSED_IS_SAVED);
            return;
        }

        NodeId source = step.source().orElseThrow();
        MovePlanner.Decision decision = step.isPlannedFailover()
                ? PlannedFailoverRules.choose(round, hosts, operation, vm)
                : MovePlanner.heldByGroup(round, operation, vm, source)
                        .orElseGet(() -> MovePlanner.choose(
                                round, hosts, operation, step, source, Optional.ofNullable(reserved.get(vm.id()))));
        if (!step.isPlannedFailover() && MovePlanner.yieldsToPlannedFailover(round, operation, vm, decision)) {
            add(step.byPlannedFailover());
        } else if (decision instanceof MovePlanner.Target target) {
            change(target.node(), host -> host.with(MovePlanner.moving(vm.spec(), step)));
            change(source, host -> host.leftBy(vm.spec()));
            long copied = MovePlanner.moving(vm.spec(), step).traits().carriedBytes();
            moves.add(new Plan.Move(
                    vm.id(),
                    step.kind(),
                    source,
                    target.node(),
                    vm.spec().memory(),
                    target.why() + files(copied) + warning(step, vm, source, target.node()),
                    copied));
        } else if (decision instanceof MovePlanner.Blocked waits) {
            blocked.add(waits.obstacle());
        }
    }

    private static String files(long bytes) {
        return bytes == 0 ? "" : "; with up to " + ByteCount.text(bytes) + " of local files";
    }

    private String warning(OperationStep step, VmRecord vm, NodeId source, NodeId target) {
        if (step.kind() == MoveKind.LIVE) {
            return Links.doubt(round.view(), vm, source, target)
                    .map(doubt -> "; " + doubt)
                    .orElse("");
        }
        boolean restarts = step.kind() == MoveKind.QUICK && !RestartSteps.isSaved(round, step);
        return restarts ? "; it restarts, because a saved guest cannot leave " + source : "";
    }

    private void change(NodeId node, UnaryOperator<Host> change) {
        hosts.replaceAll(host -> host.id().equals(node) ? change.apply(host) : host);
    }
}
