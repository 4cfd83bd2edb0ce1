package io.drover.hyperv.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostCallsTest {
    @ParameterizedTest
    @CsvSource({
        "no progress is told, 0, 500, 200",
        "the end is far, 10, 500, 200",
        "the end is near, 80, 600, 100",
        "the end comes during the next look, 90, 90, 10",
        "it has stalled just before its end, 99, 4000, 200"
    })
    void jobIsLookedAtSoonerOnlyIfItIsAboutToEnd(String job, int percent, long ageMillis, long waitMillis) {
        long nanos = HostCalls.untilNextPoll(
                percent,
                Duration.ofMillis(ageMillis).toNanos(),
                Duration.ofMillis(50).toNanos());

        assertThat(Duration.ofNanos(nanos)).as(job).hasMillis(waitMillis);
    }
}
