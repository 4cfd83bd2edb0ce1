package io.drover.engine.coordinator.view;

import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.ShareReach;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.List;

/**
 * Keeps a VM with its fenced owner while no other host reaches its share. The owner may only be disconnected, and would
 * discard the paused guest of a released VM when it returns. Pure.
 */
public final class StorageStay {
    private StorageStay() {}

    /** Returns whether the VM's failover waits for its share. */
    public static boolean applies(ClusterView view, NodeRecord owner, VmRecord vm) {
        boolean mayHaveMemory = owner.fencing() == FencingState.FENCED
                && !owner.isConfirmedOff()
                && vm.phase() instanceof Phase.Placed
                && vm.desired() == DesiredState.RUNNING
                && vm.stopRequest().isEmpty();
        if (!mayHaveMemory) {
            return false;
        }
        List<NodeView> others = view.nodes().values().stream()
                .filter(node -> !node.record().witness()
                        && NodeStates.isMember(node.record())
                        && node.report().isPresent())
                .toList();
        return !others.isEmpty() && others.stream().allMatch(host -> hasOutage(host.abilities(), vm));
    }

    /** A Linux folder that is merely missing may be local to the owner. */
    private static boolean hasOutage(HostAbilities host, VmRecord vm) {
        return host.lostShare(vm.spec())
                .filter(share -> !share.startsWith("/") || host.reach(share).equals(ShareReach.HUNG))
                .isPresent();
    }
}
