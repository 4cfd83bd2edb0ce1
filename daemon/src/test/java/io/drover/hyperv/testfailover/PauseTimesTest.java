package io.drover.hyperv.testfailover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PauseTimesTest {
    private static Observation judged(int pauseMillis, int readsMillis, int otherVms) {
        return new PauseTimes(3, Duration.ofMillis(pauseMillis), Duration.ofMillis(readsMillis), otherVms)
                .judge(vms -> Duration.ofMillis(6000 + 50L * vms));
    }

    @ParameterizedTest
    @CsvSource({
        "2049, 30, 0, false",
        "2050, 30, 0, true",
        "2050, 30, 100, true",
        "550, 432, 100, false",
        "550, 864, 100, true",
        "550, 864, 10, false"
    })
    void warnsFromAThirdOfTheTimeMeasuredOrEstimated(int pauseMillis, int readsMillis, int otherVms, boolean warns) {
        assertThat(judged(pauseMillis, readsMillis, otherVms).warning().isEmpty())
                .isEqualTo(!warns);
    }

    @Test
    void reportsTheFiguresAndTheEstimateForAllVms() {
        assertThat(judged(550, 432, 103).detail())
                .isEqualTo("3 VMs paused in 550 ms, of 6150 ms that the lease allows; 32 reads at once took 432 ms;"
                        + " the host's 103 VMs would need about 3250 ms, of 11150 ms");
    }

    @Test
    void aPauseThatIsTooSlowFailsWithoutCountingAgainstFailovers() {
        assertThatThrownBy(() -> judged(6151, 30, 0))
                .isInstanceOfSatisfying(
                        TestFailoverFailure.class,
                        failure -> assertThat(failure.blame()).isEqualTo(TestFailoverFailure.Blame.CIRCUMSTANCES));
    }
}
