package io.drover.engine.history;

import io.drover.engine.coordinator.failover.SilentHost;
import io.drover.engine.coordinator.scheduling.targets.ShutdownRules;
import io.drover.engine.coordinator.status.PlannedOutages;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.CopyStates;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.PowerReadings;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.event.OutageCause;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeState;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.StepState;
import io.drover.model.report.CopyReport;
import io.drover.model.report.GuestReport;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says whether a VM works, by the records and by what its host has just reported. Pure. */
final class VmWork {
    private VmWork() {}

    /** A host's poll that found the VM working, and how long before the view that was. */
    record Confirmation(NodeId host, Duration age) {}

    /** Returns the latest poll that shows the VM working on its owner, or on either host of its migration. */
    static Optional<Confirmation> confirmation(VmRecord vm, ClusterView view) {
        if (vm.phase() instanceof Phase.Migrating move) {
            return Stream.of(move.source(), move.target())
                    .flatMap(host -> confirmation(vm, host, view).stream())
                    .min(Comparator.comparing(Confirmation::age));
        }
        return vm.phase() instanceof Phase.Placed placed ? confirmation(vm, placed.owner(), view) : Optional.empty();
    }

    /** Returns the poll that shows the VM working on this host. */
    static Optional<Confirmation> confirmation(VmRecord vm, NodeId id, ClusterView view) {
        return view.node(id)
                .filter(host -> NodeStates.isHeard(host, view.now()))
                .filter(host -> Reports.isWorkingOn(host, vm))
                .flatMap(NodeView::heard)
                .filter(heard -> !heard.report().health().poll().unconfirmed().contains(vm.id()))
                .map(heard -> new Confirmation(id, Duration.between(heard.polledAt(), view.now())));
    }

    /** Returns why a VM has no confirmation. {@link OutageCause#NOT_STARTED} stands for any wait. */
    static OutageCause lack(VmRecord vm, ClusterView view) {
        if (vm.phase() instanceof Phase.Stopped || vm.phase() instanceof Phase.Assigned) {
            return intent(vm, view).orElseGet(() -> notHere(vm, view));
        }
        NodeView host = view.nodes().get(vm.phase().node().orElseThrow());
        if (host == null || !NodeStates.isHeard(host, view.now())) {
            return unheard(vm, host, view);
        }
        Optional<GuestReport> guest = host.guest(vm.id());
        GuestState state = guest.map(GuestReport::state).orElse(GuestState.OFF);
        Optional<OutageCause> ailment =
                guest.flatMap(known -> ailment(host.abilities().vitalsOf(vm.spec(), known)));
        boolean isLeftFromMigration =
                vm.phase() instanceof Phase.Placed && (state == GuestState.INCOMING || state == GuestState.ARRIVED);
        if (state.isExecuting() || isLeftFromMigration) {
            return ailment.orElse(OutageCause.UNSEEN);
        } else if (vm.phase() instanceof Phase.Migrating move) {
            boolean isTargetHeard = view.node(move.target())
                    .filter(target -> NodeStates.isHeard(target, view.now()))
                    .isPresent();
            return isTargetHeard ? intent(vm, view).orElse(OutageCause.PAUSED) : OutageCause.UNSEEN;
        }
        return intent(vm, view)
                .or(() -> ailment)
                .orElseGet(() -> state == GuestState.OFF ? notHere(vm, view) : OutageCause.PAUSED);
    }

    /** Somebody may have moved a guest that does not run where its record says. Only the reports of all hosts tell. */
    private static OutageCause notHere(VmRecord vm, ClusterView view) {
        boolean mayBeOnSilentHost = vm.outsideAct()
                        .filter(act -> act.kind() == OutsideAct.Kind.TAKEN_AWAY && !act.wasOff())
                        .isPresent()
                && view.nodes().values().stream()
                        .anyMatch(host -> !host.record().witness() && !NodeStates.isHeard(host, view.now()));
        boolean mayBeCopy = vm.otherCopies().stream()
                .filter(OtherCopy::isInConflict)
                .flatMap(copy -> CopyStates.report(view, vm, copy.node()).stream())
                .anyMatch(CopyReport::isRunning);
        return mayBeOnSilentHost
                        || (mayBeCopy && vm.has(OutsideAct.Kind.TAKEN_AWAY))
                        || Reports.runsOn(view, vm.id(), vm.phase().node()).isPresent()
                ? OutageCause.UNSEEN
                : OutageCause.NOT_STARTED;
    }

    /** Returns whether a host's signs of life show that the VM may still have worked. Without a lease, its guest has not. */
    static boolean mayOutliveAgent(VmRecord vm, NodeView host, ClusterView view) {
        return vm.spec().isUnleased()
                || (host.record().fencing() == FencingState.CLEAR
                        && Suspicion.of(host, view).isEmpty());
    }

    /** Returns whether the VM is gone from the host on which it last worked, as when somebody migrates it by hand. */
    static boolean hasVanished(VmRecord vm, String lastHost, ClusterView view) {
        return vm.has(OutsideAct.Kind.TAKEN_AWAY)
                || (vm.phase() instanceof Phase.Placed placed
                        && placed.owner().value().equals(lastHost)
                        && Reports.isHeard(view, placed.owner())
                        && Reports.guest(view, vm.id(), placed.owner())
                                .filter(GuestReport::isInMemory)
                                .isEmpty());
    }

    /** Returns how long ago the host with the oldest report has polled its guests, of these hosts that are heard. */
    static Duration sinceOldestPoll(Collection<NodeId> hosts, ClusterView view) {
        return hosts.stream()
                .flatMap(host -> view.node(host).stream())
                .filter(host -> NodeStates.isHeard(host, view.now()))
                .flatMap(host -> host.heard().stream())
                .map(heard -> Duration.between(heard.polledAt(), view.now()))
                .reduce(Duration.ZERO, TimeOrder::longer);
    }

    /** Returns whether a VM has another owner than the host of this name, which does not report. */
    static boolean hasLeftSilentHost(VmRecord vm, String host, ClusterView view) {
        return !host.isEmpty()
                && view.node(new NodeId(host))
                        .filter(node -> !vm.phase().nodes().contains(node.id()))
                        .filter(node ->
                                node.record().fencing() != FencingState.CLEAR || !NodeStates.isHeard(node, view.now()))
                        .isPresent();
    }

    /** Returns how long ago a host that sends no reports last showed that it runs. */
    static Optional<Duration> sinceSignOfLife(NodeView host, ClusterView view) {
        return Optional.of(host)
                .filter(node -> !NodeStates.isHeard(node, view.now()))
                .flatMap(node -> SignsOfLife.last(node, view))
                .map(at -> Duration.between(at, view.now()));
    }

    private static OutageCause unheard(VmRecord vm, @Nullable NodeView host, ClusterView view) {
        boolean isProvedOff = host != null
                && NodeStates.of(host, view) == NodeState.DOWN
                && vm.phase() instanceof Phase.Placed
                && (vm.spec().isUnleased()
                        ? host.record().isConfirmedOff() || PowerReadings.isOffNow(host, view)
                        : !new SilentHost(view, host).mayStillRun(vm));
        // The record has only the order to save, which a host that last reported the guest running may not have obeyed.
        boolean wasLastRunning = host != null
                && host.guest(vm.id())
                        .filter(guest -> guest.state().isExecuting())
                        .isPresent();
        if ((vm.isParked() && !wasLastRunning) || vm.has(OutsideAct.Kind.SAVED) || isProvedOff) {
            return intent(vm, view).orElse(OutageCause.HOST_LOST);
        }
        return OutageCause.UNSEEN;
    }

    static Optional<OutageCause> ailment(Vitals vitals) {
        return switch (vitals) {
            case SILENT -> Optional.of(OutageCause.HUNG);
            case STALLED -> Optional.of(OutageCause.STORAGE);
            case DOUBTFUL -> Optional.of(OutageCause.UNSEEN);
            case UNKNOWN, BEATING -> Optional.empty();
        };
    }

    /** Returns whether a rolling update has stopped the VM for its host's turn, and that turn has not ended. */
    static boolean isStoppedByUpdate(VmRecord vm, ClusterView view) {
        return view.settings()
                .rollingUpdateLead()
                .turn()
                .flatMap(turn -> view.node(turn.node()))
                .filter(host -> new UpdatedHost(view, host).hasStopped(vm.id()))
                .isPresent();
    }

    /** Returns why somebody, or the cluster, wants the VM not to run now. */
    static Optional<OutageCause> intent(VmRecord vm, ClusterView view) {
        if (vm.desired() == DesiredState.OFF || vm.has(OutsideAct.Kind.SAVED)) {
            return Optional.of(OutageCause.STOPPED);
        } else if (view.clusterStop().isPresent()) {
            return Optional.of(OutageCause.CLUSTER_STOPPED);
        } else if (PlannedOutages.isInPlannedFailover(vm, view)
                || (vm.phase() instanceof Phase.Stopped
                        && ShutdownRules.keptFor(view, vm).isPresent())) {
            return Optional.of(OutageCause.HOST_WORK);
        }
        return vm.stopRequest()
                .map(request -> Optional.ofNullable(view.operations().get(request.operation()))
                        .map(VmWork::causeOfStop)
                        .orElse(OutageCause.HOST_WORK));
    }

    /** Returns why a VM is down that an operation has stopped to move it. Its record forgets that once it has left. */
    static Optional<OutageCause> moveWithStop(VmRecord vm, ClusterView view) {
        return view.operations().values().stream()
                .filter(operation -> operation.kind() == OperationKind.MIGRATE || operation.emptiesNode())
                .filter(operation -> operation
                        .step(vm.id())
                        .filter(step -> step.state() == StepState.RUNNING && step.kind() != MoveKind.LIVE)
                        .isPresent())
                .findFirst()
                .map(VmWork::causeOfStop);
    }

    private static OutageCause causeOfStop(Operation operation) {
        if (operation.isRestart()) {
            return OutageCause.STOPPED;
        }
        boolean isForced = operation.purpose() == Purpose.FAILING_HOST || operation.purpose() == Purpose.PREEMPTION;
        return isForced ? OutageCause.DISPLACED : OutageCause.HOST_WORK;
    }

    /** Returns the fenced host on which the guest may still run, because it has opened its files again. */
    static Optional<NodeId> outlivedFence(VmRecord vm) {
        return vm.failures().reversed().stream()
                .filter(failure -> failure.isFailover() && !vm.reopenedBy().isEmpty())
                .map(VmFailure::node)
                .findFirst();
    }
}
