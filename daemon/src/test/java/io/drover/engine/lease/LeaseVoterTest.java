package io.drover.engine.lease;

import static io.drover.engine.lease.Voting.A;
import static io.drover.engine.lease.Voting.B;
import static io.drover.engine.lease.Voting.C;
import static io.drover.engine.lease.Voting.D;
import static io.drover.engine.lease.Voting.LEASE;
import static io.drover.engine.lease.Voting.NODE;
import static io.drover.engine.lease.Voting.TERMS;
import static io.drover.engine.lease.Voting.seconds;
import static io.drover.engine.lease.Voting.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.UsualTerms;
import io.drover.model.node.RenewalSeen;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a voter promises, and what it takes back. */
class LeaseVoterTest {
    private static final VoterSet THREE = set(3, A, B, C);
    private static final LeaseVoter.Answer GRANTED = new LeaseVoter.Answer.Granted();
    private static final LeaseVoter.Answer REVOKED = new LeaseVoter.Answer.Revoked();

    /** Started so long ago that nothing of a process before it can be alive. */
    private final LeaseVoter voter = new LeaseVoter(A, TERMS, VoterMemory.EMPTY.knowing(THREE), -10 * LEASE);

    @Test
    void itPromisesForOneLeaseFromTheReceipt() {
        assertThat(voter.renew(NODE, 1, 3, Duration.ZERO, seconds(10))).isEqualTo(GRANTED);
        assertThat(voter.promiseEndsIn(NODE, seconds(10))).isEqualTo(TERMS.duration());
        assertThat(voter.promiseEndsIn(NODE, seconds(11)))
                .isEqualTo(TERMS.duration().minusSeconds(1));
        assertThat(voter.promiseEndsIn(NODE, seconds(20)))
                .as("who asks late hears how long ago it ended")
                .isEqualTo(TERMS.duration().minusSeconds(10));
        assertThat(voter.promiseEndsIn(B, seconds(10)).isNegative())
                .as("only a process before this one can have promised anything")
                .isTrue();
    }

    @Test
    void aRevokedIncarnationGetsNoPromiseButTheNextOneDoes() {
        voter.renew(NODE, 4, 3, Duration.ZERO, 0);
        assertThat(voter.revoke(NODE, 4)).isTrue();
        assertThat(voter.revoke(NODE, 4)).isFalse();
        assertThat(voter.renew(NODE, 4, 3, Duration.ZERO, seconds(1))).isEqualTo(REVOKED);
        assertThat(voter.renew(NODE, 3, 3, Duration.ZERO, seconds(1))).isEqualTo(REVOKED);
        assertThat(voter.renew(B, 4, 3, Duration.ZERO, seconds(1))).isEqualTo(GRANTED);
        assertThat(voter.promiseEndsIn(NODE, seconds(1))).isEqualTo(Duration.ofSeconds(3));
        assertThat(voter.renew(NODE, 5, 3, Duration.ZERO, seconds(1))).isEqualTo(GRANTED);
    }

    @Test
    void afterAForcedQuorumItPromisesNothingUntilItHasTheRevocations() {
        VoterSet forced = THREE.forcedTo(A);
        voter.learn(forced);
        assertThat(voter.renew(NODE, 4, forced.version(), Duration.ZERO, 0))
                .isInstanceOf(LeaseVoter.Answer.NotVoting.class);

        voter.announce(forced, Map.of(NODE, 4L));
        assertThat(voter.renew(NODE, 4, forced.version(), Duration.ZERO, 0)).isEqualTo(REVOKED);
        assertThat(voter.renew(NODE, 5, forced.version(), Duration.ZERO, 0)).isEqualTo(GRANTED);
    }

    @Test
    void aRevocationSurvivesARestartAndIsNeverWeakened() {
        voter.revoke(NODE, 4);
        voter.revoke(NODE, 2);
        LeaseVoter restarted = new LeaseVoter(A, TERMS, voter.memory(), 0);
        assertThat(restarted.renew(NODE, 4, 3, Duration.ZERO, 0)).isEqualTo(REVOKED);
    }

    @Test
    void aVoterThatStartsCountsEverybodyAsPromisedForOneLease() {
        LeaseVoter restarted = new LeaseVoter(A, TERMS, voter.memory(), seconds(100));
        assertThat(restarted.promiseEndsIn(NODE, seconds(101))).isEqualTo(Duration.ofSeconds(3));
        assertThat(restarted.promiseEndsIn(NODE, seconds(104))).isZero();
        restarted.renew(NODE, 1, 3, Duration.ZERO, seconds(103));
        assertThat(restarted.promiseEndsIn(NODE, seconds(104))).isEqualTo(Duration.ofSeconds(3));
    }

    @Test
    void anEarlierProcessesPromiseOutlastsAShorterNewOne() {
        LeaseTerms shorter = UsualTerms.lasting(Duration.ofSeconds(3));
        LeaseVoter restarted = new LeaseVoter(A, shorter, voter.memory(), Duration.ofSeconds(10), 0);
        restarted.renew(NODE, 1, 3, Duration.ZERO, seconds(1));
        assertThat(restarted.promiseEndsIn(NODE, seconds(1))).isEqualTo(Duration.ofSeconds(9));
    }

    /** An agent that was stopped in order was promised a minute. Its next one says when it counts on that no more. */
    @Test
    void promisesToEarlierIncarnationsEndWhenTheNextOneGivesThemUp() {
        voter.renew(NODE, 1, 3, Duration.ofSeconds(60), 0);
        voter.renew(NODE, 2, 3, Duration.ZERO, seconds(10));
        assertThat(voter.promiseEndsIn(NODE, seconds(10))).isEqualTo(Duration.ofSeconds(50));

        voter.earlierEnd(NODE, 1);
        assertThat(voter.promiseEndsIn(NODE, seconds(10)))
                .as("a late word of the one before")
                .isEqualTo(Duration.ofSeconds(50));
        voter.earlierEnd(NODE, 2);

        assertThat(voter.promiseEndsIn(NODE, seconds(10))).isLessThan(Duration.ofSeconds(10));
    }

    @Test
    void aLongPromiseOutlivesTheVotersProcessAndDelaysNobodyElse() {
        voter.remember(NODE, new LongPromise(1, Duration.ofSeconds(60)));
        LeaseVoter restarted = new LeaseVoter(A, TERMS, voter.memory(), 0);

        assertThat(restarted.promiseEndsIn(NODE, 0)).isEqualTo(Duration.ofSeconds(60));
        assertThat(restarted.promiseEndsIn(B, 0)).isLessThan(Duration.ofSeconds(10));
        restarted.earlierEnd(NODE, 2);
        assertThat(restarted.promiseEndsIn(NODE, 0)).isLessThan(Duration.ofSeconds(10));
    }

    /** A voter that remembers nothing, as all of a new cluster, would delay the first failovers by a minute otherwise. */
    @Test
    void aNodesOwnWordShortensWhatTheProcessBeforeMayHavePromisedIt() {
        Duration unknown = Duration.ofSeconds(64);
        long now = seconds(100);
        LeaseVoter restarted = new LeaseVoter(A, TERMS, voter.memory(), unknown, now);
        restarted.heldAtMost(NODE, 2, Duration.ofSeconds(6));
        assertThat(restarted.promiseEndsIn(NODE, now))
                .as("nobody has said how long leases were")
                .isEqualTo(unknown);

        restarted.usuallyPromised(Duration.ofSeconds(5));

        assertThat(restarted.promiseEndsIn(NODE, now)).isEqualTo(Duration.ofSeconds(6));
        assertThat(restarted.promiseEndsIn(B, now)).as("it has said nothing").isEqualTo(unknown);
        restarted.revoke(NODE, 2);
        assertThat(restarted.promiseEndsIn(NODE, now)).isEqualTo(Duration.ofSeconds(6));
        restarted.revoke(NODE, 3);
        assertThat(restarted.promiseEndsIn(NODE, now))
                .as("a later incarnation has said nothing")
                .isEqualTo(unknown);
    }

    @Test
    void aNodesOwnWordNeverShortensMoreNorLengthensAnything() {
        Duration inherited = Duration.ofSeconds(64);
        LeaseVoter restarted = new LeaseVoter(A, TERMS, voter.memory(), inherited, 0);
        restarted.usuallyPromised(Duration.ofSeconds(5));

        restarted.heldAtMost(NODE, 2, Duration.ofSeconds(1));
        assertThat(restarted.promiseEndsIn(NODE, 0))
                .as("it was promised as usual")
                .isEqualTo(Duration.ofSeconds(5));
        restarted.heldAtMost(NODE, 3, Duration.ofSeconds(90));
        assertThat(restarted.promiseEndsIn(NODE, 0)).isEqualTo(inherited);
        restarted.heldAtMost(NODE, 2, Duration.ofSeconds(1));
        assertThat(restarted.promiseEndsIn(NODE, 0))
                .as("a late word of the one before")
                .isEqualTo(inherited);
    }

    @Test
    void aVoterIsNeededByNodesThatRecentlyDependedOnIt() {
        Duration lately = Duration.ofSeconds(2);
        Duration enough = Duration.ofSeconds(30);
        voter.renew(A, 1, 3, Duration.ZERO, seconds(10));
        assertThat(voter.isNeeded(node -> true, lately, enough, seconds(10)))
                .as("by itself")
                .isFalse();

        voter.renew(NODE, 1, 3, Duration.ZERO, seconds(10));
        assertThat(voter.isNeeded(node -> true, lately, enough, seconds(11))).isTrue();
        assertThat(voter.isNeeded(node -> false, lately, enough, seconds(11)))
                .as("by an empty host")
                .isFalse();
        assertThat(voter.isNeeded(node -> true, lately, enough, seconds(12)))
                .as("it asks no more")
                .isFalse();

        voter.renew(NODE, 1, 3, Duration.ofSeconds(60), seconds(20));
        assertThat(voter.isNeeded(node -> true, lately, enough, seconds(20))).isFalse();
        voter.renew(NODE, 1, 3, Duration.ZERO, seconds(50));
        assertThat(voter.isNeeded(node -> true, lately, enough, seconds(50))).isFalse();
        assertThat(voter.isNeeded(node -> true, lately, enough, seconds(51)))
                .as("29 s are left")
                .isTrue();
    }

    @Test
    void aVoterRecognisesRestoredRecordsOfTheSameEpoch() {
        Instant first = Instant.parse("2030-01-01T00:00:00Z");
        voter.epochIs(3, first, first);
        voter.epochIs(3, first, first);
        assertThat(voter.memory().epoch()).isEqualTo(3);
        voter.epochIs(2, first.plusSeconds(60), first);
        assertThat(voter.memory().epoch()).isEqualTo(3);

        voter.epochIs(3, first.plusSeconds(90), first);
        assertThat(voter.memory().epoch()).isEqualTo(4);

        voter.epochIs(4, first.plusSeconds(120), first);
        assertThat(voter.memory().epoch())
                .as("the next coordinator's is no other one of that number")
                .isEqualTo(4);
    }

    @Test
    void aNodeWithAnOlderSetIsSentTheNewerOne() {
        assertThat(voter.renew(NODE, 1, 2, Duration.ZERO, 0)).isEqualTo(new LeaseVoter.Answer.OtherVoters(THREE));
        assertThat(voter.promiseEndsIn(NODE, 0).isNegative()).isTrue();
        assertThat(voter.renew(NODE, 1, 4, Duration.ZERO, 0)).isEqualTo(GRANTED);
    }

    @Test
    void aNodeOutsideTheSetDoesNotVote() {
        LeaseVoter stranger = new LeaseVoter(D, TERMS, VoterMemory.EMPTY.knowing(THREE), 0);
        assertThat(stranger.renew(NODE, 1, 3, Duration.ZERO, 0)).isInstanceOf(LeaseVoter.Answer.NotVoting.class);
        LeaseVoter blank = new LeaseVoter(A, TERMS, VoterMemory.EMPTY, 0);
        assertThat(blank.renew(NODE, 1, 3, Duration.ZERO, 0)).isInstanceOf(LeaseVoter.Answer.NotVoting.class);
    }

    @Test
    void aNewerSetIsKeptAndAnOlderOneIsNot() {
        VoterSet four = THREE.with(D);
        assertThat(voter.announce(four, Map.of())).isEmpty();
        assertThat(voter.memory().voters()).isEqualTo(four);
        assertThat(voter.announce(THREE, Map.of())).isEmpty();
        assertThat(voter.memory().voters()).isEqualTo(four);
        voter.announce(four.nowKnown(), Map.of());
        assertThat(voter.memory().voters().known()).isTrue();
        voter.announce(four, Map.of());
        assertThat(voter.memory().voters().known()).isTrue();
    }

    @Test
    void aMemberThatRemembersNothingHasLostItsDiskAndTakesNoPart() {
        LeaseVoter blank = new LeaseVoter(A, TERMS, VoterMemory.EMPTY, 0);
        assertThat(blank.announce(THREE, Map.of())).isPresent();
        assertThat(blank.announce(THREE.with(D), Map.of())).isPresent();
        assertThat(blank.announce(THREE.without(A), Map.of())).isPresent();
        assertThat(blank.memory().voters().version()).isZero();
        assertThat(blank.renew(NODE, 1, 3, Duration.ZERO, 0)).isInstanceOf(LeaseVoter.Answer.NotVoting.class);
    }

    @Test
    void removedAndAddedAgainItVotesAsANewOne() {
        LeaseVoter blank = new LeaseVoter(A, TERMS, VoterMemory.EMPTY, 0);
        VoterSet again = THREE.without(A).nowKnown().with(A);
        assertThat(blank.announce(again, Map.of())).isEmpty();
        assertThat(blank.renew(NODE, 1, again.version(), Duration.ZERO, 0)).isEqualTo(GRANTED);
    }

    /** It was away, and not needed, when the set began to count. */
    @Test
    void oneThatWasAddedVotesOnceItIsToldThoughTheSetCountsAlready() {
        LeaseVoter blank = new LeaseVoter(D, TERMS, VoterMemory.EMPTY, 0);
        VoterSet four = THREE.with(D).nowKnown();
        assertThat(blank.announce(four, Map.of(NODE, 1L))).isEmpty();
        assertThat(blank.renew(NODE, 1, four.version(), Duration.ZERO, 0))
                .isInstanceOf(LeaseVoter.Answer.Revoked.class);
        assertThat(blank.renew(NODE, 2, four.version(), Duration.ZERO, 0)).isEqualTo(GRANTED);
    }

    /** The coordinator goes by its first answer, and counts on it that nothing is granted by that set here. */
    @Test
    void aRepeatedAdditionDoesNotReviveAVoterThatWithdrew() {
        LeaseVoter blank = new LeaseVoter(D, TERMS, VoterMemory.EMPTY, 0);
        VoterSet four = THREE.with(D);
        VoterSet later = four.nowKnown().without(C).nowKnown();
        assertThat(blank.announce(later, Map.of())).isPresent();

        assertThat(blank.announce(four, Map.of())).isPresent();

        assertThat(blank.memory().voters().version()).isZero();
        assertThat(blank.announce(later.without(D).nowKnown().with(D), Map.of()))
                .isEmpty();
    }

    @Test
    void everyRequestIsASignOfLifeGrantedOrNot() {
        voter.revoke(NODE, 1);
        voter.renew(NODE, 1, 3, Duration.ZERO, seconds(1));
        voter.renew(B, 9, 2, Duration.ZERO, seconds(2));
        assertThat(voter.renewals(seconds(4)))
                .isEqualTo(List.of(
                        new RenewalSeen(B, 9, Duration.ofSeconds(2)), new RenewalSeen(NODE, 1, Duration.ofSeconds(3))));
    }

    @Test
    void aLateRequestOfAnEarlierIncarnationIsNone() {
        voter.renew(NODE, 2, 3, Duration.ZERO, seconds(1));
        voter.renew(NODE, 1, 3, Duration.ZERO, seconds(3));
        assertThat(voter.renewals(seconds(4))).isEqualTo(List.of(new RenewalSeen(NODE, 2, Duration.ofSeconds(3))));
    }

    @Test
    void aPromiseToAnyIncarnationIsOneToTheNode() {
        voter.renew(NODE, 2, 3, Duration.ZERO, seconds(1));
        voter.revoke(NODE, 1);
        assertThat(voter.promiseEndsIn(NODE, seconds(2))).isEqualTo(Duration.ofSeconds(3));
    }
}
