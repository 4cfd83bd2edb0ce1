package io.drover.sim.lab;

import io.drover.sim.scenario.Scenario;
import java.time.Duration;

/**
 * Maps scenario time to lab time, which starts when the cluster is ready. A simulated cluster needs time to come up,
 * but the lab has already waited for the real one, so most of the time before the first act is skipped.
 *
 * @param end the end of the scenario in lab time
 */
record LabTime(Duration skipped, Duration end) {
    /** Time kept before the first act. */
    private static final Duration LEAD = Duration.ofSeconds(3);

    static LabTime of(Scenario scenario) {
        Duration first = scenario.timeline().isEmpty()
                ? Duration.ZERO
                : scenario.timeline().get(0).at();
        Duration skipped = first.compareTo(LEAD) > 0 ? first.minus(LEAD) : Duration.ZERO;
        return new LabTime(skipped, scenario.until().minus(skipped));
    }

    /** Converts scenario time to lab time. */
    Duration at(Duration inScenario) {
        return inScenario.minus(skipped);
    }
}
