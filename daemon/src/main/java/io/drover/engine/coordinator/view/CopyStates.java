package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.report.CopyReport;
import io.drover.model.report.GuestReport;
import io.drover.model.report.GuestWait;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.OtherCopy.Activity;
import io.drover.model.vm.OtherCopy.State;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Derives the states of a VM's replicas and restored copies from its record and the hosts' reports. A copy conflicts if
 * it is a promoted replica, or if it started while the VM was not known to run. A silent host neither creates a conflict
 * with its copy nor ends one. A conflict is withdrawn if the VM turns out not to have been down. Pure.
 */
public final class CopyStates {
    /** A report that arrives this long after an event is based on a later poll. */
    private static final Duration NEXT_POLL = Duration.ofSeconds(2);

    /** How long an agent may take to match its guests with their records, after its first poll or a guest's arrival. */
    private static final Duration MATCHING = Duration.ofSeconds(20);

    private CopyStates() {}

    /** Returns the copies that the VM's record should list now, by node name. */
    public static List<OtherCopy> of(ClusterView view, VmRecord vm) {
        List<OtherCopy> copies = new ArrayList<>();
        for (OtherCopy copy : vm.otherCopies()) {
            if (!isGone(view, vm, copy)) {
                copies.add(copy);
            }
        }
        for (NodeView node : view.nodes().values()) {
            if (node.abilities().copyReports().containsKey(vm.id())
                    && vm.copyOn(node.id()).isEmpty()
                    && report(view, vm, node.id()).isPresent()) {
                // If both hosts have taken their guest for the VM, either may have the original.
                State first = vm.isDoubledOn(node.id()) ? State.CONFLICTING : State.IDLE;
                copies.add(new OtherCopy(node.id(), first, view.now()));
            }
        }
        return copies.stream()
                .map(copy -> report(view, vm, copy.node())
                        .map(report -> copy.in(next(view, vm, copy, report), view.now()))
                        .orElse(copy))
                .map(copy -> copy.state() == State.UNDECIDED
                        ? copy.in(decide(view, vm, copy), view.now()).provisional(true)
                        : copy)
                .map(copy -> copy.isProvisional() ? review(view, vm, copy) : copy)
                .map(copy -> copy.state() == State.TEST ? reviewTest(view, vm, copy) : copy)
                .map(copy -> copy.state() == State.CONFLICTING ? copy.with(activity(view, vm, copy), view.now()) : copy)
                .map(copy -> copy.state() == State.IDLE ? withOwnersBoot(view, vm, copy) : copy)
                .map(copy -> OldCopies.reviewed(view, vm, copy))
                .map(copy -> UnheardReplicas.reviewed(view, vm, copy))
                .sorted(Comparator.comparing(OtherCopy::node))
                .toList();
    }

    /** Returns what a host that is in contact reports about its copy. */
    public static Optional<CopyReport> report(ClusterView view, VmRecord vm, NodeId host) {
        return view.node(host)
                .filter(node -> NodeStates.isInContact(node, view))
                .map(node -> node.abilities().copyReports().get(vm.id()))
                .filter(report -> !isTheVm(vm, host, report));
    }

    /** A host reports the VM itself as a copy until it has read that the VM was moved or given to it. */
    private static boolean isTheVm(VmRecord vm, NodeId host, CopyReport report) {
        if (vm.replica().isFailoverPending() && vm.phase().node().equals(Optional.of(host))) {
            return true;
        }
        return vm.phase().nodes().contains(host)
                && vm.copyOn(host).isEmpty()
                && report.canTakeOver()
                && (vm.phase() instanceof Phase.Migrating
                        || report.definition().equalsIgnoreCase(vm.spec().definition()));
    }

    /** Returns whether the copy was deleted, or has turned out to be the VM itself, moved with its files. */
    private static boolean isGone(ClusterView view, VmRecord vm, OtherCopy copy) {
        NodeView host = view.nodes().get(copy.node());
        if (host == null) {
            // Removing a host from the cluster does not stop its copy.
            return !copy.isInConflict() && !mayPassForVm(vm, copy) && !view.isUnreadable(copy.node());
        }
        if (!NodeStates.isInContact(host, view)
                || host.live().isEmpty()
                || host.abilities().copyReports().containsKey(vm.id())) {
            return false;
        }
        if (host.guest(vm.id()).isEmpty()) {
            return !isNew(view, host) && !isRecent(view, copy.since());
        }
        // Until it has read the record, a host takes any guest of that name for the VM.
        return (isTakenForVm(view, vm, copy) && !Whereabouts.isEarlierCopy(view, vm, host.id()))
                || (vm.phase().nodes().contains(host.id()) && !isNew(view, host));
    }

    /** Returns whether the copy's host reports that the VM has come to it. */
    private static boolean isTakenForVm(ClusterView view, VmRecord vm, OtherCopy copy) {
        return view.node(copy.node())
                .flatMap(NodeView::report)
                .filter(report -> report.strays().containsKey(vm.id()))
                .isPresent();
    }

    /** A test that may have become the VM is a conflict: only a person can say which guest to keep. */
    private static OtherCopy reviewTest(ClusterView view, VmRecord vm, OtherCopy copy) {
        return isTakenForVm(view, vm, copy) && Whereabouts.isEarlierCopy(view, vm, copy.node())
                ? copy.in(State.CONFLICTING, view.now())
                : copy;
    }

    /** A former primary may have the VM's path on its own disk. If its host joins again, only the record tells them apart. */
    private static boolean mayPassForVm(VmRecord vm, OtherCopy copy) {
        return copy.state() == State.OUTDATED
                && vm.spec().traits().mobilityLimits().contains(MobilityLimit.LOCAL_FILES);
    }

    private static State next(ClusterView view, VmRecord vm, OtherCopy copy, CopyReport report) {
        if (!report.canTakeOver()) {
            return State.IDLE;
        }
        if (report.role() == ReplicationRole.PROMOTED && !copy.isRejected()) {
            return State.CONFLICTING;
        }
        return switch (copy.state()) {
            case IDLE -> report.isRunning() ? started(view, vm, copy) : State.IDLE;
            case TEST -> report.state() == GuestState.OFF ? State.IDLE : State.TEST;
            case UNDECIDED, CONFLICTING -> copy.state();
            case REJECTED -> report.isRunning() ? State.REJECTED : State.OUTDATED;
            case OUTDATED -> {
                if (!report.isRunning()) {
                    yield State.OUTDATED;
                }
                yield works(view, vm) ? State.REJECTED : State.CONFLICTING;
            }
        };
    }

    /** If the copy's host has been away, a VM that runs now may still have been down when its copy started. */
    private static State started(ClusterView view, VmRecord vm, OtherCopy copy) {
        boolean wasRestarted = isNew(view, view.node(copy.node()).orElseThrow())
                && vm.failures().stream().anyMatch(failure -> failure.at().isAfter(copy.since()));
        return wasRestarted ? State.CONFLICTING : State.UNDECIDED;
    }

    /** The last report of a host that has just died still shows the VM running, so only a later one counts. */
    private static State decide(ClusterView view, VmRecord vm, OtherCopy copy) {
        if (owners(view, vm).anyMatch(owner -> isNew(view, owner) && mayHaveStartedAtBoot(owner, vm, copy))) {
            return State.CONFLICTING;
        }
        if (worksAfter(view, vm, copy.since().plus(NEXT_POLL))) {
            return State.TEST;
        }
        boolean isDown = owners(view, vm)
                .allMatch(owner -> NodeStates.isGone(owner.record())
                        || owner.guest(vm.id()).filter(guest -> !works(guest)).isPresent());
        return (isDown && !mayBeMoving(vm)) || !isRecent(view, copy.since()) ? State.CONFLICTING : State.UNDECIDED;
    }

    private static boolean mayBeMoving(VmRecord vm) {
        return vm.phase() instanceof Phase.Migrating || vm.has(OutsideAct.Kind.TAKEN_AWAY);
    }

    /** Confirms a provisional conflict once the VM is known to have been down, and withdraws it if the VM runs first. */
    private static OtherCopy review(ClusterView view, VmRecord vm, OtherCopy copy) {
        boolean isPromoted = report(view, vm, copy.node())
                .filter(report -> report.role() == ReplicationRole.PROMOTED)
                .isPresent();
        boolean isHostLost = owners(view, vm)
                .anyMatch(owner ->
                        owner.record().fencing() == FencingState.FENCED || mayHaveStartedAtBoot(owner, vm, copy));
        boolean isDown = !(vm.phase() instanceof Phase.Placed)
                || vm.isParked()
                || owners(view, vm)
                        .flatMap(owner -> owner.guest(vm.id()).stream())
                        .anyMatch(guest -> !works(guest) && !isSuspendedByOthers(guest));
        if (isPromoted || isHostLost || (isDown && !mayBeMoving(vm))) {
            return copy.provisional(false);
        }
        return worksAfter(view, vm, copy.since().plus(NEXT_POLL)) ? copy.in(State.TEST, view.now()) : copy;
    }

    /** A backup pauses or saves a guest for a while. If Drover has done that, the owner asks whether it may continue. */
    private static boolean isSuspendedByOthers(GuestReport guest) {
        return (guest.state() == GuestState.PAUSED || guest.state() == GuestState.SAVED)
                && guest.vitals() != Vitals.STALLED
                && guest.awaited().kind() != GuestWait.Kind.DEPENDENCIES;
    }

    private static Activity activity(ClusterView view, VmRecord vm, OtherCopy copy) {
        boolean mayRun = report(view, vm, copy.node())
                .map(CopyReport::isRunning)
                .orElseGet(() -> copy.activity() == Activity.MAY_RUN
                        && view.node(copy.node())
                                .filter(host -> host.record().isConfirmedOff())
                                .isEmpty());
        if (mayRun) {
            return Activity.MAY_RUN;
        }
        return switch (copy.activity()) {
            case MAY_RUN -> Activity.STOPPED;
            case STOPPED -> worksAfter(view, vm, copy.since().plus(NEXT_POLL)) ? Activity.OVERTAKEN : Activity.STOPPED;
            case OVERTAKEN -> Activity.OVERTAKEN;
        };
    }

    /** Notes the boot that later tells a restart of the owner's agent from one of its host. */
    private static OtherCopy withOwnersBoot(ClusterView view, VmRecord vm, OtherCopy copy) {
        boolean isNeeded = keepsStartAction(vm)
                && vm.phase() instanceof Phase.Placed
                && report(view, vm, copy.node()).filter(CopyReport::canTakeOver).isPresent();
        return owners(view, vm)
                .filter(owner -> isNeeded && !isNew(view, owner))
                .flatMap(owner -> owner.live().stream())
                .findFirst()
                .map(live -> copy.withOwnerBootId(live.bootId()))
                .orElse(copy);
    }

    private static boolean mayHaveStartedAtBoot(NodeView owner, VmRecord vm, OtherCopy copy) {
        return keepsStartAction(vm)
                && owner.live()
                        .filter(live ->
                                live.bootId().isEmpty() || !live.bootId().equals(copy.ownerBootId()))
                        .isPresent();
    }

    private static boolean keepsStartAction(VmRecord vm) {
        return vm.spec().isUnleased() && !vm.spec().isLeaseSuspended();
    }

    /** Returns whether a host that is in contact reports that the VM itself works. */
    static boolean works(ClusterView view, VmRecord vm) {
        return worksAfter(view, vm, Instant.MIN);
    }

    private static boolean worksAfter(ClusterView view, VmRecord vm, Instant time) {
        return owners(view, vm)
                .filter(owner -> NodeStates.isInContact(owner, view)
                        && owner.heard().orElseThrow().at().isAfter(time))
                .anyMatch(
                        owner -> owner.guest(vm.id()).filter(CopyStates::works).isPresent());
    }

    private static boolean works(GuestReport guest) {
        return guest.state() == GuestState.RUNNING
                && guest.vitals() != Vitals.STALLED
                && guest.vitals() != Vitals.SILENT;
    }

    private static Stream<NodeView> owners(ClusterView view, VmRecord vm) {
        return vm.phase().nodes().stream().flatMap(node -> view.node(node).stream());
    }

    /** An agent reports only once its hypervisor has listed the guests, which can be long after it has joined. */
    private static boolean isNew(ClusterView view, NodeView node) {
        return isRecent(view, reportingSince(view, node));
    }

    static Instant reportingSince(ClusterView view, NodeView node) {
        return view.findings().reportingSince().getOrDefault(node.id(), SignsOfLife.knownSince(node, view));
    }

    /** Returns whether a copy is a guest of its own. One that has conflicted for long is not the VM at the end of a move. */
    static boolean isOfItsOwn(ClusterView view, OtherCopy copy) {
        return copy.isKnownToHaveRun() || (copy.isProvisional() && !isRecent(view, copy.since()));
    }

    private static boolean isRecent(ClusterView view, Instant time) {
        return view.now().isBefore(time.plus(MATCHING));
    }

    /** Returns whether the VM's owner may start it: no copy conflicts, and every host that may run one has reported. */
    public static boolean allowStart(ClusterView view, VmRecord vm) {
        return awaitedHost(view, vm).isEmpty()
                && UnheardReplicas.awaited(view, vm).isEmpty()
                && of(view, vm).stream().noneMatch(OtherCopy::blocksStart);
    }

    /** Returns whether the VM's owner may continue a guest that is paused or saved: no conflicting copy may be running. */
    public static boolean allowResume(ClusterView view, VmRecord vm) {
        // The conflict has to be confirmed in the record first, or the resumed guest would seem to disprove it.
        return awaitedHost(view, vm).isEmpty()
                && UnheardReplicas.awaited(view, vm).isEmpty()
                && vm.otherCopies().stream().noneMatch(OtherCopy::isProvisional)
                && of(view, vm).stream().noneMatch(OtherCopy::blocksResume);
    }

    /** Returns whether the VM works while a conflicting copy's host is silent, so that the copy may run unseen. */
    public static boolean worksBesideUnseenConflict(ClusterView view, VmRecord vm) {
        return vm.conflictingHosts().stream()
                        .flatMap(host -> view.node(host).stream())
                        .anyMatch(host -> !NodeStates.isInContact(host, view)
                                && !host.record().isConfirmedOff())
                && works(view, vm);
    }

    /** Returns another host that is about to report whether it runs a copy of the VM. */
    public static Optional<NodeId> awaitedHost(ClusterView view, VmRecord vm) {
        if (vm.spec().definition().isEmpty()) {
            return Optional.empty();
        }
        return view.nodes().values().stream()
                .filter(node ->
                        !node.record().witness() && !vm.phase().nodes().contains(node.id()) && isNew(view, node))
                .filter(node -> isAwaited(view, vm, node))
                .map(NodeView::id)
                .findFirst();
    }

    private static boolean isAwaited(ClusterView view, VmRecord vm, NodeView node) {
        if (NodeStates.isGone(node.record())) {
            return false;
        }
        if (node.report().isEmpty()) {
            return node.live().isPresent()
                    || vm.copyOn(node.id()).isPresent()
                    || SignsOfLife.last(node, view)
                            .filter(at -> at.plus(NodeStates.SILENCE).isAfter(view.now()))
                            .isPresent();
        }
        // Its agent has not matched the guest with the record yet.
        return !node.abilities().copies().contains(vm.id())
                && !vm.spec().hypervisorId().isEmpty()
                && node.guests().values().stream()
                        .anyMatch(guest -> guest.state() == GuestState.RUNNING
                                && guest.identifier().equalsIgnoreCase(vm.spec().hypervisorId()));
    }
}
