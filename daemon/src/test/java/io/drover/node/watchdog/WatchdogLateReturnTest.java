package io.drover.node.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.node.watchdog.FakeGuests.State;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A watchdog process finds guests running after their lease has ended, at 11 s. */
class WatchdogLateReturnTest extends WatchdogFixture {
    @BeforeEach
    void lease() {
        file.setTerms(Duration.ofSeconds(1), Duration.ZERO);
        file.write(deadlines);
        guests.canSave = true;
    }

    @Test
    void aNewWatchdogPausesSlowGuestsAndSavesThemOnlyIfNoLeaseComes() {
        guests.changeTakes = Duration.ofSeconds(20);
        until(100);
        watchdog();

        until(129.9);
        assertThat(guests.deeds).containsExactly("hold one", "hold two");
        assertThat(file.isHeld()).isTrue();

        until(131);
        assertThat(guests.deeds).containsExactly("hold one", "hold two", "save one", "save two");
    }

    @Test
    void aThawedWatchdogPausesGuestsOnAHostThatSleptLongBefore() {
        loop.suspend(Duration.ofSeconds(2));
        Watchdog watchdog = new Watchdog(loop, file, guests, HardwareWatchdog.NONE, Duration.ZERO, "1", log);
        watchdog.poll();
        until(100);

        watchdog.start(POLL_EVERY);
        until(105);

        assertThat(guests.deeds).containsExactly("hold one", "hold two");
    }

    @Test
    void guestsThatDoNotPauseAreTurnedOffThirtySecondsAfterTheFirstProcessReturned() {
        guests.states.put(ONE, State.WILL_NOT_BE_HELD);
        guests.states.put(TWO, State.HANGS);
        until(100);
        assertThat(file.checkLateReturn(deadlines, loop)).isTrue();
        until(120);
        watchdog();

        until(129.9);
        assertThat(guests.deeds).containsOnly("hold one", "hold two");
        until(130.5);
        assertThat(guests.deeds).contains("kill one", "kill two");
    }

    @Test
    void aWatchdogThatCanStillMeetTheDeadlineDoesNotWait() {
        until(11.5);
        watchdog();
        assertKilledBy(11.6);
    }

    @Test
    void aWatchdogDoesNotWaitIfTheAgentHasHadItsChance() {
        until(11);
        assertThat(file.checkLateReturn(deadlines, loop)).isFalse();
        until(100);
        watchdog();
        assertKilledBy(100.1);
    }

    @Test
    void aHostThatWakesUpGetsNoTime() {
        watchdog();
        until(5);
        loop.suspend(Duration.ofSeconds(95));
        assertKilledBy(100.1);
    }

    @Test
    void aWatchdogThatStartsAfterTheHostHasSleptGetsNoTime() {
        loop.suspend(Duration.ofSeconds(100));
        watchdog();
        assertKilledBy(100.1);
    }

    @Test
    void theNextLeaseEndsOnTime() {
        guests.states.replaceAll((vm, state) -> State.WILL_NOT_BE_HELD);
        until(100);
        watchdog();
        until(101);
        file.write(deadlines(110, 111, 116));
        assertKilledBy(111.1);
    }

    private void assertKilledBy(double seconds) {
        until(seconds);
        assertThat(guests.deeds).contains("kill one", "kill two");
    }
}
