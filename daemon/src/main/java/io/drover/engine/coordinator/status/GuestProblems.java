package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.VmFaults;
import io.drover.model.text.Summaries;
import io.drover.model.vm.Vitals;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds what a host's report alone shows to be wrong with its guests and their volumes, whoever manages those guests.
 * The status and an inspection both ask here. Pure.
 */
final class GuestProblems {
    private GuestProblems() {}

    /** Returns the problems of the hosts that are heard. {@link VmProblems} has those of guests that have a record. */
    static List<Fault> of(ClusterView view) {
        return view.nodes().values().stream()
                .filter(node -> NodeStates.isHeard(node, view.now()))
                .flatMap(node -> Stream.concat(ofUnrecorded(node, view), ofVolumes(node)))
                .distinct()
                .toList();
    }

    private static Stream<Fault> ofUnrecorded(NodeView node, ClusterView view) {
        return node.report().stream()
                .flatMap(report -> report.guests().stream())
                .filter(guest ->
                        guest.vitals().isAiling() && view.vm(guest.vm()).isEmpty() && !view.isUnreadable(guest.vm()))
                .map(guest -> guest.vitals() == Vitals.STALLED
                        ? VmFaults.vmStalled(guest.vm(), guest.message())
                        : VmFaults.vmSilent(guest.vm(), guest.message()))
                .map(fault -> fault.affecting(List.of(node.id()), List.of()));
    }

    private static Stream<Fault> ofVolumes(NodeView node) {
        return node.abilities().failover().storage().volumes().stream()
                .filter(volume -> volume.space().isNearlyFull())
                .map(volume -> FaultKind.LOCAL_VOLUME_FULL
                        .about(
                                volume.name() + " of " + node.id(),
                                volume.space().left(),
                                Summaries.names(volume.vms()))
                        .affecting(List.of(node.id()), List.of()));
    }
}
