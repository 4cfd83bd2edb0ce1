package io.drover.engine.agent;

import io.drover.model.Assignment;
import io.drover.model.BackOff;
import io.drover.model.GuestReport;
import io.drover.model.GuestState;
import io.drover.model.GuestStatus;
import io.drover.model.HostedVm;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.OutsideAct;
import io.drover.model.Phase;
import io.drover.model.TimeOrder;
import io.drover.model.Vitals;
import io.drover.model.VmId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A core's state and pending requests for one VM. */
final class TrackedVm {
    private static final BackOff HAND_OVER = new BackOff(Duration.ofSeconds(2), Duration.ofSeconds(60));

    final VmId id;

    // ---- the record
    @Nullable
    SeenVm record;
    /** Id of the read or write that produced the record. */
    long recordFrom;
    /** The guest has no record, so it is unmanaged. */
    boolean isUnmanaged;
    /** The revision in the node's assignments; negative if the VM is not in them. */
    long assignedRevision = -1;
    /** Id of the read in progress; 0 if none. */
    long reading;

    boolean isReadAgain;
    Instant readingGivenUpAt = Instant.MAX;
    Instant readAt = Instant.MAX;
    /** A duty to perform if a second read of the record confirms it. */
    @Nullable
    Duty toConfirm;

    @Nullable
    Duty confirmed;

    // ---- the guest
    @Nullable
    GuestStatus seen;
    /** The last poll found an unmanaged guest with the same name. */
    boolean hasNamesake;
    /** Several guests here match this VM and cannot be told apart. */
    boolean isAmbiguous;
    /** The last poll found a replica or another copy of this VM, which is not its guest. */
    boolean hasCopy;

    /** That copy was seen without memory, so it did not come here by a live migration. */
    private boolean hasRestingCopy;

    /** The guest has been compared with a record, and is this VM even if its files move. */
    private boolean isIdentified;

    Origin origin = Origin.UNKNOWN;

    /** Only reads with a higher id began after a poll found the guest registered or started. */
    long appearedAt;

    /** The guest has gone from this host since it was last seen, and Drover has not moved it. */
    boolean hasVanished;

    /** The guest was here and is not, for whatever reason. */
    boolean hasLeft;

    /** The guest was saved, and not by Drover. */
    boolean isSavedByOthers;

    /** Until this time, a save that Drover asked for may take effect. */
    Instant mayBeSavedUntil = Instant.MIN;

    /** Until this time, a handover that Drover asked for may take effect. */
    Instant mayBeHandedOverUntil = Instant.MIN;

    /** What the last survey said about the guest, if that began after its last change. */
    @Nullable
    HostedVm definition;

    /** Only surveys with a higher id are current. */
    long changedAt;

    /** Only polls with a higher id are current. */
    long touched;
    /** Excludes the guest's state and session, which have their own fields. */
    LocalGuest memory = LocalGuest.UNKNOWN;

    String trouble = "";
    boolean isHeldByPerson;
    /** The guest was more likely paused by an earlier process or a migration than by an operator. */
    boolean isHeldByUnknown;
    /** A migration has ended since the guest was last seen. */
    boolean isAfterMigration;
    /** Its session may have left it paused, whether or not a poll has shown that. */
    boolean isHeldBySession;

    /** Until this time, the guest may still act on a cancelled shutdown request. */
    Instant mayShutDownUntil = Instant.MIN;

    boolean isPauseFailed;
    /** Deadline for saving the guest during self-fencing; {@link Instant#MAX} if no save was attempted. */
    Instant savingUntil = Instant.MAX;

    Instant letGoAgainAt = Instant.MIN;
    int lockedTries;

    /** What its start waits for while {@link #lockedTries} is positive. */
    String lockedBy = "";

    /** Its start waits for the coordinator's word that its dependencies are ready. */
    boolean awaitsClearance;

    /** The coordinator has given that word, or has assigned the VM, since the guest last ran. */
    boolean isCleared;

    /** When the guest that this node started is ready for its dependents; {@link Instant#MAX} until it runs. */
    Instant readyAt = Instant.MIN;

    /** Until when the guest is not ready without the sign of its {@code readyWhen}. */
    Instant signAwaitedUntil = Instant.MIN;

    /** The coordinator has ordered a reset, and that has not been considered yet. */
    boolean isToBeReset;

    /** Drover has turned the guest off to reset it, and it has not run since. */
    boolean wasReset;

    /** How often the guest has been told to try its failed disks again, and when that is next due. */
    int diskTries;

    Instant diskTryAt = Instant.MIN;

    /** The guest has been registered here during this stay, so the registration is not stale. */
    boolean isRegisteredAnew;

    Instant closeHandlesAt = Instant.MIN;

    /** Failed attempts in a row to turn off a copy that must not run here. */
    int copyTries;
    /** Generation of the newest record that names this node as owner or last owner; negative if unknown. */
    private long lastHere = -1;

    private int handOverTries;
    private int handedOver;
    /** The earliest time to hand over the registration. */
    Instant handOverAt = Instant.MIN;
    /** When the VM must be evaluated again. */
    Instant evaluateAt = Instant.MAX;

    /** The VM is queued for evaluation. */
    boolean isChanged;

    // ---- what is under way
    @Nullable
    PendingAction write;

    @Nullable
    PendingAction call;
    /** A turn-off issued without waiting for the pending call. */
    @Nullable
    PendingAction cut;

    // ---- its migration
    boolean hasSession;
    boolean isInherited;
    boolean isWaiting;

    @Nullable
    Try attempt;

    /** An attempt whose source is proved gone. */
    LocalGuest.@Nullable Attempt withoutSource;

    /**
     * The state of the current migration attempt.
     *
     * @param isOld the attempt predates this process, or its session has ended
     * @param since when this process first saw it
     * @param hasDestroyed this process destroyed the complete copy that the attempt brought here, or its session has
     *     ended
     */
    record Try(OperationId operation, int number, boolean isOld, Instant since, boolean hasDestroyed) {
        boolean is(Phase.Migrating migrating) {
            return migrating.operation().equals(operation) && migrating.attempt() == number;
        }

        /** Returns the state after the session, which either commits a copy that has run or leaves none behind. */
        Try over() {
            return new Try(operation, number, true, since, true);
        }

        Try destroyed() {
            return new Try(operation, number, isOld, since, true);
        }
    }

    /** How the guest came to be here as it is. */
    enum Origin {
        /** This node has had it by its record. If another node has the VM now, this is a copy that was left behind. */
        OWN,
        /** It appeared between two polls, so somebody has moved it here. */
        ARRIVED,
        /** It was here before this process, or somebody has started it. */
        UNKNOWN
    }

    TrackedVm(VmId id) {
        this.id = id;
    }

    /** Keeps the latest record. */
    void keep(SeenVm found, NodeId self) {
        long generation = found.record().generation();
        if (record == null || record.record().generation() != generation) {
            handOverTries = 0;
            handedOver = 0;
            handOverAt = Instant.MIN;
            // Any trouble belongs to the previous placement.
            trouble = "";
            isSavedByOthers = false;
            isRegisteredAnew = false;
        }
        record = found;
        Phase phase = found.record().phase();
        boolean isHere = phase instanceof Phase.Placed || phase instanceof Phase.Stopped;
        if (isHere && phase.node().equals(Optional.of(self))) {
            lastHere = generation;
        }
    }

    /**
     * Updates the status from all guests that the hypervisor reports under this name.
     *
     * @return whether another guest with the same name has appeared
     */
    boolean see(List<GuestStatus> named) {
        List<GuestStatus> fitting = named.stream().filter(this::fits).toList();
        List<GuestStatus> copies = named.stream()
                .filter(guest -> !fitting.contains(guest) && hasIdentifierOf(guest))
                .toList();
        hasCopy = !copies.isEmpty();
        hasRestingCopy = hasCopy
                && (hasRestingCopy
                        || copies.stream().anyMatch(copy -> !copy.state().isInMemory()));
        seen = fitting.stream().findFirst().orElse(null);
        isIdentified = seen != null && record != null;
        isAmbiguous = fitting.size() > 1;
        boolean had = hasNamesake;
        hasNamesake = record != null && fitting.size() < named.size();
        return hasNamesake && !had;
    }

    private boolean hasIdentifierOf(GuestStatus guest) {
        return record == null || guest.isOf(record.record().spec());
    }

    /** A VM is its identifier and the place of its definition, unless it is known to have taken its files elsewhere. */
    private boolean fits(GuestStatus guest) {
        if (guest.isReplica() || !hasIdentifierOf(guest)) {
            return false;
        }
        if (record == null || !guest.hasOtherFilesThan(record.record().spec())) {
            return true;
        }
        boolean isInMemory = guest.state().isInMemory();
        boolean isExpected = isAssigned() || record.record().has(OutsideAct.Kind.TAKEN_AWAY);
        return (seen != null && isIdentified && (isInMemory || origin == Origin.OWN))
                || (isInMemory && isExpected && !hasRestingCopy);
    }

    /** Compares the guest with a new record. Returns whether it is another VM or a copy, leaving this one unknown. */
    boolean isMistaken() {
        isIdentified = seen != null && fits(seen);
        return seen != null && !isIdentified;
    }

    /** Returns whether the VM went directly from this node to its current owner. */
    boolean isLastHere() {
        return lastHere >= 0 && record != null && record.record().generation() == lastHere + 1;
    }

    /** Notes a handover attempt. If the registration is still here, the handover is retried with backoff. */
    void triedHandOver(Instant now) {
        handOverTries++;
        handOverAt = now.plus(HAND_OVER.after(handOverTries));
    }

    /**
     * Notes that the hypervisor reported a successful handover. If it did so before and the registration is still here,
     * the new owner's host has one too.
     */
    void handedOver(Instant now) {
        handedOver++;
        triedHandOver(now);
    }

    boolean isStale() {
        return handedOver > 1 && (is(GuestState.OFF) || is(GuestState.SAVED));
    }

    boolean isAssigned() {
        return assignedRevision >= 0;
    }

    boolean isBusy() {
        return write != null || call != null || cut != null;
    }

    /** Returns whether a stop call is pending. */
    boolean isShuttingDown() {
        return call != null && call.isStop();
    }

    /** Returns whether a start call is pending. */
    boolean isStarting() {
        return call != null && call.isStart();
    }

    boolean is(GuestState state) {
        return seen != null && seen.state() == state;
    }

    boolean is(Vitals vitals) {
        return seen != null && seen.vitals() == vitals;
    }

    Optional<GuestState> state() {
        return seen == null ? Optional.empty() : Optional.of(seen.state());
    }

    /**
     * Returns whether the known record is at least as new as the one in an assignment. Revisions are compared only
     * within a generation, because they restart when a record is recreated.
     */
    boolean isAsNewAs(Assignment assignment) {
        return record != null
                && record.record().generation() == assignment.generation()
                && record.record().revision() >= assignment.revision();
    }

    /** Returns what has to end before the guest can be started or moved, or an empty string. */
    String waitsFor() {
        if (lockedTries > 0 && isAssigned() && !is(GuestState.RUNNING)) {
            return lockedBy;
        }
        if (awaitsClearance) {
            return GuestReport.DEPENDENCIES;
        }
        return seen == null ? "" : seen.busyWith();
    }

    /** Returns whether the guest has no process here. */
    boolean isOff() {
        return seen == null || seen.state() == GuestState.OFF;
    }

    /** Applies the result of a hypervisor call. The next poll may add detail. */
    void becomes(GuestState state) {
        if (seen != null) {
            seen = seen.in(state);
        } else if (state == GuestState.RUNNING && record != null) {
            seen = new GuestStatus(id, state, record.record().spec().memory(), false, "");
        }
    }

    SeenVm seenRecord() {
        return Objects.requireNonNull(record);
    }

    LocalGuest local() {
        return memory.seenAs(state())
                .shutDown(seen != null && seen.isShutDown() && !wasReset)
                .withEnding(ending())
                .withSession(hasSession);
    }

    private String ending() {
        if (wasReset) {
            return "it was silent, and has been reset";
        }
        return seen == null ? "" : seen.message();
    }

    /** Returns whether the VM no longer needs tracking. */
    boolean isOver(Instant now) {
        boolean mayComeLate = memory.lateStartUntil().filter(now::isBefore).isPresent();
        return !isAssigned()
                && !mayComeLate
                && seen == null
                && !hasCopy
                && !isBusy()
                && !hasSession
                && reading == 0
                && readAt.equals(Instant.MAX);
    }

    /** Returns the VM's next deadline. */
    Instant dueAt() {
        Instant due = TimeOrder.earlier(readingGivenUpAt, readAt);
        due = TimeOrder.earlier(due, givenUpAt(write));
        due = TimeOrder.earlier(due, givenUpAt(call));
        due = TimeOrder.earlier(due, givenUpAt(cut));
        return TimeOrder.earlier(due, evaluateAt);
    }

    private static Instant givenUpAt(@Nullable PendingAction action) {
        return action == null ? Instant.MAX : action.givenUpAt();
    }
}
