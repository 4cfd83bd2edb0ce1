package io.drover.engine.agent;

import io.drover.model.BackOff;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.report.GuestWait;
import io.drover.model.report.HostedVm;
import io.drover.model.vm.BootValues;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.Phase;
import io.drover.model.vm.ScratchNames;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a core knows of one VM. Each part answers one question, and changes only through its own methods. */
final class TrackedVm {
    final VmId id;

    // ---- its record
    final KnownRecord known = new KnownRecord();
    final Reading reading = new Reading();
    final Confirmation confirmation = new Confirmation();

    /** Whether a read has failed since the last evaluation, while the guest was off. */
    private boolean hasReadFailed;

    // ---- its guest
    final Presence presence = new Presence();
    final GuestMatch identity = new GuestMatch(known, presence);
    final PollFreshness pollFreshness = new PollFreshness();
    final Suspension suspension = new Suspension();
    final Escalation escalation = new Escalation();

    // ---- its start
    final StartGate gate = new StartGate();
    final StartWait startWait = new StartWait();
    final WarmUp warmUp = new WarmUp();
    final ResetOrder reset = new ResetOrder();

    // ---- its moves
    /** Whether a migration session sends or receives the guest. While one does, no duty touches the guest. */
    private boolean hasSession;

    final KnownAttempt attempt = new KnownAttempt();
    final HandOverProgress handOver = new HandOverProgress();
    final Repetition retirement = new Repetition(new BackOff(Duration.ofSeconds(2), Duration.ofSeconds(15)));
    final RetirementAlarm retirementAlarm = new RetirementAlarm();

    // ---- what the core has asked for
    final PendingActions pending = new PendingActions();
    final CallRetries retries = new CallRetries();
    final ShutdownWait shutdown = new ShutdownWait();
    final CancelledShutdown cancelledShutdown = new CancelledShutdown();

    /** What {@link Duties} needs to know of earlier starts and migrations. {@link #local} adds the present. */
    private LocalGuest memory = LocalGuest.UNKNOWN;

    /** What the last survey said about the guest. */
    private @Nullable HostedVm definition;

    /** When the VM must be evaluated again. */
    private Instant evaluateAt = Instant.MAX;

    private final List<Wait> waits = new ArrayList<>();

    /** A recovery is waiting, so even a poll that shows no change has the VM evaluated. */
    private boolean isEvaluatedAtEachPoll;

    /** Whether it is a newcomer that has not been told of yet. */
    private boolean isToBeAnnounced;

    /** Whether the guest was the VM itself when the cluster last had it. See {@link LettingGo}. */
    private boolean wasLastHere;

    /** The former values that the VM's record had last. They outlast the record. See {@link LettingGo}. */
    private BootValues formerValues = BootValues.NONE;

    final BootOrder bootOrder = new BootOrder();

    final Repetition lettingGo = new Repetition(new BackOff(Duration.ofSeconds(5), Duration.ofHours(1)));

    /** Whether this core has started the guest, or seen it run. */
    private boolean hasRun;

    /** The core's last id when the VM was last running, assigned or cleared to start here; 0 if it never was. See {@link CopyCheck}. */
    private long lastActiveId;

    /** Until when a start that the hypervisor has not answered may still take effect. */
    private Instant unansweredStartUntil = Instant.MIN;

    private OwnershipState ownership = new OwnershipState();

    /** {@link GuestStatus#lastCrash} at the last poll. A status that a call has changed does not have it. */
    private long lastCrash;

    TrackedVm(VmId id) {
        this.id = id;
    }

    /** Keeps the record that the read or write with this id has produced. */
    void keep(SeenVm found, long request, NodeId self) {
        SeenVm before = record();
        if (before == null || before.record().generation() != found.record().generation()) {
            ownership = new OwnershipState();
            suspension.ownerChanged();
            handOver.ownerChanged();
            shutdown.end();
        }
        known.found(found, request, self);
        identity.follow(found.record(), self);
        if (!(found.record().phase() instanceof Phase.Migrating)) {
            attempt.settled();
        }
    }

    /** Notes that a current poll shows the guest running, which ends all that belongs to its start. */
    void runs(VmSpec spec, Instant now) {
        started();
        gate.close();
        reset.guestRuns();
        ownership.startRetry.reset();
        warmUp.guestRuns(spec, is(Vitals.BEATING), now);
    }

    OwnershipState ownership() {
        return ownership;
    }

    @Nullable
    SeenVm record() {
        return known.seen();
    }

    SeenVm seenRecord() {
        return Objects.requireNonNull(record());
    }

    @Nullable
    GuestStatus guest() {
        return identity.guest();
    }

    boolean is(GuestState state) {
        return guest() != null && guest().state() == state;
    }

    boolean is(Vitals vitals) {
        return guest() != null && guest().vitals() == vitals;
    }

    Optional<GuestState> state() {
        return Optional.ofNullable(guest()).map(GuestStatus::state);
    }

    /** Returns whether the guest has no process here. */
    boolean isOff() {
        return guest() == null || is(GuestState.OFF);
    }

    /** Returns whether a job of the host, such as a backup, works on the guest. */
    boolean isBusyOnHost() {
        return guest() != null && !guest().busyWith().isEmpty();
    }

    /** Returns what has to end before the guest can be started or moved. */
    GuestWait waitsFor() {
        if (gate.isAsking()) {
            return GuestWait.DEPENDENCIES;
        }
        if (startWait.isWaiting() && known.isAssigned() && !is(GuestState.RUNNING)) {
            return startWait.awaited();
        }
        if (waits.stream().anyMatch(wait -> wait.reason() == Wait.Reason.START_DELAY)) {
            return GuestWait.START_DELAY;
        }
        if (shutdown.isUnderWay() && !isOff()) {
            return GuestWait.SHUTDOWN;
        }
        return guest() == null ? GuestWait.NONE : GuestWait.onHost(guest().busyWith());
    }

    LocalGuest local() {
        return memory.withState(state())
                .withIsShutDown(guest() != null && guest().isShutDown() && !reset.isBegun())
                .withEnding(ending())
                .withHasSession(hasSession)
                .withIsLastHere(known.isLastHere());
    }

    /** Returns whether the guest is off, and has to stay so until its host can tell whether it crashed. */
    boolean awaitsEnding(VmSpec spec) {
        return guest() != null
                && guest().isEndingUnknown()
                && !memory.startable()
                && !reset.isBegun()
                && !spec.restartAfterShutdown();
    }

    private String ending() {
        if (reset.isBegun()) {
            return "it was unresponsive, and has been reset";
        }
        return guest() == null ? "" : guest().message();
    }

    /** Returns whether somebody has made or brought the guest since this core began, and the guest has had no record. */
    boolean isNewcomer() {
        return presence.hasArrived()
                && known.request() == 0
                && guest() != null
                && !guest().isReplica()
                // A stale registration that has just been told from its VM is only new under this name.
                && !id.isQualifiedBy(guest().hypervisorId())
                && !ScratchNames.isVm(id.value());
    }

    /** Returns whether a Windows failover cluster manages the guest, or may do so because no survey has described it yet. */
    boolean mayBeRole(boolean hostHasRegistrations) {
        return definition == null ? hostHasRegistrations : isRole();
    }

    /** Returns whether the last survey has found that a Windows failover cluster manages the guest. */
    boolean isRole() {
        return definition != null && definition.traits().mobilityLimits().contains(MobilityLimit.ROLE);
    }

    /** Returns whether the VM no longer needs tracking. */
    boolean isOver(Instant now) {
        boolean mayComeLate = memory.lateStartUntil().filter(now::isBefore).isPresent();
        return !known.isAssigned()
                && !mayComeLate
                && guest() == null
                && !identity.hasLookalike()
                && !pending.isBusy()
                && !hasSession
                && reading.isIdle();
    }

    /** Clears the evaluation deadline. Each rule that still waits sets it again through {@link #await}. */
    void beginEvaluation() {
        evaluateAt = Instant.MAX;
        waits.clear();
    }

    void await(Wait wait, Instant now) {
        waits.add(wait);
        if (wait.until().isAfter(now)) {
            evaluateBy(wait.until());
        }
    }

    /** Returns the waits of the last evaluation. */
    List<Wait> waits() {
        return waits;
    }

    /** Has the VM evaluated again no later than this. One rule cannot postpone the deadline of another. */
    void evaluateBy(Instant deadline) {
        evaluateAt = TimeOrder.earlier(evaluateAt, deadline);
    }

    /** Returns the VM's next deadline. */
    Instant dueAt() {
        return TimeOrder.earlier(evaluateAt, TimeOrder.earlier(reading.dueAt(), pending.dueAt()));
    }

    /** Notes that the guest has started, so that its next stop counts as a failure unless it is excused. */
    void started() {
        hasRun = true;
        memory = memory.withStartable(false);
    }

    /** Notes that the guest is off, or will be, for a known reason. Its next start does not count as a failure. */
    void stopExcused() {
        memory = memory.withStartable(true);
    }

    /** Sets the earliest time for the next attempt, after a call has failed or its obstacle has gone. */
    void nextAttemptAt(Instant time) {
        memory = memory.withNotBefore(Optional.of(time));
    }

    /** Notes until when a failed or abandoned start may still take effect. */
    void startMayComeLate(Instant until) {
        memory = memory.withLateStartUntil(Optional.of(until));
    }

    /** Notes an attempt to migrate the guest, so that the attempt is not begun again. */
    void sendConsidered(LocalGuest.Attempt considered) {
        memory = memory.withSeen(Optional.of(considered));
    }

    void startUnanswered(Instant now) {
        unansweredStartUntil = now.plus(Timeouts.LATE_EFFECT);
    }

    /** Forgets the earlier starts of a guest that has no record. If this host still listed the guest, it was last here. */
    void foundUnmanaged(boolean wasListedHere) {
        wasLastHere |= wasListedHere;
        memory = LocalGuest.UNKNOWN;
    }

    void wasActiveAt(long lastId) {
        lastActiveId = lastId;
    }

    /** Keeps what {@link LettingGo} needs to know once the record is gone. */
    void seenManaged(boolean isHere, BootValues former) {
        wasLastHere = isHere;
        formerValues = former;
    }

    void sessionBegan() {
        hasSession = true;
    }

    void sessionEnded() {
        hasSession = false;
    }

    void announced() {
        isToBeAnnounced = false;
    }

    void foundToBeNew() {
        isToBeAnnounced = true;
    }

    void readFailed() {
        hasReadFailed = true;
    }

    /** Forgets what holds for one evaluation only. */
    void evaluated() {
        confirmation.evaluated();
        hasReadFailed = false;
    }

    void recoveryWaits() {
        isEvaluatedAtEachPoll = true;
    }

    void recoveryReconsidered() {
        isEvaluatedAtEachPoll = false;
    }

    void crashesSeen(GuestStatus polled) {
        lastCrash = polled.lastCrash();
    }

    void surveyed(@Nullable HostedVm found) {
        definition = found;
    }

    boolean hasReadFailed() {
        return hasReadFailed;
    }

    boolean hasSession() {
        return hasSession;
    }

    LocalGuest memory() {
        return memory;
    }

    @Nullable
    HostedVm definition() {
        return definition;
    }

    boolean isEvaluatedAtEachPoll() {
        return isEvaluatedAtEachPoll;
    }

    boolean isToBeAnnounced() {
        return isToBeAnnounced;
    }

    boolean wasLastHere() {
        return wasLastHere;
    }

    BootValues formerValues() {
        return formerValues;
    }

    boolean hasRun() {
        return hasRun;
    }

    long lastActiveId() {
        return lastActiveId;
    }

    Instant unansweredStartUntil() {
        return unansweredStartUntil;
    }

    long lastCrash() {
        return lastCrash;
    }
}
