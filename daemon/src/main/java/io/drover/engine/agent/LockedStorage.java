package io.drover.engine.agent;

import io.drover.model.EventKind;
import io.drover.model.GuestState;
import io.drover.model.NodeId;
import io.drover.model.Severity;
import io.drover.model.VmFailure;
import java.time.Duration;
import java.util.Optional;

/** Waits for storage that is locked or away. That is not the VM's fault, so it costs the VM no attempt. */
final class LockedStorage {

    /** A file server keeps a dead client's handles for up to five minutes after it has noticed the loss. */
    private static final Duration HANDLES_KEPT = Duration.ofMinutes(8);

    private final CoreState core;

    LockedStorage(CoreState core) {
        this.core = core;
    }

    /** Returns whether a start has failed for its storage. If so, the VM waits and is then started again. */
    boolean waits(TrackedVm vm, FailureKind kind, String text) {
        Optional<NodeId> dead = deadHost(vm);
        boolean isAway = kind == FailureKind.STORAGE_AWAY;
        if (!isAway && kind != FailureKind.STORAGE_LOCKED && !(kind == FailureKind.IMPORT_FAILED && dead.isPresent())) {
            return false;
        }
        if (!vm.storage.isWaiting()) {
            core.tell(Severity.WARNING, EventKind.VM, vm.id, "waits for its storage on " + core.self + ": " + text);
        }
        String awaited = isAway
                ? "its storage to return"
                : dead.map(node -> "the file server to close the files that " + node
                                + " had open, which can take five minutes")
                        .orElse("another host to release its storage");
        vm.stay().trouble = "waiting for " + awaited + " (" + text + ")";
        Duration pause = vm.storage.failed(awaited);
        vm.memory = vm.memory.withNotBefore(core.in(pause));
        return true;
    }

    /**
     * Returns whether the VM had better be tried elsewhere. A stale registration here blocks the other host's handover,
     * and storage that is away may be so for this host only.
     */
    boolean isInVain(TrackedVm vm) {
        boolean isRegistered = vm.is(GuestState.OFF) || vm.is(GuestState.SAVED);
        return vm.storage.state() == StorageWait.State.OVERDUE
                && isRegistered
                && !(vm.stay().isRegisteredAnew && deadHost(vm).isPresent());
    }

    /** Has the files of a VM closed, if it waits for them and its former host is proved dead. */
    void closeHandles(TrackedVm vm) {
        SeenVm seen = vm.record();
        boolean mayStart = seen != null && core.isPlacedHere(seen) && core.lease.mayBegin();
        if (mayStart && vm.storage.takeTurnToClose(core.now)) {
            core.decide(new NodeDecision.CloseHandles(vm.seenRecord().record().spec()));
        }
    }

    /** Returns the node that the VM has just been failed over from, while a file server may still keep its handles. */
    private Optional<NodeId> deadHost(TrackedVm vm) {
        return Optional.ofNullable(vm.record())
                .flatMap(seen -> seen.record().lastFailover())
                .filter(failover ->
                        core.hasRegistrations && core.now.isBefore(failover.at().plus(HANDLES_KEPT)))
                .map(VmFailure::node);
    }
}
