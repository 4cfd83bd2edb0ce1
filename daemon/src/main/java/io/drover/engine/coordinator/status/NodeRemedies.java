package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.scheduling.targets.ReplicaRules;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostHealth;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.model.NodeId;
import io.drover.model.node.HealthLevel;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultRemedies;
import io.drover.model.problem.FaultRemedy;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;

/** Says what an operator can do about a host. Pure. */
final class NodeRemedies {
    private NodeRemedies() {}

    /** Returns what helps a host that is in contact, whether or not it has a problem. */
    static Remedy of(NodeView node, ClusterView view) {
        boolean isAiling = !node.record().openFaults().isEmpty()
                || view.findings().health().beyondBudget().contains(node.id());
        boolean isBeingEmptied = view.operations().values().stream()
                .anyMatch(operation -> operation.emptiesNode()
                        && operation.node().equals(Optional.of(node.id()))
                        && !operation.state().isFinal());
        Remedy drain = isAiling && !isBeingEmptied && !view.vms().on(node.id()).isEmpty()
                ? Remedy.of("drain the host and repair it", ActionKind.DRAIN_NODE, node.id())
                : Remedy.NONE;
        Remedy clear = node.record().openFaults().isEmpty()
                ? Remedy.NONE
                : Remedy.of("after the repair", ActionKind.CLEAR_FAULTS, node.id());
        return drain.and(clear).orElse(failback(node, view));
    }

    private static Remedy failback(NodeView node, ClusterView view) {
        if (NodeStates.closed(node, view).isPresent() || HostHealth.of(node, view) != HealthLevel.HEALTHY) {
            return Remedy.NONE;
        }
        boolean hasAwayVms = !node.record().windows().away().isEmpty()
                || view.vms().displaced().stream()
                        .anyMatch(vm -> vm.drainedFrom().equals(Optional.of(node.id())));
        return hasAwayVms
                ? Remedy.of("to bring back the VMs that had to leave it", Action.failBack(node.id()))
                : Remedy.NONE;
    }

    /**
     * Says how to start a host that is down, in the one problem that is about it. While the quorum is forced, or the host
     * has old copies that wait for a cluster, it must not come up apart from this one.
     */
    static Fault withWayBack(Fault fault, NodeId host, ClusterView view) {
        List<VmRecord> failedOver = view.vms().unsettled().stream()
                .filter(vm -> vm.copyOn(host).filter(OtherCopy::isRejected).isPresent())
                .toList();
        if (failedOver.stream().anyMatch(vm -> vm.replica().mayOldCopyStart())) {
            return fault.withRemedy(FaultRemedy.KEEP_OLD_COPIES_OFF);
        }
        boolean canRecover = Replicas.canRecoverAny(view, host)
                && view.vms().unsettled().stream()
                        .anyMatch(vm -> Replicas.isOn(vm, host)
                                && ReplicaRules.ofVm(view, vm).isEmpty());
        Fault usual = canRecover ? fault.withRemedy(FaultRemedy.FAIL_OVER_REPLICAS) : fault;
        if (failedOver.isEmpty() && view.settings().forcedQuorum().isEmpty()) {
            return usual;
        }
        Remedy connected = Remedy.of(
                "start the host only while it can reach this cluster; otherwise it may start old copies of VMs");
        return usual.withToDo(
                canRecover
                        ? connected.or(FaultRemedies.failOver(
                                "keep it off and recover its VMs from their replicas", host.value()))
                        : connected);
    }
}
