package io.drover.engine.agent;

import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Severity;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmFailure;
import java.time.Duration;
import java.util.Optional;

/** Waits for what keeps a VM from starting and is not its fault: its storage, or the host. That costs no attempt. */
final class StartObstacles {

    /**
     * How long after a failover a failed import is put down to the dead host's handles. It has other causes too, so this
     * must end. Locked files are awaited without a limit, because some servers keep handles for hours.
     */
    private static final Duration HANDLES_KEPT = Duration.ofMinutes(8);

    private final CoreState core;
    private final HandleClosing closing;

    StartObstacles(CoreState core, HandleClosing closing) {
        this.core = core;
        this.closing = closing;
    }

    /** Returns whether a start has failed for a cause outside the VM. If so, the VM waits and is then started again. */
    boolean waits(TrackedVm vm, FailureKind kind, String text) {
        if (kind == FailureKind.STORAGE_LOCKED) {
            closing.foundLocked(vm);
        }
        Optional<String> awaited = awaited(vm, kind);
        if (awaited.isEmpty()) {
            return false;
        }
        if (!vm.startWait.isWaiting()) {
            String what = switch (kind) {
                case HOST_SILENT, NO_MEMORY, OTHER -> "host";
                case CONFIGURATION_LOST -> "configuration";
                default -> "storage";
            };
            core.tell(
                    Severity.WARNING, EventKind.VM, vm.id, "waits for its " + what + " on " + core.self + ": " + text);
        }
        vm.gate.close();
        String detailed = awaited.get() + " (" + text + ")";
        vm.ownership().ranInto("waiting for " + detailed);
        // A copy has no time limit, so only its progress shows that the wait will end.
        vm.nextAttemptAt(core.in(vm.startWait.failed(
                kind == FailureKind.COPYING ? detailed : awaited.get(), kind == FailureKind.STORAGE_LOCKED)));
        if (kind == FailureKind.HOST_SILENT) {
            vm.startMayComeLate(core.in(Timeouts.LATE_EFFECT));
        }
        return true;
    }

    private static boolean isSavedOnShare(TrackedVm vm) {
        SeenVm seen = vm.record();
        return vm.is(GuestState.SAVED)
                && seen != null
                && !Shares.disksOf(seen.record().spec()).isEmpty();
    }

    private Optional<String> awaited(TrackedVm vm, FailureKind kind) {
        Optional<String> handles = deadHost(vm, kind)
                .map(node ->
                        "the file server to close the files that " + node + " had open; " + closing.whyStillOpen(vm));
        return switch (kind) {
            case STORAGE_AWAY -> Optional.of("its storage to return");
            case CONFIGURATION_LOST -> Optional.of("its configuration to be restored from a backup");
            case STORAGE_LOCKED -> handles.or(() -> Optional.of("another host to release its storage"));
            case IMPORT_FAILED -> handles;
            case COPYING -> Optional.of("a copy of its memory file");
            case HOST_SILENT -> Optional.of("its hypervisor to answer");
            case STORAGE_FULL -> Optional.of("free space on its storage");
            case NO_MEMORY -> Optional.of("free memory");
            case OTHER ->
                Optional.ofNullable(vm.guest()).map(GuestStatus::busyWith).filter(job -> !job.isEmpty());
            case SAVED_STATE_UNUSABLE, NO_LEASE -> Optional.empty();
        };
    }

    /**
     * Returns whether the VM had better be tried elsewhere. A stale registration here blocks the other host's handover,
     * and the other causes may be this host's alone.
     */
    boolean isInVain(TrackedVm vm, FailureKind kind) {
        if ((kind == FailureKind.STORAGE_AWAY || kind == FailureKind.STORAGE_FULL) && isSavedOnShare(vm)) {
            // Only the coordinator knows whether another host could start it, which is worth its memory.
            return false;
        }
        boolean isLocked = kind == FailureKind.STORAGE_LOCKED || kind == FailureKind.IMPORT_FAILED;
        boolean isRegistered = vm.is(GuestState.OFF) || vm.is(GuestState.SAVED);
        boolean mayBeStale = isRegistered
                && !(vm.ownership().isRegisteredAnew() && deadHost(vm, kind).isPresent());
        // Hyper-V may refuse to hand over a saved state that this host cannot restore either.
        boolean mayNeverArrive = vm.record() != null
                && !vm.record().record().savedState().refusedBy().isEmpty()
                && deadHost(vm, kind).isEmpty();
        return kind != FailureKind.COPYING
                && !vm.isBusyOnHost()
                && vm.startWait.isOverdue()
                && (mayBeStale || mayNeverArrive || !isLocked);
    }

    /** Returns the node that the VM has just been failed over from, while a file server may still keep its handles. */
    private Optional<NodeId> deadHost(TrackedVm vm, FailureKind kind) {
        boolean isStillLocked = kind == FailureKind.STORAGE_LOCKED && closing.isConfirmed(vm);
        return Optional.ofNullable(vm.record())
                .flatMap(seen -> isStillLocked
                        ? seen.record().failovers().stream().reduce((earlier, later) -> later)
                        : seen.record().lastFailover())
                .filter(failover -> core.hasRegistrations
                        && (isStillLocked
                                || core.recordTime().isBefore(failover.at().plus(HANDLES_KEPT))))
                .map(VmFailure::node);
    }
}
