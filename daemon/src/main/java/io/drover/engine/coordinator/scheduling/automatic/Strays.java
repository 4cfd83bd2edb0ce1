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
 * Makes the records follow strays: guests that somebody has moved or started where their record does not place them.
 * The node that reports a stray is its finder.
 *
 * <p>A VM without a living owner is given to the finder. Otherwise the record first asks the owner to give the VM up,
 * because only the owner knows whether it runs the VM too.
 */
public final class Strays {
    private Strays() {}

    /** Withdraws the requests whose strays are gone, and follows the strays that nodes report now. */
    public static void advance(Round round) {
        withdrawOutdatedRequests(round);
        ClusterView view = round.view();
        for (NodeView node : view.nodes().values()) {
            for (VmId name :
                    node.report().map(report -> report.strays().keySet()).orElse(Set.of())) {
                round.vm(name).filter(vm -> isStrayOn(view, vm, node.id())).ifPresent(vm -> follow(round, vm, node));
            }
        }
    }

    private static void withdrawOutdatedRequests(Round round) {
        ClusterView view = round.view();
        for (VmRecord vm : round.vms().unsettled()) {
            if (hasAskedOwner(vm)
                    && !NodeStates.isSettling(view)
                    && !isStrayOn(view, vm, vm.outsideAct().orElseThrow().node())) {
                round.put(vm.withoutOutsideAct());
            }
        }
    }

    /** Returns whether the record asks the owner to give the VM up, or holds the answer that the owner has it too. */
    private static boolean hasAskedOwner(VmRecord vm) {
        return vm.has(OutsideAct.Kind.FOUND) || vm.has(OutsideAct.Kind.DOUBLED);
    }

    /** Returns whether a node reports the VM as a stray, and knew the VM's present owner when it did. */
    private static boolean isStrayOn(ClusterView view, VmRecord vm, NodeId id) {
        return view.node(id)
                .filter(node -> node.record().fencing() == FencingState.CLEAR && NodeStates.isHeard(node, view.now()))
                .flatMap(NodeView::report)
                .map(report -> report.strays().get(vm.id()))
                .filter(generation -> generation == vm.generation())
                .isPresent();
    }

    /** Gives the VM to the finder, or asks its living owner to give it up. */
    private static void follow(Round round, VmRecord vm, NodeView finder) {
        Phase phase = vm.phase();
        if (phase instanceof Phase.Migrating || phase.nodes().contains(finder.id())) {
            return;
        }
        boolean isOwned = phase instanceof Phase.Placed placed && !isStoredAsGone(round, placed.owner());
        if (!isOwned) {
            give(round, vm, finder);
        } else if (!hasAskedOwner(vm)) {
            round.put(vm.withOutsideAct(OutsideAct.Kind.FOUND, finder.id()));
        }
    }

    /**
     * Returns whether the owner is gone both in this round and in its stored record. This round's word is not enough,
     * because its writes may fail one by one.
     */
    private static boolean isStoredAsGone(Round round, NodeId owner) {
        return round.node(owner).filter(NodeStates::isGone).isPresent()
                && round.view()
                        .node(owner)
                        .filter(node -> NodeStates.isGone(node.record()))
                        .isPresent();
    }

    /**
     * Returns whether another host is silent, or has the guest in any state but off. A finder's guest that is off may
     * be a leftover, so the VM counts as moved only once every other host has reported that it does not run there.
     */
    private static boolean mayBeElsewhere(ClusterView view, VmRecord vm, NodeView finder) {
        return view.nodes().values().stream()
                .filter(node -> !node.record().witness() && !node.id().equals(finder.id()))
                .anyMatch(node -> !NodeStates.isHeard(node, view.now())
                        || node.guest(vm.id())
                                .filter(guest -> guest.state() != GuestState.OFF)
                                .isPresent());
    }

    /**
     * Makes the finder the owner. The write holds only if the records of the finder and the former owner are unchanged.
     */
    private static void give(Round round, VmRecord vm, NodeView finder) {
        GuestReport guest = finder.guest(vm.id()).orElseThrow();
        if (!showsWhereVmIs(round.view(), vm, finder, guest)) {
            return;
        }
        VmRecord wanted = vm.withDesired(DesiredState.RUNNING)
                .withSpec(vm.spec().withUnleased(vm.spec().isUnleased() || !guest.isListed()));
        Set<NodeId> mustBeUnchanged = new TreeSet<>(Set.of(finder.id()));
        if (vm.phase() instanceof Phase.Placed placed) {
            mustBeUnchanged.add(placed.owner());
        }
        boolean isStarted =
                vm.desired() == DesiredState.OFF || vm.phase().node().equals(Optional.of(finder.id()));
        VmRecord owned = Starts.ownedBy(
                wanted, new Whereabouts.Runs(finder.id(), finder.record().incarnation()));
        boolean staysSaved = guest.state() == GuestState.SAVED && vm.has(OutsideAct.Kind.TAKEN_AWAY);
        round.put(
                staysSaved ? owned.withOutsideAct(OutsideAct.Kind.SAVED, finder.id()) : owned,
                mustBeUnchanged,
                Reason.of(
                        Severity.INFO,
                        EventKind.VM,
                        vm.id(),
                        vm.spec().isRole()
                                ? "is on " + finder.id() + ", as its Windows cluster has decided"
                                : OutsideAct.followed(isStarted ? "started on" : "moved to", finder.id())));
    }

    /** Returns whether the finder's guest is the VM itself, and not a leftover or one of two copies. */
    private static boolean showsWhereVmIs(ClusterView view, VmRecord vm, NodeView finder, GuestReport guest) {
        boolean isOffAsWanted = vm.desired() == DesiredState.OFF && !guest.isInMemory();
        return !isOffAsWanted
                && !Whereabouts.isEarlierCopy(view, vm, finder.id())
                && !(guest.isInMemory() && Whereabouts.isFoundTwice(view, vm, finder.id()))
                && !(guest.state() == GuestState.OFF && mayBeElsewhere(view, vm, finder));
    }
}
