package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Starts;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Whereabouts;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.FencingState;
import io.drover.model.report.GuestReport;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Lets the records follow VMs that somebody else has moved or started. A VM without an owner is given to the node that
 * has it. An owner is asked first, through the record, since only it knows whether it runs the VM too.
 */
public final class Strays {
    private Strays() {}

    public static void advance(Round round) {
        ClusterView view = round.view();
        for (VmRecord vm : round.vms().unsettled()) {
            boolean isAsked = vm.has(OutsideAct.Kind.FOUND) || vm.has(OutsideAct.Kind.DOUBLED);
            if (isAsked
                    && !NodeStates.isSettling(view)
                    && !isOn(view, vm, vm.outsideAct().orElseThrow().node())) {
                round.put(vm.withoutOutsideAct());
            }
        }
        for (NodeView node : view.nodes().values()) {
            for (VmId name :
                    node.report().map(report -> report.strays().keySet()).orElse(Set.of())) {
                round.vm(name).filter(vm -> isOn(view, vm, node.id())).ifPresent(vm -> follow(round, vm, node));
            }
        }
    }

    /** Whether a node reports the VM as a stray, and did so knowing its present owner. */
    private static boolean isOn(ClusterView view, VmRecord vm, NodeId id) {
        return view.node(id)
                .filter(node -> node.record().fencing() == FencingState.CLEAR && NodeStates.isHeard(node, view.now()))
                .flatMap(NodeView::report)
                .map(report -> report.strays().get(vm.id()))
                .filter(generation -> generation == vm.generation())
                .isPresent();
    }

    private static void follow(Round round, VmRecord vm, NodeView finder) {
        Phase phase = vm.phase();
        if (phase instanceof Phase.Migrating || phase.nodes().contains(finder.id())) {
            return;
        }
        boolean isOwned = phase instanceof Phase.Placed placed && !isStoredAsGone(round, placed.owner());
        if (!isOwned) {
            give(round, vm, finder);
        } else if (!vm.has(OutsideAct.Kind.FOUND) && !vm.has(OutsideAct.Kind.DOUBLED)) {
            round.put(vm.withOutsideAct(OutsideAct.Kind.FOUND, finder.id()));
        }
    }

    /** The proof must be on record first, because this round's writes may fail one by one. */
    private static boolean isStoredAsGone(Round round, NodeId owner) {
        return round.node(owner).filter(NodeStates::isGone).isPresent()
                && round.view()
                        .node(owner)
                        .filter(node -> NodeStates.isGone(node.record()))
                        .isPresent();
    }

    /** A guest that is off does not show that the VM has moved there. Only the word of all other hosts does. */
    private static boolean mayBeElsewhere(ClusterView view, VmRecord vm, NodeView finder) {
        return view.nodes().values().stream()
                .filter(node -> !node.record().witness() && !node.id().equals(finder.id()))
                .anyMatch(node -> !NodeStates.isHeard(node, view.now())
                        || node.guest(vm.id())
                                .filter(guest -> guest.state() != GuestState.OFF)
                                .isPresent());
    }

    private static void give(Round round, VmRecord vm, NodeView finder) {
        GuestReport guest = finder.guest(vm.id()).orElseThrow();
        boolean wasOff = vm.desired() == DesiredState.OFF;
        if ((wasOff && !guest.isInMemory())
                || Whereabouts.isEarlierCopy(round.view(), vm, finder.id())
                || (guest.isInMemory() && Whereabouts.isFoundTwice(round.view(), vm, finder.id()))
                || (guest.state() == GuestState.OFF && mayBeElsewhere(round.view(), vm, finder))) {
            return;
        }
        VmRecord wanted = vm.withDesired(DesiredState.RUNNING)
                .withSpec(vm.spec().withUnleased(vm.spec().isUnleased() || !guest.isListed()));
        Set<NodeId> standsOn = new TreeSet<>(Set.of(finder.id()));
        if (vm.phase() instanceof Phase.Placed placed) {
            standsOn.add(placed.owner());
        }
        boolean isStarted = wasOff || vm.phase().node().equals(Optional.of(finder.id()));
        VmRecord owned = Starts.ownedBy(
                wanted, new Whereabouts.Runs(finder.id(), finder.record().incarnation()));
        boolean staysSaved = guest.state() == GuestState.SAVED && vm.has(OutsideAct.Kind.TAKEN_AWAY);
        round.put(
                staysSaved ? owned.withOutsideAct(OutsideAct.Kind.SAVED, finder.id()) : owned,
                standsOn,
                Reason.of(
                        Severity.INFO,
                        EventKind.VM,
                        vm.id(),
                        vm.spec().isRole()
                                ? "is on " + finder.id() + ", as its Windows cluster has decided"
                                : OutsideAct.followed(isStarted ? "started on" : "moved to", finder.id())));
    }
}
