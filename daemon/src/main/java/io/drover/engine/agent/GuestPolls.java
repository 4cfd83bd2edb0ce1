package io.drover.engine.agent;

import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Severity;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ReplicationRole;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Polls the hypervisor periodically and after each action, one poll at a time. */
final class GuestPolls {
    private static final Duration POLL = Duration.ofSeconds(1);

    private final CoreState core;
    private final GuestNaming naming;
    private final RecordReads reads;
    private final Surveys surveys;
    private final Reading polling = new Reading();

    /** The identifiers of the guests that every poll has found. Nobody has brought these here, whatever they are called. */
    private final Set<String> residents = new HashSet<>();

    GuestPolls(CoreState core, ClusteredGuests clustered, RecordReads reads, Surveys surveys) {
        this.core = core;
        this.surveys = surveys;
        this.naming = new GuestNaming(core, clustered);
        this.reads = reads;
    }

    void poll() {
        if (polling.want()) {
            begin();
        }
    }

    /** Applies the coordinator's word on which guest each name means. */
    void named(Map<VmId, String> identifiers) {
        if (naming.tell(identifiers)) {
            poll();
        }
    }

    private void begin() {
        long id = core.nextId();
        polling.begin(id, core.now());
        core.decide(new NodeDecision.Poll(id));
    }

    void answered(NodeEvent.Polled poll) {
        if (polling.awaits(poll.id())) {
            see(poll.id(), poll.guests(), poll.turnedOff());
            ended();
        }
    }

    void failed(long id) {
        if (polling.awaits(id)) {
            ended();
        }
    }

    private void ended() {
        if (polling.end()) {
            begin();
        } else {
            polling.plan(core.in(POLL));
        }
    }

    private void see(long id, List<GuestStatus> guests, Set<VmId> turnedOff) {
        boolean isFirst = core.lastPoll() == 0;
        core.pollAnswered(id);
        Set<String> present = guests.stream().map(GuestStatus::hypervisorId).collect(Collectors.toSet());
        if (isFirst) {
            residents.addAll(present);
        }
        residents.retainAll(present);
        Map<VmId, List<GuestStatus>> found = naming.sorted(guests);
        for (TrackedVm vm : core.vms.values()) {
            // An observation made before a call ended says nothing about the state after it.
            if (vm.pending.isCalling() || !vm.pollFreshness.trustsPoll(id)) {
                continue;
            }
            boolean wasBlind = vm.pollFreshness.state() != PollFreshness.State.CURRENT;
            GuestStatus before = vm.guest();
            List<GuestStatus> named = found.getOrDefault(vm.id, List.of());
            vm.identity.hostIs(surveys.abilities().computer());
            if (vm.identity.see(named)) {
                core.tell(
                        isReplicaOnly(vm, named) ? Severity.INFO : Severity.WARNING,
                        EventKind.VM,
                        vm.id,
                        (vm.identity.hasCopy()
                                        ? "a replica or another copy of it"
                                        : "another virtual machine of this name")
                                + " is on " + core.self + ", and is left alone");
            }
            boolean isSame = Objects.equals(before, vm.guest());
            if (!isSame) {
                changes(vm, before);
                OutsideActs.notice(core, vm, before, isFirst || isOnlyRenamed(vm));
                if (before != null && isOnlyRetired(vm, before, named)) {
                    vm.presence.explained();
                }
            }
            if (vm.isOff() && turnedOff.contains(vm.id)) {
                vm.stopExcused();
            }
            if (vm.identity.hasLookalike() && vm.known.isUnknown() && !vm.reading.isUnderWay()) {
                reads.read(vm);
            }
            noteUnexplainedPause(vm, !isSame);
            vm.pollFreshness.polled();
            if (isFirst || wasBlind || !isSame || vm.isEvaluatedAtEachPoll()) {
                core.changed(vm);
            }
        }
    }

    /** A guest with an earlier definition is the VM only while it is in memory. Nobody has taken it away after that. */
    private static boolean isOnlyRetired(TrackedVm vm, GuestStatus before, List<GuestStatus> named) {
        return vm.identity.hasRetired()
                && named.stream().anyMatch(guest -> guest.definition().equalsIgnoreCase(before.definition()));
    }

    /** Memory that has lain here under another name may be older than the VM's disks. */
    private boolean isOnlyRenamed(TrackedVm vm) {
        GuestStatus guest = vm.guest();
        return guest != null && !naming.identifierOf(vm.id).isEmpty() && residents.contains(guest.hypervisorId());
    }

    private void noteUnexplainedPause(TrackedVm vm, boolean isNew) {
        boolean isOfForgotten = isNew && core.now().isBefore(core.forgottenCallsUntil());
        if (vm.is(GuestState.PAUSED) && isOfForgotten) {
            vm.suspension.pausedByUntracedCall();
            // The next agent process will find saved state, and must not attribute this pause to an operator.
            core.markHold();
        } else if (vm.is(GuestState.PAUSED) && vm.pollFreshness.state() == PollFreshness.State.AFTER_MIGRATION) {
            core.pausedByMigration(vm);
        }
    }

    private void changes(TrackedVm vm, @Nullable GuestStatus before) {
        GuestStatus now = vm.guest();
        if (before == null
                || now == null
                || before.state() != now.state()
                || before.vitals() != now.vitals()
                || before.replicationRole() != now.replicationRole()) {
            surveys.hostChanged();
        }
        boolean wasThere =
                before != null && (before.state() == GuestState.RUNNING || before.state() == GuestState.PAUSED);
        if (wasThere && vm.isOff() && (core.lease.isMarked() || !core.lease.isHeld())) {
            // Self-fencing has turned it off, and may have had no room for a note. This is not a VM failure.
            vm.stopExcused();
        }
        if (vm.startWait.isWaiting() && (vm.is(GuestState.OFF) || vm.is(GuestState.SAVED))) {
            // The registration it was waiting for has arrived.
            vm.startWait.end();
            vm.nextAttemptAt(core.now());
        }
        if (!vm.is(GuestState.PAUSED)) {
            vm.suspension.pauseEnded();
        }
        if (vm.guest() != null) {
            ReportedCrashes.notice(core, vm, vm.guest(), before == null);
        }
        if (vm.guest() != null && vm.known.isUnknown()) {
            reads.read(vm);
        }
    }

    /** Returns when the next poll or timeout is due. */
    Instant dueAt() {
        return polling.dueAt();
    }

    void tick() {
        if (!core.now().isBefore(polling.dueAt())) {
            begin();
        }
    }

    /** A replica is meant to be there, and so is the old copy that a planned failover is about to make one. */
    private static boolean isReplicaOnly(TrackedVm vm, List<GuestStatus> named) {
        SeenVm seen = vm.record();
        return vm.identity.hasCopy()
                && (named.stream().allMatch(guest -> guest.replicationRole() == ReplicationRole.STANDBY)
                        || (seen != null && seen.record().replica().underWay().isPresent()));
    }
}
