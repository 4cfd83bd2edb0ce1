package io.drover.node.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.watchdog.Deadlines;
import io.drover.model.VmId;
import io.drover.node.watchdog.FakeGuests.State;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchdogTest extends WatchdogFixture {
    @Test
    void nothingIsDoneWhileTheLeaseLives() {
        Watchdog watchdog = watchdog();
        until(5);
        file.write(deadlines);
        until(9.975);

        assertThat(guests.deeds).isEmpty();
        assertThat(file.isHeld()).isFalse();
        assertThat(file.beat()).isEqualTo(at(9.975));
        assertThat(watchdog.isNeeded()).isTrue();
        assertThat(log.texts()).isEmpty();
    }

    @Test
    void guestsAreHeldWhenTheAgentDoesNotAndMarkedBefore() {
        watchdog();
        file.write(deadlines);
        guests.beforeHold = () -> assertThat(file.isHeld()).isTrue();

        until(10);

        assertThat(guests.deeds).containsExactly("hold one", "hold two");
        until(12);
        assertThat(guests.deeds).hasSize(2);
    }

    @Test
    void aPauseThatHangsIsWithdrawnOnceTheLeaseIsValidAgain() {
        watchdog();
        file.write(deadlines);
        guests.states.put(TWO, State.HANGS);
        until(10.5);
        assertThat(guests.holdPermit.holds()).isTrue();

        file.write(new Deadlines(deadlines.incarnation(), at(30), at(31), at(40)));
        until(10.6);

        assertThat(guests.holdPermit.holds()).isFalse();
    }

    @Test
    void guestThatStillExecutesAtTheEndIsKilled() {
        watchdog();
        file.write(deadlines);
        guests.states.put(TWO, State.WILL_NOT_BE_HELD);

        until(10.975);
        assertThat(guests.deeds.stream().distinct()).containsExactly("hold one", "hold two");
        until(11);

        assertThat(guests.deeds.stream().distinct()).containsExactly("hold one", "hold two", "kill two");
    }

    @Test
    void guestThatDoesNotAnswerIsKilledSoonAfterTheEnd() {
        watchdog();
        file.write(deadlines);
        guests.states.put(ONE, State.SILENT);

        until(11.375);
        assertThat(guests.deeds.stream().distinct()).containsExactly("hold two", "hold one");
        guests.deeds.clear();
        until(11.425);

        assertThat(guests.deeds).containsExactly("kill one");
    }

    @Test
    void guestOfWhichNoCallEverReturnsKeepsNoneOfTheOthersWaiting() {
        watchdog();
        file.write(deadlines);
        guests.states.put(ONE, State.HANGS);

        until(10);
        assertThat(guests.deeds).containsExactly("hold two");
        until(11.425);

        assertThat(guests.deeds).containsExactly("hold two", "hold one", "kill one");
    }

    @Test
    void aGuestThatItsAgentResumesTooLateIsPausedAgain() {
        watchdog();
        file.write(deadlines);
        until(12);
        guests.states.put(ONE, State.RUNS);

        until(12.125);

        assertThat(guests.deeds).containsExactly("hold one", "hold two", "hold one");
    }

    @Test
    void heldGuestsAreSavedWhenTheyAreGivenUp() {
        guests.canSave = true;
        watchdog();
        file.write(deadlines);
        until(15.975);
        assertThat(guests.deeds).containsExactly("hold one", "hold two");

        until(16);
        assertThat(guests.deeds).containsExactly("hold one", "hold two", "save one", "save two");
    }

    @Test
    void watchdogThatBeginsAfterTheEndLeavesGuestsThatAreHeld() {
        file.write(deadlines);
        guests.states.put(ONE, State.HELD);
        guests.states.put(TWO, State.HELD);
        until(12);

        watchdog();
        until(15);

        assertThat(guests.deeds).isEmpty();
        assertThat(file.isHeld()).as("it has paused none of them").isFalse();
    }

    @Test
    void aWatchdogThatNeverGotAListingTurnsOffTheGuestsWhoseProcessesItFinds() {
        guests.areUnknown = true;
        guests.processes = Set.of(ONE);
        guests.states.put(ONE, State.SILENT);
        watchdog();
        file.write(deadlines);

        until(9.975);
        assertThat(guests.deeds).isEmpty();
        until(11.425);

        assertThat(guests.deeds.stream().distinct()).containsExactly("hold one", "kill one");
    }

    @Test
    void aWatchdogWithoutAListingKeepsTheGuestsThatItsPredecessorSawPaused() {
        guests.areUnknown = true;
        guests.processes = Set.of(ONE);
        file.write(deadlines);
        until(12);
        file.setStillAt(at(12));

        watchdog();
        until(15);

        assertThat(guests.deeds).isEmpty();
    }

    @Test
    void renewedLeaseEndsTheHolding() {
        watchdog();
        file.write(deadlines);
        until(10);
        file.write(deadlines(20, 21, 26));
        guests.states.put(ONE, State.RUNS);

        until(19.975);
        assertThat(guests.deeds).containsExactly("hold one", "hold two");
        assertThat(file.isHeld()).as("the agent resumes what was held").isTrue();
        until(20);

        assertThat(guests.deeds).containsExactly("hold one", "hold two", "hold one");
    }

    @Test
    void guestThatIsHeldOnceTheLeaseLivesAgainIsMarkedToo() {
        watchdog();
        file.write(deadlines);
        guests.changeTakes = Duration.ofMillis(400);
        until(10.1);
        file.write(deadlines(20, 21, 26));
        file.setHeld(false);

        until(10.5);

        assertThat(guests.states).containsEntry(ONE, State.HELD);
        assertThat(file.isHeld()).as("the agent resumes what was held").isTrue();
    }

    @Test
    void agentThatDiesWhileItWritesDeadlinesLeavesTheWatchdogWithItsLastOnes() throws IOException {
        watchdog();
        file.write(deadlines);
        guests.states.put(TWO, State.WILL_NOT_BE_HELD);
        until(5);
        leaveHalfWritten();

        until(9.975);
        assertThat(guests.deeds).isEmpty();
        until(10);
        assertThat(guests.deeds).containsExactly("hold one", "hold two");
        until(11);
        assertThat(guests.deeds).endsWith("kill two");
        guests.canSave = true;
        until(16);
        assertThat(guests.deeds).endsWith("kill two", "save one");
    }

    /** What a process leaves that was killed in the middle: a counter that is odd. */
    private void leaveHalfWritten() throws IOException {
        try (FileChannel channel = FileChannel.open(folder.resolve("deadlines"), StandardOpenOption.WRITE)) {
            ByteBuffer odd =
                    ByteBuffer.allocate(8).order(ByteOrder.nativeOrder()).putLong(0, 3);
            channel.write(odd, 16);
        }
        assertThat(file.read()).isEmpty();
    }

    @Test
    void allGuestsAreHeldAtOnceAndTurnedOffAtOnceHoweverLongEachTakes() {
        IntStream.range(0, 23).forEach(number -> guests.states.put(new VmId("vm" + number), State.RUNS));
        guests.changeTakes = Duration.ofMillis(500);
        watchdog();
        file.write(deadlines);

        until(10.5);
        assertThat(guests.states.values()).containsOnly(State.HELD);
        until(15);
        guests.request = "new";
        until(15.975);
        assertThat(guests.deeds).as("nothing is done twice").hasSize(25);
        until(16.525);

        assertThat(guests.states).isEmpty();
        assertThat(guests.deeds).hasSize(50);
    }

    @Test
    void watchdogEndsOnceTheAgentHasStoppedAndNoGuestIsLeft() {
        Watchdog watchdog = watchdog();
        file.write(deadlines);
        guests.states.clear();
        until(1);
        assertThat(watchdog.isNeeded()).as("there is an agent").isTrue();
        file.setStopped(true);
        guests.states.put(ONE, State.RUNS);
        until(2);
        assertThat(watchdog.isNeeded()).as("there is a guest").isTrue();
        guests.states.clear();
        until(3);

        assertThat(watchdog.isNeeded()).isFalse();
    }

    @Test
    void watchdogThatHadAnAgentMeanwhileIsNeededUntilItHasLookedAgain() {
        Watchdog watchdog = watchdog();
        file.write(deadlines);
        guests.states.clear();
        file.setStopped(true);
        until(1);
        file.setStopped(false);
        until(2);

        file.setStopped(true);

        assertThat(watchdog.isNeeded()).isTrue();
        until(3);
        assertThat(watchdog.isNeeded()).isFalse();
    }

    @Test
    void eachStepIsTold() {
        guests.canSave = true;
        watchdog();
        file.write(deadlines);
        guests.states.put(TWO, State.WILL_NOT_BE_HELD);
        until(17);
        file.write(deadlines(20, 21, 26));
        until(18);

        assertThat(log.texts().stream().distinct())
                .containsExactly(
                        "the lease is about to end: running guests are paused",
                        "vm one is paused, because the node's lease is expiring and the agent has not paused it",
                        "vm two is paused, because the node's lease is expiring and the agent has not paused it",
                        "the lease has ended: guests that still run are turned off",
                        "vm two is turned off: its lease has ended and it could not be paused",
                        "the lease has ended long ago: paused guests are saved",
                        "vm one is saved, because the lease has ended long ago",
                        "the lease is valid again");
    }

    @Test
    void withoutAListTheWatchdogGoesByTheLastOne() {
        watchdog();
        file.write(deadlines);
        until(5);
        guests.areUnknown = true;
        guests.changeTakes = Duration.ofMinutes(1);

        until(11.5);

        assertThat(guests.deeds).containsExactly("hold one", "hold two", "kill one", "kill two");
        assertThat(file.stillAt()).as("it has not seen them stand").isZero();
        assertThat(log.texts()).containsOnlyOnce("the guests cannot be listed: no folder");
    }

    @ParameterizedTest
    @ValueSource(strings = {"no guest", "paused guests", "no hypervisor"})
    void withNothingToPauseTheGuestsAreListedOnceASecond(String host) {
        if (!host.equals("paused guests")) {
            guests.states.clear();
        }
        guests.areUnknown = host.equals("no hypervisor");
        watchdog();
        file.write(deadlines);
        until(20);
        guests.listings = 0;

        until(80);

        assertThat(guests.listings).isEqualTo(60);
    }

    @Test
    void aGuestThatRunsAgainHasAsLongToPauseAsAtTheEndOfTheLease() {
        watchdog();
        file.write(deadlines(10, 15.5, 60));
        until(30);
        guests.changeTakes = Duration.ofSeconds(5);
        guests.states.put(ONE, State.RUNS);

        until(40);

        assertThat(guests.deeds).containsExactly("hold one", "hold two", "hold one");
    }
}
