package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.ReplicaRules;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ReplicaObstacles;
import io.drover.model.report.NodeReport;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.report.ReplicaResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes a host that is up give up its copy of a VM, so that the VM may fail over to its replica. Each condition closes one way
 * in which that copy could start, also after its disks have returned:
 *
 * <ol>
 *   <li>The record is {@link Phase.Stopped}, so the agent begins no start. The failover's write fails if that changes.
 *   <li>The agent has no start that is under way or unanswered.
 *   <li>The automatic start action is Nothing.
 *   <li>The hypervisor has said for this operation that the copy is off. A report may rest on an old poll.
 * </ol>
 *
 * <p>Pure.
 */
public final class OldCopyRelease {
    /** Outlasts the time for which an agent expects an unanswered start to take effect. */
    static final Duration LIMIT = Duration.ofMinutes(12);

    private OldCopyRelease() {}

    /** Takes the next step, and returns what is still awaited. Empty means that the copy is released. */
    static Optional<Obstacle> advance(Round round, Operation operation, VmRecord vm, NodeView host) {
        return awaited(round, operation, vm, host).map(what -> ReplicaObstacles.notReleased(host.id(), what));
    }

    private static Optional<String> awaited(Round round, Operation operation, VmRecord vm, NodeView host) {
        if (!(vm.phase() instanceof Phase.Stopped)) {
            stop(round, operation, vm, host.id());
            return Optional.of("given the VM up");
        } else if (host.report().orElseThrow().mayStart().contains(vm.id())) {
            return Optional.of("ruled out that an earlier start takes effect, which can take ten minutes");
        } else if (vm.replica().startAction() != StartAction.NOTHING) {
            return Optional.of("set the automatic start action to Nothing");
        }
        Optional<ReplicaResult> answer =
                Replicas.result(round.view(), host.id(), ReplicaOrder.confirmOff(vm.spec(), operation.id()));
        return answer.filter(ReplicaResult::isSuccess).isPresent()
                ? Optional.empty()
                : Optional.of("confirmed that the VM is off"
                        + answer.map(result -> " (" + result.text() + ")").orElse(""));
    }

    /** The request is for a shutdown, in case a start succeeds meanwhile. An owner turns a paused guest off. */
    private static void stop(Round round, Operation operation, VmRecord vm, NodeId host) {
        Reason reason = Reason.of(Severity.INFO, EventKind.VM, vm.id(), "is to stop on " + host + " for its failover")
                .in(operation.id())
                .by(operation.actor());
        if (vm.phase() instanceof Phase.Assigned) {
            round.put(vm.stopped(host), reason);
        } else if (vm.stopRequest().isEmpty()) {
            round.put(vm.withStopRequest(StopRequest.of(operation.id(), false)), reason);
        }
    }

    /** Returns what keeps the copy from being released, and is not likely to end by itself. */
    static Optional<Obstacle> refusal(ClusterView view, VmRecord vm, NodeId host, NodeId target) {
        return ReplicaRules.elsewhere(view, vm, host)
                .or(() -> Replicas.result(view, host, ReplicaOrder.prepare(vm.spec()))
                        .filter(result -> !result.isSuccess() && vm.replica().startAction() != StartAction.NOTHING)
                        .map(result -> ReplicaObstacles.oldCopyMayStart(vm.spec(), host, target, result.text())));
    }

    /** Returns an operation's orders for the node that has sent this report. They are due once the first two conditions hold. */
    public static List<ReplicaOrder> orders(Map<VmId, VmRecord> vms, Operation operation, NodeReport report) {
        if (operation.kind() != OperationKind.REPLICA_FAILOVER || operation.cancelRequested()) {
            return List.of();
        }
        return operation.steps().stream()
                .filter(step -> ReplicaRules.awaitsRelease(step)
                        && step.source().equals(Optional.of(report.node()))
                        && !report.mayStart().contains(step.vm()))
                .flatMap(step -> Stream.ofNullable(vms.get(step.vm())))
                .filter(vm -> vm.phase().equals(new Phase.Stopped(Optional.of(report.node()))))
                .map(vm -> vm.replica().startAction() == StartAction.NOTHING
                        ? ReplicaOrder.confirmOff(vm.spec(), operation.id())
                        : ReplicaOrder.prepare(vm.spec()))
                .toList();
    }
}
