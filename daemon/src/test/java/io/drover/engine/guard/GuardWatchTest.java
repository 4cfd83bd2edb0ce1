package io.drover.engine.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.guard.Deadlines.Duty;
import io.drover.engine.guard.GuardWatch.Act;
import io.drover.model.VmId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GuardWatchTest {
    private static final VmId ONE = new VmId("one");
    private static final VmId TWO = new VmId("two");
    private static final Optional<Boolean> EXECUTES = Optional.of(true);
    private static final Optional<Boolean> STANDS = Optional.of(false);
    private static final Optional<Boolean> SILENT = Optional.empty();

    private final GuardWatch watch = new GuardWatch();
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

    private List<Act> acts(Duty duty) {
        return watch.acts(duty, now);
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
    void guestThatTheAgentHoldsInTheLastMomentIsNotEnded() {
        found(ONE, EXECUTES);
        found(TWO, EXECUTES);
        long askedAt = now;
        pass(Duration.ofMillis(10));

        assertThat(acts(Duty.KILL)).as("they are asked once more").isEmpty();
        watch.found(ONE, EXECUTES, askedAt);
        assertThat(acts(Duty.KILL)).isEmpty();
        pass(Duration.ofMillis(10));
        found(ONE, STANDS);
        found(TWO, EXECUTES);

        assertThat(acts(Duty.KILL)).containsExactly(new Act.End(TWO, "the lease has ended"));
    }

    @Test
    void afterExpiryRunningGuestsAreKilledAndPausedOnesAreLeft() {
        acts(Duty.KILL);
        found(ONE, EXECUTES);
        found(TWO, STANDS);

        assertThat(acts(Duty.KILL)).containsExactly(new Act.End(ONE, "the lease has ended"));
        found(TWO, EXECUTES);
        assertThat(acts(Duty.KILL))
                .as("somebody has let it go on")
                .containsExactly(new Act.End(TWO, "the lease has ended"));
    }

    @Test
    void guestThatDoesNotSayWhetherItExecutesIsEndedSoonAfterTheEnd() {
        assertThat(acts(Duty.KILL)).isEmpty();
        found(TWO, SILENT);
        pass(Duration.ofMillis(200));
        assertThat(acts(Duty.KILL)).isEmpty();

        pass(Duration.ofMillis(1));

        assertThat(acts(Duty.KILL))
                .as("one has not answered at all, the other to no effect")
                .hasOnlyElementsOfType(Act.End.class)
                .extracting(Act::vm)
                .containsExactly(ONE, TWO);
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
    void guestThatWasSilentAtTheEndOfALeaseHasItsTimeAtTheEndOfTheNext() {
        acts(Duty.KILL);
        watch.forget();
        pass(Duration.ofSeconds(10));
        list(ONE, TWO);

        assertThat(acts(Duty.KILL)).isEmpty();
    }

    @Test
    void everythingIsEndedInTheEndAndAgainIfItIsListedAgain() {
        found(ONE, STANDS);
        found(TWO, STANDS);

        assertThat(acts(Duty.CLEAR)).extracting(Act::vm).containsExactly(ONE, TWO);
        assertThat(acts(Duty.CLEAR)).as("it is being done").isEmpty();
        long askedAt = now;
        pass(Duration.ofMillis(10));
        watch.ended(ONE, now);
        watch.listed(List.of(ONE, TWO), askedAt);
        assertThat(acts(Duty.CLEAR)).as("asked before its end").isEmpty();
        list(ONE, TWO);
        assertThat(acts(Duty.CLEAR)).extracting(Act::vm).containsExactly(ONE);
        watch.notEnded(TWO);
        assertThat(acts(Duty.CLEAR)).extracting(Act::vm).containsExactly(TWO);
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
}
