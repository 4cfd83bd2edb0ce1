package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.health.GuestResets;
import io.drover.engine.coordinator.scheduling.targets.ReplicaRecovery;
import io.drover.engine.coordinator.scheduling.targets.ReplicaRules;
import io.drover.engine.coordinator.scheduling.targets.ShutdownRules;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.CopyStates;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.PlannedFailovers;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.StaleRegistrations;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.FaultRemedy;
import io.drover.model.problem.NodeFaults;
import io.drover.model.problem.VmFaults;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.CopyReport;
import io.drover.model.report.GuestReport;
import io.drover.model.report.HostAbilities;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the problems of VMs. Pure. */
final class VmProblems {
    /** A VM that is not running this long after its start began is stuck. */
    private static final Duration LONG_START = Duration.ofSeconds(30);

    private static final Set<VmState> BETWEEN_RUNS = Set.of(VmState.STOPPING, VmState.OFF, VmState.STARTING);

    private static final Set<FaultKind> OF_A_GUEST = Set.of(FaultKind.VM_DOWN, FaultKind.VM_HUNG, FaultKind.VM_PAUSED);

    private VmProblems() {}

    /** Returns the worst problem of a VM that has been in its state since a time. */
    static Optional<Fault> of(VmRecord vm, VmStates.Condition condition, Instant since, ClusterView view) {
        if (condition.cause() == Cause.CONFLICTING_COPY && hasConflict(vm)) {
            // The conflict is reported instead.
            return Optional.empty();
        }
        if (vm.spec().isRole()) {
            return ofRole(vm, condition, since, view).map(fault -> fault.affecting(hosts(vm, condition), fault.vms()));
        }
        if (BETWEEN_RUNS.contains(condition.state()) && PlannedOutages.isInPlannedFailover(vm, view)) {
            return PlannedOutages.plannedFailoverBegin(vm, view)
                    .filter(begun -> begun.plus(LONG_START).isBefore(view.now()))
                    .map(begun -> VmFaults.vmInPlannedFailover(vm));
        }
        return ofRecord(vm, condition, view)
                .or(() -> ofGuest(vm, condition, since, view))
                .map(fault -> OF_A_GUEST.contains(fault.kind()) && Protections.isRecoverableFromLiveHost(view, vm)
                        ? fault.withRemedy(FaultRemedy.REPAIR_OR_FAIL_OVER)
                        : fault)
                .or(() -> ofProtectionLevel(vm))
                .map(fault -> fault.affecting(hosts(vm, condition), fault.vms()));
    }

    /** Gives a problem that only points to its VM the remedy of that VM's condition. */
    static Fault withToDo(Fault fault, Remedy ofCondition) {
        boolean isGeneral = fault.remedy() == FaultRemedy.EXPLAIN_VM || fault.remedy() == FaultRemedy.CONFIRM_DEAD;
        return isGeneral ? fault.withToDo(ofCondition) : fault;
    }

    /** Returns the problem of a VM with a conflicting copy, or with a rejected one that is running. */
    static Optional<Fault> ofCopies(VmRecord vm, ClusterView view) {
        if (hasConflict(vm)) {
            return Optional.of(VmFaults.conflictingCopy(vm));
        }
        List<NodeId> running = vm.otherCopies().stream()
                .filter(OtherCopy::isRejected)
                .map(OtherCopy::node)
                .filter(node -> CopyStates.report(view, vm, node)
                        .filter(CopyReport::isRunning)
                        .isPresent())
                .toList();
        return running.isEmpty() ? Optional.empty() : Optional.of(VmFaults.rejectedCopyRuns(vm, running));
    }

    private static boolean hasConflict(VmRecord vm) {
        return vm.otherCopies().stream().anyMatch(copy -> copy.state() == OtherCopy.State.CONFLICTING);
    }

    /** Returns a VM's host, and the one that it went down with while it waits to run again. */
    private static List<NodeId> hosts(VmRecord vm, VmStates.Condition condition) {
        Optional<NodeId> lost = vm.lastFailover().map(VmFailure::node).filter(_ -> condition.state() == VmState.OFF);
        return Stream.concat(vm.phase().node().stream(), lost.stream())
                .distinct()
                .toList();
    }

    private static Optional<Fault> ofRecord(VmRecord vm, VmStates.Condition condition, ClusterView view) {
        VmState state = condition.state();
        boolean isWanted = vm.desired() == DesiredState.RUNNING;
        boolean waits = state == VmState.OFF && isWanted;
        if (waits && (view.clusterStop().isPresent() || condition.cause() == Cause.START_DELAY)) {
            return Optional.empty();
        }
        Optional<NodeId> host = waits || state == VmState.SAVED ? ShutdownRules.keptFor(view, vm) : Optional.empty();
        if (host.isPresent()) {
            return Optional.of(VmFaults.vmKept(vm.id(), host.get()));
        } else if (state == VmState.FAILED || waits) {
            return Optional.of(fault(FaultKind.VM_DOWN, vm, condition));
        } else if (state == VmState.UNMONITORED && condition.cause() != Cause.WHEREABOUTS_UNKNOWN) {
            Fault fault = fault(FaultKind.VM_UNMONITORED, vm, condition);
            return Optional.of(fault.cause() == Cause.HOST_DOWN ? fault.withRemedy(FaultRemedy.CONFIRM_DEAD) : fault);
        }
        return Optional.empty();
    }

    /** Windows judges whether a role is down, and pauses or saves one to move it. It misses a guest that stands still. */
    private static Optional<Fault> ofRole(VmRecord vm, VmStates.Condition condition, Instant since, ClusterView view) {
        boolean staysPaused =
                condition.state() == VmState.PAUSED && since.plus(LONG_START).isBefore(view.now());
        return ofGuest(vm, condition, since, view)
                .filter(fault -> condition.state() != VmState.UNMONITORED
                        && fault.cause() != Cause.SLOW_START
                        && (fault.kind() != FaultKind.VM_PAUSED || staysPaused));
    }

    private static Optional<Fault> ofProtectionLevel(VmRecord vm) {
        boolean lacksProtectionLevel = vm.spec().protectionLevel() == ProtectionLevel.PROTECTED
                && !vm.spec().isProtected();
        return lacksProtectionLevel && vm.desired() == DesiredState.RUNNING
                ? Optional.of(VmFaults.vmUnprotected(vm.spec()))
                : Optional.empty();
    }

    /** Returns the problem of a VM that is wanted and has a host, but does not execute or answer. */
    private static Optional<Fault> ofGuest(VmRecord vm, VmStates.Condition condition, Instant since, ClusterView view) {
        if (vm.desired() != DesiredState.RUNNING) {
            return Optional.empty();
        }
        boolean lasts = since.plus(LONG_START).isBefore(view.now());
        if (vm.phase() instanceof Phase.Migrating migrating) {
            return Reports.guest(view, vm.id(), migrating.source())
                    .filter(guest -> lasts)
                    .flatMap(guest -> ofMigratingGuest(vm, guest));
        }
        if (!(vm.phase() instanceof Phase.Placed placed)) {
            boolean isUnclaimed = vm.phase() instanceof Phase.Assigned && condition.state() == VmState.STARTING;
            return isUnclaimed && lasts
                    ? Optional.of(VmFaults.vmStuckInStart(vm.id(), condition.message()))
                    : Optional.empty();
        }
        Vitals vitals = Reports.guest(view, vm.id(), placed.owner())
                .map(GuestReport::vitals)
                .orElse(Vitals.UNKNOWN);
        if (vitals == Vitals.SILENT || vitals == Vitals.DOUBTFUL) {
            return Optional.of(VmFaults.vmSilent(vm.spec(), condition.message(), GuestResets.hindrance(view, vm)));
        }
        HostAbilities host = view.node(placed.owner()).map(NodeView::abilities).orElse(HostAbilities.UNKNOWN);
        boolean isTold = host.lostShare(vm.spec()).isPresent();
        if (vitals == Vitals.STALLED) {
            return isTold ? Optional.empty() : Optional.of(VmFaults.vmStalled(vm.id(), condition.message()));
        }
        Optional<String> lostDisk = isTold ? Optional.empty() : host.lostStorage(vm.spec());
        if (lostDisk.isPresent()) {
            return Optional.of(NodeFaults.storageLost(lostDisk.get(), List.of(placed.owner()), List.of(vm.id()), true));
        }
        VmState state = condition.state();
        if (state == VmState.STARTING && lasts) {
            return Optional.of(VmFaults.vmStuckInStart(vm.id(), condition.message()));
        }
        boolean standsStill = (state == VmState.PAUSED || state == VmState.SAVED)
                && vm.stopRequest().isEmpty();
        // A move pauses or saves a guest for a moment.
        return standsStill && (lasts || hasNoRunningOperation(view))
                ? Optional.of(fault(FaultKind.VM_PAUSED, vm, condition))
                : Optional.empty();
    }

    private static Optional<Fault> ofMigratingGuest(VmRecord vm, GuestReport guest) {
        // A guest that is paused for its switch-over has a copy in progress.
        if (guest.state() == GuestState.PAUSED && guest.move().isEmpty()) {
            return Optional.of(
                    VmFaults.ofVm(FaultKind.VM_PAUSED, vm.id(), VmState.PAUSED, "its migration was interrupted"));
        }
        return switch (guest.vitals()) {
            case SILENT, DOUBTFUL ->
                Optional.of(VmFaults.vmSilent(vm.spec(), guest.message(), Optional.of("it is migrating")));
            case STALLED -> Optional.of(VmFaults.vmStalled(vm.id(), guest.message()));
            case UNKNOWN, BEATING -> Optional.empty();
        };
    }

    private static Fault fault(FaultKind kind, VmRecord vm, VmStates.Condition condition) {
        return VmFaults.ofVm(kind, vm.id(), condition.state(), condition.message())
                .because(condition.cause());
    }

    private static boolean hasNoRunningOperation(ClusterView view) {
        return view.operations().values().stream()
                .allMatch(operation -> operation.state().isFinal());
    }

    /**
     * Returns the VMs that could not fail over for want of something. While a host is away or is removing its
     * stale registrations, or VMs are moving, that is expected, and the cause is told by itself.
     */
    static List<Fault> ofUnsafeVms(ClusterView view, Validation validation) {
        if (!isAtRest(view)) {
            return List.of();
        }
        Stream<Fault> ofFailovers = validation.failovers().entrySet().stream()
                .filter(vm -> vm.getValue().finding() == Validation.Finding.HOSTS_LACK)
                .map(vm -> VmFaults.vmUnsafe(vm.getKey(), vm.getValue().why()));
        Stream<Fault> ofReplicas = validation.recoveries().values().stream()
                .filter(recovery -> isRefusedByHost(recovery, view))
                .map(recovery -> VmFaults.vmUnrecoverable(
                        recovery.vm().id(), recovery.obstacles().get(0).why()));
        return Stream.concat(ofFailovers, ofReplicas)
                .sorted(Comparator.comparing(Fault::subject))
                .toList();
    }

    /** Returns whether all hosts take VMs and reach their storage, and no operation runs. */
    static boolean isAtRest(ClusterView view) {
        return view.nodes().values().stream()
                        .allMatch(node -> node.record().witness()
                                || (NodeStates.closed(node, view).isEmpty()
                                        && !node.abilities().retired().containsValue("")))
                && view.findings().health().lostSince().isEmpty()
                && hasNoRunningOperation(view);
    }

    /** Whatever is wrong with the replica itself is a problem of its replication. */
    private static boolean isRefusedByHost(ReplicaRecovery recovery, ClusterView view) {
        return !recovery.isPossible()
                && recovery.replica().isPresent()
                && !recovery.hasFailedTest()
                && recovery.vm().spec().priority() != Priority.NO_AUTO_START
                && !PlannedFailovers.mayOutdateSurveys(view, recovery.vm())
                && ReplicaRules.ofVm(view, recovery.vm()).isEmpty();
    }

    /** Returns the stale registrations that a node reports. A VM's only registration is never among them. */
    static List<Fault> ofRegistrations(NodeView node, ClusterView view) {
        SortedMap<VmId, String> reasons = new TreeMap<>(node.abilities().retired());
        // The agent gives a reason once the removal is overdue.
        reasons.values().removeIf(String::isEmpty);
        StaleRegistrations.sharing(node, view).forEach(vm -> reasons.put(vm.id(), whenRemoved(vm)));
        return reasons.entrySet().stream()
                .filter(_ -> NodeStates.isHeard(node, view.now()))
                .map(each -> FaultKind.STALE_REGISTRATION
                        .about(each.getKey() + "@" + node.id(), node.id(), each.getKey(), each.getValue())
                        .affecting(List.of(node.id()), List.of(each.getKey())))
                .toList();
    }

    private static String whenRemoved(VmRecord vm) {
        return vm.spec().isWatched()
                ? "Drover changes nothing of a monitor-only VM, so it stays until you raise the VM's protection level"
                : "it is removed once the VM's host has moved the configuration; if that fails, the VM's events say"
                        + " why";
    }
}
