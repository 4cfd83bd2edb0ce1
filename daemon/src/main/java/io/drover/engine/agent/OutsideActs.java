package io.drover.engine.agent;

import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Grounds;
import io.drover.model.event.Severity;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.OutsideAct.Kind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Allows for the other hands on a guest: people, backups and other managers. These rules come before {@link Duties},
 * which take every difference between a record and its guest for a fault.
 *
 * <p>A guest that somebody has moved or started here is a <em>stray</em>. It may be the VM's only running copy, so it
 * is reported and left alone. The coordinator asks the owner, who either gives the VM up or answers that it runs the
 * guest too. Only then is the stray turned off. If it has files of its own, {@link GuestMatch} takes it for a
 * copy instead.
 */
final class OutsideActs implements VmRule {
    private static final Answer LEAVE_ALONE = Answer.waitFor(Wait.Reason.OTHERS);

    /** How often a stray's record is read. No assignment tells this node of a change. */
    static final Duration READ_EVERY = Duration.ofSeconds(1);

    /** How long an owner may take to miss a guest and to store that. */
    private static final Duration MISSED_WITHIN = Duration.ofSeconds(5);

    /** How long a guest may look off at the end of a migration that somebody else began. */
    private static final Duration LEAVES_WITHIN = Duration.ofSeconds(15);

    private final CoreState core;
    private final HeldGuests held;

    OutsideActs(CoreState core, HeldGuests held) {
        this.core = core;
        this.held = held;
    }

    /** Notes what a poll shows of others' acts. Drover's own calls have changed {@code before} already. */
    static void notice(CoreState core, TrackedVm vm, @Nullable GuestStatus before, boolean isFirstPoll) {
        GuestStatus now = vm.guest();
        if (now == null) {
            boolean mayBeHandedOver =
                    before != null && !before.state().isInMemory() && vm.handOver.mayTakeEffect(core.now());
            vm.presence.went(
                    vm.hasSession()
                            || vm.pollFreshness.state() == PollFreshness.State.AFTER_MIGRATION
                            || mayBeHandedOver,
                    before != null && before.state() == GuestState.OFF);
            tellIfDeleted(core, vm);
        } else if (before != null) {
            vm.presence.changed(before.state(), now.state(), core.lastId());
        } else if (!isFirstPoll) {
            vm.presence.arrived(core.lastId());
            vm.ownership().guestRegistered();
            vm.handOver.holdUntil(core.in(MISSED_WITHIN));
        }
        if (before == null || now == null || before.state() != now.state()) {
            vm.pollFreshness.outdateSurveys(core.lastId());
            vm.suspension.forgetWhoSaved();
            if (vm.is(GuestState.SAVED) && !isFirstPoll) {
                noticeSave(core, vm, before);
            } else if (vm.is(GuestState.PAUSED) && before != null && before.state() == GuestState.RUNNING) {
                tellIfPausedByOthers(core, vm);
            }
        }
    }

    private static void noticeSave(CoreState core, TrackedVm vm, @Nullable GuestStatus before) {
        boolean wasInMemory = before != null && before.state().isInMemory();
        if (core.lease.isMarked() && (wasInMemory || before == null)) {
            vm.suspension.savedForLease();
        } else if (wasInMemory && !core.isHostLeaving()) {
            vm.suspension.foundSaved(core.now());
        }
    }

    private static void tellIfPausedByOthers(CoreState core, TrackedVm vm) {
        boolean mayBeDrover = core.lease.isMarked()
                || !core.lease.isHeld()
                || vm.hasSession()
                || vm.pollFreshness.state() == PollFreshness.State.AFTER_MIGRATION
                || core.now().isBefore(core.forgottenCallsUntil());
        if (!mayBeDrover
                && !vm.is(Vitals.STALLED)
                && !vm.isBusyOnHost()
                && vm.record() != null
                && core.isPlacedHere(vm.record())) {
            core.tell(Severity.INFO, EventKind.VM, vm.id, "was paused outside Drover, and stays paused");
        }
    }

    /** Tells of a VM that somebody has created or brought here, as soon as it is known not to be a role. */
    static void tellIfNew(CoreState core, TrackedVm vm) {
        if (vm.isToBeAnnounced() && !vm.mayBeRole(core.hasRegistrations)) {
            vm.announced();
            if (vm.isNewcomer()) {
                core.tell(
                        Severity.INFO,
                        EventKind.VM_APPEARED,
                        vm.id,
                        "is new on " + core.self + ", and not highly available until it is added to the cluster");
            }
        }
    }

    /** A placed VM that vanishes changes its record, and that is told. */
    private static void tellIfDeleted(CoreState core, TrackedVm vm) {
        boolean restedHere =
                vm.record() != null && vm.record().record().phase().equals(new Phase.Stopped(Optional.of(core.self)));
        if (core.hasRegistrations
                && restedHere
                && vm.presence.hasVanished()
                && !vm.seenRecord().record().spec().isRole()) {
            core.tell(
                    Severity.WARNING,
                    EventKind.VM_VANISHED,
                    vm.id,
                    "has gone from " + core.self + "; if it was deleted, remove it from the cluster");
        }
    }

    /** Returns whether a guest that is off has come so lately that its owner may not have missed it yet. */
    static boolean mayHaveCrashedOnArrival(CoreState core, TrackedVm vm) {
        return vm.presence.hasArrived() && vm.is(GuestState.OFF) && vm.handOver.isHeld(core.now());
    }

    /** Returns whether somebody else has brought the guest here, where its record does not place it. */
    boolean isStray(TrackedVm vm) {
        // A guest that runs under this lease cannot have been failed over, so it may well be the only one.
        boolean isLeftBehind = vm.presence.isOwn() && !(vm.presence.isOnlyReceived() && vm.is(GuestState.RUNNING));
        if (!core.hasRegistrations
                || vm.record() == null
                || isLeftBehind
                || hasOutlastedFailover(vm, vm.record().record())
                || vm.identity.isAmbiguous()) {
            return false;
        }
        // Memory that was saved, or paused for a lease, may be older than the disks, unless it has just come with the
        // VM.
        boolean hasJustCome = vm.presence.hasArrived() && (vm.is(GuestState.PAUSED) || vm.is(GuestState.SAVED));
        boolean isPausedByHand = vm.is(GuestState.PAUSED) && !held.isHeldHere(vm);
        return (vm.is(GuestState.RUNNING)
                        || hasJustCome
                        || isPausedByHand
                        || isFoundAgain(vm, vm.record().record()))
                && !vm.record().record().phase().nodes().contains(core.self);
    }

    /**
     * Whether nothing was there to stop the guest when the lease expired, and its VM has failed over since. Its memory
     * may be older than the disks, so it must not take the VM back, even from an owner that cannot run it.
     */
    private boolean hasOutlastedFailover(TrackedVm vm, VmRecord record) {
        GuestStatus guest = vm.guest();
        return guest != null
                && vm.presence.isUnchangedSince(core.returnedLateAt())
                && !record.spec().isUnleased()
                && DefinitionPath.isEarlier(guest.definition(), record.spec().definition());
    }

    /**
     * Whether a VM that its last host misses is here, and has crashed or stopped with this host's lease or power before
     * the cluster heard of the move. A copy that a failover has left behind has another definition.
     */
    private boolean isFoundAgain(TrackedVm vm, VmRecord record) {
        GuestStatus guest = vm.guest();
        boolean isHeld = held.isHeldHere(vm) || (vm.is(GuestState.SAVED) && vm.suspension.isSavedForLease());
        boolean hasDied = vm.is(GuestState.OFF)
                && !(vm.presence.hasArrived() && vm.local().isShutDown());
        return record.outsideAct()
                        .filter(act ->
                                act.kind() == Kind.TAKEN_AWAY && !act.node().equals(core.self))
                        .isPresent()
                && core.hasRegistrations
                && guest != null
                && guest.definition().equalsIgnoreCase(record.spec().definition())
                && (isHeld || hasDied);
    }

    @Override
    public void observe(TrackedVm vm, SeenVm seen) {
        VmRecord record = seen.record();
        Phase phase = record.phase();
        if (vm.guest() != null && isReceived(phase)) {
            vm.presence.receive(vm.known.request());
        } else if (vm.guest() != null && core.isPlacedHere(seen)) {
            vm.presence.acknowledge(vm.known.request());
        }
        if (phase.nodes().contains(core.self) && !(phase instanceof Phase.Placed)) {
            vm.presence.explained();
        }
        if (core.isPlacedHere(seen) && !vm.hasSession() && !held.hasStopped(vm, seen)) {
            ReportedCrashes.observe(core, vm, record);
            observeJob(vm, record);
            if (record.has(Kind.SAVED) && vm.suspension.isSavedByOthers()) {
                // The record says so from now on.
                vm.suspension.forgetWhoSaved();
            }
        }
    }

    @Override
    public Answer decide(TrackedVm vm, SeenVm seen) {
        // A record from before the guest appeared does not make it this node's own.
        boolean isRecordTooOld = vm.guest() != null
                && (core.isPlacedHere(seen) || isReceived(seen.record().phase()))
                && !vm.presence.isOwn()
                && core.hasRegistrations;
        return (isRecordTooOld ? Answer.notYet(Wait.Reason.OWNER, Instant.MAX) : Answer.NONE)
                .or(() -> byPhase(vm, seen));
    }

    private Answer byPhase(TrackedVm vm, SeenVm seen) {
        VmRecord record = seen.record();
        Phase phase = record.phase();
        if (vm.hasSession()
                || (phase instanceof Phase.Migrating && phase.nodes().contains(core.self))) {
            return Answer.NONE;
        } else if (core.isPlacedHere(seen)) {
            return asOwner(vm, record, held.hasStopped(vm, seen));
        } else if (isStray(vm)) {
            return asFinder(vm, record);
        } else if (phase.nodes().contains(core.self)) {
            return phase instanceof Phase.Assigned && record.spec().isWatched()
                    ? store(record.stopped(core.self), "is not started, because it is only monitored")
                    : Answer.NONE;
        } else if (phase instanceof Phase.Placed && mayHaveCrashedOnArrival(core, vm)) {
            // If it were handed back, its owner could not tell it from a VM that a backup has restored.
            return Answer.waitFor(Wait.Reason.OWNER);
        }
        boolean isBusy = vm.isOff() && vm.waitsFor().isWaiting();
        boolean hasGivenWay = vm.is(Vitals.STALLED) && phase instanceof Phase.Stopped && Duties.isToRun(record);
        return record.spec().isWatched() || record.has(Kind.TAKEN_AWAY) || isBusy || hasGivenWay
                ? LEAVE_ALONE
                : Answer.NONE;
    }

    private boolean isReceived(Phase phase) {
        return phase instanceof Phase.Migrating move && move.target().equals(core.self);
    }

    private Answer asFinder(TrackedVm vm, VmRecord record) {
        return record.isDoubledOn(core.self)
                        && !vm.is(GuestState.SAVED)
                        && !record.spec().isWatched()
                ? Answer.notYet(Wait.Reason.OWNER, Instant.MAX)
                        .or(() -> Answer.of(GuestCall.of(GuestCall.Kind.TURN_OFF_COPY, Grounds.OWNER_HAS_IT)))
                : Answer.waitFor(Wait.Reason.OWNER);
    }

    private Answer asOwner(TrackedVm vm, VmRecord record, boolean isHeld) {
        if (vm.presence.hasVanished() && core.hasRegistrations) {
            return store(
                    record.takenAwayFrom(core.self, vm.presence.wentWhileOff()),
                    "has gone from " + core.self
                            + (record.spec().isRole()
                                    ? ", as its Windows cluster has decided"
                                    : ": somebody has moved or removed it"));
        }
        if (record.has(Kind.FOUND)) {
            return answerFinder(vm, record);
        }
        if (vm.identity.hasCopy() && vm.guest() == null && core.hasRegistrations) {
            return Answer.of(new Duty.Store(
                    record.stopped(core.self),
                    EventKind.VM_GIVEN_BACK,
                    "is given back, because " + core.self + " has another copy of it"));
        }
        return isHeld ? Answer.NONE : ReportedCrashes.decide(core, vm, record).or(() -> ofOwnGuest(vm, record));
    }

    private Answer ofOwnGuest(TrackedVm vm, VmRecord record) {
        if (record.has(Kind.SAVED) && !vm.is(GuestState.SAVED)) {
            return store(record.withoutOutsideAct(), "is no longer saved");
        }
        return awaitJob(vm, record).or(() -> record.spec().isWatched() ? watch(vm, record) : saved(vm, record));
    }

    private Answer awaitJob(TrackedVm vm, VmRecord record) {
        Instant crashIsSureAt = vm.ownership().crashIsSureAt();
        if (!vm.isBusyOnHost() || !core.now().isBefore(crashIsSureAt)) {
            return Answer.NONE;
        }
        boolean isUrgent = record.stopRequest()
                .filter(request -> request.isUrgent() || core.isHostLeaving())
                .isPresent();
        return isUrgent || record.storageMove().isPresent()
                ? Answer.notYet(Wait.Reason.HOST_JOB, crashIsSureAt)
                : Answer.waitFor(Wait.Reason.HOST_JOB, crashIsSureAt);
    }

    private Answer answerFinder(TrackedVm vm, VmRecord record) {
        NodeId finder = record.outsideAct().orElseThrow().node();
        GuestStatus guest = vm.guest();
        // A guest that stands still has older memory than the one that somebody has started in its place.
        if (guest == null || guest.state() != GuestState.RUNNING || vm.is(Vitals.STALLED)) {
            return store(record.stopped(core.self), "is released by " + core.self + ", because it is on " + finder);
        }
        // The finder compares its guest's files with the record, so the answer waits until the record names those here.
        return record.spec().isUnrelatedTo(guest.definition())
                ? Answer.NONE
                : store(record.withOutsideAct(Kind.DOUBLED, finder), "is on " + core.self + " and on " + finder);
    }

    /** A backup may go on for hours after its guest has crashed. Only a start shows whether Hyper-V allows one. */
    private void observeJob(TrackedVm vm, VmRecord record) {
        OwnershipState state = vm.ownership();
        if (!vm.isBusyOnHost() || !vm.is(GuestState.OFF) || vm.local().isShutDown() || !Duties.isToRun(record)) {
            state.crashRuledOut();
        } else if (!vm.memory().startable()) {
            state.crashSuspected(core.in(LEAVES_WITHIN));
        }
    }

    private Answer watch(TrackedVm vm, VmRecord record) {
        if (vm.isOff()) {
            return store(record.withDesired(DesiredState.OFF).stopped(core.self), "is off, and is only monitored");
        }
        return Duties.isToRun(record)
                ? LEAVE_ALONE
                : store(
                        record.withDesired(DesiredState.RUNNING).withoutStopRequest(),
                        "is not stopped, because it is only monitored");
    }

    private Answer saved(TrackedVm vm, VmRecord record) {
        if (record.has(Kind.SAVED) && vm.suspension.isSavedForLease()) {
            return store(record.withoutOutsideAct(), "was saved by self-fencing, and will be restored");
        } else if (record.has(Kind.SAVED)) {
            return Duties.isToRun(record) ? LEAVE_ALONE : Answer.NONE;
        }
        return vm.suspension.isSavedByOthers() && core.hasRegistrations && Duties.isToRun(record)
                ? store(
                        record.withOutsideAct(Kind.SAVED, core.self, core.recordTime()),
                        "was saved outside Drover, and stays saved")
                : Answer.NONE;
    }

    private static Answer store(VmRecord next, String why) {
        return Answer.of(new Duty.Store(next, why));
    }
}
