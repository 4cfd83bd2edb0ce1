package io.drover.model.vm;

import io.drover.model.NodeId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;

/**
 * A replica or restored copy of a VM. It has the VM's identifier but its own files, so no file lock keeps the two from
 * running at once. Only the coordinator writes this.
 *
 * @param since when its state or activity last changed, on the clock of the coordinator at that time
 * @param activity {@link Activity#MAY_RUN} unless it conflicts
 * @param isProvisional whether it conflicts only because the original has not been seen running since it started
 * @param ownerBootId the boot id of the original's host before the copy started; empty if unknown or not needed
 * @param isToBeSavedIfRunning whether Drover has failed over from it, and has yet to see it at rest with no automatic
 *     start action. After that, only a person can have started it
 * @param clearance what is known about whether it has taken the VM's place unseen
 */
@RecordBuilder
public record OtherCopy(
        NodeId node,
        State state,
        Instant since,
        Activity activity,
        boolean isProvisional,
        String ownerBootId,
        boolean isToBeSavedIfRunning,
        Clearance clearance) {
    /** Drops the details of a conflict that is over, which earlier releases preserve. */
    public OtherCopy {
        if (state != State.CONFLICTING) {
            activity = Activity.MAY_RUN;
            isProvisional = false;
        }
        isToBeSavedIfRunning &= state == State.CONFLICTING || state == State.REJECTED || state == State.OUTDATED;
    }

    public OtherCopy(NodeId node, State state, Instant since) {
        this(node, state, since, Activity.MAY_RUN, false, "", false, Clearance.NONE);
    }

    /**
     * The last time at which the copy was known not to have taken the VM's place.
     *
     * @param incarnation that of the VM's host at that time; 0 if there was no such time
     * @param wasAlone whether the cluster has since gone on without the copy's host, and without most of its voters
     */
    public record Clearance(long incarnation, boolean wasAlone) {
        public static final Clearance NONE = new Clearance(0, false);
    }

    /** Which of a conflicting copy and its original ran last. */
    public enum Activity {
        /** The copy is not known to have stopped. */
        MAY_RUN,
        /** It has stopped. An original that Drover has paused or saved may continue. */
        STOPPED,
        /** The original has run since the copy stopped, so it may also start and fail over. */
        OVERTAKEN
    }

    /** What the copy means for its VM. */
    public enum State {
        /** It is not running. */
        IDLE,
        /** It has started, and the VM's host has yet to report whether the VM runs too. */
        UNDECIDED,
        /** It started while the VM was running, as a test restore does. */
        TEST,
        /** It has taken the VM's place. It may have newer data, even after it has stopped. */
        CONFLICTING,
        /** An operator has chosen another copy, and this one may still be running. */
        REJECTED,
        /** It was rejected, and has stopped. */
        OUTDATED
    }

    /** Returns whether an operator has to choose between it and the original, or may have to. */
    public boolean isInConflict() {
        return state == State.UNDECIDED || state == State.CONFLICTING;
    }

    /** Returns whether it has been judged a guest of its own. Before that, it may be the VM at the end of a move. */
    public boolean isKnownToHaveRun() {
        return state == State.TEST || (state == State.CONFLICTING && !isProvisional);
    }

    public boolean blocksStart() {
        return isInConflict() && activity != Activity.OVERTAKEN;
    }

    public boolean blocksResume() {
        return isInConflict() && activity == Activity.MAY_RUN;
    }

    public boolean isRejected() {
        return state == State.REJECTED || state == State.OUTDATED;
    }

    /** Returns the copy in the given state. Its time changes only if its state does. */
    public OtherCopy in(State next, Instant now) {
        return next == state
                ? this
                : OtherCopyBuilder.builder(this).state(next).since(now).build();
    }

    /** Returns the copy with the given activity. Its time changes only if that does. */
    public OtherCopy with(Activity next, Instant now) {
        return next == activity
                ? this
                : OtherCopyBuilder.builder(this).activity(next).since(now).build();
    }

    public OtherCopy provisional(boolean isSo) {
        return OtherCopyBuilder.builder(this).isProvisional(isSo).build();
    }

    public OtherCopy withOwnerBootId(String id) {
        return OtherCopyBuilder.builder(this).ownerBootId(id).build();
    }

    public OtherCopy savedIfRunning(boolean isSo) {
        return OtherCopyBuilder.builder(this).isToBeSavedIfRunning(isSo).build();
    }

    public OtherCopy withClearance(Clearance next) {
        return OtherCopyBuilder.builder(this).clearance(next).build();
    }
}
