package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.placement.Placement;
import io.drover.engine.placement.PlacementGroup;
import io.drover.engine.placement.PlanChecker;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.FailbackMode;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.List;
import java.util.Set;

/** Decides whether a VM or its group should fail back to a more preferred owner. */
final class FailbackPolicy {
    private FailbackPolicy() {}

    /** Returns the VM's own failback mode, or the cluster's if the VM defers to it. */
    static FailbackMode effective(ClusterView view, VmRecord vm) {
        return vm.spec().failback() == FailbackMode.POLICY
                ? view.settings().failover().failback()
                : vm.spec().failback();
    }

    /** Returns whether a VM's group would want to go to the source once the VM has joined it at the target. */
    static boolean wouldUndo(Round round, PlanChecker.Move move) {
        List<VmRecord> members = members(round, move.vm().id());
        PlacementGroup placementGroup = group(members);
        return members.size() > 1
                && members.stream().anyMatch(member -> wants(round, member, move.target()))
                && Placement.preferenceRank(placementGroup, move.source())
                        < Placement.preferenceRank(placementGroup, move.target());
    }

    static boolean wants(Round round, VmRecord vm, NodeId owner) {
        return effective(round.view(), vm) == FailbackMode.IMMEDIATE && Placement.preferenceRank(vm.spec(), owner) > 0;
    }

    static List<VmRecord> members(Round round, VmId vm) {
        return round.affinity().group(vm).stream()
                .flatMap(name -> round.vm(name).stream())
                .filter(member -> !(member.phase() instanceof Phase.Stopped))
                .toList();
    }

    static PlacementGroup group(List<VmRecord> members) {
        return new PlacementGroup(members.stream().map(VmRecord::spec).toList(), Set.of());
    }
}
