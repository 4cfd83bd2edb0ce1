package io.drover.engine.agent;

import io.drover.model.event.EventKind;
import io.drover.model.event.Severity;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmFailure;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Records the crashes that {@link Duties} do not: those after which the hypervisor has restarted the guest, and those of
 * a VM that is only monitored.
 */
final class ReportedCrashes {
    /** How long the hypervisor gets to restart a monitored guest, before its VM counts as stopped. */
    private static final Duration RESTARTS_WITHIN = Duration.ofSeconds(15);

    private ReportedCrashes() {}

    /** Notes a crash that a poll shows. One from before the guest was first seen may have been recorded already. */
    static void notice(CoreState core, TrackedVm vm, GuestStatus guest, boolean isNew) {
        if (!isNew && guest.hasCrashedSince(vm.lastCrash)) {
            vm.ownership().crashedAt = core.now.truncatedTo(ChronoUnit.MILLIS);
        }
        vm.lastCrash = guest.lastCrash();
    }

    /** Returns the owner's duty after a crash, or empty if the usual rules apply. */
    static Optional<Duty> duty(CoreState core, TrackedVm vm, VmRecord record) {
        Instant at = vm.ownership().crashedAt;
        if (at == null) {
            return Optional.empty();
        }
        boolean runs = vm.is(GuestState.RUNNING);
        if (record.failures().stream()
                .noneMatch(failure ->
                        failure.node().equals(core.self) && !failure.at().isBefore(at))) {
            VmFailure crash =
                    new VmFailure(at, core.self, "its worker process has quit unexpectedly", record.generation());
            return runs || record.spec().isWatched()
                    ? Optional.of(new Duty.Store(
                            record.withFailure(crash), EventKind.VM_CRASHED, "has crashed: " + crash.reason()))
                    : Optional.empty();
        } else if (runs) {
            core.tell(Severity.INFO, EventKind.VM_STARTED, vm.id, "was restarted by Hyper-V on " + core.self);
        } else if (record.spec().isWatched() && core.now.isBefore(at.plus(RESTARTS_WITHIN))) {
            vm.evaluateBy(at.plus(RESTARTS_WITHIN));
            return Optional.of(new Duty.LeaveAlone());
        }
        vm.ownership().crashedAt = null;
        return Optional.empty();
    }
}
