package io.drover.hyperv.testfailover;

import java.time.Duration;

/**
 * A step of a test failover that has ended.
 *
 * @param node the one that was tried; empty for both
 * @param detail what was seen
 * @param warning why a step that has passed still needs attention; empty if it does not
 */
public record FinishedStep(String name, String node, Verdict verdict, Duration took, String detail, String warning) {
    /** How a step has ended. */
    public enum Verdict {
        PASSED,
        FAILED,
        /** It was not asked for, or needs a step that has failed. */
        NOT_TRIED
    }
}
