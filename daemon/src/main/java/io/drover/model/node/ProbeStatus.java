package io.drover.model.node;

import io.drover.model.text.Printable;
import java.time.Duration;
import java.time.Instant;

/**
 * A probe's result.
 *
 * @param level the level after the probe's n-of-m filter and hold-off
 * @param evidence a readable explanation
 * @param since when it reached this level, by its node's clock
 * @param finding what the checks have found, apart from the level
 */
public record ProbeStatus(String name, HealthLevel level, String evidence, Instant since, Finding finding) {
    /** Whether a probe has a result, and how long that holds. */
    public enum Finding {
        /** It has no result yet, lacks an answer, or is about to get worse. Its level does not show that anything is well. */
        UNCHECKED,
        /** The result passes with its cause. */
        TRANSIENT,
        /** It shows a {@link HostFault}. */
        LASTING
    }

    public ProbeStatus {
        evidence = Printable.line(evidence);
    }

    /** Creates a result that passes with its cause. */
    public ProbeStatus(String name, HealthLevel level, String evidence, Instant since) {
        this(name, level, evidence, since, Finding.TRANSIENT);
    }

    /** Creates the result of a check. */
    public ProbeStatus(String name, HealthLevel level, String evidence, Instant since, boolean isLasting) {
        this(name, level, evidence, since, isLasting ? Finding.LASTING : Finding.TRANSIENT);
    }

    public boolean isLasting() {
        return finding == Finding.LASTING;
    }

    public boolean isChecked() {
        return finding != Finding.UNCHECKED;
    }

    public ProbeStatus unchecked() {
        return new ProbeStatus(name, level, evidence, since, Finding.UNCHECKED);
    }

    /** Returns a copy that is no reason to move VMs. */
    public ProbeStatus atMostWarning() {
        return new ProbeStatus(name, level.atMost(HealthLevel.WARNING), evidence, since, finding);
    }

    /** Returns it with its time by a clock that is this far behind its node's. */
    public ProbeStatus earlierBy(Duration ahead) {
        return new ProbeStatus(name, level, evidence, since.minus(ahead), finding);
    }
}
