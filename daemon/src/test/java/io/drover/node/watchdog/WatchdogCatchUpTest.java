package io.drover.node.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.watchdog.Deadlines;
import io.drover.node.watchdog.FakeGuests.State;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A new incarnation gets its lease before the watchdog process has acted on the end of the last one. */
class WatchdogCatchUpTest extends WatchdogFixture {
    /** Suspends the host until its lease is long over, and lets the agent get a lease before the watchdog process looks. */
    private void wakeUpWithALease(long incarnation) {
        file.setTerms(Duration.ofSeconds(1), Duration.ZERO);
        file.write(deadlines);
        watchdog();
        until(5);
        loop.suspend(Duration.ofSeconds(25));
        file.write(new Deadlines(incarnation, at(40), at(41), at(46)));
    }

    @Test
    void guestsOfAHostThatWakesUpAndRejoinsArePausedOnce() {
        wakeUpWithALease(2);
        until(30.1);
        assertThat(guests.deeds).containsExactly("hold one", "hold two");
        assertThat(file.isHeld()).isTrue();

        guests.states.put(ONE, State.RUNS);
        until(35);
        assertThat(guests.deeds).hasSize(2);
    }

    @Test
    void guestThatWillNotPauseIsLeftToTheNewIncarnationAfterTheKillTime() {
        guests.states.put(ONE, State.WILL_NOT_BE_HELD);
        wakeUpWithALease(2);
        until(31.1);
        int tries = guests.deeds.size();
        until(35);

        assertThat(guests.deeds).hasSize(tries).containsOnly("hold one", "hold two");
    }

    @Test
    void anIncarnationThatRenewsAfterAGapWasNotFencedAndKeepsItsGuests() {
        wakeUpWithALease(1);
        until(35);

        assertThat(guests.deeds).isEmpty();
    }

    @Test
    void aNewIncarnationMayResumeGuestsThatWerePausedInTime() {
        file.setTerms(Duration.ofSeconds(1), Duration.ZERO);
        watchdog();
        file.write(deadlines);
        until(12);
        file.write(new Deadlines(2, at(20), at(21), at(26)));
        guests.states.put(ONE, State.RUNS);
        until(15);
        file.write(new Deadlines(3, at(30), at(31), at(36)));
        until(25);

        assertThat(guests.deeds).containsExactly("hold one", "hold two");
    }
}
