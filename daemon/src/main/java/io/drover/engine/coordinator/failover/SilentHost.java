package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.failover.FencingRule.Benefit;
import io.drover.engine.coordinator.failover.FencingRule.HandleLimit;
import io.drover.engine.coordinator.failover.FencingRule.Liveness;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.automatic.JointPlan;
import io.drover.engine.coordinator.scheduling.automatic.UpdatePauses;
import io.drover.engine.coordinator.scheduling.targets.FailoverRules;
import io.drover.engine.coordinator.scheduling.targets.StartPolicy;
import io.drover.engine.coordinator.scheduling.targets.Starts;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostSuitability;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.PowerReadings;
import io.drover.engine.coordinator.view.StorageStay;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeMode;
import io.drover.model.problem.Cause;
import io.drover.model.report.DiskUse;
import io.drover.model.report.GuestWait;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Applies the {@link FencingRule} to a node that is fenced or being fenced. Used by one thread, for one view. */
public final class SilentHost {
    private final ClusterView view;
    private final NodeView node;
    private final HostEvidence evidence;
    private final Liveness liveness;

    /** A round in which the host has lost its VMs; null until it is needed. Nothing of it is stored. */
    private @Nullable Round dryRun;

    private @Nullable Boolean isRoomShort;
    private @Nullable Set<Priority> awaitedPriorities;

    public SilentHost(ClusterView view, NodeView node) {
        this.view = view;
        this.node = node;
        this.evidence = new HostEvidence(view, node);
        this.liveness = evidence.liveness();
    }

    private FencingRule.Ruling ruling(DiskUse disks, Benefit benefit) {
        return FencingRule.decide(new FencingRule.Evidence(
                node.record().proof(),
                liveness,
                disks,
                benefit,
                view.settings().failover().strictFencing()));
    }

    /** Returns whether a VM that this node is on record for may go on without it. */
    boolean mayRelease(VmRecord vm) {
        if (vm.spec().isUnleased() && !(vm.phase() instanceof Phase.Assigned)) {
            return vm.spec().isFreedByPowerOff()
                    ? PowerReadings.isOffNow(node, view)
                    : node.record().isConfirmedOff();
        }
        return !mayHaveGuest(vm)
                || (!isWaitedFor(vm)
                        && ruling(evidence.disks(vm.spec()), Benefit.NONE).mayRelease());
    }

    /**
     * Returns whether a VM should wait for one that is at least as important. A live host frees its VMs' disks in any
     * order, and if they do not all fit elsewhere, the first would take the room that was promised to another.
     */
    boolean yieldsToOtherVm(VmRecord vm) {
        return node.record().departures().stream()
                        .anyMatch(at -> Duration.between(at, view.now()).abs().compareTo(TimeToSave.SAVING) < 0)
                && awaitedPriorities().stream()
                        .anyMatch(other -> other.compareTo(vm.spec().priority()) <= 0)
                && isRoomShort();
    }

    /** Returns the priorities of the VMs that will start elsewhere once the host frees their disks. */
    private Set<Priority> awaitedPriorities() {
        if (awaitedPriorities == null) {
            awaitedPriorities = keptVms().stream()
                    .filter(vm -> !mayRelease(vm) && wouldStartElsewhere(vm))
                    .map(vm -> vm.spec().priority())
                    .collect(Collectors.toSet());
        }
        return awaitedPriorities;
    }

    private boolean isRoomShort() {
        if (isRoomShort == null) {
            Round round = newDryRun();
            Starts.whatShouldRun(round);
            isRoomShort = keptVms().stream()
                    .flatMap(vm -> round.vm(vm.id()).stream())
                    .anyMatch(vm -> StartPolicy.waitsForHost(round, vm)
                            && Starts.answer(round, vm) instanceof Starts.Answer.Waits waits
                            && waits.cause() == Cause.NO_CAPACITY);
        }
        return isRoomShort;
    }

    /** Returns how far the host's handles may be closed for a VM that another node owns. */
    HandleLimit closing() {
        // That owner checks the disks itself. It must not try while the host may be dead, or it would wait for that
        // host.
        return ruling(FencingRule.keepsOpenDisks(liveness, false) ? DiskUse.FREE : DiskUse.UNKNOWN, Benefit.NONE)
                .closing();
    }

    /** Returns whether a power-off would let a VM start elsewhere, and nothing gentler is left to wait for. */
    boolean needsPowerOff() {
        return (locksOutAVm() || keptVms().stream().anyMatch(this::isWanted)) && TimeToSave.isOver(node, view);
    }

    /**
     * A VM that has left may still need files that the host keeps open: its configuration, where that is imported in
     * place, or its disks, if the host passed for dead. Its new owner has then tried in vain to have them closed.
     */
    private boolean locksOutAVm() {
        return node.record().fencing() == FencingState.FENCED
                && view.settings().failover().isEnabled(view.now())
                && ruling(DiskUse.OPEN, Benefit.IF_DISKS_ARE_OPEN).mayPowerOff()
                && view.vms().unsettledOrAbsent().stream().anyMatch(vm -> isLockedOut(vm) && wasLastHere(vm));
    }

    private boolean isLockedOut(VmRecord vm) {
        return vm.spec().isProtected()
                && ClosingOrders.isToStart(vm)
                && vm.phase() instanceof Phase.Placed placed
                && view.node(placed.owner())
                        .filter(owner -> NodeStates.isHeard(owner, view.now()))
                        .flatMap(owner -> owner.guest(vm.id()))
                        .filter(guest -> guest.awaited().kind() == GuestWait.Kind.LOCKED_OUT)
                        .isPresent();
    }

    /** A VM's traits name the host that last had it registered, through any number of owners that could not start it. */
    private boolean wasLastHere(VmRecord vm) {
        boolean hasJustLeft =
                vm.isFailedOver() && vm.lastFailover().orElseThrow().node().equals(node.id());
        return ClosingOrders.computerOf(node, vm)
                .filter(computer -> hasJustLeft
                        || computer.equalsIgnoreCase(vm.spec().traits().host()))
                .isPresent();
    }

    /** Returns whether only this host's open disks keep a VM from starting elsewhere. */
    boolean isWanted(VmRecord vm) {
        return ruling(evidence.disks(vm.spec()), benefit(vm)).mayPowerOff();
    }

    /** Returns the VMs that stay with the host until their disks are free or the host is off. */
    List<VmRecord> keptVms() {
        boolean keeps = !node.record().proof().isOff()
                && FencingRule.keepsOpenDisks(
                        liveness, view.settings().failover().strictFencing());
        return keeps
                ? view.vms().on(node.id()).stream()
                        .filter(vm -> !vm.spec().isUnleased() && mayHaveGuest(vm))
                        .toList()
                : List.of();
    }

    /** Returns whether a highly available VM may still be running on the host, although the lease has expired. */
    public boolean mayStillRun(VmRecord vm) {
        DiskUse disks = evidence.disks(vm.spec());
        return node.record().fencing() == FencingState.FENCED
                && !vm.spec().isUnleased()
                && mayHaveGuest(vm)
                && (!vm.isKeptSaved() || disks == DiskUse.OPEN)
                && !ruling(disks, Benefit.NONE).mayRelease();
    }

    /** Says why the host is not taken for dead. */
    public String doubt() {
        return switch (liveness) {
            case ALIVE -> evidence.currentSignOfLife().orElse("it showed signs of life a moment ago");
            case UNCHECKED -> "it is being checked for signs of life";
            case HIDDEN -> "no node is known to reach it with probes, so its silence proves nothing";
            case UNREACHABLE -> "failover.strictFencing requires a confirmed power-off";
        };
    }

    private boolean mayHaveGuest(VmRecord vm) {
        return node.record().fencing() != FencingState.LEFT
                && !(vm.phase() instanceof Phase.Assigned)
                && migrationPartner(vm)
                        .filter(other -> NodeStates.isHeard(other, view.now()))
                        .flatMap(other -> other.guest(vm.id()))
                        .filter(guest -> guest.state() == GuestState.RUNNING || guest.state() == GuestState.PAUSED)
                        .isEmpty();
    }

    /** Returns the other side of the VM's migration, unless that node is gone too. */
    private Optional<NodeView> migrationPartner(VmRecord vm) {
        return vm.phase().nodes().stream()
                .filter(other -> !other.equals(node.id()))
                .findAny()
                .flatMap(view::node)
                .filter(other -> !NodeStates.isGone(other.record()));
    }

    /** The host may be about to return from an outage that was not its own. */
    private boolean isWaitedFor(VmRecord vm) {
        return Suspicion.recovery(node, view).isPresent() || StorageStay.applies(view, node.record(), vm);
    }

    private Benefit benefit(VmRecord vm) {
        boolean isPartnerSilent = migrationPartner(vm)
                .filter(other -> !NodeStates.isHeard(other, view.now()))
                .isPresent();
        if (!view.settings().failover().isEnabled(view.now())
                || isPartnerSilent
                || isWaitedFor(vm)
                || Failover.staysWithOwner(view, node.record(), vm)
                || !wouldStartElsewhere(vm)) {
            return Benefit.NONE;
        }
        boolean isPlanned = vm.isKeptSaved()
                || node.record().mode() == NodeMode.LEAVING
                || new UpdatedHost(view, node).isRebootPending();
        return isPlanned ? Benefit.IF_DISKS_ARE_OPEN : Benefit.UNLESS_DISKS_ARE_FREE;
    }

    private boolean wouldStartElsewhere(VmRecord vm) {
        if (vm.desired() != DesiredState.RUNNING
                || FailoverRules.setback(dryRun(), vm).isPresent()) {
            return false;
        }
        Round round = dryRun();
        VmRecord released = round.vm(vm.id()).orElseThrow();
        Starts.Answer answer = Starts.answer(round, released);
        if (answer instanceof Starts.Answer.Waits waits) {
            return waits.cause() == Cause.NO_SLOT
                    || (waits.cause() == Cause.NO_CAPACITY && JointPlan.makesRoom(round, released.spec()));
        }
        // No host is powered off for a start that is expected to fail.
        return answer instanceof Starts.Answer.Place place
                && view.node(place.choice().target())
                        .filter(target -> HostSuitability.mayStart(target, released.spec()))
                        .isPresent();
    }

    private Round dryRun() {
        if (dryRun == null) {
            dryRun = newDryRun();
        }
        return dryRun;
    }

    private Round newDryRun() {
        Round round = new Round(view);
        keptVms().stream()
                .filter(vm -> !Failover.staysWithOwner(view, node.record(), vm))
                .forEach(vm -> round.put(vm.stopped(node.id())));
        UpdatePauses.openIfNeeded(round);
        return round;
    }
}
