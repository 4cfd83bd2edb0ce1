package io.drover.engine.agent;

/** The reset of an unresponsive guest. The coordinator repeats its order, so each one is considered only once. */
final class ResetOrder {
    private boolean isOrdered;
    private boolean isBegun;

    void order() {
        isOrdered = true;
    }

    /** Drops the order, because it has been considered or no longer applies. */
    void drop() {
        isOrdered = false;
    }

    void begin() {
        isOrdered = false;
        isBegun = true;
    }

    void guestRuns() {
        isBegun = false;
    }

    boolean isOrdered() {
        return isOrdered;
    }

    /** Returns whether Drover has begun to turn the guest off, and has not seen it run since. */
    boolean isBegun() {
        return isBegun;
    }
}
