package io.drover.engine.agent;

import io.drover.engine.watchdog.WatchdogRules;
import io.drover.model.TimeOrder;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Who paused or saved a guest, and until when. Drover resumes only the guests that it suspended itself. A hypervisor
 * does not report who did it, so that is inferred from when the change was seen.
 *
 * <p>The node's <em>hold mark</em> is a flag that survives the agent. It is set before Drover pauses any guest. A guest
 * is <em>under the mark</em> if the mark is set and the lease covers the guest.
 */
final class Suspension {
    private enum Actor {
        /** The agent or the watchdog process, for the lease or in a migration. */
        DROVER,
        /** A person or another program. */
        OTHERS
    }

    /** Whom the evidence points to. With none, the hold mark decides. With both, Drover resumes the guest. */
    private final Set<Actor> pausedBy = EnumSet.noneOf(Actor.class);

    /** Null if the VM's record decides whether a saved guest stays saved. */
    private @Nullable Actor savedBy;

    /** A migration is taking back a guest that it may have paused, whether or not a poll has shown that. */
    private boolean isRollingBack;

    /** The guest has been under the current mark, so a pause by Drover may take effect until the mark is cleared. */
    private boolean wasUnderMark;

    /** Until this time, a save that Drover requested may take effect. */
    private Instant ownSaveUntil = Instant.MIN;

    /** When the guest has been paused for long enough to be saved; {@link Instant#MAX} while it cannot be saved. */
    private Instant savableAt = Instant.MAX;

    private Instant saveRetryAt = Instant.MIN;

    /** Until this time, an operator's request to end the present pause holds. */
    private Instant resumeOrderedUntil = Instant.MIN;

    // ---- who paused it

    /** Notes, just before Drover sets the mark, whether this guest is paused without a call or a migration. */
    void beforeMark(boolean isPausedAlready) {
        if (isPausedAlready) {
            pausedBy.add(Actor.OTHERS);
        } else {
            pausedBy.remove(Actor.OTHERS);
        }
    }

    void pausedByMigration() {
        pausedBy.clear();
        pausedBy.add(Actor.DROVER);
    }

    /** Notes a pause that probably comes from a call of Drover which this process cannot trace. */
    void pausedByUntracedCall() {
        pausedBy.add(Actor.DROVER);
    }

    /** Notes that the watchdog process found the guest running and paused it, so that a person's earlier pause is over. */
    void pausedByWatchdog() {
        if (!pausedBy.contains(Actor.DROVER)) {
            pausedBy.clear();
        }
    }

    /** Notes that the guest has no record. It may have run elsewhere, so a new record does not end its pause. */
    void unmanaged(boolean isPaused) {
        pausedBy.remove(Actor.DROVER);
        if (isPaused) {
            pausedBy.add(Actor.OTHERS);
        }
    }

    void pauseEnded() {
        pausedBy.clear();
        resumeOrderedUntil = Instant.MIN;
    }

    void orderResumeUntil(Instant time) {
        resumeOrderedUntil = time;
    }

    boolean isResumeOrdered(Instant now) {
        return now.isBefore(resumeOrderedUntil);
    }

    /** Returns whether Drover must resume the guest if it is paused. */
    boolean isPausedByDrover(boolean isUnderMark) {
        return pausedBy.isEmpty() ? isUnderMark : pausedBy.contains(Actor.DROVER);
    }

    // ---- how long the hold mark is needed

    void rollbackBegan() {
        isRollingBack = true;
    }

    void migrationEnded() {
        isRollingBack = false;
    }

    void cameUnderMark() {
        wasUnderMark = true;
    }

    void markCleared() {
        wasUnderMark = false;
    }

    /** Returns whether a pause may be Drover's even if the lease no longer covers the guest. */
    boolean mayBeLatePause() {
        return wasUnderMark && !pausedBy.contains(Actor.OTHERS);
    }

    /** Returns whether the next agent would need the mark to know that it must resume this guest. */
    boolean needsMark(boolean isPausedUnderMark) {
        return isRollingBack || (isPausedUnderMark && !pausedBy.contains(Actor.OTHERS));
    }

    // ---- when a pause may become a save

    /** Notes whether the guest is paused and has access to its storage. */
    void observeSavable(boolean isSavable, Instant now) {
        savableAt = isSavable ? TimeOrder.earlier(savableAt, now.plus(WatchdogRules.REST_BEFORE_SAVE)) : Instant.MAX;
    }

    void retrySaveAt(Instant time) {
        saveRetryAt = time;
    }

    /** Returns the earliest time at which self-fencing may save the guest. */
    Instant nextSaveAt() {
        return TimeOrder.later(savableAt, saveRetryAt);
    }

    // ---- who saved it

    /** Notes that this agent or its predecessor called the hypervisor to save the guest. */
    void saveRequestedAt(Instant time) {
        ownSaveUntil = time.plus(Timeouts.LATE_EFFECT);
    }

    /** Notes that self-fencing has saved the paused guest. If a person had paused it, it must not run again. */
    void pauseBecameSave() {
        savedBy = isPausedByDrover(true) ? Actor.DROVER : Actor.OTHERS;
    }

    void savedForLease() {
        savedBy = Actor.DROVER;
    }

    /** Notes a save that neither the lease nor a host shutdown explains. */
    void foundSaved(Instant now) {
        savedBy = now.isBefore(ownSaveUntil) ? null : Actor.OTHERS;
    }

    /** Lets the VM's record decide whether the guest stays saved. */
    void forgetWhoSaved() {
        savedBy = null;
    }

    /** Forgets a person's save, which was meant for the VM's previous placement. */
    void ownerChanged() {
        if (isSavedByOthers()) {
            forgetWhoSaved();
        }
    }

    /** Returns whether the guest must run again, even if its record has a person's earlier save. */
    boolean isSavedForLease() {
        return savedBy == Actor.DROVER;
    }

    /** Returns whether a person or another program saved the guest, and its record does not say so yet. */
    boolean isSavedByOthers() {
        return savedBy == Actor.OTHERS;
    }
}
