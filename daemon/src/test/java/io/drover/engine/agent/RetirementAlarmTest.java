package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class RetirementAlarmTest {
    private final RetirementAlarm alarm = new RetirementAlarm();

    RetirementAlarmTest() {
        alarm.observe(true, at(0));
    }

    private static Instant at(int seconds) {
        return Instant.ofEpochSecond(seconds);
    }

    @Test
    void aFailureIsReportedOnceAndOnlyIfItLasts() {
        assertThat(alarm.failed("missing", false, at(4))).isFalse();
        assertThat(alarm.problem(at(4))).isEmpty();

        alarm.observe(true, at(29));
        assertThat(alarm.failed("missing", false, at(30))).isTrue();
        assertThat(alarm.failed("missing", false, at(45))).isFalse();
        assertThat(alarm.problem(at(45))).isEqualTo("missing");
    }

    @Test
    void aFailureThatKeepsTheVmDownIsReportedAtOnce() {
        assertThat(alarm.failed("checkpoints", true, at(1))).isTrue();
    }

    @Test
    void aRemovalThatNeverBeginsIsAProblemUntilTheRegistrationIsGone() {
        assertThat(alarm.problem(at(300))).isNotEmpty();

        alarm.observe(false, at(301));
        alarm.observe(true, at(400));
        assertThat(alarm.problem(at(401))).isEmpty();
    }
}
