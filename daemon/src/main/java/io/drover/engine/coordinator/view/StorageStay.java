package io.drover.engine.coordinator.view;

import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.Collections;
import java.util.stream.Stream;

/**
 * Keeps a VM with its silent owner until another host has reached its share since the silence began. One outage may have
 * cut off both the owner and the share, and the owner would discard the paused guest of a reassigned VM. Pure.
 */
public final class StorageStay {
    private StorageStay() {}

    /** Returns whether the VM's failover waits for its share. */
    public static boolean applies(ClusterView view, NodeRecord owner, VmRecord vm) {
        boolean mayHaveMemory = owner.fencing() != FencingState.LEFT
                && !owner.proof().isOff()
                && vm.phase() instanceof Phase.Placed
                && vm.desired() == DesiredState.RUNNING
                && vm.stopRequest().isEmpty();
        return mayHaveMemory
                && !Shares.disksOf(vm.spec()).isEmpty()
                && hostsThatReach(view, owner, vm.spec()).findAny().isEmpty();
    }

    /** Returns the other hosts in contact that have reached the VM's shares since its owner fell silent. */
    public static Stream<NodeView> hostsThatReach(ClusterView view, NodeRecord owner, VmSpec vm) {
        return view.nodes().values().stream()
                .filter(host -> !host.record().witness()
                        && !host.id().equals(owner.id())
                        && NodeStates.isMember(host.record())
                        && NodeStates.isHeard(host, view.now()))
                .filter(host -> reaches(host, owner, vm));
    }

    private static boolean reaches(NodeView host, NodeRecord owner, VmSpec vm) {
        return host.observationOf(owner)
                .filter(found -> Collections.disjoint(
                        found.interruptedShares(), host.abilities().sharesOf(vm)))
                .isPresent();
    }
}
