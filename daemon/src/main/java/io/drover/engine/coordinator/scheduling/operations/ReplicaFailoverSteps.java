package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.CopyChoices;
import io.drover.engine.coordinator.scheduling.targets.ReplicaRules;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.FencingState;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.problem.ReplicaObstacles;
import io.drover.model.problem.ReplicaOutcome;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.report.ReplicaResult;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The steps of a failover to replicas. A step waits until the VM's record names the replica, which is never undone. It then only
 * follows what results from that record: the host fails over, and the VM starts like any other.
 */
final class ReplicaFailoverSteps {
    /** Gives a new coordinator time to hear from the hosts and the fencing device. */
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(30);

    private static final Duration FAILOVER_LIMIT = Duration.ofMinutes(10);

    private ReplicaFailoverSteps() {}

    /** Changes the VM's record if the failover is still allowed. The write fails if the old host has rejoined, or changed that record, meanwhile. */
    static OperationStep begin(Round round, Operation operation, OperationStep step) {
        if (step.state() != StepState.WAITING) {
            return step;
        }
        ClusterView view = round.view();
        VmRecord vm = round.vm(step.vm()).orElseThrow();
        NodeId source = step.source().orElseThrow();
        NodeId target = step.target().orElseThrow();
        boolean isHostUp = ReplicaRules.awaitsRelease(step);
        if (!Replicas.isOn(vm, source)) {
            return failed(round, step, "it is no longer on " + source);
        } else if (view.node(source)
                .filter(node -> isHostUp ? !ReplicaRules.works(node, vm) : NodeStates.isGone(node.record()))
                .isEmpty()) {
            return failed(round, step, source + (isHostUp ? " runs it again" : " has returned") + ", and keeps it");
        }
        Optional<Replicas.Standby> replica = Replicas.of(view, vm).stream()
                .findFirst()
                .filter(found -> found.host().id().equals(target));
        Optional<NodeView> liveHost = ReplicaRules.liveHost(view, vm).filter(host -> isHostUp);
        Optional<Obstacle> obstacle = ReplicaRules.ofVm(view, vm)
                .or(() -> replica.isEmpty() ? Optional.of(ReplicaObstacles.noReplica()) : Optional.empty())
                .or(() -> liveHost.isPresent()
                        ? OldCopyRelease.refusal(view, vm, source, target)
                        : ReplicaRules.ofPrimary(view, vm, target));
        if (obstacle.isPresent()) {
            return waitFor(
                    round,
                    operation,
                    step,
                    obstacle.get(),
                    WAIT_LIMIT,
                    obstacle.get().remedy());
        }
        return liveHost.flatMap(host -> OldCopyRelease.advance(round, operation, vm, host))
                .map(awaited -> waitFor(
                        round,
                        operation,
                        step,
                        awaited,
                        OldCopyRelease.LIMIT,
                        ReplicaObstacles.byHand(vm.spec(), target)))
                .orElseGet(() -> choose(round, operation, step, vm, replica.orElseThrow()));
    }

    /** Takes the advice for a step that has waited in vain. Followed any earlier, it could race with the failover. */
    private static OperationStep waitFor(
            Round round,
            Operation operation,
            OperationStep step,
            Obstacle obstacle,
            Duration limit,
            Remedy lastResort) {
        return hasLasted(limit, operation.createdAt(), round.view())
                ? step.ended(StepState.FAILED, round.view().now(), obstacle.why(), lastResort, Optional.empty())
                : round.holdUp(operation, step, obstacle);
    }

    private static OperationStep choose(
            Round round, Operation operation, OperationStep step, VmRecord vm, Replicas.Standby replica) {
        ClusterView view = round.view();
        NodeId source = step.source().orElseThrow();
        NodeId target = replica.host().id();
        Optional<Instant> safeUntil = replica.safeUntil().map(time -> time.truncatedTo(ChronoUnit.SECONDS));
        List<String> disks = vm.replica().unreplicatedDisks();
        String loss = safeUntil
                        .map(time -> "what it wrote after " + time + " may be lost")
                        .orElse("it is unknown how much data is lost")
                + new ReplicaOutcome.Loss(vm.id(), safeUntil, disks).disksText();
        round.put(
                CopyChoices.failedOverTo(view, vm, replica),
                Set.of(source, target),
                Reason.of(
                                Severity.WARNING,
                                EventKind.VM_FAILS_OVER_TO_REPLICA,
                                vm.id(),
                                "fails over from " + source + " to its replica on " + target + "; " + loss)
                        .in(operation.id())
                        .by(operation.actor()));
        return step.withLoss(safeUntil, disks);
    }

    /** Goes by the stored record, because a write of this round may still fail. */
    static OperationStep settle(Round round, Operation operation, OperationStep step) {
        if (step.state().isFinal()) {
            return step;
        }
        VmRecord vm = round.view().vm(step.vm()).orElse(null);
        NodeId target = step.target().orElseThrow();
        if (vm == null) {
            return failed(round, step, "it was removed from the cluster");
        } else if (!Replicas.isOn(vm, target)) {
            return step.state() == StepState.WAITING ? step : failed(round, step, "it is no longer on " + target);
        }
        return follow(
                round,
                operation,
                step.state() == StepState.WAITING
                        ? step.begun(target, round.view().now())
                        : step,
                vm);
    }

    private static OperationStep follow(Round round, Operation operation, OperationStep step, VmRecord vm) {
        ClusterView view = round.view();
        NodeId target = step.target().orElseThrow();
        if (operation.cancelRequested()) {
            return step.ended(
                    StepState.CANCELLED,
                    view.now(),
                    "its failover had begun, and continues",
                    Remedy.NONE,
                    Optional.empty());
        } else if (vm.isBlockedByCopy()) {
            return failed(round, step, Obstacles.conflictingCopy(vm).why());
        } else if (view.node(target)
                .filter(node -> node.record().fencing() != FencingState.FENCED)
                .isEmpty()) {
            return failed(round, step, target + " is down; the failover continues when it returns");
        } else if (vm.replica().isFailoverPending()) {
            boolean isRefused = Replicas.result(view, target, ReplicaOrder.failOver(vm.spec()))
                    .filter(result -> result.outcome() == ReplicaResult.Outcome.REFUSED)
                    .isPresent();
            String waiting = Replicas.pendingFailover(view, vm);
            return isRefused || hasLasted(FAILOVER_LIMIT, step.startedAt().orElseThrow(), view)
                    ? failed(round, step, "it is still " + waiting)
                    : step.saying(waiting, Remedy.NONE);
        } else if (vm.desired() == DesiredState.OFF) {
            return step.ended(StepState.DONE, view.now(), "stays off on " + target, Remedy.NONE, Optional.empty());
        }
        return followStart(round, operation, step, vm);
    }

    private static OperationStep followStart(Round round, Operation operation, OperationStep step, VmRecord vm) {
        OperationStep next = PowerSteps.settleStart(round, step);
        if (next.state().isFinal()) {
            return next;
        }
        boolean isStuck = vm.phase() instanceof Phase.Stopped
                && hasLasted(WAIT_LIMIT, step.startedAt().orElseThrow(), round.view())
                && StartOrder.stuckDependency(round, vm)
                        .filter(other -> operation
                                .step(other)
                                .filter(own -> !own.state().isFinal())
                                .isEmpty())
                        .isPresent();
        return isStuck
                ? failed(round, step, "it has failed over, but is " + next.message())
                : step.saying(next.message(), next.remedy());
    }

    private static boolean hasLasted(Duration limit, Instant since, ClusterView view) {
        return !view.now().isBefore(TimeOrder.later(since, view.since()).plus(limit));
    }

    private static OperationStep failed(Round round, OperationStep step, String why) {
        return step.ended(
                StepState.FAILED, round.view().now(), why, Remedy.of(ActionKind.SHOW_VM, step.vm()), Optional.empty());
    }
}
