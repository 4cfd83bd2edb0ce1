package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.settings.ShutdownPolicy;
import io.drover.model.vm.OutsideAct;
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
        return (isFrozen || (keepsMemory(view, node, vm) && !node.isConfirmedOff())) && !vm.failed();
    }

    /** A guest that was saved shortly before its host died was probably being backed up, and is wanted again. */
    private static boolean keepsMemory(ClusterView view, NodeRecord node, VmRecord vm) {
        boolean isJustSaved = vm.outsideAct()
                .flatMap(OutsideAct::at)
                .filter(at -> view.now().isBefore(at.plus(OutsideAct.RECENT)))
                .isPresent();
        return vm.isKeptSaved() && !(isJustSaved && node.mode() == NodeMode.ACTIVE);
    }
}
