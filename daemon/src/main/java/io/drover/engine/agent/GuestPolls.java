package io.drover.engine.agent;

import io.drover.model.GuestState;
import io.drover.model.GuestStatus;
import io.drover.model.Severity;
import io.drover.model.TimeOrder;
import io.drover.model.Topic;
import io.drover.model.VmId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Polls the hypervisor periodically and after each action, one poll at a time. */
final class GuestPolls {
    private static final Duration POLL = Duration.ofSeconds(1);

    private final CoreState core;
    private final RecordReads reads;
    private long looking;
    private boolean isLookAgain;
    private Instant givenUpAt = Instant.MAX;
    private Instant nextAt = Instant.MAX;

    GuestPolls(CoreState core, RecordReads reads) {
        this.core = core;
        this.reads = reads;
    }

    void look() {
        if (looking != 0) {
            isLookAgain = true;
            return;
        }
        isLookAgain = false;
        nextAt = Instant.MAX;
        looking = core.nextId();
        givenUpAt = core.in(Timeouts.RESPONSE);
        core.decide(new NodeDecision.Look(looking));
    }

    void answered(long id, List<GuestStatus> guests) {
        if (id == looking) {
            see(id, guests);
            ended();
        }
    }

    void failed(long id) {
        if (id == looking) {
            ended();
        }
    }

    private void ended() {
        looking = 0;
        givenUpAt = Instant.MAX;
        if (isLookAgain) {
            look();
        } else {
            nextAt = core.in(POLL);
        }
    }

    private void see(long id, List<GuestStatus> guests) {
        boolean isFirst = core.lastLook == 0;
        core.lastLook = id;
        Map<VmId, List<GuestStatus>> found = new HashMap<>();
        for (GuestStatus guest : guests) {
            found.computeIfAbsent(guest.vm(), unused -> new ArrayList<>()).add(guest);
            core.tracked(guest.vm());
        }
        for (TrackedVm vm : core.vms.values()) {
            // An observation made before a call ended says nothing about the state after it.
            if (vm.call != null || vm.cut != null || vm.touched >= id) {
                continue;
            }
            boolean wasBlind = vm.touched != 0;
            vm.touched = 0;
            GuestStatus before = vm.seen;
            if (vm.see(found.getOrDefault(vm.id, List.of()))) {
                core.tell(
                        Severity.WARNING,
                        Topic.VM,
                        vm.id,
                        (vm.hasCopy ? "a replica or another copy of it" : "another virtual machine of this name")
                                + " is on " + core.self + ", and is left alone");
            }
            boolean isSame = Objects.equals(before, vm.seen);
            if (!isSame) {
                changes(vm, before);
                OutsideActs.notice(core, vm, before, isFirst);
            }
            if (vm.hasCopy && vm.record == null && !vm.isUnmanaged && vm.reading == 0) {
                reads.read(vm);
            }
            noteUnexplainedPause(vm, !isSame);
            if (isFirst || wasBlind || !isSame || vm.isWaiting) {
                core.changed(vm);
            }
        }
    }

    private void noteUnexplainedPause(TrackedVm vm, boolean isNew) {
        boolean isOfForgotten = isNew && core.now.isBefore(core.forgottenCallsUntil);
        if (vm.is(GuestState.PAUSED) && isOfForgotten) {
            vm.isHeldByUnknown = true;
            // The next agent process will find saved state, and must not attribute this pause to an operator.
            core.markHold();
        } else if (vm.is(GuestState.PAUSED) && vm.isAfterMigration) {
            core.pausedByMigration(vm);
        }
        vm.isAfterMigration = false;
    }

    private void changes(TrackedVm vm, @Nullable GuestStatus before) {
        boolean wasThere =
                before != null && (before.state() == GuestState.RUNNING || before.state() == GuestState.PAUSED);
        if (wasThere && vm.isOff() && (core.lease.isMarked() || !core.lease.isHeld())) {
            // The guard, or someone acting in its place, turned the guest off. This is not a VM failure.
            vm.memory = vm.memory.withStartable(true);
        }
        if (vm.lockedTries > 0 && (vm.is(GuestState.OFF) || vm.is(GuestState.SAVED))) {
            // The registration it was waiting for has arrived.
            vm.lockedTries = 0;
            vm.memory = vm.memory.withNotBefore(core.now);
        }
        if (!vm.is(GuestState.PAUSED)) {
            vm.isHeldByPerson = false;
            vm.isHeldByUnknown = false;
        }
        if (vm.seen != null && vm.record == null && !vm.isUnmanaged) {
            reads.read(vm);
        }
    }

    /** Returns when the next poll or timeout is due. */
    Instant dueAt() {
        return TimeOrder.earlier(givenUpAt, nextAt);
    }

    void tick() {
        if (!core.now.isBefore(givenUpAt)) {
            looking = 0;
            look();
        } else if (!core.now.isBefore(nextAt)) {
            look();
        }
    }
}
