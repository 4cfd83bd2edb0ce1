package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.placement.Choice;
import io.drover.model.NodeId;
import io.drover.model.node.NodeMode;
import io.drover.model.problem.FaultRemedies;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.problem.Obstacles;
import io.drover.model.problem.ReplicaObstacles;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.Optional;

/** What an operator can do when no node takes a VM. The texts go into records, so they are short and hold no figures. */
public final class Remedies {
    private Remedies() {}

    /** Sums up why no node takes a VM, with how to open a closed one that may own it, or make an open one suit it. */
    public static Obstacle noHost(ClusterView view, VmSpec vm, Choice.Nowhere nowhere) {
        Optional<Remedy> open = nowhere.refusals().stream()
                .filter(refusal -> refusal.kind() == ObstacleKind.HOST_CLOSED)
                .flatMap(refusal -> refusal.host().stream())
                .filter(vm::mayRunOn)
                .flatMap(host -> view.node(host).flatMap(node -> toOpen(node, view)).stream())
                .findFirst();
        return Obstacles.noHost(vm.id(), nowhere.refusals(), open);
    }

    /** Returns the remedy of {@link #noHost}. */
    public static Remedy of(ClusterView view, VmSpec vm, Choice.Nowhere nowhere) {
        return noHost(view, vm, nowhere).remedy();
    }

    /** Returns what helps a VM whose host has gone down during its planned failover. */
    public static Remedy inPlannedFailover(ClusterView view, VmRecord vm, PlannedFailover planned) {
        NodeId host = vm.phase().node().orElseThrow();
        if (view.node(host).filter(node -> !NodeStates.isGone(node.record())).isPresent()) {
            return Remedy.NONE;
        } else if (planned.stage() == PlannedFailover.Stage.REVERSING) {
            return FaultRemedies.confirmDead("to go back, switch " + host + " off, then", host)
                    .and(Remedy.of(ReplicaObstacles.run(vm.spec(), planned.source(), "Stop-VMFailover")))
                    .and(ReplicaObstacles.keep(vm.spec(), planned.source()));
        }
        return planned.stage() == PlannedFailover.Stage.CANCELLING
                        && ReplicaRules.ofVm(view, vm).isEmpty()
                ? Remedy.later("if " + host + " does not return", Action.of(ActionKind.FAIL_OVER_VM, vm.id()))
                : Remedy.NONE;
    }

    /** Returns what would give a VM that waits to start a host. */
    public static Remedy toStart(Round round, VmRecord vm) {
        return Destinations.ifResumed(round, vm)
                .map(node -> Remedy.of("it would start after", ActionKind.RESUME_NODE, node))
                .orElse(Remedy.NONE);
    }

    /** Returns how to make a node take VMs again; empty if it does, or is a witness. */
    public static Optional<Remedy> toOpen(NodeView node, ClusterView view) {
        if (node.record().witness() || NodeStates.closed(node, view).isEmpty()) {
            return Optional.empty();
        }
        NodeId id = node.id();
        return Optional.of(
                switch (NodeStates.of(node, view)) {
                    case PAUSED ->
                        node.record().mode() == NodeMode.LEAVING
                                ? Remedy.of("wait until " + id + " has restarted")
                                : Remedy.of("take " + id + " back into service", ActionKind.RESUME_NODE, id);
                    case QUARANTINED -> Remedy.of("end the quarantine", ActionKind.CLEAR_QUARANTINE, id);
                    case DOWN, ISOLATED -> Remedy.of("start the agent of " + id + ", or repair its host or network");
                    case JOINING ->
                        Remedy.of("wait until " + id + " has a lease; that requires quorum", ActionKind.SHOW_QUORUM);
                    case UP -> Remedy.of("repair " + id, ActionKind.SHOW_NODE, id);
                });
    }
}
