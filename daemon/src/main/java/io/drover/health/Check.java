package io.drover.health;

import io.drover.engine.agent.ProbeVerdict;
import io.drover.model.node.HealthLevel;

/** A single health check. */
interface Check {
    /**
     * Runs the check once. Calls never overlap.
     *
     * @throws InterruptedException if interrupted, as happens on timeout; its resources are released
     * @throws RuntimeException if the check could not run, which counts as {@link #unanswered}
     */
    Observation run() throws InterruptedException;

    /** Returns the level to report if the check times out or cannot run. */
    default HealthLevel unanswered() {
        return HealthLevel.CRITICAL;
    }

    default Observation noAnswer(String why) {
        return new Observation(unanswered(), why, ProbeVerdict.Answered.NONE);
    }

    /**
     * A check's result.
     *
     * @param evidence a description of what was found
     */
    record Observation(HealthLevel level, String evidence, ProbeVerdict.Answered answered) {
        Observation(HealthLevel level, String evidence) {
            this(level, evidence, ProbeVerdict.Answered.ALL);
        }
    }
}
