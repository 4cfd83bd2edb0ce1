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
import static org.assertj.core.api.Assertions.withinPercentage;

import io.drover.model.UsualTerms;
import io.drover.model.node.RenewalSeen;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What has been promised while the length of leases, the voters, or who may have a lease change. */
class LeaseChangesTest {
    private static final VoterSet THREE = set(3, A, B, C);
    private static final LeaseTerms SHORTER = UsualTerms.lasting(Duration.ofSeconds(3));

    private final LeaseHolder holder = new LeaseHolder(7, TERMS, THREE);

    /** Started so long ago that nothing of a process before it can be alive. */
    private final LeaseVoter voter = new LeaseVoter(A, TERMS, VoterMemory.EMPTY.knowing(THREE), -10 * LEASE);

    @Test
    void nodeKeepsItsDeadlineAndCountsLaterPromisesByTheShorterLength() {
        holder.granted(A, 0);
        holder.granted(B, 0);
        long promised = holder.endsAt();
        holder.termsAre(SHORTER);
        assertThat(holder.endsAt()).isEqualTo(promised);

        holder.granted(A, seconds(1), TERMS.duration());
        holder.granted(B, seconds(1), TERMS.duration());
        assertThat(holder.endsAt()).isBetween(seconds(3.9), seconds(4));
    }

    @Test
    void voterStandsByALongPromiseAfterAShorterOne() {
        voter.renew(NODE, 1, 3, Duration.ZERO, 0);
        voter.lengthIs(SHORTER.duration());
        voter.renew(NODE, 1, 3, Duration.ZERO, seconds(0.5));
        assertThat(voter.promiseEndsIn(NODE, seconds(0.5))).isEqualTo(Duration.ofMillis(3500));
        voter.renew(NODE, 1, 3, Duration.ZERO, seconds(2));
        assertThat(voter.promiseEndsIn(NODE, seconds(2))).isEqualTo(SHORTER.duration());
    }

    @Test
    void aLeaseIsFromItsVoterSetUntilALaterSetHasPromisedAsMuch() {
        holder.granted(A, 0);
        holder.granted(B, 0);
        holder.learned(set(4, A, B, C, D));
        holder.learned(set(5, B, C, D));
        assertThat(holder.votersVersion()).isEqualTo(3);

        holder.granted(C, seconds(1));
        assertThat(holder.votersVersion()).isEqualTo(5);
    }

    @Test
    void anAllowanceLengthensTheLeaseOnceAMajorityPromisesItAndNeverMovesThePauseForward() {
        holder.granted(A, 0);
        holder.granted(B, 0);
        long pausesAt = holder.pausesAt();
        long endsAt = holder.endsAt();

        holder.allowanceIs(Duration.ofSeconds(10));
        holder.granted(A, 0, holder.wanted());
        assertThat(List.of(holder.pausesAt(), holder.endsAt())).containsExactly(pausesAt, endsAt);

        holder.granted(B, 0, holder.wanted());
        assertThat(holder.pausesAt()).isEqualTo(pausesAt);
        assertThat(holder.endsAt() - endsAt).isBetween(seconds(9.9), seconds(10));
    }

    @Test
    void aShorterAllowanceAppliesFromTheNextRenewal() {
        holder.allowanceIs(Duration.ofSeconds(10));
        holder.granted(A, 0, holder.wanted());
        holder.granted(B, 0, holder.wanted());
        long endsAt = holder.endsAt();

        holder.allowanceIs(Duration.ZERO);
        assertThat(holder.endsAt()).isEqualTo(endsAt);

        holder.granted(A, seconds(1), holder.wanted());
        holder.granted(B, seconds(1), holder.wanted());
        assertThat(holder.wanted()).isEqualTo(TERMS.duration());
    }

    @Test
    void aLongerTimeToPauseAppliesOnlyToLongerPromises() {
        LeaseTerms longer = TERMS.withPauseBefore(Duration.ofSeconds(6));
        holder.granted(A, 0);
        holder.granted(B, 0);
        long pausesAt = holder.pausesAt();

        holder.termsAre(longer);
        assertThat(holder.pausesAt()).isCloseTo(pausesAt, withinPercentage(1));

        holder.granted(A, 1, longer.duration());
        holder.granted(B, 1, longer.duration());
        assertThat(holder.endsAt() - holder.pausesAt())
                .isEqualTo(longer.pauseBefore().toNanos());
    }

    @Test
    void promisesCountAtOnceWhereFewerVotersNeedFewerOfThem() {
        LeaseHolder ofFour = new LeaseHolder(7, TERMS, set(3, A, B, C, D));
        ofFour.granted(A, 0);
        ofFour.granted(B, 0);
        assertThat(ofFour.hasDeadline()).isFalse();
        ofFour.learned(set(4, A, B, C));
        assertThat(ofFour.hasDeadline()).isTrue();
    }

    @Test
    void addedVoterPromisesNothingToWhomTheOthersHaveRevoked() {
        LeaseVoter added = new LeaseVoter(D, TERMS, VoterMemory.EMPTY, 0);
        VoterSet four = THREE.with(D);
        assertThat(added.announce(four, Map.of(NODE, 7L))).isEmpty();
        assertThat(added.renew(NODE, 7, four.version(), Duration.ZERO, 0)).isEqualTo(new LeaseVoter.Answer.Revoked());
        assertThat(added.renew(NODE, 8, four.version(), Duration.ZERO, 0)).isEqualTo(new LeaseVoter.Answer.Granted());
    }

    /** The records say who votes, but not what has been revoked. */
    @Test
    void recordsNameNewVotersOnlyToAVoterThatTheCoordinatorHasTold() {
        VoterSet four = THREE.with(D);
        voter.learn(four);
        assertThat(voter.memory().voters()).isEqualTo(four);

        LeaseVoter untold = new LeaseVoter(D, TERMS, VoterMemory.EMPTY, 0);
        untold.learn(four);
        assertThat(untold.renew(NODE, 1, four.version(), Duration.ZERO, 0))
                .isInstanceOf(LeaseVoter.Answer.NotVoting.class);
    }

    @Test
    void newestRequestOfAnIncarnationIsItsSignOfLife() {
        voter.renew(NODE, 1, 3, Duration.ZERO, seconds(1));
        voter.renew(NODE, 1, 3, Duration.ZERO, seconds(3));
        assertThat(voter.renewals(seconds(4))).isEqualTo(List.of(new RenewalSeen(NODE, 1, Duration.ofSeconds(1))));
    }

    @Test
    void incarnationIsRevokedOnlyOnceAVoterSaysSo() {
        holder.granted(A, 0);
        assertThat(holder.isRevoked()).isFalse();
        holder.revoked();
        assertThat(holder.isRevoked()).isTrue();
    }
}
