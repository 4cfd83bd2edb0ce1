package io.drover.engine.agent;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What this process knows of the migration attempt in a VM's record. A recovery relies on it. */
final class KnownAttempt {
    private enum State {
        /** It has met no attempt. */
        NONE,
        /** The VM was assigned here before this process, so the first attempt that it meets may have begun. */
        INHERITED,
        /** It has known the attempt from its beginning. */
        NEW,
        /** It has also destroyed the complete copy that the attempt brought here. */
        DESTROYED,
        /** The attempt predates this process. */
        OLD,
        /**
         * The copy of an old attempt is destroyed, or the session has ended. A session either commits a copy that has
         * run or leaves none behind.
         */
        OVER
    }

    private State state = State.NONE;
    private LocalGuest.@Nullable Attempt attempt;
    private Instant since = Instant.MIN;
    private LocalGuest.@Nullable Attempt withoutSource;

    /** Notes that the VM is in the first assignments that this process reads. */
    void inherit() {
        if (state == State.NONE) {
            state = State.INHERITED;
        }
    }

    void meet(LocalGuest.Attempt found, Instant now) {
        state = state == State.INHERITED ? State.OLD : State.NEW;
        attempt = found;
        since = now;
    }

    void copyDestroyed() {
        if (attempt != null) {
            state = isNew() ? State.DESTROYED : State.OVER;
        }
    }

    void sessionEnded() {
        if (attempt != null) {
            state = State.OVER;
        }
    }

    /** Notes that the record shows no migration. */
    void settled() {
        state = State.NONE;
        attempt = null;
    }

    /** Notes that the source of an attempt is proved gone. This may come before the attempt is met. */
    void sourceGone(LocalGuest.Attempt of) {
        withoutSource = of;
    }

    boolean is(LocalGuest.Attempt other) {
        return other.equals(attempt);
    }

    boolean isNew() {
        return state == State.NEW || state == State.DESTROYED;
    }

    boolean hasDestroyed() {
        return state == State.DESTROYED || state == State.OVER;
    }

    boolean hasLostSource() {
        return attempt != null && attempt.equals(withoutSource);
    }

    /** Returns when this process met the attempt. */
    Instant since() {
        return since;
    }
}
