package io.drover.model;

import io.drover.model.text.Printable;
import java.time.Instant;

/**
 * A probe's result.
 *
 * @param level the level after the probe's n-of-m filter and hold-off
 * @param evidence a readable explanation
 * @param since when it reached this level, by its node's clock
 */
public record ProbeStatus(String name, HealthLevel level, String evidence, Instant since) {
    public ProbeStatus {
        evidence = Printable.line(evidence);
    }
}
