package io.drover.node.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.watchdog.Deadlines;
import io.drover.model.VmId;
import io.drover.node.TestLog;
import io.drover.node.TestLoop;
import io.drover.node.port.AsyncRestraint;
import io.drover.node.port.Permit;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** A watchdog process does not take for done what failed, nor for true what was true before. */
class WatchdogPersistenceTest {
    private static final VmId VM = new VmId("vm");

    private final TestLoop loop = new TestLoop();
    private final TestLog log = new TestLog();
    private final WatchdogPage page = new WatchdogPage();
    private final OneGuest guest = new OneGuest();

    private Watchdog watchdog(HardwareWatchdog hardwareWatchdog) {
        Watchdog watchdog = new Watchdog(loop, page, guest, hardwareWatchdog, Duration.ZERO, "1", log);
        watchdog.start(Duration.ofMillis(25));
        return watchdog;
    }

    private void leaseEndsIn(Duration time) {
        long end = loop.nanos() + time.toNanos();
        long second = Duration.ofSeconds(1).toNanos();
        page.write(new Deadlines(1, end - second, end, end + 60 * second));
    }

    @Test
    void deadlinesThatAreLostBeforeTheFirstLookHold() {
        guest.answer = CompletableFuture.completedStage(true);
        leaseEndsIn(Duration.ofSeconds(2));
        watchdog(HardwareWatchdog.NONE);
        page.begin(2);

        loop.pass(Duration.ofSeconds(3));

        assertThat(guest.isThere).isFalse();
    }

    @Test
    void guestThatCouldNotBeKilledIsKilledAgain() {
        watchdog(HardwareWatchdog.NONE);
        guest.answer = CompletableFuture.completedStage(true);
        guest.killFailures = 2;
        leaseEndsIn(Duration.ofSeconds(2));

        loop.pass(Duration.ofSeconds(3));

        assertThat(guest.isThere).isFalse();
        assertThat(log.says("vm vm could not be turned off: busy")).isTrue();
    }

    @Test
    void guestThatIsThereThoughItWasToldToEndIsToldAgain() {
        watchdog(HardwareWatchdog.NONE);
        guest.answer = CompletableFuture.completedStage(true);
        guest.killsInVain = 2;
        leaseEndsIn(Duration.ofSeconds(2));

        loop.pass(Duration.ofSeconds(3));

        assertThat(guest.isThere).isFalse();
    }

    @Test
    void guestThatCouldNotBeHeldIsHeldBeforeTheLeaseEnds() {
        watchdog(HardwareWatchdog.NONE);
        guest.answer = CompletableFuture.completedStage(true);
        guest.holdFailures = 2;
        leaseEndsIn(Duration.ofSeconds(2));

        loop.pass(Duration.ofMillis(1500));

        assertThat(log.says("vm vm is paused, because")).isTrue();
    }

    @Test
    void guestIsHeldAsSoonAsItSaysThatItExecutes() {
        watchdog(HardwareWatchdog.NONE);
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        guest.answer = answer;
        leaseEndsIn(Duration.ofSeconds(2));
        loop.pass(Duration.ofMillis(1010));

        answer.complete(true);

        assertThat(log.says("vm vm is paused, because"))
                .as("not only at the next look")
                .isTrue();
    }

    @Test
    void guestsAreAskedNowAndThenWhileTheLeaseLives() {
        watchdog(HardwareWatchdog.NONE);
        leaseEndsIn(Duration.ofSeconds(60));

        loop.pass(Duration.ofSeconds(10));
        assertThat(guest.lists).isEqualTo(1);
        loop.pass(Duration.ofMillis(25));
        assertThat(guest.lists).isEqualTo(2);
    }

    @Test
    void listThatHangsWhileTheLeaseLivesIsNotWaitedForWhenItEnds() {
        watchdog(HardwareWatchdog.NONE);
        guest.answer = CompletableFuture.completedStage(true);
        guest.isListHanging = true;
        leaseEndsIn(Duration.ofSeconds(30));
        loop.pass(Duration.ofSeconds(28));
        assertThat(guest.lists).as("it is not asked for twice").isEqualTo(1);
        guest.isListHanging = false;

        loop.pass(Duration.ofMillis(1025));

        assertThat(log.says("vm vm is paused, because")).isTrue();
    }

    /** It stood still when the lease ended before, and nobody can ask it now. */
    @Test
    void guestThatHangsWhenTheLeaseEndsAgainIsKilled() {
        watchdog(HardwareWatchdog.NONE);
        leaseEndsIn(Duration.ofSeconds(2));
        loop.pass(Duration.ofMillis(1500));
        leaseEndsIn(Duration.ofSeconds(5));
        loop.pass(Duration.ofSeconds(1));
        guest.answer = new CompletableFuture<>();
        guest.holdFailures = Integer.MAX_VALUE;

        loop.pass(Duration.ofSeconds(5));

        assertThat(guest.isThere).isFalse();
    }

    /** It may be slow for the same reason as the renewal was. */
    @Test
    void guestThatDoesNotAnswerHasItsTimeAgainWhenTheLeaseEndsAgain() {
        watchdog(HardwareWatchdog.NONE);
        guest.answer = CompletableFuture.failedStage(new IOException("busy"));
        leaseEndsIn(Duration.ofSeconds(1));
        loop.pass(Duration.ofMillis(1100));
        leaseEndsIn(Duration.ofSeconds(2));

        loop.pass(Duration.ofMillis(2300));
        assertThat(guest.isThere).isTrue();
        loop.pass(Duration.ofMillis(200));
        assertThat(guest.isThere).isFalse();
    }

    @Test
    void watchdogThatIsToEndLooksWhoIsThereWhileTheLeaseLives() {
        Watchdog watchdog = watchdog(HardwareWatchdog.NONE);
        guest.isThere = false;
        leaseEndsIn(Duration.ofSeconds(60));
        loop.pass(Duration.ofSeconds(1));
        assertThat(watchdog.hasGuests()).as("nobody has looked").isTrue();

        watchdog.end();
        loop.pass(Duration.ofSeconds(1));

        assertThat(watchdog.hasGuests()).isFalse();
    }

    @Test
    void watchdogThatCannotBeFedIsToldOnce() {
        watchdog(new HardwareWatchdog() {
            @Override
            public void feed() throws IOException {
                throw new IOException("gone");
            }

            @Override
            public void release() {}
        });

        loop.pass(Duration.ofSeconds(1));

        assertThat(log.texts()).singleElement().asString().contains("cannot be fed", "gone");
    }

    @Test
    void killsSlowDownWithoutAHypervisorAndResumeWhenItAnswers() {
        watchdog(HardwareWatchdog.NONE);
        guest.answer = CompletableFuture.completedStage(true);
        guest.holdFailures = Integer.MAX_VALUE;
        guest.killFailures = Integer.MAX_VALUE;
        leaseEndsIn(Duration.ofSeconds(2));
        loop.pass(Duration.ofMillis(500));
        guest.isListFailing = true;
        loop.pass(Duration.ofSeconds(10));
        int before = guest.killFailures;

        loop.pass(Duration.ofSeconds(60));
        assertThat(before - guest.killFailures).isBetween(40, 60);

        guest.isListFailing = false;
        guest.killFailures = 0;
        loop.pass(Watchdog.REST.plusMillis(500));
        assertThat(guest.isThere).isFalse();
    }

    @Test
    void killThatKeepsFailingIsLoggedOnce() {
        watchdog(HardwareWatchdog.NONE);
        guest.answer = CompletableFuture.completedStage(true);
        guest.holdFailures = Integer.MAX_VALUE;
        guest.killFailures = Integer.MAX_VALUE;
        leaseEndsIn(Duration.ofSeconds(2));

        loop.pass(Duration.ofSeconds(30));

        assertThat(log.texts())
                .filteredOn(text -> text.contains("vm vm is turned off"))
                .hasSize(1);
        assertThat(log.texts())
                .filteredOn(text -> text.contains("could not be turned off"))
                .hasSize(1);
    }

    /** A guest that is held at first. */
    private static final class OneGuest implements AsyncRestraint {
        private boolean isThere = true;
        private CompletionStage<Boolean> answer = CompletableFuture.completedStage(false);
        private int holdFailures;
        private int killFailures;
        private int killsInVain;
        private int lists;
        private boolean isListHanging;
        private boolean isListFailing;

        @Override
        public CompletionStage<Map<VmId, CompletionStage<Boolean>>> guests() {
            lists++;
            if (isListFailing) {
                return CompletableFuture.failedStage(new IOException("no answer"));
            }
            if (isListHanging) {
                return new CompletableFuture<>();
            }
            return CompletableFuture.completedStage(isThere ? Map.of(VM, answer) : Map.of());
        }

        @Override
        public CompletionStage<Void> save(VmId vm) {
            return CompletableFuture.failedStage(new IOException("busy"));
        }

        @Override
        public CompletionStage<String> request(VmId vm) {
            return CompletableFuture.completedStage("");
        }

        @Override
        public CompletionStage<Void> hold(VmId vm, Permit permit) {
            if (holdFailures-- > 0) {
                return CompletableFuture.failedStage(new IOException("busy"));
            }
            return CompletableFuture.completedStage(null);
        }

        @Override
        public CompletionStage<Boolean> endProcess(VmId vm, Permit permit) {
            return CompletableFuture.completedStage(false);
        }

        @Override
        public CompletionStage<Boolean> turnOff(VmId vm, boolean evenIfPaused, Permit permit) {
            if (killFailures-- > 0) {
                return CompletableFuture.failedStage(new IOException("busy"));
            }
            isThere = killsInVain-- > 0;
            return CompletableFuture.completedStage(true);
        }
    }
}
