package io.drover.model.operation;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Says which VMs a host's shutdown leaves to Hyper-V's automatic stop and start actions. If Drover shut such a VM down,
 * Hyper-V would not start it, and it would need a quorum after the boot. Coordinator and agent must agree on these VMs.
 * Pure.
 */
public final class LeftToHypervisor {
    private LeftToHypervisor() {}

    /** Returns whether a VM is left to Hyper-V if it cannot migrate: no other host would start it, and no stop is due. */
    public static boolean suits(VmRecord vm) {
        return !vm.spec().isProtected()
                && vm.phase() instanceof Phase.Placed
                && vm.desired() == DesiredState.RUNNING
                && vm.stopRequest().isEmpty();
    }

    /** Returns the VMs that a node's latest drain has left there, if that is the drain of a shutdown. */
    public static Set<VmId> on(NodeId node, Collection<Operation> operations) {
        return operations.stream()
                .filter(operation -> operation.kind() == OperationKind.DRAIN
                        && operation.node().equals(Optional.of(node)))
                .max(Comparator.comparing(Operation::createdAt).thenComparing(Operation::isForShutdown))
                .filter(Operation::isForShutdown)
                .stream()
                .flatMap(drain -> drain.steps().stream())
                .filter(step -> step.state() == StepState.DONE && step.isKept())
                .map(OperationStep::vm)
                .collect(Collectors.toSet());
    }
}
