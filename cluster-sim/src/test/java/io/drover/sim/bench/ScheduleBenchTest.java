package io.drover.sim.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.text.RateText;
import io.drover.sim.plan.RandomProblems;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulated drains end at the speed of the links. */
@Tag("search")
class ScheduleBenchTest {

    @ParameterizedTest
    @CsvSource({"1, 0, 1.005", "8, 0, 1.005", "8, 40Gbit, 1.01"})
    void drainTakesLittleMoreThanItsLowerBound(int hosts, String uplink, double most) {
        ScheduleBench.Times times =
                ScheduleBench.drain(RandomProblems.mixed(32, hosts, 384, 1), RateText.parse(uplink));

        assertThat(times.taken() / times.bound()).isBetween(1.0, most);
    }
}
