package io.drover.engine.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.watchdog.Deadlines.Duty;
import io.drover.engine.watchdog.WatchdogRules.Act;
import io.drover.model.VmId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WatchdogRulesTest {
    private static final VmId ONE = new VmId("one");
    private static final VmId TWO = new VmId("two");
    private static final Optional<Boolean> EXECUTES = Optional.of(true);
    private static final Optional<Boolean> STANDS = Optional.of(false);
    private static final Optional<Boolean> SILENT = Optional.empty();

    private final WatchdogRules watch = new WatchdogRules();
    private long now = -100_000_000;

    @BeforeEach
    void begin() {
        list(ONE, TWO);
    }

    private void list(VmId... guests) {
        watch.listed(List.of(guests), now);
    }

    private void found(VmId vm, Optional<Boolean> executes) {
        watch.found(vm, executes, now);
    }

    /** Returns what is done to the guests. */
    private List<Act> acts(Duty duty) {
        return watch.acts(duty, now).stream()
                .filter(act -> !(act instanceof Act.ReadRequest))
                .toList();
    }

    private void pass(Duration time) {
        now += time.toNanos();
    }

    @Test
    void nothingIsDoneWhileTheLeaseLives() {
        found(ONE, EXECUTES);

        assertThat(acts(Duty.NONE)).isEmpty();
    }

    @Test
    void whatExecutesIsHeldAllAtOnceAndEachOnce() {
        assertThat(acts(Duty.HOLD)).as("nobody knows yet whether they execute").isEmpty();
        found(ONE, EXECUTES);
        found(TWO, EXECUTES);

        assertThat(acts(Duty.HOLD)).containsExactly(new Act.Hold(ONE), new Act.Hold(TWO));
        found(ONE, EXECUTES);
        assertThat(acts(Duty.HOLD)).as("they are being held").isEmpty();
        watch.notHeld(ONE);
        assertThat(acts(Duty.HOLD)).as("one could not be held").containsExactly(new Act.Hold(ONE));
    }

    @Test
    void anUnresponsiveGuestIsPausedBeforeTheLeaseEnds() {
        found(TWO, STANDS);
        assertThat(acts(Duty.HOLD)).isEmpty();
        pass(Duration.ofMillis(201));
        assertThat(acts(Duty.HOLD)).containsExactly(new Act.Hold(ONE));

        assertThat(acts(Duty.KILL)).as("an attempt is no evidence").containsExactly(new Act.End(ONE, false));
    }

    @Test
    void guestThatWasHeldIsNotEndedByWhatWasAskedBefore() {
        long askedAt = now;
        found(ONE, EXECUTES);
        assertThat(acts(Duty.HOLD)).containsExactly(new Act.Hold(ONE));
        pass(Duration.ofMillis(10));
        watch.held(ONE, now);

        watch.found(ONE, EXECUTES, askedAt);
        assertThat(acts(Duty.HOLD)).isEmpty();
        pass(Duration.ofMillis(10));
        found(ONE, EXECUTES);

        assertThat(acts(Duty.HOLD)).as("somebody has let it go on").containsExactly(new Act.Hold(ONE));
    }

    @Test
    void aGuestThatIsFoundPausedBeforeItsTurnOffCountsAsPaused() {
        found(ONE, EXECUTES);
        found(TWO, STANDS);
        assertThat(acts(Duty.KILL)).containsExactly(new Act.End(ONE, false));

        watch.spared(ONE, now);

        assertThat(acts(Duty.KILL)).isEmpty();
        assertThat(watch.allStand()).isTrue();
    }

    @Test
    void afterExpiryRunningGuestsAreKilledAndPausedOnesAreLeft() {
        found(ONE, EXECUTES);
        found(TWO, STANDS);

        assertThat(acts(Duty.KILL)).containsExactly(new Act.End(ONE, false));
        found(TWO, STANDS);
        found(TWO, EXECUTES);
        assertThat(acts(Duty.KILL)).as("somebody has let it go on").containsExactly(new Act.Hold(TWO));

        watch.notHeld(TWO);
        pass(Duration.ofMillis(500));
        assertThat(acts(Duty.KILL)).as("it has not paused in time").containsExactly(new Act.End(TWO, false));
    }

    @Test
    void aGuestOfUnknownStateIsToBeEnded() {
        found(TWO, SILENT);

        assertThat(acts(Duty.KILL))
                .as("one has not answered at all, the other to no effect")
                .containsExactly(new Act.End(ONE, false), new Act.End(TWO, false));
    }

    @Test
    void guestThatStandsIsLeftThoughNothingMoreIsHeardOfIt() {
        list(ONE);
        found(ONE, STANDS);
        acts(Duty.KILL);
        pass(Duration.ofSeconds(1));

        assertThat(acts(Duty.KILL)).isEmpty();
    }

    @Test
    void aGuestIsEndedAgainIfItIsListedAgain() {
        found(ONE, EXECUTES);
        found(TWO, EXECUTES);

        assertThat(acts(Duty.CLEAR)).extracting(Act::vm).containsExactly(ONE, TWO);
        assertThat(acts(Duty.CLEAR)).as("it is being done").isEmpty();
        long askedAt = now;
        pass(Duration.ofMillis(10));
        watch.ended(ONE, now);
        watch.listed(List.of(ONE, TWO), askedAt);
        assertThat(acts(Duty.CLEAR)).as("asked before its end").isEmpty();
        list(ONE, TWO);
        assertThat(acts(Duty.CLEAR)).extracting(Act::vm).containsExactly(ONE);
        watch.notEnded(TWO, now);
        assertThat(acts(Duty.CLEAR)).extracting(Act::vm).containsExactly(TWO);
    }

    private void standsAloneAfterTheEnd() {
        list(ONE);
        found(ONE, STANDS);
        acts(Duty.KILL);
        found(ONE, STANDS);
    }

    @Test
    void aPausedGuestThatStopsAnsweringIsNotEnded() {
        standsAloneAfterTheEnd();

        found(ONE, SILENT);
        acts(Duty.KILL);
        pass(Duration.ofMinutes(1));

        assertThat(acts(Duty.KILL)).isEmpty();
    }

    @Test
    void aPausedGuestIsEndedOnlyIfItCannotBeSavedAndANewRequestComes() {
        standsAloneAfterTheEnd();
        watch.requestRead(ONE, Optional.empty(), now);
        watch.requestRead(ONE, Optional.of("left behind"), now);
        assertThat(acts(Duty.CLEAR)).containsExactly(new Act.Save(ONE));

        watch.notSaved(ONE, now);
        watch.requestRead(ONE, Optional.of("left behind"), now);
        watch.requestRead(ONE, Optional.empty(), now);
        watch.requestRead(ONE, Optional.of(""), now);
        assertThat(acts(Duty.CLEAR)).isEmpty();

        watch.requestRead(ONE, Optional.of("new"), now);
        assertThat(acts(Duty.CLEAR)).containsExactly(new Act.End(ONE, true));
    }

    @Test
    void aGuestThatIsRestoredAfterTheEndIsPausedFirst() {
        standsAloneAfterTheEnd();
        list(ONE);

        list(ONE, TWO);
        found(TWO, EXECUTES);

        assertThat(acts(Duty.KILL)).containsExactly(new Act.Hold(TWO));
    }

    @Test
    void aSecondPauseThatIsUnderWayHasTwoSeconds() {
        standsAloneAfterTheEnd();
        found(ONE, EXECUTES);
        assertThat(acts(Duty.KILL)).containsExactly(new Act.Hold(ONE));

        pass(WatchdogRules.SECOND_PAUSE.minusMillis(1));
        assertThat(acts(Duty.KILL)).isEmpty();
        pass(Duration.ofMillis(1));
        assertThat(acts(Duty.KILL)).containsExactly(new Act.End(ONE, false));
    }

    @Test
    void aGuestThatRanAgainRestsBeforeItIsSaved() {
        standsAloneAfterTheEnd();
        pass(Duration.ofMinutes(1));
        found(ONE, EXECUTES);
        assertThat(acts(Duty.CLEAR)).containsExactly(new Act.Hold(ONE));

        watch.held(ONE, now);
        assertThat(acts(Duty.CLEAR)).isEmpty();
        pass(WatchdogRules.REST_BEFORE_SAVE);
        assertThat(acts(Duty.CLEAR)).containsExactly(new Act.Save(ONE));
    }

    @Test
    void aNewOwnerWaitsForASaveButNotForLong() {
        standsAloneAfterTheEnd();
        watch.requestRead(ONE, Optional.of(""), now);
        watch.requestRead(ONE, Optional.of("new"), now);
        assertThat(acts(Duty.KILL)).as("the agent may yet save it").isEmpty();
        assertThat(acts(Duty.CLEAR)).containsExactly(new Act.Save(ONE));

        pass(Duration.ofSeconds(20));
        assertThat(acts(Duty.CLEAR)).isEmpty();
        pass(Duration.ofSeconds(1));
        assertThat(acts(Duty.CLEAR)).containsExactly(new Act.End(ONE, true));
    }

    @Test
    void allStandOnlyIfEachIsKnownToSinceTheLeaseLastLived() {
        found(ONE, STANDS);
        assertThat(watch.allStand()).as("nobody has asked the other").isFalse();
        found(TWO, STANDS);
        assertThat(watch.allStand()).isTrue();
        found(TWO, SILENT);
        assertThat(watch.allStand()).isFalse();
        list(ONE);
        assertThat(watch.allStand()).as("the other has gone").isTrue();

        watch.forget();
        list(ONE);

        assertThat(watch.allStand()).isFalse();
    }

    @Test
    void timeForSavingPutsOffOnlyTheLastDeadline() {
        assertThat(new Deadlines(1, 10, 20, 30).clearingLater(Duration.ofNanos(5)))
                .isEqualTo(new Deadlines(1, 10, 20, 35));
    }

    @Test
    void aKillIsRepeatedWhileNoListingComes() {
        list(ONE);
        found(ONE, EXECUTES);
        assertThat(acts(Duty.KILL)).singleElement().isInstanceOf(Act.End.class);
        watch.ended(ONE, now);
        assertThat(acts(Duty.KILL)).isEmpty();

        pass(Duration.ofSeconds(1));

        assertThat(acts(Duty.KILL)).singleElement().isInstanceOf(Act.End.class);
    }
}
