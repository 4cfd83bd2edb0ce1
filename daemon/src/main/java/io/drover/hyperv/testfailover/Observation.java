package io.drover.hyperv.testfailover;

/**
 * What a step or a check that has passed has seen.
 *
 * @param warning why it still needs attention; empty if it does not
 */
record Observation(String detail, String warning) {
    static Observation of(String detail) {
        return new Observation(detail, "");
    }
}
