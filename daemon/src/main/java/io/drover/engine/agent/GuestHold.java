package io.drover.engine.agent;


/**
 * Who holds a paused guest, and why. A hypervisor does not say who paused a guest, so this follows from when the pause
 * was seen. Drover resumes only what it holds itself.
 */
final class GuestHold {
    enum State {
        /** The lease holds it if the node's hold mark is set and covers it. Otherwise it is not Drover's to resume. */
        AS_MARKED,
        /** It was paused already when Drover was about to pause guests. */
        PERSON,
        /** A migration has left it paused. */
        MIGRATION,
        /** Drover has probably paused it, by a call that this process cannot trace. */
        LOST_CALL,
        /** There are signs of both a person and Drover. It is resumed, but otherwise treated as a person's. */
        DISPUTED
    }

    private State state = State.AS_MARKED;

    State state() {
        return state;
    }

    /** Notes, just before Drover pauses guests, whether this one is paused without a call or a migration. */
    void beforeMark(boolean isPausedAlready) {
        State next = switch (state) {
            case AS_MARKED, PERSON -> isPausedAlready ? State.PERSON : State.AS_MARKED;
            case MIGRATION -> isPausedAlready ? State.DISPUTED : State.MIGRATION;
            case LOST_CALL, DISPUTED -> isPausedAlready ? State.DISPUTED : State.LOST_CALL;
        };
        state = next;
    }

    void leftByMigration() {
        state = State.MIGRATION;
    }

    /** Notes a pause that was found while calls of a forgotten process could still take effect. */
    void leftByLostCall() {
        if (state != State.MIGRATION) {
            state = mayBeByPerson() ? State.DISPUTED : State.LOST_CALL;
        }
    }

    /** Notes that the guest has no record, so that neither the lease nor a migration has paused it. */
    void unmanaged() {
        state = mayBeByPerson() ? State.PERSON : State.AS_MARKED;
    }

    /** Notes that the guard found the guest running, so that a person's pause is over. */
    void pausedByGuard() {
        if (state == State.PERSON) {
            state = State.AS_MARKED;
        }
    }

    /** Notes that the guest has changed, and is not paused. */
    void released() {
        state = State.AS_MARKED;
    }

    /**
     * Returns whether the pause is Drover's to end.
     *
     * @param isUnderMark whether the hold mark is set, and the lease covers the guest
     */
    boolean isByDrover(boolean isUnderMark) {
        return switch (state) {
            case AS_MARKED -> isUnderMark;
            case PERSON -> false;
            case MIGRATION, LOST_CALL, DISPUTED -> true;
        };
    }

    boolean mayBeByPerson() {
        return state == State.PERSON || state == State.DISPUTED;
    }
}
