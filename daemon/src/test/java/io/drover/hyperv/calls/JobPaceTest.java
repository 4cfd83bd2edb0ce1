package io.drover.hyperv.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobPaceTest {
    private final JobPace pace = new JobPace();

    private void succeeded(long lengthMillis, long polledAfterMillis) {
        pace.succeeded(Duration.ofMillis(lengthMillis), Duration.ofMillis(polledAfterMillis), Duration.ofMillis(50));
    }

    @ParameterizedTest
    @CsvSource({
        "the poll came late, 800, 950, 775",
        "the host overstates the length, 800, 40, 40",
        "the host reports no length, 0, 950, 0",
        "the job was long, 60000, 60000, 1000"
    })
    void firstPollIsTimedByTheLastJob(String job, long length, long polledAfter, long wait) {
        assertThat(pace.firstWait()).isZero();

        succeeded(length, polledAfter);

        assertThat(pace.firstWait()).as(job).hasMillis(wait);
    }

    @Test
    void shortestOfTheLastFourJobsCounts() {
        succeeded(125, 1000);
        for (int i = 0; i < 4; i++) {
            assertThat(pace.firstWait()).hasMillis(100);
            succeeded(825, 1000);
        }
        assertThat(pace.firstWait()).hasMillis(800);
    }
}
