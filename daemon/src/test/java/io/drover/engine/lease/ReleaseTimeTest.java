package io.drover.engine.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.lease.ReleaseTime.Measured;
import io.drover.model.NodeId;
import io.drover.model.node.LeaseState;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a host begins to let go, by what it needs for that. */
class ReleaseTimeTest {
    private static final LeaseTerms TERMS = LeaseTerms.UNSTORED;
    private static final NodeId VOTER = new NodeId("a");
    private static final Optional<Measured> UNKNOWN = Optional.empty();

    /** Of a lease that was renewed at 0; without drift, for round numbers. */
    private static LeaseHolder holder(ReleaseTime release) {
        LeaseTerms exact = new LeaseTerms(
                TERMS.duration(),
                TERMS.renewEvery(),
                TERMS.pauseBefore(),
                TERMS.keepPaused(),
                TERMS.killTime(),
                TERMS.granularity(),
                0);
        TreeSet<NodeId> voters = new TreeSet<>();
        voters.add(VOTER);
        LeaseHolder holder = new LeaseHolder(1, exact, new VoterSet(1, voters, voters, true));
        holder.releaseTakes(release);
        holder.granted(VOTER, 0);
        return holder;
    }

    private static long millis(long nanos) {
        return Math.round(nanos / 1e6);
    }

    @Test
    void aFewGuestsArePausedAsTheSettingsSay() {
        LeaseHolder holder = holder(ReleaseTime.of(1, UNKNOWN, UNKNOWN));
        assertThat(millis(holder.pausesAt())).isEqualTo(2500);
        assertThat(millis(holder.endsAt())).isEqualTo(3500);
    }

    @Test
    void manyGuestsArePausedEarlier() {
        LeaseHolder holder = holder(ReleaseTime.of(61, UNKNOWN, UNKNOWN));
        assertThat(millis(holder.pausesAt())).isEqualTo(3500 - 500 - (500 + 60 * 15));
        assertThat(millis(holder.endsAt())).isEqualTo(3500);
    }

    @Test
    void whatPausingTookLastCounts() {
        ReleaseTime release = ReleaseTime.of(20, Optional.of(new Measured(10, Duration.ofMillis(600))), UNKNOWN);
        assertThat(release.pausing()).isEqualTo(Duration.ofMillis(900 + 10 * 15));
    }

    /** Others wait for {@code killTime} and no longer: a host that needs more ends its lease earlier by that. */
    @Test
    void guestsThatTakeLongToTurnOffAreTurnedOffBeforeTheLeaseEnds() {
        LeaseHolder holder = holder(ReleaseTime.of(1, UNKNOWN, Optional.of(new Measured(1, Duration.ofSeconds(1)))));
        assertThat(millis(holder.endsAt())).isEqualTo(3000);
        assertThat(holder.state(3_100_000_000L)).isEqualTo(LeaseState.NONE);
        assertThat(millis(holder.pausesAt())).isEqualTo(2000);
    }

    @Test
    void twoRenewalsMayFailWhateverTheHostNeeds() {
        Optional<Measured> minutes = Optional.of(new Measured(1, Duration.ofMinutes(1)));
        LeaseHolder holder = holder(ReleaseTime.of(500, minutes, minutes));
        assertThat(millis(holder.pausesAt())).isEqualTo(1000);
        assertThat(millis(holder.endsAt())).isEqualTo(2000);
    }

    @Test
    void aSlowHostAsksForALongerLease() {
        assertThat(ReleaseTime.of(1, UNKNOWN, UNKNOWN).lease(TERMS)).isEqualTo(TERMS.duration());
        Optional<Measured> paused = Optional.of(new Measured(1, Duration.ofSeconds(4)));
        LeaseHolder holder = holder(ReleaseTime.of(1, paused, UNKNOWN));
        assertThat(holder.wanted()).isEqualTo(Duration.ofSeconds(9));

        holder.granted(VOTER, 0, holder.wanted());

        assertThat(millis(holder.pausesAt()))
                .as("no earlier than on a quick host")
                .isEqualTo(2500);
        assertThat(millis(holder.endsAt())).isEqualTo(9000);
    }

    /** It promised before more was asked for, and is gone since. */
    @Test
    void aVoterThatAnswersNoMoreLeavesAHostNoLessTimeToTurnItsGuestsOff() {
        TreeSet<NodeId> three = new TreeSet<>(List.of(Voting.A, Voting.B, Voting.C));
        Optional<Measured> slow = Optional.of(new Measured(1, Duration.ofSeconds(10)));
        LeaseHolder holder = new LeaseHolder(1, TERMS, new VoterSet(1, three, three, true));
        three.forEach(voter -> holder.granted(voter, 0));
        holder.releaseTakes(ReleaseTime.of(1, UNKNOWN, slow));

        Duration later = Duration.ofSeconds(5);
        holder.granted(Voting.A, later.toNanos(), holder.wanted());
        holder.granted(Voting.B, later.toNanos(), holder.wanted());

        Duration turningOff = later.plus(holder.wanted()).minusNanos(holder.endsAt());
        assertThat(turningOff).isGreaterThan(Duration.ofSeconds(9));
    }

    /** Otherwise they would go on, be paused again, and so forth until after the end. */
    @Test
    void guestsThatStandStillDoNotPutTheEndOffBeforeTheLeaseIsRenewed() {
        Optional<Measured> slow = Optional.of(new Measured(1, Duration.ofSeconds(4)));
        LeaseHolder holder = holder(ReleaseTime.of(1, slow, slow));
        holder.granted(VOTER, 0, holder.wanted());
        long pausesAt = holder.pausesAt();
        long endsAt = holder.endsAt();

        holder.releaseTakes(ReleaseTime.NONE);

        assertThat(holder.pausesAt()).isEqualTo(pausesAt);
        assertThat(holder.endsAt()).isEqualTo(endsAt);
        holder.granted(VOTER, 10_000_000_000L, holder.wanted());
        assertThat(millis(holder.pausesAt())).isEqualTo(12_500);
        assertThat(holder.wanted()).isEqualTo(TERMS.duration());
    }

    /** One voter that answers again makes no majority, and puts no end off. */
    @Test
    void aShorterPauseTimeCountsOnlyAfterAMajorityHasRenewed() {
        NodeId second = new NodeId("b");
        NodeId third = new NodeId("c");
        TreeSet<NodeId> voters = new TreeSet<>(List.of(VOTER, second, third));
        LeaseHolder holder = new LeaseHolder(1, TERMS, new VoterSet(1, voters, voters, true));
        holder.releaseTakes(ReleaseTime.of(41, UNKNOWN, UNKNOWN));
        holder.granted(VOTER, 0);
        holder.granted(second, 0);
        long pausesAt = holder.pausesAt();
        holder.releaseTakes(ReleaseTime.NONE);

        holder.granted(third, 1_000_000_000L);
        assertThat(holder.pausesAt()).isEqualTo(pausesAt);
        holder.granted(second, 1_000_000_000L);

        assertThat(millis(holder.pausesAt() - pausesAt)).isEqualTo(1000 + 40 * 15);
    }

    @Test
    void hostThatIsSlowToTellOfItsGuestsIsAsSlowInLettingGoOfThem() {
        Duration poll = Duration.ofMillis(100);

        assertThat(ReleaseTime.of(1, UNKNOWN, UNKNOWN).busy(poll).pausing())
                .isEqualTo(Duration.ofMillis(500 + 3 * 100));
        assertThat(ReleaseTime.NONE.busy(poll)).as("there are none").isEqualTo(ReleaseTime.NONE);
    }

    @Test
    void oneSlowPollLeavesHalfABlipUntilTheVotersPromiseMore() {
        ReleaseTime busy = ReleaseTime.of(1, UNKNOWN, UNKNOWN).busy(Duration.ofSeconds(5));
        LeaseHolder holder = new LeaseHolder(1, LeaseTerms.DEFAULTS, VoterSet.NONE.with(VOTER));
        holder.releaseTakes(busy);

        holder.granted(VOTER, 0, LeaseTerms.DEFAULTS.duration());
        assertThat(Duration.ofNanos(holder.pausesAt())).isEqualTo(Duration.ofSeconds(5));

        holder.granted(VOTER, 0, holder.wanted());
        assertThat(Duration.ofNanos(holder.pausesAt())).isGreaterThan(Duration.ofSeconds(11));
    }

    /** Riding out half a blip of the new terms would use up the time that the host needs to pause its guests. */
    @Test
    void aSlowHostPausesEarlyOnAPromiseFromBeforeTheLeaseWasLengthened() {
        LeaseHolder holder = new LeaseHolder(1, LeaseTerms.DEFAULTS, VoterSet.NONE.with(VOTER));
        holder.releaseTakes(new ReleaseTime(Duration.ofSeconds(2), Duration.ZERO));

        holder.granted(VOTER, 0, Duration.ofMillis(3500));

        assertThat(Duration.ofNanos(holder.endsAt() - holder.pausesAt())).isGreaterThan(Duration.ofSeconds(2));
    }

    @ParameterizedTest
    @CsvSource({"100, 0.5, 1985", "100, 1, 12000", "100, -1, 1985", "100, NaN, 1985", "3, 1, 530", "0, 1, 0"})
    void saturatedHostAllowsMoreTimeForEachGuest(int guests, double load, long pausingMillis) {
        assertThat(ReleaseTime.of(guests, UNKNOWN, UNKNOWN)
                        .underLoad(load, guests)
                        .pausing())
                .hasMillis(pausingMillis);
    }
}
