package io.drover.engine.agent;

import io.drover.model.vm.Assignments;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import java.time.Duration;
import java.util.Optional;

/** Reads VM records, one read at a time per VM. A notification during a read triggers one more. */
final class RecordReads {
    private static final Duration BACK_OFF = Duration.ofSeconds(2);

    private final CoreState core;
    private final ClusteredGuests clustered;

    RecordReads(CoreState core, ClusteredGuests clustered) {
        this.core = core;
        this.clustered = clustered;
    }

    /** Applies the node's assignments. */
    void follow(Assignments assignments) {
        boolean isFirst = !core.isFollowing();
        core.assignmentsRead();
        assignments.byVm().forEach((id, assignment) -> {
            TrackedVm vm = core.tracked(id);
            boolean isNew = !vm.known.isAssigned();
            vm.known.assign(assignment);
            if (isFirst) {
                vm.attempt.inherit();
            }
            if (isNew || !vm.known.isAsNewAsAssigned()) {
                read(vm);
            }
        });
        for (TrackedVm vm : core.vms.values()) {
            if (vm.known.isAssigned() && !assignments.byVm().containsKey(vm.id)) {
                vm.known.assign(null);
                read(vm);
            }
        }
        if (isFirst) {
            core.allChanged();
        }
    }

    void readAll() {
        core.vms.values().forEach(this::read);
    }

    void readUnmanaged() {
        for (TrackedVm vm : core.vms.values()) {
            if (!vm.known.isAssigned() && (vm.guest() != null || vm.identity.hasLookalike())) {
                read(vm);
            }
        }
    }

    void read(TrackedVm vm) {
        if (vm.reading.want()) {
            begin(vm);
        }
    }

    private void begin(TrackedVm vm) {
        long id = core.nextId();
        vm.reading.begin(id, core.now());
        core.decide(new NodeDecision.ReadRecord(vm.id, id));
    }

    void answered(TrackedVm vm, long id, Optional<SeenVm> found) {
        if (!vm.reading.awaits(id)) {
            return;
        }
        boolean wasOvertaken = vm.reading.end();
        if (wasOvertaken) {
            begin(vm);
            return;
        }
        accept(vm, id, found);
        vm.confirmation.recordRead();
        core.changed(vm);
    }

    void failed(TrackedVm vm, long id) {
        if (vm.reading.awaits(id)) {
            vm.reading.end();
            vm.reading.plan(core.in(BACK_OFF));
            noteFailure(vm);
        }
    }

    /** See {@link UnrecordedRestarts}. */
    private void noteFailure(TrackedVm vm) {
        if (vm.is(GuestState.OFF)) {
            vm.readFailed();
            core.changed(vm);
        }
    }

    private void accept(TrackedVm vm, long id, Optional<SeenVm> found) {
        if (found.isPresent()) {
            keep(vm, found.get(), id);
            if (vm.hasSession()) {
                core.decide(new NodeDecision.HintMigration(vm.id));
            }
        } else if (vm.known.isRemoved() || isToBeLetGo(vm)) {
            vm.known.removed(id);
        } else {
            if (vm.known.isUnknown() && vm.isNewcomer() && !clustered.isExpected(vm.id)) {
                vm.foundToBeNew();
            }
            clustered.hasNoRecord(vm);
        }
    }

    /** Returns whether the lease may have stopped a guest that was to run here by the last record that was seen. */
    private boolean isToBeLetGo(TrackedVm vm) {
        SeenVm last = vm.record();
        return last != null
                && core.isPlacedHere(last)
                && Duties.isToRun(last.record())
                && !last.record().has(OutsideAct.Kind.SAVED)
                && !vm.hasSession()
                && core.lease.isMarked()
                && (vm.is(GuestState.PAUSED) || vm.is(GuestState.SAVED) || vm.pending.isCalling());
    }

    /** Keeps a record that was read or written, unless a newer one is known. */
    void keep(TrackedVm vm, SeenVm found, long id) {
        if (vm.record() != null && found.isOlderThan(vm.record())) {
            return;
        }
        boolean wasAsked = vm.record() != null && vm.record().record().has(OutsideAct.Kind.FOUND);
        boolean isNewOwner = found.record().phase().nodes().contains(core.self)
                && (vm.record() == null
                        || vm.record().record().generation() != found.record().generation());
        vm.keep(found, id, core.self);
        if (found.record().has(OutsideAct.Kind.FOUND) && !wasAsked) {
            core.touch(vm); // The answer must come from a poll that begins after the question.
        }
        if (isNewOwner && vm.identity.hasCopy() && !vm.identity.hasRetired()) {
            core.touch(vm); // An operator may have made that copy the VM.
        }
        if (isNewOwner && found.record().phase() instanceof Phase.Assigned && isOnlyRegistered(vm)) {
            core.touch(vm); // Whoever asked for the start may have removed or restored the registration just before.
        }
        if (vm.identity.compareWithRecord()) {
            core.touch(vm); // The next poll tells the two apart.
        }
        if (found.record().copyOn(core.self).filter(OtherCopy::isInConflict).isPresent()) {
            // No assignment tells this node that the other copy has gone, and that its own is the VM.
            vm.reading.plan(core.in(OutsideActs.READ_EVERY));
        }
        clustered.follow(vm);
    }

    private boolean isOnlyRegistered(TrackedVm vm) {
        return core.hasRegistrations && (vm.is(GuestState.OFF) || vm.is(GuestState.SAVED));
    }

    /** Repeats a read that has timed out, or starts one that is due. */
    void tick(TrackedVm vm) {
        if (!core.now().isBefore(vm.reading.dueAt())) {
            if (vm.reading.isUnderWay()) {
                noteFailure(vm);
            }
            begin(vm);
        }
    }
}
