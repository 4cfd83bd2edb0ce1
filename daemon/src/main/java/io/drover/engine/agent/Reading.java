package io.drover.engine.agent;

import io.drover.model.TimeOrder;
import java.time.Instant;

/** The reads of one record, or the polls of the hypervisor. Only one is under way at a time. */
final class Reading {
    private enum State {
        /** Nothing is to be read. */
        IDLE,
        /** A read is due at a set time. */
        PLANNED,
        /** A read is under way. */
        ASKED,
        /** Something has changed since the read began, so another has to follow. */
        OVERTAKEN
    }

    private State state = State.IDLE;
    private long id;
    private Instant dueAt = Instant.MAX;

    /** Notes that a new answer is needed. Returns whether a read may begin now. */
    boolean want() {
        if (isUnderWay()) {
            state = State.OVERTAKEN;
        }
        return !isUnderWay();
    }

    /** Begins a read, and abandons the one under way. */
    void begin(long newId, Instant now) {
        state = State.ASKED;
        id = newId;
        dueAt = now.plus(Timeouts.RESPONSE);
    }

    /** Returns whether an answer belongs to the read under way. */
    boolean awaits(long answer) {
        return isUnderWay() && answer == id;
    }

    /** Ends the read under way. Returns whether it was overtaken. */
    boolean end() {
        boolean wasOvertaken = state == State.OVERTAKEN;
        if (isUnderWay()) {
            state = State.IDLE;
            dueAt = Instant.MAX;
        }
        return wasOvertaken;
    }

    /** Plans a read, unless one is under way or planned for an earlier time. */
    void plan(Instant at) {
        if (!isUnderWay()) {
            state = State.PLANNED;
            dueAt = TimeOrder.earlier(dueAt, at);
        }
    }

    boolean isIdle() {
        return state == State.IDLE;
    }

    boolean isUnderWay() {
        return state == State.ASKED || state == State.OVERTAKEN;
    }

    /** Returns when the planned read is due, or the one under way times out. */
    Instant dueAt() {
        return dueAt;
    }
}
