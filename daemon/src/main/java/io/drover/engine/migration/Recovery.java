package io.drover.engine.migration;

import io.drover.model.NodeId;
import io.drover.model.operation.MigrationFigures;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides what an agent does with a guest that took part in a migration of which the agent has no session, because it
 * was restarted in the middle. Pure; asked again after each verdict and whenever record or guest may have changed.
 *
 * <p>As source of the attempt that the record names:
 *
 * <table>
 *   <caption>Source</caption>
 *   <tr><th>guest here</th><th>verdict</th></tr>
 *   <tr><td>running, being sent</td><td>cancel the transfer, ask again</td></tr>
 *   <tr><td>running</td><td>begin a session if the attempt is new to this agent; otherwise take back</td></tr>
 *   <tr><td>departed</td><td>wait: the HandOver may have been given. Take back and resume only by the target's
 *   note; if that says that the guest may have run there, give it up</td></tr>
 *   <tr><td>nothing, and the target's note</td><td>take back, as {@link MigrationResult.Outcome#LOST}: it restarts
 *   </td></tr>
 *   <tr><td>paused for the switch-over</td><td>wait</td></tr>
 *   <tr><td>anything else</td><td>wait for the record or the note; take back if the attempt is new</td></tr>
 * </table>
 *
 * <p>As target:
 *
 * <table>
 *   <caption>Target</caption>
 *   <tr><th>guest here</th><th>verdict</th></tr>
 *   <tr><td>running, or paused</td><td>commit: it has the right, or it would not have begun to run</td></tr>
 *   <tr><td>incomplete, or complete</td><td>destroy it, ask again: the source may run the guest. With an atomic
 *   hypervisor only after {@link #OFFER_TIMEOUT}, as the guest may be about to run</td></tr>
 *   <tr><td>nothing</td><td>leave the note, but only when the attempt was there at this agent's start or no offer came
 *   for {@link #OFFER_TIMEOUT}; in the first case, unless this process destroyed a complete copy, as {@link
 *   MigrationResult.Outcome#LOST}, because a host that was rebooted has lost what ran on it</td></tr>
 * </table>
 */
public final class Recovery {
    /** How long a target waits for the offer of an attempt that is new to it. */
    public static final Duration OFFER_TIMEOUT = Duration.ofSeconds(30);

    private static final String RESTARTED = "the agent of node %s was restarted during the migration";

    private Recovery() {}

    /**
     * What the agent sees.
     *
     * @param guest the state the hypervisor reports; empty if it knows no such guest
     * @param isSending whether the guest's memory is being sent
     * @param isNew whether the attempt was absent from this agent's first read of the records after joining. That read
     *     must not predate the join; a read on the session that wrote the join never does
     * @param waited how long this agent has known of the attempt; {@link #OFFER_TIMEOUT} once its source is gone
     * @param isAtomic whether the hypervisors resume the guest on the target by themselves
     * @param hasDestroyed whether this process destroyed the complete copy of this attempt after a {@link Destroy}
     *     verdict, which shows that the copy never ran; false if the caller does not know
     */
    public record Situation(
            Optional<GuestState> guest,
            boolean isSending,
            boolean isNew,
            Duration waited,
            boolean isAtomic,
            boolean hasDestroyed) {
        /** For an agent that is not aware of having destroyed a copy. */
        public Situation(
                Optional<GuestState> guest, boolean isSending, boolean isNew, Duration waited, boolean isAtomic) {
            this(guest, isSending, isNew, waited, isAtomic, false);
        }
    }

    /** What the agent should do. */
    public sealed interface Verdict {}

    /** No migration left anything here, or the decision is not this node's. */
    public record Nothing() implements Verdict {}

    /** Nothing may be done until the record or the guest changes. */
    public record Wait(String why) implements Verdict {}

    /** Source: begin a session. */
    public record Begin() implements Verdict {}

    /** Source: abort the transfer that an earlier process started, and ask again. */
    public record Abandon() implements Verdict {}

    /** Destroy the local copy, which is not running, and ask again. */
    public record Destroy(String why) implements Verdict {}

    /**
     * Compare-and-set the record that the decision was based on. If the outcome is in doubt, reread it and ask again.
     *
     * @param next the new value
     * @param isResuming whether to resume the guest once the write is stored, and never before
     * @param isNote whether this ends the attempt for this target, which must stop accepting offers for the attempt
     *     before it writes
     */
    public record Write(VmRecord next, boolean isResuming, boolean isNote) implements Verdict {}

    /**
     * Decides what to do with the guest.
     *
     * @param incarnation this node's current incarnation
     * @param record must not be older than anything this process, including its sessions, has read or written (reads on
     *     one coordination service session never go backwards). A record that others have since changed leads to a
     *     failed write, never to a running guest
     */
    public static Verdict decide(NodeId self, long incarnation, VmRecord record, Situation situation) {
        if (record.phase() instanceof Phase.Migrating migrating
                && migrating.nodes().contains(self)) {
            Attempt attempt = new Attempt(record.id(), self, incarnation, migrating);
            return migrating.source().equals(self)
                    ? asSource(attempt, record, situation)
                    : asTarget(attempt, record, situation);
        }
        return afterwards(self, incarnation, record, situation);
    }

    private static Verdict asSource(Attempt attempt, VmRecord record, Situation situation) {
        boolean hasNote = attempt.hasNote(record);
        Optional<GuestState> guest = situation.guest();
        if (is(guest, GuestState.RUNNING)) {
            if (situation.isSending()) {
                return new Abandon();
            }
            return situation.isNew() && !hasNote ? new Begin() : takeBack(attempt, record, false, restarted(attempt));
        }
        if (is(guest, GuestState.PAUSED)) {
            return situation.isSending()
                    ? new Wait("the guest is paused for the final phase of the migration")
                    : takeBack(attempt, record, false, failed("the guest is paused (expected: running)"));
        }
        if (attempt.isLost(record)) {
            return new Write(record.lostOnItsWay(attempt.self()), false, false);
        }
        if (hasNote) {
            return is(guest, GuestState.DEPARTED)
                    ? takeBack(attempt, record, true, restarted(attempt))
                    : takeBackNothing(attempt, record);
        }
        if (is(guest, GuestState.DEPARTED)) {
            return new Wait("the guest has left; waiting for "
                    + attempt.migrating().target() + " to confirm or reject its arrival");
        }
        return situation.isNew()
                ? takeBack(attempt, record, false, failed("there is no running guest to send"))
                : new Wait("the guest is not here; waiting for "
                        + attempt.migrating().target() + " to confirm or reject its arrival");
    }

    private static Verdict asTarget(Attempt attempt, VmRecord record, Situation situation) {
        Optional<GuestState> guest = situation.guest();
        if (is(guest, GuestState.RUNNING) || is(guest, GuestState.PAUSED)) {
            return new Write(arrived(attempt, record), false, false);
        }
        boolean isWaitingForAtomic =
                situation.isAtomic() && situation.waited().compareTo(OFFER_TIMEOUT) < 0 && !attempt.hasNote(record);
        if (is(guest, GuestState.INCOMING) || is(guest, GuestState.ARRIVED)) {
            // Even a complete copy goes. A HandOver may have arrived, but the process that knew is gone, and without
            // one the source may run the guest. The note lets the source take it back either way.
            return isWaitingForAtomic
                    ? new Wait("the guest is still being received, or is about to run")
                    : new Destroy("it is left over from an incomplete migration");
        }
        if (attempt.hasNote(record)) {
            return new Wait(attempt.migrating().source() + " takes the guest back");
        }
        if (situation.isNew() && situation.waited().compareTo(OFFER_TIMEOUT) < 0) {
            return new Wait("for the offer of " + attempt.migrating().source());
        }
        String text = situation.isNew()
                ? "no offer came from node " + attempt.migrating().source()
                : String.format(RESTARTED, attempt.self());
        // A guest that arrived before this process started may have run and then been lost with its host.
        boolean isSure = situation.isNew() || situation.hasDestroyed();
        AttemptFailure ending = isSure ? failed(text) : AttemptFailure.lost(text, "");
        return new Write(record.withLastMigration(attempt.notMoved(ending)), false, true);
    }

    /** Handles a record that has moved past the attempt. The local guest may be a copy its session left behind. */
    private static Verdict afterwards(NodeId self, long incarnation, VmRecord record, Situation situation) {
        boolean isDeparted = is(situation.guest(), GuestState.DEPARTED);
        boolean isReceived = is(situation.guest(), GuestState.INCOMING) || is(situation.guest(), GuestState.ARRIVED);
        if (!isDeparted && !isReceived) {
            return new Nothing();
        }
        if (!(record.phase() instanceof Phase.Placed placed) || !placed.owner().equals(self)) {
            return new Destroy("a copy left by a migration; the record says that "
                    + record.phase().text());
        }
        // A received copy in this state never ran, so it has no owner. A departed copy is current only if the record's
        // last change of ownership was about it. An older one would resume with old memory on newer disks.
        boolean isTakenBack = isDeparted
                && record.lastMigration()
                        .filter(last -> last.outcome() == MigrationResult.Outcome.FAILED
                                || last.outcome() == MigrationResult.Outcome.NO_SLOT
                                || last.outcome() == MigrationResult.Outcome.CANCELLED)
                        .filter(last -> last.source().equals(self))
                        .isPresent();
        return isTakenBack
                ? new Write(record.claimedBy(self, incarnation), true, false)
                : new Destroy("a copy left by an earlier migration");
    }

    private static Verdict takeBack(Attempt attempt, VmRecord record, boolean isResuming, AttemptFailure why) {
        AttemptFailure ending = attempt.hasNote(record)
                ? record.lastMigration().map(Recovery::ofNote).orElse(why)
                : why;
        return takenBack(attempt, record, isResuming, ending);
    }

    private static Verdict takenBack(Attempt attempt, VmRecord record, boolean isResuming, AttemptFailure ending) {
        VmRecord next = record.takenBackBy(attempt.self(), attempt.incarnation(), attempt.notMoved(ending));
        return new Write(next, isResuming, false);
    }

    /**
     * Returns the failure that the target's note names, but never a loss: the guest is still here, whatever the target
     * had to assume.
     */
    private static AttemptFailure ofNote(MigrationResult note) {
        MigrationResult.Outcome outcome =
                note.outcome() == MigrationResult.Outcome.LOST ? MigrationResult.Outcome.FAILED : note.outcome();
        return new AttemptFailure(outcome, note.reason(), note.remedy(), note.retryable());
    }

    /**
     * Takes the VM back as lost, because neither node has the guest. The move or a host's restart may have caused that.
     */
    private static Verdict takeBackNothing(Attempt attempt, VmRecord record) {
        String why = record.lastMigration().map(MigrationResult::reason).orElse("");
        AttemptFailure ending =
                AttemptFailure.lost(MigrationText.onNeither(attempt, why), AttemptFailure.SEE_BOTH_HOSTS);
        return takenBack(attempt, record, false, ending);
    }

    private static VmRecord arrived(Attempt attempt, VmRecord record) {
        MigrationResult result = attempt.moved(new MigrationFigures(Duration.ZERO, Duration.ZERO, Duration.ZERO, 0));
        return record.arrivedAt(attempt.self(), attempt.incarnation(), result);
    }

    private static AttemptFailure restarted(Attempt attempt) {
        return failed(String.format(RESTARTED, attempt.self()));
    }

    private static AttemptFailure failed(String text) {
        return AttemptFailure.failed(text, "");
    }

    private static boolean is(Optional<GuestState> guest, GuestState state) {
        return guest.filter(found -> found == state).isPresent();
    }
}
