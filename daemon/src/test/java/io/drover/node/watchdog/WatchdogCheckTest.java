package io.drover.node.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The agent's look at its watchdog process. */
class WatchdogCheckTest {
    private static final String MINE = "0.2";

    private final WatchdogPage page = new WatchdogPage();
    private long now = -Duration.ofSeconds(60).toNanos();
    private final WatchdogCheck check = new WatchdogCheck(page, MINE, () -> now);

    private void pass(Duration time) {
        now += time.toNanos();
    }

    private void looks(String version, Duration time) {
        for (long end = now + time.toNanos(); now < end; pass(Duration.ofMillis(25))) {
            page.setBeat(now, version);
        }
    }

    @Test
    void watchdogThatLooksIsWell() {
        looks(MINE, Duration.ofSeconds(90));

        assertThat(check.trouble()).isEmpty();
        assertThat(check.reasonToReplace()).isEmpty();
    }

    @Test
    void missingWatchdogIsTroubleFromTheBeginningAndHasItsTimeToCome() {
        assertThat(check.trouble()).contains("has no watchdog process to pause its VMs if its agent hangs");
        pass(WatchdogCheck.SILENCE_LIMIT);
        assertThat(check.reasonToReplace()).isEmpty();

        looks(MINE, Duration.ofMillis(25));

        assertThat(check.trouble()).isEmpty();
    }

    @Test
    void watchdogThatHangsIsTroubleAtOnceAndReplacedOnce() {
        looks(MINE, Duration.ofSeconds(90));
        assertThat(check.reasonToReplace()).isEmpty();
        pass(WatchdogCheck.SILENCE);
        assertThat(check.trouble()).isPresent();
        assertThat(check.reasonToReplace()).as("it may wake up").isEmpty();
        pass(WatchdogCheck.SILENCE_LIMIT);

        assertThat(check.reasonToReplace()).contains("it has not checked the lease for 30 s");
        pass(Duration.ofSeconds(1));
        assertThat(check.reasonToReplace()).as("the next one has its time too").isEmpty();
        assertThat(check.trouble()).isPresent();
    }

    @Test
    void watchdogOfHostThatWasSuspendedHasItsTimeToWakeUp() {
        looks(MINE, Duration.ofSeconds(90));
        assertThat(check.reasonToReplace()).isEmpty();

        pass(Duration.ofMinutes(10));

        assertThat(check.reasonToReplace()).as("it holds the guests now").isEmpty();
        pass(Duration.ofSeconds(1));
        assertThat(check.reasonToReplace()).isEmpty();
        pass(WatchdogCheck.SILENCE_LIMIT);
        assertThat(check.reasonToReplace()).as("it does not wake up").isPresent();
    }

    @Test
    void watchdogOfAnotherVersionIsReplacedAtOnce() {
        looks("0.1", Duration.ofSeconds(1));

        assertThat(check.trouble()).contains("has a watchdog process whose version differs from the agent's");
        assertThat(check.reasonToReplace()).contains("its version differs from that of the agent");
        looks(MINE, Duration.ofSeconds(1));
        assertThat(check.trouble()).isEmpty();
        assertThat(check.reasonToReplace()).isEmpty();
    }

    @Test
    void whatAnEarlierWatchdogHasSaidDoesNotCount() {
        looks(MINE, Duration.ofSeconds(1));

        assertThat(new WatchdogCheck(page, MINE, () -> now).trouble())
                .contains("has no watchdog process to pause its VMs if its agent hangs");
    }

    @Test
    void gracePeriodGrowsUntilAWatchdogHasStarted() {
        assertThat(Stream.generate(this::secondsUntilReplaced).limit(5)).containsExactly(31, 61, 121, 241, 241);
        looks(MINE, Duration.ofSeconds(1));
        assertThat(secondsUntilReplaced()).as("it has started, and hangs").isEqualTo(30);
        assertThat(secondsUntilReplaced()).isEqualTo(31);
    }

    private int secondsUntilReplaced() {
        int seconds = 0;
        while (check.reasonToReplace().isEmpty()) {
            pass(Duration.ofSeconds(1));
            seconds++;
        }
        return seconds;
    }
}
