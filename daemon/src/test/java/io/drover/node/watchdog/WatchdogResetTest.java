package io.drover.node.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.watchdog.Deadlines;
import io.drover.model.VmId;
import io.drover.node.TestLog;
import io.drover.node.TestLoop;
import io.drover.node.watchdog.FakeGuests.State;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A watchdog process feeds its watchdog no longer than is safe. Times are seconds since the beginning of each test. */
class WatchdogResetTest {
    private static final VmId ONE = new VmId("one");

    private final TestLoop loop = new TestLoop();
    private final TestLog log = new TestLog();
    private final long beginning = loop.nanos();
    private final WatchdogPage page = new WatchdogPage();
    private final FakeGuests guests = new FakeGuests(loop);
    private final Dog dog = new Dog();
    private final Deadlines deadlines = new Deadlines(1, at(10), at(11), at(16));

    @BeforeEach
    void begin() {
        guests.states.put(ONE, State.RUNS);
        guests.states.put(new VmId("two"), State.RUNS);
    }

    private Watchdog watchdog(HardwareWatchdog hardwareWatchdog, Duration timeout) {
        Watchdog watchdog = new Watchdog(loop, page, guests, hardwareWatchdog, timeout, "1", log);
        watchdog.start(Duration.ofMillis(25));
        return watchdog;
    }

    private long at(double seconds) {
        return beginning + (long) (seconds * 1_000_000_000L);
    }

    private void until(double seconds) {
        loop.passUntil(Duration.ofNanos(at(seconds) - beginning));
    }

    @Test
    void watchdogIsFedOnlyWhileTheLeaseLivesOrNothingExecutes() {
        Watchdog watchdog = watchdog(dog, Duration.ofSeconds(2));
        guests.states.put(ONE, State.SILENT);
        page.write(deadlines);

        until(11.1);
        assertThat(dog.lastFed).as("later it would bite too late").isEqualTo(at(8.975));
        guests.states.put(ONE, State.HELD);
        until(13);
        assertThat(dog.lastFed).as("nothing executes").isEqualTo(at(13));
        watchdog.release();
        assertThat(dog.isReleased).as("guests are left").isFalse();
        assertThat(log.says("the watchdog process stops while guests are running"))
                .isTrue();
        guests.states.clear();
        until(14);
        assertThat(dog.lastFed).as("nobody is there").isEqualTo(at(14));
        watchdog.release();
        assertThat(dog.isReleased).isTrue();
    }

    @Test
    void timeForTheHardestKillIsWhatAWatchdogMayTakeBeyondTheLease() {
        watchdog(dog, Duration.ofSeconds(3));
        page.setTerms(Duration.ofSeconds(1), Duration.ofSeconds(3));
        page.write(deadlines);

        until(9.975);

        assertThat(dog.lastFed).isEqualTo(at(8.975));
    }

    @Test
    void watchdogThatIsTooSlowForTheLeaseResetsNoHostThatIsWell() {
        watchdog(dog, Duration.ofSeconds(10));
        page.setTerms(Duration.ofSeconds(1), Duration.ofSeconds(3));
        guests.states.put(ONE, State.SILENT);
        page.write(deadlines);

        until(9.975);
        assertThat(dog.lastFed).isEqualTo(at(9.975));
        assertThat(log.texts()).singleElement().asString().contains("10000 ms are too long", "at most 4000 ms");
        until(11);

        assertThat(dog.lastFed).as("the lease is about to end").isEqualTo(at(9.975));
    }

    @Test
    void theWatchdogStarvesAfterExpiryIfGuestsCannotBeListed() {
        Watchdog watchdog = watchdog(dog, Duration.ofSeconds(2));
        page.write(deadlines);
        page.setStopped(true);
        guests.areUnknown = true;

        until(20);

        assertThat(watchdog.isNeeded()).as("there may be guests to hold").isTrue();
        assertThat(dog.lastFed).isEqualTo(at(8.975));
    }

    @Test
    void watchdogThatIsJustQuickEnoughForTheLeaseIsNotTooSlow() {
        watchdog(dog, Duration.ofSeconds(4));
        page.setTerms(Duration.ofSeconds(1), Duration.ofSeconds(3));
        page.write(deadlines);

        until(9.975);

        assertThat(log.texts()).isEmpty();
        assertThat(dog.lastFed).isEqualTo(at(7.975));
    }

    @Test
    void watchdogThatCannotBeStoodDownIsTold() {
        Watchdog watchdog = watchdog(dog, Duration.ofSeconds(2));
        guests.states.clear();
        page.setStopped(true);
        until(1);
        dog.isBroken = true;

        watchdog.release();

        assertThat(log.texts()).singleElement().asString().contains("could not be disarmed", "gone");
    }

    private final class Dog implements HardwareWatchdog {
        private long lastFed;
        private boolean isReleased;
        private boolean isBroken;

        @Override
        public void feed() {
            lastFed = loop.nanos();
        }

        @Override
        public void release() throws IOException {
            if (isBroken) {
                throw new IOException("gone");
            }
            isReleased = true;
        }
    }
}
