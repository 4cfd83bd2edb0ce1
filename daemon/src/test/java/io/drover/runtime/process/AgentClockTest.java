package io.drover.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgentClockTest {
    private Instant wall = Instant.parse("2030-01-01T00:00:00Z");
    private long nanos;
    private final AgentClock clock = new AgentClock(() -> wall, () -> nanos);

    /** Lets seconds pass by the monotonic clock, and returns how many the agent's clock has counted. */
    private Duration pass(int seconds, int wallPpm) {
        Instant begun = clock.instant();
        Instant before = begun;
        for (int second = 0; second < seconds; second++) {
            nanos += 1_000_000_000L;
            wall = wall.plusSeconds(1).plus(wallPpm, ChronoUnit.MICROS);
            Instant now = clock.instant();
            assertThat(now).isAfter(before);
            before = now;
        }
        return Duration.between(begun, before);
    }

    @ParameterizedTest
    @ValueSource(ints = {-400, 20, 400})
    void itKeepsUpWithAWallClockThatDriftsAway(int ppm) {
        pass(86_400, ppm);

        assertThat(clock.instant()).isCloseTo(wall, within(1, ChronoUnit.MILLIS));
    }

    @ParameterizedTest
    @ValueSource(ints = {-7, 7})
    void itFollowsASmallStepTooSlowlyForAnyTimeoutToNotice(int seconds) {
        wall = wall.plusSeconds(seconds);

        assertThat(pass(120, 0)).isCloseTo(Duration.ofMinutes(2), Duration.ofMillis(60));
        pass(14_000, 0);
        assertThat(clock.instant()).isEqualTo(wall);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void aStepOfADayChangesNoWait(int days) {
        wall = wall.plus(days, ChronoUnit.DAYS);

        assertThat(pass(120, 0)).hasMinutes(2);
    }
}
