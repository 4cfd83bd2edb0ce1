package io.drover.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.lease.LeaseHolder;
import io.drover.model.node.LeaseState;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.watchdog.WatchdogPage;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is left of the lease of the process or incarnation before: until then its guests may go on. */
class InheritedLeaseTest {
    private static final LeaseTerms TERMS = LeaseTerms.UNSTORED;
    private static final long NOW = Duration.ofSeconds(100).toNanos();

    private static LeaseMoments endingIn(Duration time) {
        long end = NOW + time.toNanos();
        return new LeaseMoments(
                true,
                end - TERMS.pauseBefore().toNanos(),
                end,
                end + TERMS.keepPaused().toNanos());
    }

    private static LeaseCount count(LeaseMoments own, LeaseMoments inherited) {
        return new LeaseCount(4, own, inherited, false, 0);
    }

    /** What an incarnation may count on when its lease before ends then. */
    private static InheritedTimes times(Duration end) {
        return new InheritedTimes(end.minus(TERMS.pauseBefore()), end, end.plus(TERMS.keepPaused()));
    }

    @Test
    void guestsArePausedBeforeItEndsAndGivenUpLongAfter() {
        Duration end = Duration.ofSeconds(3);
        assertThat(count(LeaseMoments.NONE, endingIn(end)).inherited(4, NOW)).contains(times(end));
        assertThat(count(LeaseMoments.NONE, LeaseMoments.NONE).inherited(4, NOW))
                .isEmpty();
    }

    @Test
    void incarnationThatIsNotCountedForYetInheritsWhicheverEndsLater() {
        Duration early = Duration.ofSeconds(1);
        Duration late = Duration.ofSeconds(3);
        assertThat(count(endingIn(late), endingIn(early)).inherited(5, NOW)).contains(times(late));
        assertThat(count(endingIn(early), endingIn(late)).inherited(5, NOW)).contains(times(late));
        assertThat(count(endingIn(late), LeaseMoments.NONE).inherited(5, NOW)).contains(times(late));
        assertThat(count(LeaseMoments.NONE, endingIn(late)).inherited(5, NOW)).contains(times(late));
    }

    @Test
    void leaseOfTheCountedIncarnationItselfIsNotInherited() {
        Duration early = Duration.ofSeconds(1);
        assertThat(count(endingIn(Duration.ofSeconds(3)), endingIn(early)).inherited(4, NOW))
                .contains(times(early));
    }

    @Test
    void nextProcessReadsTheMomentsOfTheLeaseFromWhatTheWatchdogWasTold() {
        WatchdogPage page = new WatchdogPage();
        LeaseMoments moments = endingIn(Duration.ofSeconds(3));
        new WatchdogNotes(page).end(new LeaseHolder(4, TERMS, VoterSet.NONE), moments, () -> NOW);

        assertThat(LeaseMoments.of(page.read().orElseThrow(), TERMS)).isEqualTo(moments);
    }

    @Test
    void eachStateBeginsAtItsMoment() {
        LeaseMoments lease = new LeaseMoments(true, NOW + 1, NOW + 2, NOW + 3);

        assertThat(LongStream.range(NOW, NOW + 4).mapToObj(lease::state))
                .containsExactly(LeaseState.HELD, LeaseState.ENDING, LeaseState.NONE, LeaseState.GIVEN_UP);
        assertThat(LongStream.range(NOW, NOW + 4).mapToObj(lease::changesAt))
                .containsExactly(
                        OptionalLong.of(NOW + 1),
                        OptionalLong.of(NOW + 2),
                        OptionalLong.of(NOW + 3),
                        OptionalLong.empty());
    }

    @ParameterizedTest
    @CsvSource({"2, true", "4, false"})
    void theWatchdogLearnsOfASuccessionOnlyIfThePreviousLeaseHadNotEnded(int secondsLater, boolean isSuccession) {
        WatchdogPage page = new WatchdogPage();
        WatchdogNotes notes = new WatchdogNotes(page);
        notes.end(new LeaseHolder(4, TERMS, VoterSet.NONE), endingIn(Duration.ofSeconds(3)), () -> NOW);

        notes.end(
                new LeaseHolder(5, TERMS, VoterSet.NONE),
                endingIn(Duration.ofSeconds(9)),
                () -> NOW + Duration.ofSeconds(secondsLater).toNanos());

        assertThat(page.isSuccession(4, 5)).isEqualTo(isSuccession);
        assertThat(page.isSuccession(3, 5)).isFalse();
    }

    @Test
    void successionsAddUpUntilTheLeaseHasAGap() {
        WatchdogPage page = new WatchdogPage();
        page.noteSuccession(2, 3);
        page.noteSuccession(3, 4);

        assertThat(LongStream.rangeClosed(1, 4).filter(from -> page.isSuccession(from, 4)))
                .containsExactly(2L, 3L);

        page.noteSuccession(5, 6);

        assertThat(LongStream.rangeClosed(1, 6).filter(from -> page.isSuccession(from, 6)))
                .containsExactly(5L);
    }
}
