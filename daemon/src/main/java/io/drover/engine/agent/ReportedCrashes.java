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
        if (!isNew && guest.hasCrashedSince(vm.lastCrash())) {
            vm.ownership().crashNoticed(core.now().truncatedTo(ChronoUnit.MILLIS));
        }
        vm.crashesSeen(guest);
    }

    /** Forgets a crash once it is on record, and the hypervisor has restarted the guest or has had its time for that. */
    static void observe(CoreState core, TrackedVm vm, VmRecord record) {
        Instant at = vm.ownership().crashedAt();
        if (at == null || !isRecorded(core, record, at) || awaitsRestart(core, vm, record, at)) {
            return;
        }
        if (vm.is(GuestState.RUNNING)) {
            core.tell(Severity.INFO, EventKind.VM_STARTED, vm.id, "was restarted by Hyper-V on " + core.self);
        }
        vm.ownership().crashDealtWith();
    }

    /** Returns what the owner does after a crash. */
    static Answer decide(CoreState core, TrackedVm vm, VmRecord record) {
        Instant at = vm.ownership().crashedAt();
        if (at == null) {
            return Answer.NONE;
        } else if (isRecorded(core, record, at)) {
            return awaitsRestart(core, vm, record, at)
                    ? Answer.waitFor(Wait.Reason.HYPERVISOR, at.plus(RESTARTS_WITHIN))
                    : Answer.NONE;
        }
        VmFailure crash = new VmFailure(
                core.clock().recorded(at), core.self, "its worker process has quit unexpectedly", record.generation());
        return vm.is(GuestState.RUNNING) || record.spec().isWatched()
                ? Answer.of(new Duty.Store(
                        record.withFailure(crash), EventKind.VM_CRASHED, "has crashed: " + crash.reason()))
                : Answer.NONE;
    }

    private static boolean isRecorded(CoreState core, VmRecord record, Instant crashedAt) {
        return record.failures().stream()
                .anyMatch(failure -> failure.node().equals(core.self)
                        && !core.clock().own(failure.at()).isBefore(crashedAt));
    }

    private static boolean awaitsRestart(CoreState core, TrackedVm vm, VmRecord record, Instant crashedAt) {
        return !vm.is(GuestState.RUNNING)
                && record.spec().isWatched()
                && core.now().isBefore(crashedAt.plus(RESTARTS_WITHIN));
    }
}
