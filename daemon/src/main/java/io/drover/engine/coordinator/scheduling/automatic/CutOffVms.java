package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.operations.RestartSteps;
import io.drover.engine.coordinator.scheduling.targets.Destinations;
import io.drover.engine.coordinator.scheduling.targets.MoveOrder;
import io.drover.engine.coordinator.scheduling.targets.TemporaryStop;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HealthFindings.LostShare;
import io.drover.engine.coordinator.view.LostDisks;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.placement.Choice;
import io.drover.engine.placement.Host;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.report.GuestReport;
import io.drover.model.settings.HealthPolicy;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Restarts the VMs whose host has lost their storage on a host that reaches it. A live migration is not tried: it needs
 * the disks, and could hang where nothing can cancel it. Until a host is sure to start a VM, its guest keeps its
 * memory.
 */
public final class CutOffVms {
    /** After an outage of all hosts, their clients reconnect to the file server minutes apart. */
    private static final Duration RECONNECT_WAIT = Duration.ofMinutes(5);

    private CutOffVms() {}

    public static void advance(Round round) {
        ClusterView view = round.view();
        if (!round.isEnabled() || NodeStates.isSettling(view)) {
            return;
        }
        List.copyOf(round.running()).stream()
                .filter(operation -> isNeedless(round, operation))
                .forEach(operation -> round.put(
                        operation.cancelling(),
                        Reason.of(
                                        Severity.INFO,
                                        EventKind.EVACUATION,
                                        operation.vm().orElseThrow(),
                                        "stays on its host: it is no longer Paused-Critical")
                                .in(operation.id())));
        List<VmRecord> due = new ArrayList<>();
        view.findings().health().cutOffSince().forEach((vm, since) -> {
            if (HealthPolicy.isOver(view.settings().health().storageWait(), since, view.now())) {
                round.vm(vm)
                        .filter(record ->
                                TemporaryStop.MOVE.obstacle(round, record).isEmpty()
                                        && mayRestart(round, record)
                                        && !awaitsReconnect(view, record, since))
                        .ifPresent(due::add);
            }
        });
        for (VmRecord vm : MoveOrder.of(round, due)) {
            ofIdleGuest(view, vm).ifPresent(lost -> restart(round, vm, lost));
        }
    }

    /** A guest that is off has no memory to wait for. */
    private static boolean awaitsReconnect(ClusterView view, VmRecord vm, Instant reachedElsewhereAt) {
        if (HealthPolicy.isOver(RECONNECT_WAIT, reachedElsewhereAt, view.now())) {
            return false;
        }
        NodeView owner = vm.phase().node().flatMap(view::node).orElse(null);
        return owner != null
                && owner.guest(vm.id())
                        .filter(guest -> guest.state() != GuestState.OFF)
                        .isPresent()
                && owner.abilities().sharesOf(vm.spec()).stream()
                        .map(share -> new LostShare(owner.id(), share))
                        .anyMatch(view.findings().health().notRecovered()::contains);
    }

    private static Optional<LostDisks> ofIdleGuest(ClusterView view, VmRecord vm) {
        return vm.phase() instanceof Phase.Placed placed
                ? view.node(placed.owner())
                        .flatMap(owner -> LostDisks.of(vm.spec(), owner))
                        .filter(LostDisks::standsStill)
                : Optional.empty();
    }

    /** An owner may learn of the request late, when its storage is back. */
    private static boolean isNeedless(Round round, Operation operation) {
        ClusterView view = round.view();
        return RestartSteps.isForStorage(operation)
                && !operation.cancelRequested()
                && operation
                        .vm()
                        .flatMap(round::vm)
                        .filter(vm -> vm.stopRequest().isPresent()
                                && ofIdleGuest(view, vm).isEmpty())
                        .flatMap(vm -> vm.phase().node().flatMap(owner -> Reports.guest(view, vm.id(), owner)))
                        .filter(GuestReport::isInMemory)
                        .isPresent();
    }

    private static boolean mayRestart(Round round, VmRecord vm) {
        Instant lately = round.view().now().minus(Evacuations.PAUSE);
        return vm.spec().failsOver()
                && vm.desired() == DesiredState.RUNNING
                && vm.stopRequest().isEmpty()
                && vm.outsideAct().isEmpty()
                && round.operationOn(vm.id()).isEmpty()
                && round.operations().stream()
                        .noneMatch(operation -> operation.vm().equals(Optional.of(vm.id()))
                                && operation.purpose() == Purpose.FAILING_HOST
                                && operation
                                        .finishedAt()
                                        .filter(lately::isBefore)
                                        .isPresent());
    }

    /** Returns whether a VM has lost its storage, and no open host could start it. */
    static boolean lacksTarget(Round round) {
        return round.view().findings().health().cutOffSince().keySet().stream()
                .flatMap(vm -> round.vm(vm).stream())
                .anyMatch(vm -> ofIdleGuest(round.view(), vm)
                        .filter(lost -> target(round, vm, lost) instanceof Choice.Nowhere)
                        .isPresent());
    }

    private static Choice target(Round round, VmRecord vm, LostDisks lost) {
        ClusterView view = round.view();
        List<Host> hosts = round.hosts().stream()
                .map(host -> lost.obstacleAt(view.node(host.id()).orElseThrow(), view)
                        .map(host::closedBy)
                        .orElse(host))
                .toList();
        return Destinations.toMove(
                round, hosts, vm.withSpec(vm.spec().atRest()), lost.owner().id(), List.of(), Optional.empty());
    }

    private static void restart(Round round, VmRecord vm, LostDisks lost) {
        NodeId owner = lost.owner().id();
        if (target(round, vm, lost) instanceof Choice.Chosen chosen) {
            String why = owner + " does not reach "
                    + lost.owner().abilities().lostStorage(vm.spec()).orElseThrow();
            Operation operation = Operation.begun(
                            round.nextOperation(),
                            OperationKind.MIGRATE,
                            Purpose.FAILING_HOST,
                            round.view().now())
                    .vm(vm.id())
                    .target(chosen.target())
                    .reason(why)
                    .steps(List.of(OperationStep.queued(vm.id(), MoveKind.RESTART, Optional.of(owner))))
                    .build();
            round.plan(vm.id(), chosen.target());
            round.put(
                    operation,
                    Reason.of(
                                    Severity.WARNING,
                                    EventKind.EVACUATION,
                                    vm.id(),
                                    "will restart on " + chosen.target() + ": " + why)
                            .in(operation.id()));
        }
    }
}
