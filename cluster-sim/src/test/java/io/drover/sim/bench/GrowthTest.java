package io.drover.sim.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrowthTest {
    @ParameterizedTest
    @CsvSource({
        "a leak, 1 5 10 12 14 16 18 20, true",
        "a leak below falling peaks, 1 5 90 10 70 14 50 18, true",
        "rising peaks, 1 5 10 20 10 40 10 60, false",
        "an early rise, 1 5 10 10 30 30 30 31, false",
        "a late rise, 1 5 10 10 10 30 30 30, false",
        "a rise within the tolerance, 1 5 10 11 12 13 14 15, false"
    })
    void onlyALastingRiseCounts(String shape, String samples, boolean keepsGrowing) {
        Growth growth = new Growth(2);
        Stream.of(samples.split(" ", -1)).map(Long::valueOf).forEach(growth::add);

        assertThat(growth.keepsGrowing()).as(shape).isEqualTo(keepsGrowing);
    }
}
