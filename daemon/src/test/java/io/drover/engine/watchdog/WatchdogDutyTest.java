package io.drover.engine.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.watchdog.Deadlines.Duty;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WatchdogDutyTest {
    private static final long T = 1_000_000;
    private static final Duration KILL_TIME = Duration.ofNanos(50);
    private static final Deadlines FIRST = new Deadlines(1, T + 100, T + 200, T + 300);
    private static final Deadlines REJOINED = new Deadlines(2, T + 1100, T + 1200, T + 1300);

    private final WatchdogDuty duty = new WatchdogDuty(Optional.of(FIRST));

    @Test
    void followsTheLatestDeadlines() {
        assertThat(new WatchdogDuty(Optional.empty()).at(T)).isEqualTo(Duty.NONE);
        assertThat(duty.at(T + 99)).isEqualTo(Duty.NONE);
        assertThat(duty.at(T + 100)).isEqualTo(Duty.HOLD);
        assertThat(duty.at(T + 200)).isEqualTo(Duty.KILL);

        Deadlines renewed = new Deadlines(1, T + 1100, T + 1200, T + 1300);
        duty.read(renewed, KILL_TIME, T + 250);

        assertThat(duty.deadlines()).contains(renewed);
        assertThat(duty.at(T + 250)).isEqualTo(Duty.NONE);
    }

    @Test
    void pausesGuestsOfAnIncarnationWhoseLeaseExpiredUnseen() {
        duty.read(REJOINED, KILL_TIME, T + 200);

        assertThat(duty.at(T + 249)).isEqualTo(Duty.HOLD);
        assertThat(duty.at(T + 250)).isEqualTo(Duty.NONE);
    }

    @Test
    void rejoiningBeforeTheLeaseExpiresPausesNothing() {
        duty.read(REJOINED, KILL_TIME, T + 199);

        assertThat(duty.at(T + 199)).isEqualTo(Duty.NONE);
    }

    @Test
    void catchingUpEndsOnceTheGuestsHaveStopped() {
        duty.read(REJOINED, KILL_TIME, T + 200);
        duty.guestsHaveStopped();

        assertThat(duty.at(T + 201)).isEqualTo(Duty.NONE);
    }

    @Test
    void stoppedGuestsCountOnlyUntilTheLeaseIsValidAgain() {
        duty.guestsHaveStopped();
        duty.read(FIRST, KILL_TIME, T + 200);
        duty.read(REJOINED, KILL_TIME, T + 210);
        assertThat(duty.at(T + 210)).isEqualTo(Duty.NONE);

        duty.read(new Deadlines(3, T + 2100, T + 2200, T + 2300), KILL_TIME, T + 1200);

        assertThat(duty.at(T + 1200)).isEqualTo(Duty.HOLD);
    }
}
