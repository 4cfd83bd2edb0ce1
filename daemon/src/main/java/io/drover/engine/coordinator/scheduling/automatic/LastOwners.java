package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;

/**
 * Gives a last owner to a VM that is off and has none in the cluster, if a host has it registered with another configuration than the
 * one on record. The VM may have been added from a registration that a failover has left behind. Only a last owner may search
 * for the current configuration and correct the record, and a VM that stays off would never get one.
 */
public final class LastOwners {
    private LastOwners() {}

    public static void advance(Round round) {
        ClusterView view = round.view();
        for (NodeView node : view.nodes().values()) {
            if (!node.abilities().retired().isEmpty() && NodeStates.isInContact(node, view)) {
                node.abilities().retired().keySet().stream()
                        .sorted()
                        .flatMap(id -> round.vm(id).stream())
                        .filter(vm -> isOffWithoutLastOwner(view, vm))
                        .forEach(vm -> round.put(
                                vm.stopped(node.id()),
                                Reason.of(
                                        Severity.INFO,
                                        EventKind.VM,
                                        vm.id(),
                                        "is registered on " + node.id() + ", which checks its configuration")));
            }
        }
    }

    /** Any host may start a highly available VM, so its last owner binds it to nothing. */
    private static boolean isOffWithoutLastOwner(ClusterView view, VmRecord vm) {
        return vm.phase() instanceof Phase.Stopped stopped
                && stopped.lastOwner()
                        .filter(last -> view.node(last).isPresent() || view.isUnreadable(last))
                        .isEmpty()
                && vm.desired() == DesiredState.OFF
                && vm.spec().isProtected()
                && view.settings().failover().isEnabled(view.now());
    }
}
