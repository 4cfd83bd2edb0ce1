package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Destinations;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.GiveUps;
import io.drover.engine.coordinator.view.HostSuitability;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.placement.Choice;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/** Tries a failed VM again when its {@linkplain GiveUps pause} is over, or earlier if a host has improved. */
public final class FailedVmRetries {
    /** A probe that comes and goes must not keep a broken VM starting without a pause. */
    private static final Duration LEAST_PAUSE = Duration.ofMinutes(1);

    private FailedVmRetries() {}

    public static void advance(Round round) {
        if (!round.isEnabled() || round.isStopped()) {
            return;
        }
        for (VmRecord vm : round.vms().unsettled()) {
            if (vm.failed()
                    && vm.desired() == DesiredState.RUNNING
                    && vm.phase() instanceof Phase.Stopped
                    && round.operationOn(vm.id()).isEmpty()) {
                Optional<NodeId> better = betterHost(round.view(), vm).map(NodeView::id);
                if (better.isPresent()) {
                    retry(round, vm, better.get() + " may be able to run it now");
                    if (Destinations.toStart(round, vm, Set.of(), better) instanceof Choice.Chosen) {
                        // That host is tried first, because nothing has changed on the others.
                        round.keepMemory(vm.id(), better.get());
                    }
                } else if (isDue(round, vm)) {
                    retry(round, vm, "its retry is due");
                }
            }
        }
    }

    private static void retry(Round round, VmRecord vm, String why) {
        round.put(
                vm.forgiven().withFailed(false),
                Reason.of(Severity.INFO, EventKind.VM, vm.id(), "is tried again, because " + why));
    }

    private static boolean isDue(Round round, VmRecord vm) {
        ClusterView view = round.view();
        return GiveUps.retryAt(vm, view).filter(at -> !view.now().isBefore(at)).isPresent() && !wouldPreempt(round, vm);
    }

    /** Healthy VMs must not be shut down in every restart window for one that will probably fail again. */
    private static boolean wouldPreempt(Round round, VmRecord vm) {
        return round.view().settings().placement().preempt()
                && Destinations.toStart(round, vm, Set.of(), Optional.empty()) instanceof Choice.Nowhere
                && Destinations.lastResort(round, vm, Optional.empty()).isEmpty();
    }

    /** Returns the time after which an improvement of this host came too late for the VM's last placement. */
    private static Instant lastChance(VmRecord vm, NodeView host) {
        VmFailure last = vm.failures().getLast();
        return vm.failures().stream()
                .filter(failure -> failure.generation() == last.generation()
                        && !failure.node().equals(host.id()))
                .findFirst()
                .orElse(last)
                .at();
    }

    private static Optional<NodeView> betterHost(ClusterView view, VmRecord vm) {
        return vm.failures().stream()
                .map(VmFailure::at)
                .max(Comparator.naturalOrder())
                .filter(last -> !view.now().isBefore(last.plus(LEAST_PAUSE)))
                .flatMap(last -> view.nodes().values().stream()
                        .filter(host -> hasImproved(host, lastChance(vm, host), view) && suits(host, vm, view))
                        .findFirst());
    }

    private static boolean hasImproved(NodeView host, Instant since, ClusterView view) {
        return view.findings()
                .health()
                .improvedAt()
                .getOrDefault(host.id(), Instant.MIN)
                .isAfter(since);
    }

    private static boolean suits(NodeView host, VmRecord vm, ClusterView view) {
        return NodeStates.closed(host, view).isEmpty()
                && (vm.spec().isProtected() || vm.phase().node().equals(Optional.of(host.id())))
                && HostSuitability.mayStart(host, vm.spec());
    }
}
