package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.report.GuestWait;
import io.drover.model.vm.Phase;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.PlannedFailover.Stage;
import io.drover.model.vm.VmRecord;
import java.util.Optional;

/**
 * Says what a planned failover waits for before its guest is shut down, worded to follow "waiting for". VMs that move together
 * stop in the reverse of their start order, and only once all that they depend on are ready to follow. Pure.
 */
final class PlannedFailoverWaits {
    private PlannedFailoverWaits() {}

    /** Returns empty if the guest may be shut down now. */
    static Optional<String> of(Round round, VmRecord vm, PlannedFailover planned) {
        return PlannedFailoverNeeds.unmet(round, vm, planned)
                .or(() -> ofDependencies(round, vm))
                .or(() -> round.operation(planned.operation())
                        .flatMap(operation -> DrainStops.awaited(round, operation, vm.id())))
                .or(() -> ofDependents(round, vm));
    }

    private static Optional<String> ofDependencies(Round round, VmRecord vm) {
        return StartOrder.dependencies(round.view(), vm.spec()).stream()
                .sorted()
                .flatMap(name -> round.vm(name).stream())
                .filter(other -> other.replica()
                        .underWay()
                        .filter(its -> its.stage() == Stage.CHECKING
                                && PlannedFailoverNeeds.unmet(round, other, its).isPresent())
                        .isPresent())
                .findFirst()
                .map(other -> other.id() + ", which it starts after, to be ready to move");
    }

    private static Optional<String> ofDependents(Round round, VmRecord vm) {
        return round.vms().unsettled().stream()
                .filter(other -> other.phase() instanceof Phase.Placed
                        && other.replica()
                                .underWay()
                                .filter(its -> its.stage() == Stage.CHECKING || its.stage() == Stage.SYNCHRONIZING)
                                .isPresent()
                        && !awaitsItsDependencies(round, other)
                        && StartOrder.dependencies(round.view(), other.spec()).contains(vm.id()))
                .findFirst()
                .map(other -> other.id() + ", which starts after it, to shut down");
    }

    /** Returns whether a VM cannot start before those that it starts after have moved, so they must not wait for it. */
    private static boolean awaitsItsDependencies(Round round, VmRecord vm) {
        return vm.phase()
                .node()
                .flatMap(host -> Reports.guest(round.view(), vm.id(), host))
                .filter(guest -> guest.awaited().kind() == GuestWait.Kind.DEPENDENCIES)
                .isPresent();
    }
}
