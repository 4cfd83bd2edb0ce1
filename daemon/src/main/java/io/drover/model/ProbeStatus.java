package io.drover.model;

import io.drover.model.text.Printable;
import java.time.Instant;

/**
 * A probe's result.
 *
 * @param level the level after the probe's n-of-m filter and hold-off
 * @param evidence a readable explanation
 * @param since when it reached this level, by its node's clock
 * @param isLasting whether it shows a {@link HostFault}
 */
public record ProbeStatus(String name, HealthLevel level, String evidence, Instant since, boolean isLasting) {
    /** The evidence of a probe that has no result yet. */
    public static final String UNCHECKED = "not checked yet";

    public ProbeStatus {
        evidence = Printable.line(evidence);
    }

    /** Creates a result that passes with its cause. */
    public ProbeStatus(String name, HealthLevel level, String evidence, Instant since) {
        this(name, level, evidence, since, false);
    }

    /** Returns a copy that is no reason to move VMs. */
    public ProbeStatus atMostWarning() {
        return new ProbeStatus(name, level.atMost(HealthLevel.WARNING), evidence, since, isLasting);
    }
}
