package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.ReplicaPreview;
import io.drover.engine.coordinator.scheduling.targets.ReplicaRecovery;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.report.ReplicaResult;
import io.drover.model.vm.ReplicaRecord;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The steps of a test failover of replicas. Each host runs one test copy at a time, and removes it once its step has ended. */
final class ReplicaTestSteps {
    /** A host ends a test sooner by itself, unless its agent keeps restarting. */
    private static final Duration LIMIT = Duration.ofMinutes(15);

    private ReplicaTestSteps() {}

    /** Begins the next test on each host that runs none. */
    static Operation begin(Round round, Operation operation) {
        Set<NodeId> busy = operation.steps().stream()
                .filter(step -> step.state() == StepState.RUNNING)
                .flatMap(step -> step.target().stream())
                .collect(Collectors.toCollection(HashSet::new));
        return operation.mapSteps(step -> {
            if (step.state() != StepState.WAITING || busy.contains(step.target().orElseThrow())) {
                return step;
            }
            ReplicaRecovery preview =
                    ReplicaPreview.ofTest(round, round.vm(step.vm()).orElseThrow());
            if (!preview.isPossible()) {
                return round.holdUp(operation, step, preview.obstacles().get(0));
            }
            NodeId host = step.target().orElseThrow();
            busy.add(host);
            return step.begun(host, round.view().now())
                    .saying("waiting for the heartbeat of its test copy", Remedy.NONE);
        });
    }

    static OperationStep settle(Round round, Operation operation, OperationStep step) {
        ClusterView view = round.view();
        if (!step.state().isFinal() && view.vm(step.vm()).isEmpty()) {
            return ended(view, step, StepState.FAILED, "it was removed from the cluster");
        } else if (step.state() != StepState.RUNNING) {
            return step;
        }
        NodeId host = step.target().orElseThrow();
        VmRecord vm = view.vm(step.vm()).orElseThrow();
        Optional<ReplicaResult> result = Replicas.result(view, host, ReplicaOrder.test(vm.spec(), operation.id()));
        if (operation.cancelRequested()) {
            return ended(view, step, StepState.CANCELLED, host + " removes its test copy");
        } else if (result.isPresent()) {
            return conclude(round, operation, step, vm, result.get());
        } else if (view.node(host)
                .filter(node -> node.record().fencing() != FencingState.FENCED)
                .isEmpty()) {
            return ended(view, step, StepState.FAILED, host + " is down, and removes the test copy when it returns");
        }
        return view.now().isBefore(step.startedAt().orElseThrow().plus(LIMIT))
                ? step
                : ended(view, step, StepState.FAILED, host + " has not finished the test in time");
    }

    /** The step ends only once the VM's record has the result, because the host forgets it then. */
    private static OperationStep conclude(
            Round round, Operation operation, OperationStep step, VmRecord stored, ReplicaResult result) {
        ClusterView view = round.view();
        if (stored.replica()
                .lastTest()
                .filter(last -> last.operation().equals(operation.id()) && last.hasPassed() == result.isSuccess())
                .isEmpty()) {
            VmRecord vm = round.vm(step.vm()).orElseThrow();
            round.put(vm.withReplica(vm.replica()
                    .withLastTest(Optional.of(
                            new ReplicaRecord.TestResult(operation.id(), view.now(), result.isSuccess())))));
            return step;
        }
        return result.isSuccess()
                ? ended(view, step, StepState.DONE, "its test copy sent a heartbeat, and was removed")
                : ended(view, step, StepState.FAILED, result.text());
    }

    private static OperationStep ended(ClusterView view, OperationStep step, StepState state, String message) {
        Remedy remedy = state == StepState.FAILED
                ? Remedy.of("fix the cause, then", ActionKind.TEST_REPLICA, step.vm())
                : Remedy.NONE;
        return step.ended(state, view.now(), message, remedy, Optional.empty());
    }
}
