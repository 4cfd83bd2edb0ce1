package io.drover.engine.agent;

import io.drover.model.Assignments;
import io.drover.model.OutsideAct;
import io.drover.model.Phase;
import java.time.Duration;
import java.time.Instant;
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
        boolean isFirst = !core.isFollowing;
        core.isFollowing = true;
        assignments.byVm().forEach((id, assignment) -> {
            TrackedVm vm = core.tracked(id);
            boolean isNew = !vm.isAssigned();
            vm.assignedRevision = assignment.revision();
            vm.isInherited |= isFirst;
            if (isNew || !vm.isAsNewAs(assignment)) {
                read(vm);
            }
        });
        for (TrackedVm vm : core.vms.values()) {
            if (vm.isAssigned() && !assignments.byVm().containsKey(vm.id)) {
                vm.assignedRevision = -1;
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
            if (!vm.isAssigned() && (vm.seen != null || vm.hasCopy)) {
                read(vm);
            }
        }
    }

    void read(TrackedVm vm) {
        if (vm.reading != 0) {
            vm.isReadAgain = true;
            return;
        }
        vm.readAt = Instant.MAX;
        vm.reading = core.nextId();
        vm.readingGivenUpAt = core.in(Timeouts.RESPONSE);
        core.decide(new NodeDecision.ReadRecord(vm.id, vm.reading));
    }

    void answered(TrackedVm vm, long id, Optional<SeenVm> found) {
        if (id != vm.reading) {
            return;
        }
        ended(vm);
        if (vm.isReadAgain) {
            vm.isReadAgain = false;
            read(vm);
            return;
        }
        accept(vm, id, found);
        vm.confirmed = vm.toConfirm;
        vm.toConfirm = null;
        core.changed(vm);
    }

    void failed(TrackedVm vm, long id) {
        if (id == vm.reading) {
            ended(vm);
            vm.isReadAgain = false;
            vm.readAt = core.in(BACK_OFF);
        }
    }

    private static void ended(TrackedVm vm) {
        vm.reading = 0;
        vm.readingGivenUpAt = Instant.MAX;
    }

    private void accept(TrackedVm vm, long id, Optional<SeenVm> found) {
        if (found.isEmpty() && clustered.isExpected(vm.id)) {
            vm.record = null;
            return;
        }
        vm.isUnmanaged = found.isEmpty();
        if (found.isEmpty()) {
            vm.record = null;
            vm.memory = LocalGuest.UNKNOWN;
            // Neither the lease nor a Drover migration paused this guest.
            vm.isHeldByUnknown = false;
            clustered.unlist(vm.id);
            return;
        }
        keep(vm, found.get(), id);
        if (vm.hasSession) {
            core.decide(new NodeDecision.HintMigration(vm.id));
        }
    }

    /** Keeps a record that was read or written, unless a newer one is known. */
    void keep(TrackedVm vm, SeenVm found, long id) {
        if (vm.record != null && found.isOlderThan(vm.record)) {
            return;
        }
        boolean wasAsked = vm.record != null && vm.record.record().has(OutsideAct.Kind.FOUND);
        vm.keep(found, core.self);
        if (found.record().has(OutsideAct.Kind.FOUND) && !wasAsked) {
            core.touch(vm); // The answer must come from a poll that begins after the question.
        }
        if (vm.isMistaken()) {
            vm.seen = null;
            core.touch(vm); // The next poll tells the two apart.
        }
        clustered.follow(vm);
        vm.recordFrom = Math.max(vm.recordFrom, id);
        vm.isUnmanaged = false;
        if (!(found.record().phase() instanceof Phase.Migrating)) {
            vm.isInherited = false;
            vm.attempt = null;
        }
    }

    /** Retries a read that has timed out, or starts one that is due. */
    void tick(TrackedVm vm) {
        if (!core.now.isBefore(vm.readingGivenUpAt)) {
            ended(vm);
            vm.isReadAgain = false;
            read(vm);
        } else if (!core.now.isBefore(vm.readAt)) {
            read(vm);
        }
    }
}
