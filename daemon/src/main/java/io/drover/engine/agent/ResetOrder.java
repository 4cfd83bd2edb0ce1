package io.drover.engine.agent;

/**
 * The reset of an unresponsive guest. The coordinator repeats its order, so each one is considered only once.
 *
 * <pre>
 * any      to ORDERED  with each order
 * ORDERED  to DUE      at the next evaluation
 * DUE      to NONE     at the one after that
 * any      to NONE     when the reset begins, or the order no longer applies
 * </pre>
 */
final class ResetOrder {
    private enum State {
        NONE,
        ORDERED,
        DUE
    }

    private State state = State.NONE;
    private boolean isBegun;

    void order() {
        state = State.ORDERED;
    }

    /** Notes that an evaluation begins. */
    void consider() {
        state = state == State.ORDERED ? State.DUE : State.NONE;
    }

    void drop() {
        state = State.NONE;
    }

    void begin() {
        state = State.NONE;
        isBegun = true;
    }

    void guestRuns() {
        isBegun = false;
    }

    boolean isDue() {
        return state == State.DUE;
    }

    /** Returns whether Drover has begun to turn the guest off, and has not seen it run since. */
    boolean isBegun() {
        return isBegun;
    }
}
