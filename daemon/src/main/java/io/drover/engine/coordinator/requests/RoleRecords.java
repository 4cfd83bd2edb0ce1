package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.Limits;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeState;
import io.drover.model.report.GuestReport;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps a monitor-only record for each role of a Windows failover cluster that nobody has added. The role's agent
 * describes and follows the VM as it does any other. A record that is {@linkplain VmSpec#isDiscovered discovered} goes
 * once its role is known to be gone.
 */
public final class RoleRecords {
    /** A role that moves is missing from the polls of both hosts for a moment, or for as long as one poll hangs. */
    static final Duration MISSED_FOR = Duration.ofMinutes(1);

    /** The most records that one round creates, so that a failover never queues behind those of a large cluster. */
    private static final int NEW_PER_ROUND = 50;

    private final Round round;
    private final ClusterView view;
    private final WindowsClusters windows;

    private RoleRecords(Round round) {
        this.round = round;
        this.view = round.view();
        this.windows = new WindowsClusters(view);
    }

    public static void advance(Round round) {
        ClusterView view = round.view();
        boolean hasRoles = !view.vms().discovered().isEmpty()
                || view.nodes().values().stream().anyMatch(WindowsClusters::isMember);
        if (hasRoles && !NodeStates.isSettling(view)) {
            RoleRecords records = new RoleRecords(round);
            records.followKnown();
            records.recordNew();
            records.releaseLeft();
        }
    }

    private void recordNew() {
        int room = Math.min(NEW_PER_ROUND, Limits.VMS - view.vms().size());
        // A host that has not read a renamed VM's record yet reports the VM under its new name.
        Set<String> identifiers = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (NodeView host : view.nodes().values()) {
            for (GuestReport guest : unrecorded(host)) {
                if (identifiers.isEmpty()) {
                    view.vms().values().forEach(vm -> identifiers.add(vm.spec().hypervisorId()));
                }
                if (room > 0 && round.vm(guest.vm()).isEmpty() && identifiers.add(guest.identifier())) {
                    record(host, guest);
                    room--;
                }
            }
        }
    }

    /** Returns the guests of a host's roles that have no record, and whose names are free. */
    private List<GuestReport> unrecorded(NodeView host) {
        return WindowsClusters.answerOf(host, view).filter(_ -> host.record().fencing() == FencingState.CLEAR).stream()
                .flatMap(cluster -> cluster.roles().stream())
                .map(WindowsCluster.Role::vm)
                .filter(vm -> !view.vms().containsKey(vm) && !view.isUnreadable(vm))
                .filter(vm -> VmAdditions.namesake(view, vm).isEmpty())
                .flatMap(vm -> host.guest(vm).stream())
                .filter(guest -> !guest.identifier().isEmpty() && guest.state() != GuestState.INCOMING)
                .toList();
    }

    private void record(NodeView host, GuestReport guest) {
        VmSpec spec = VmSpec.ofRole(guest.vm(), guest.memory()).knownAs(guest.identifier(), "");
        boolean isOff = guest.state() == GuestState.OFF;
        VmRecord first = VmAdditions.first(view, spec, isOff ? DesiredState.OFF : DesiredState.RUNNING);
        round.put(
                isOff
                        ? first.stopped(host.id())
                        : first.foundOn(host.id(), host.record().incarnation()),
                Set.of(host.id()),
                Reason.of(
                        Severity.INFO, EventKind.VM_ADDED, guest.vm(), "is monitored, as a role of a Windows cluster"));
    }

    /** Releases the roles that a host has kept when it left Drover, so that no record holds its eviction up. */
    private void releaseLeft() {
        view.nodes().values().stream()
                .filter(this::hasLeft)
                .forEach(host -> view.vms().placedOn(host.id()).stream()
                        .filter(vm -> vm.spec().isRole()
                                && round.vm(vm.id()).filter(vm::equals).isPresent())
                        .forEach(vm -> round.put(
                                vm.stopped(host.id()),
                                Set.of(host.id()),
                                Reason.of(
                                        Severity.INFO,
                                        EventKind.VM,
                                        vm.id(),
                                        "stays on " + host.id() + ", which leaves Drover"))));
    }

    private boolean hasLeft(NodeView host) {
        return host.record().isDrained()
                && NodeStates.of(host, view) == NodeState.DOWN
                && host.record()
                        .drainOperation()
                        .map(id -> view.operations().get(id))
                        .filter(drain -> drain.policy().leavesRoles())
                        .isPresent();
    }

    private void followKnown() {
        for (VmRecord vm : view.vms().discovered()) {
            if (round.vm(vm.id()).filter(vm::equals).isPresent()) {
                follow(vm);
            }
        }
    }

    private void follow(VmRecord vm) {
        Optional<WindowsCluster.Role> role = windows.role(vm.id()).filter(found -> !isOfNamesake(found, vm));
        Optional<NodeId> restsOn = role.flatMap(found -> newRestingPlace(vm, found));
        Optional<NodeId> evicted =
                vm.phase().node().filter(node -> view.node(node).isEmpty() && !view.isUnreadable(node));
        if (restsOn.isPresent()) {
            round.put(vm.withDesired(DesiredState.OFF).stopped(restsOn.get()));
        } else if (evicted.isPresent() && (vm.phase() instanceof Phase.Placed || !isReported(vm))) {
            forget(vm, evicted.get() + " has left Drover");
        } else if (role.isEmpty() && !vm.spec().isRole()) {
            forget(vm, "it is no role of a Windows cluster any more");
        } else if (role.isPresent() || !isMissing(vm)) {
            vm.missingSince().ifPresent(_ -> round.put(vm.withMissingSince(Optional.empty())));
        } else if (vm.missingSince().isEmpty()) {
            round.put(vm.withMissingSince(Optional.of(view.now())));
        } else if (!view.now().isBefore(vm.missingSince().get().plus(MISSED_FOR))) {
            forget(vm, "it is gone from its Windows cluster");
        }
    }

    /** Returns whether the role's host has another VM of that name instead, as after a restore with a new GUID. */
    private boolean isOfNamesake(WindowsCluster.Role role, VmRecord vm) {
        return vm.phase() instanceof Phase.Stopped
                && windows.host(role.owner()).filter(host -> guestOf(vm, host).isEmpty()).stream()
                        .flatMap(host -> host.guests().values().stream())
                        .filter(guest -> !guest.identifier().isEmpty())
                        .anyMatch(guest ->
                                guest.vm().equals(vm.id()) || guest.nameOnHost().equals(role.name()));
    }

    /** Returns the host to which Windows has moved a role that is offline. No agent claims a guest that is off. */
    private Optional<NodeId> newRestingPlace(VmRecord vm, WindowsCluster.Role role) {
        if (!(vm.phase() instanceof Phase.Stopped) || role.state() != RoleState.OFFLINE) {
            return Optional.empty();
        }
        return windows.host(role.owner())
                .filter(host ->
                        NodeStates.isInContact(host, view) && !vm.phase().node().equals(Optional.of(host.id())))
                .filter(host -> guestOf(vm, host).map(GuestReport::state).equals(Optional.of(GuestState.OFF)))
                .map(NodeView::id);
    }

    /** Returns whether the role's last host has lost the VM, and every node that may have it says that it has not. */
    private boolean isMissing(VmRecord vm) {
        return vm.phase() instanceof Phase.Stopped stopped
                && stopped.lastOwner()
                        .flatMap(view::node)
                        .filter(this::knowsItsRoles)
                        .isPresent()
                && !windows.mayRunUnseen()
                && !isReported(vm);
    }

    private boolean knowsItsRoles(NodeView host) {
        return WindowsClusters.answerOf(host, view).isPresent()
                || (NodeStates.isInContact(host, view) && !WindowsClusters.isMember(host));
    }

    private boolean isReported(VmRecord vm) {
        return view.nodes().values().stream()
                .anyMatch(host ->
                        NodeStates.isInContact(host, view) && guestOf(vm, host).isPresent());
    }

    private static Optional<GuestReport> guestOf(VmRecord vm, NodeView host) {
        return host.guest(vm.id())
                .filter(guest -> guest.identifier().equalsIgnoreCase(vm.spec().hypervisorId()));
    }

    private void forget(VmRecord vm, String why) {
        round.forget(
                vm.id(), Reason.of(Severity.INFO, EventKind.VM_REMOVED, vm.id(), "is no longer monitored: " + why));
    }
}
