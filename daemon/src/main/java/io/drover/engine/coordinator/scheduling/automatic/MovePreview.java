package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.LeavingSteps;
import io.drover.engine.coordinator.scheduling.targets.LiveChecks;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Losses;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.Purpose;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.problem.Obstacles;
import io.drover.model.report.NodeReport;
import io.drover.model.text.Summaries;
import io.drover.model.update.Immovable;
import io.drover.model.vm.MoveKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words what a {@link DryRun} of a new operation has found. Single use. */
public final class MovePreview {

    private final Round round;
    private final Operation operation;

    /** What happens to each guest that stops on its host, worded to follow its name. */
    private final Map<VmId, String> stops = new LinkedHashMap<>();

    private MovePreview(Round round, Operation operation) {
        this.round = round;
        this.operation = operation;
    }

    /** Returns the moves, the VMs that stay and what is lost. */
    public static Plan of(Round round, Operation asked) {
        Operation operation = asked.emptiesNode() ? LeavingSteps.withLeavingVms(round, asked) : asked;
        DryRun dryRun = DryRun.of(round.result(), operation);
        Plan plan = new Plan(dryRun.moves(), dryRun.blocked(), Losses.between(round.view(), dryRun.after()));
        List<Obstacle> doubts = LiveChecks.doubts(round, dryRun.moves());
        Plan whole = operation.emptiesNode()
                ? new MovePreview(round, operation)
                        .withOthers(plan, operation.node().orElseThrow())
                : plan;
        return whole.withFurtherDoubts(doubts).withFurtherNotes(notes(doubts));
    }

    private static List<String> notes(List<Obstacle> doubts) {
        Map<Boolean, List<Obstacle>> byIsUnread =
                doubts.stream().collect(Collectors.partitioningBy(doubt -> doubt.kind() == ObstacleKind.NOT_KNOWN));
        return byIsUnread.entrySet().stream()
                .flatMap(alike -> Obstacles.vmsByReason(alike.getValue()).entrySet().stream()
                        .limit(Summaries.NAMES_LISTED)
                        .map(doubt -> (alike.getKey() ? "not checked: " : "may wait or fail: ")
                                + Summaries.names(doubt.getValue()) + " (" + doubt.getKey() + ")"))
                .toList();
    }

    /** Returns a drain or evacuation whose steps note the hosts of its plan. {@link JointPlan} keeps to them. */
    public static Operation following(Round round, Operation operation, Plan plan) {
        Map<VmId, NodeId> targets = new HashMap<>();
        plan.moves().forEach(move -> targets.putIfAbsent(move.vm(), move.target()));
        return LeavingSteps.withLeavingVms(round, operation)
                .mapSteps(step -> step.previewedFor(Optional.ofNullable(targets.get(step.vm()))));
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

    /** Says what happens to the VMs that cannot leave, and adds those that Drover does not move. */
    private Plan withOthers(Plan plan, NodeId node) {
        List<Obstacle> all = new ArrayList<>();
        List<String> notes = new ArrayList<>(plan.notes());
        for (Obstacle obstacle : plan.blocked()) {
            Optional<Obstacle> objection =
                    obstacle.vm().flatMap(round::vm).flatMap(vm -> LeavingSteps.objectionToStop(round, operation, vm));
            VmId vm = obstacle.vm().orElseThrow();
            if (operation.isRequestedDrain()
                    && LeavingSteps.isPausedAndSavable(round, round.vm(vm).orElseThrow())) {
                stops.put(vm, Immovable.PAUSED_IS_SAVED);
            } else if (operation.policy().immovable() == Immovable.FAIL || objection.isPresent()) {
                all.add(objection.orElse(obstacle));
            } else {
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
}
