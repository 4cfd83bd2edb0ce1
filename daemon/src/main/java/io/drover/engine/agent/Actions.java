package io.drover.engine.agent;

import io.drover.engine.migration.Recovery;
import io.drover.model.event.Grounds;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.Optional;

/** Issues actions: one write and one hypervisor call at a time per VM. */
final class Actions {

    private final CoreState core;

    Actions(CoreState core) {
        this.core = core;
    }

    /** Returns whether the write records another failure. */
    static boolean isCounted(SeenVm seen, Duty.Store store) {
        // A full list does not grow.
        return !store.next().failures().equals(seen.record().failures());
    }

    /**
     * Calls the hypervisor. Every call of the core passes through here.
     *
     * @throws IllegalStateException if the call needs the lease and the node does not hold it
     */
    void call(TrackedVm vm, GuestCall call) {
        if (call.precondition().needsLease() && !core.lease.mayBegin()) {
            throw new IllegalStateException(call.kind() + " of vm " + vm.id + " without the lease");
        }
        Optional<VmRecord> record = Optional.ofNullable(vm.record()).map(SeenVm::record);
        switch (call.kind()) {
            case RESUME, RESUME_ON_REQUEST ->
                vm.ownership()
                        .resumeRequested(record.filter(Duties::isToBeShutDown).isPresent());
            case START -> vm.ownership().crashDealtWith();
            case TRY_DISKS -> vm.retries.triesDisks(core.now());
            case SHUT_DOWN -> vm.shutdown.asks(record.orElseThrow(), core.isHostLeaving(), core.now());
            case TURN_OFF -> {
                if (call.grounds().equals(Optional.of(Grounds.SHUTDOWN_OVERDUE))) {
                    vm.shutdown.turnsOff();
                }
            }
            case RESET -> vm.reset.begin();
            case SEPARATE -> vm.ownership().separations.tried(core.now());
            case TIDY -> vm.ownership().tidying.tried(core.now());
            case SAVE, SAVE_FOR_LEASE -> vm.suspension.saveRequestedAt(core.now());
            case HAND_OVER -> vm.handOver.begins(core.now());
            case COPY_DEFINITION ->
                vm.ownership().importRequested(call.definitionImport().orElseThrow());
            case LOCATE ->
                vm.ownership().search.begins(record.orElseThrow().spec().definition());
            case RESTORE_ACTIONS, RESTORE_DELAY, NOTE_AGAIN -> vm.lettingGo.tried(core.now());
            case PREPARE_IMPORT -> vm.ownership().preparationTried();
            default -> {}
        }
        if (vm.known.isRemoved() && call.precondition().needsLease()) {
            vm.known.letGo();
        }
        long id = core.nextId();
        if (!call.isBackground()) {
            long memory = record.map(known -> known.spec().memory()).orElse(0L);
            vm.pending.begin(new PendingCall(id, call, core.in(call.timeout(memory))));
        }
        core.decide(new NodeDecision.Call(vm.id, id, call, record));
    }

    /** Stops waiting for a guest that was asked to shut down, so that another call can be made. */
    void abandonShutdownCall(TrackedVm vm) {
        PendingCall pending = vm.pending.call();
        if (pending != null && vm.pending.awaitsShutdown()) {
            core.decide(new NodeDecision.CallOff(pending.id()));
            vm.pending.endCall(pending.id());
            vm.shutdown.mayHaveAccepted();
        }
    }

    /**
     * Writes a record.
     *
     * @param what the message to report once it is stored; empty if already reported
     */
    void store(TrackedVm vm, SeenVm seen, Duty.Store store, String what) {
        write(vm, new PendingWrite.OfDuty(core.nextId(), core.now(), seen, store, what), seen, store.next());
    }

    /** Writes what a recovery has decided. */
    void recover(TrackedVm vm, SeenVm seen, Recovery.Write write) {
        write(vm, new PendingWrite.OfRecovery(core.nextId(), core.now(), write), seen, write.next());
    }

    private void write(TrackedVm vm, PendingWrite action, SeenVm seen, VmRecord next) {
        // The guest is off because it has not started here yet, or possibly because of self-fencing. Whatever the
        // write's outcome, its next start is not a restart.
        boolean isNew = seen.record().phase() instanceof Phase.Assigned || (vm.isOff() && core.lease.wasEverMarked());
        if (isNew && core.isClaim(seen, next)) {
            vm.stopExcused();
        }
        if (core.isClaim(seen, next) && Duties.isToBeShutDown(next)) {
            vm.shutdown.mayHaveAccepted();
        }
        if (!next.phase().equals(seen.record().phase())) {
            vm.known.ownerMayChange(action.id());
        }
        vm.pending.begin(action);
        core.decide(new NodeDecision.Commit(vm.id, action.id(), seen, next));
    }
}
