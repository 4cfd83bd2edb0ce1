package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.settings.ShutdownPolicy;
import io.drover.model.vm.VmRecord;

/** Decides which VMs wait for their node while its host is away. */
final class ShutdownStay {
    private ShutdownStay() {}

    /**
     * Returns whether a VM stays with a node that has left, to restart when the host returns.
     *
     * @param node the record of a node that is fenced or has left
     * @param vm a VM that the node owns
     */
    static boolean staysWith(ClusterView view, NodeRecord node, VmRecord vm) {
        boolean isFrozen = node.fencing() == FencingState.LEFT
                && view.settings().failover().shutdownPolicy() == ShutdownPolicy.FREEZE;
        if (vm.failed()) {
            return false;
        } else if (isFrozen) {
            return true;
        } else if (node.isConfirmedOff() || wasBeingBackedUp(view, node, vm)) {
            return false;
        }
        // Its memory is on that host.
        return vm.isKeptSaved();
    }

    /** A backup saves a guest for a moment. If a host in service dies just then, the guest is wanted again. */
    private static boolean wasBeingBackedUp(ClusterView view, NodeRecord node, VmRecord vm) {
        return node.mode() == NodeMode.ACTIVE
                && vm.outsideAct().filter(act -> act.isRecent(view.now())).isPresent();
    }
}
