package io.drover.model.update;

import io.drover.model.text.Summaries;

/**
 * What came of starting a small test VM on a host.
 *
 * @param why for people; empty if it has started
 */
public record TestStart(Outcome outcome, String why) {
    public static final TestStart STARTED = new TestStart(Outcome.STARTED, "");

    private static final int WHY_MAX = 180;

    /** Only a start says something for the host. */
    public enum Outcome {
        NOT_CHECKED,
        STARTED,
        FAILED
    }

    public TestStart {
        why = Summaries.cut(why, WHY_MAX);
    }

    public static TestStart failed(String why) {
        return new TestStart(Outcome.FAILED, why);
    }

    public static TestStart notChecked(String why) {
        return new TestStart(Outcome.NOT_CHECKED, why);
    }
}
