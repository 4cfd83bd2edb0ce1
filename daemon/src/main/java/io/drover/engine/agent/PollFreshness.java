package io.drover.engine.agent;

/** Whether the last poll and survey of a guest are still current. It compares the ids of requests. */
final class PollFreshness {
    enum State {
        /** Nothing has been done to the guest since the last poll. */
        CURRENT,
        /** A call has ended, or the record has raised a question that only a new poll answers. */
        OUTDATED,
        /** A migration has ended, and explains whatever the next poll shows. */
        AFTER_MIGRATION
    }

    private State state = State.CURRENT;
    private long pollsAfter;
    private long surveysAfter;

    State state() {
        return state;
    }

    /** Notes that no request up to this id shows the guest as it is now. */
    void outdate(long lastId) {
        if (state == State.CURRENT) {
            state = State.OUTDATED;
        }
        pollsAfter = lastId;
        surveysAfter = lastId;
    }

    void migrationEnded(long lastId) {
        state = State.AFTER_MIGRATION;
        outdate(lastId);
    }

    /** Notes that a poll has found the guest in another state, in which its definition may differ. */
    void outdateSurveys(long lastId) {
        surveysAfter = lastId;
    }

    /** Notes that a trusted poll has been applied. */
    void polled() {
        state = State.CURRENT;
    }

    /** Returns whether a poll began late enough. The id 0 stands for no poll. */
    boolean trustsPoll(long id) {
        return id > pollsAfter;
    }

    boolean trustsSurvey(long id) {
        return id > surveysAfter;
    }
}
