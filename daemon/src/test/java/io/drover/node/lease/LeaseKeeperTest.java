package io.drover.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.agent.Timeouts;
import io.drover.engine.lease.Drift;
import io.drover.engine.watchdog.Deadlines;
import io.drover.model.NodeId;
import io.drover.model.node.LeaseState;
import io.drover.model.node.VoterSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How a lease is acquired, renewed and lost, and what the watchdog process is told. */
class LeaseKeeperTest extends LeaseKeeperFixture {

    /** What a promise is worth to a node whose clock may be wrong. */
    private static final Duration LENGTH = new Drift(TERMS.driftPpm()).shortest(TERMS.duration());

    @Test
    void leaseIsHeldOnceAMajorityPromisesAndTheWatchdogIsToldItsEnd() {
        silent.addAll(List.of(B, C));
        LeaseKeeper keeper = keeper();
        keeper.joined(1);
        assertThat(keeper.state()).isEqualTo(LeaseState.NONE);
        assertThat(file.read()).isEmpty();

        silent.remove(B);
        long asked = loop.nanos();
        keeper.renew();

        assertThat(keeper.state()).isEqualTo(LeaseState.HELD);
        assertThat(deadlines())
                .isEqualTo(new Deadlines(
                        1,
                        asked + LENGTH.minus(TERMS.pauseBefore().dividedBy(2)).toNanos(),
                        asked + LENGTH.toNanos(),
                        asked
                                + LENGTH.plus(TERMS.keepPaused())
                                        .plus(TERMS.pauseBefore())
                                        .toNanos()));
        assertThat(told.states).containsExactly(LeaseState.HELD);
        loop.pass(TERMS.duration().multipliedBy(3));
        assertThat(keeper.left().orElseThrow())
                .as("it is renewed again and again")
                .isGreaterThanOrEqualTo(LENGTH.minus(TERMS.renewEvery()));
        assertThat(told.states).containsExactly(LeaseState.HELD);
    }

    @Test
    void leaseOutlivesOneVoterAndEndsWithTwo() {
        LeaseKeeper keeper = held(1);
        silent.add(B);
        loop.pass(TERMS.duration().multipliedBy(3));
        assertThat(keeper.state()).isEqualTo(LeaseState.HELD);

        silent.add(C);
        long end = deadlines().killAt();
        loop.pass(TERMS.duration().multipliedBy(2));

        assertThat(keeper.state()).isEqualTo(LeaseState.GIVEN_UP);
        assertThat(deadlines().killAt()).isEqualTo(end);
        assertThat(told.states)
                .containsExactly(LeaseState.HELD, LeaseState.ENDING, LeaseState.NONE, LeaseState.GIVEN_UP);
        // An alarm never rings too early, and a nanosecond late.
        assertThat(told.moments.subList(1, 4))
                .containsExactly(
                        end - TERMS.pauseBefore().toNanos() + 1,
                        end + 1,
                        end + TERMS.keepPaused().toNanos() + 1);
    }

    @Test
    void revocationIsToldOnceAndTheNextIncarnationIsPromised() {
        LeaseKeeper keeper = held(1);

        assertThat(localVoters.get(B).revoke(A, 1, 1)).isCompleted();
        loop.pass(TERMS.duration().dividedBy(2));

        assertThat(told.revoked).containsExactly(1L);
        assertThat(keeper.isRevoked(1)).isTrue();
        assertThat(keeper.isRevoked(2)).isFalse();
        keeper.joined(2);
        assertThat(keeper.inherited(2)).isPresent();
        assertThat(keeper.state(2)).isEqualTo(LeaseState.HELD);
        loop.pass(TERMS.duration());
        assertThat(told.revoked).containsExactly(1L);
    }

    @Test
    void newerVotersAreLearnedFromAnAnswer() {
        LeaseKeeper keeper = held(1);
        VoterSet next = voters.without(C);
        assertThat(localVoters.get(B).announce(next, Map.of(), 1)).isCompleted();

        loop.pass(TERMS.renewEvery());

        assertThat(keeper.voters()).isEqualTo(next);
        assertThat(keeper.state()).isEqualTo(LeaseState.HELD);
    }

    @Test
    void holdMarkOfTheWatchdogIsToldOnce() {
        LeaseKeeper keeper = held(1);
        int before = told.marks.size();

        file.setHeld(true);
        loop.pass(TERMS.renewEvery().multipliedBy(5));
        assertThat(told.marks.subList(before, told.marks.size())).containsExactly(true);
        keeper.setHoldMark(false);
        loop.pass(TERMS.renewEvery().multipliedBy(5));

        assertThat(file.isHeld()).isFalse();
        assertThat(told.marks).as("its own doing is no news").hasSize(before + 1);
    }

    @Test
    void answersOfEachVoterAndWhatWasLeftAtARenewalAreTold() {
        LeaseKeeper keeper = held(1);
        assertThat(told.answers).containsOnly("a GRANTED", "b GRANTED", "c GRANTED");
        assertThat(told.margins)
                .hasSizeGreaterThan(5)
                .allSatisfy(margin -> assertThat(margin).isPositive().isLessThan(TERMS.duration()));
        assertThat(localVoters.get(B).granted()).isPositive();

        silent.add(C);
        loop.pass(TERMS.renewEvery().multipliedBy(2));
        assertThat(told.answers).contains("c SILENT").doesNotContain("b REVOKED");
        assertThat(localVoters.get(B).revoke(A, keeper.incarnation(), 1)).isCompleted();
        loop.pass(TERMS.renewEvery());
        assertThat(told.answers).contains("b REVOKED");
        assertThat(localVoters.get(B).refused()).isPositive();
    }

    @Test
    void watchdogIsToldHowLongAWatchdogMayBeFed() {
        held(1);

        assertThat(file.killTime()).isEqualTo(TERMS.killTime());
        assertThat(file.fresh()).isEqualTo(LENGTH.minus(TERMS.renewEvery().multipliedBy(2)));
    }

    /** What was to ring at its end has stood still as long as the host. */
    @Test
    void aLeaseThatExpiredDuringSuspendEndsAtTheNextRenewal() {
        held(1);
        announce(voters.without(A));
        loop.pass(TERMS.renewEvery().multipliedBy(3));
        silent.addAll(List.of(B, C));
        assertThat(told.states).containsExactly(LeaseState.HELD);

        loop.suspend(Duration.ofMinutes(1));
        loop.pass(TERMS.renewEvery());

        assertThat(told.states).containsExactly(LeaseState.HELD, LeaseState.GIVEN_UP);
    }

    @Test
    void aClockThatIsAheadOfMostVotersIsNoticed() {
        othersBehind = Duration.ofDays(1);
        LeaseKeeper keeper = held(1);
        assertThat(keeper.clockAhead()).isEqualTo(Duration.ofDays(1));

        othersBehind = Duration.ZERO;
        loop.pass(TERMS.renewEvery());
        assertThat(keeper.clockAhead()).isZero();
    }

    @Test
    void theWatchdogLeavesTimeToSaveGuestsOnceTheLeaseIsGivenUp() {
        announce(voters.without(A));
        LeaseKeeper keeper = held(1);
        List<LeaseState> heard = new ArrayList<>();
        new NodeLease(keeper, 1, disk).onChange(() -> heard.add(keeper.state()));
        silent.addAll(List.of(B, C));
        Deadlines before = deadlines();

        loop.pass(TERMS.duration().multipliedBy(2));

        assertThat(heard).endsWith(LeaseState.GIVEN_UP);
        assertThat(deadlines()).isEqualTo(before.clearingLater(Timeouts.SAVING));
    }

    @Test
    void aSlowAnswerSaysNothingAboutClocks() {
        LeaseKeeper keeper = held(1);
        othersBehind = Duration.ofDays(1);
        answerDelay = Duration.ofMillis(1_100);

        loop.pass(Duration.ofSeconds(3));

        assertThat(keeper.clockAhead()).isZero();
    }

    @Test
    void aRenewalIsGivenUpBeforeTheNextIsDue() {
        LeaseKeeper keeper = held(1);
        silent.add(C);

        keeper.renew();
        loop.pass(TERMS.renewEvery());

        assertThat(told.answers).contains("c SILENT");
    }

    @Test
    void forcedVotersEndTheLeaseAtOnce() {
        LeaseKeeper keeper = held(1);
        silent.addAll(List.of(B, C));

        keeper.votersAre(voters.forcedTo(new NodeId("d")));

        assertThat(keeper.state()).isEqualTo(LeaseState.NONE);
    }

    @Test
    void newerVotersAreAskedWithoutWaitingForTheNextRenewal() {
        LeaseKeeper keeper = held(1);
        VoterSet next = voters.without(C);
        assertThat(localVoters.get(B).announce(next, Map.of(), 1)).isCompleted();
        told.answers.clear();

        keeper.renew();

        assertThat(told.answers).contains("b GRANTED");
    }

    @Test
    void oneRenewalIsCountedForEachRoundOfAnswers() {
        held(1);
        told.margins.clear();

        loop.pass(TERMS.renewEvery().multipliedBy(4));

        assertThat(told.margins)
                .hasSize(4)
                .allSatisfy(margin -> assertThat(margin).isEqualTo(LENGTH.minus(TERMS.renewEvery())));
    }
}
