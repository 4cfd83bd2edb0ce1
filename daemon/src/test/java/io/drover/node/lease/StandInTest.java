package io.drover.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.lease.LeaseHolder;
import io.drover.engine.watchdog.Deadlines;
import io.drover.model.node.RenewalNote;
import io.drover.node.port.AgentHost;
import io.drover.node.port.Disk;
import io.drover.node.port.VoterCalls;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The agent's last write is played by hand, so that nothing but the watchdog process renews. */
class StandInTest extends LeaseKeeperFixture {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private boolean hasEnded;
    private int guests = 1;
    private int connections;

    @BeforeEach
    void agentFallsSilent() {
        LeaseHolder holder = new LeaseHolder(1, TERMS, voters);
        voters.members().forEach(voter -> holder.granted(voter, loop.nanos()));
        WatchdogNotes notes = new WatchdogNotes(file);
        notes.terms(TERMS);
        notes.end(holder, LeaseMoments.of(holder), loop::nanos);
        new StandInPermit(file, loop.nanos()).renew(voters, loop.nanos());
        localVoters.get(A).lendVoteTo(file.standIn());
        localVoters
                .get(A)
                .renew(new VoterCalls.Request(
                        A, 1, voters.version(), Duration.ZERO, true, Optional.empty(), RenewalNote.NONE));
        loop.every(Duration.ofMillis(50), new StandIn(A, loop, file, new Host(), log)::poll);
    }

    private Duration leftAfter(int seconds) {
        loop.pass(Duration.ofSeconds(seconds));
        return Duration.ofNanos(deadlines().killAt() - loop.nanos());
    }

    @Test
    void hungAgentGetsUsualPromisesUntilItIsEnded() {
        assertThat(leftAfter(29)).isPositive().isLessThan(TERMS.duration());
        assertThat(hasEnded).isFalse();
        assertThat(leftAfter(2)).isGreaterThan(Duration.ofSeconds(25));
        assertThat(hasEnded).isTrue();
    }

    @Test
    void renewalsEndAfterAMinute() {
        assertThat(leftAfter(60)).isPositive();
        assertThat(leftAfter(3)).isNegative();
        assertThat(connections).isZero();
    }

    @Test
    void ownVoterAnswersForThePromiseInItsPlace() {
        hasEnded = true;
        silent.add(B);
        Duration left = leftAfter(5);
        assertThat(left).isPositive();
        assertThat(localVoters.get(A).revoke(A, 1, 1)).isCompletedWithValueMatching(end -> end.compareTo(left) >= 0);
    }

    @Test
    void ownVoteIsNotCastAfterARevocation() {
        silent.add(B);
        assertThat(localVoters.get(A).revoke(A, 1, 1)).isCompleted();
        assertThat(leftAfter(3)).isNegative();
    }

    @Test
    void votersOlderThanTheAgentsDoNotCount() {
        file.standIn().allow(loop.nanos() + MINUTE.toNanos(), voters.version() + 1);
        assertThat(leftAfter(3)).isNegative();
    }

    @Test
    void leaseThatHasEndedStaysOver() {
        silent.addAll(List.of(B, C));
        assertThat(leftAfter(3)).isNegative();
        silent.clear();
        assertThat(leftAfter(3)).isNegative();
    }

    @Test
    void nextWriteOfAnAgentCancelsTheExtension() {
        hasEnded = true;
        assertThat(leftAfter(5)).isPositive();
        Deadlines next = new Deadlines(2, 1, 2, 3);
        file.write(next);
        assertThat(deadlines()).isEqualTo(next);
    }

    @Test
    void agentThatStopsDuringAWriteKeepsItsLease() {
        assertThat(file.writeIf(new Deadlines(2, 1, 2, 3), () -> false)).isFalse();

        assertThat(leftAfter(50)).isPositive();
        assertThat(deadlines().incarnation()).isEqualTo(1);
    }

    @Test
    void hostWithoutGuestsIsNotRenewed() {
        guests = 0;
        assertThat(leftAfter(3)).isNegative();
    }

    @Test
    void forbiddenStandInNeitherRenewsNorEndsTheAgent() {
        file.standIn().forbid();
        assertThat(leftAfter(40)).isNegative();
        assertThat(hasEnded).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"4, 1", "6, 0"})
    void agentThatKeepsFailingStopsRenewingForTheLastOne(int minutes, long renewsAs) throws Exception {
        disk.keep(Disk.LeaseRecord.NOTHING.joined(1));
        disk.close();
        start(BOOT);
        file.standIn().setSteadyAt(loop.nanos() - MINUTE.toNanos() * minutes);
        assertThat(keeper().incarnation()).isEqualTo(renewsAs);
    }

    private final class Host implements AgentHost {
        @Override
        public boolean hasAgentEnded() {
            return hasEnded;
        }

        @Override
        public void endAgent() {
            hasEnded = true;
        }

        @Override
        public int protectedGuests() {
            return guests;
        }

        @Override
        public Optional<VoterContact> contactVoters() {
            connections++;
            Disk.LeaseRecord kept =
                    Disk.LeaseRecord.NOTHING.with(voters).with(TERMS).with(Map.of(B, "b:7400", C, "c:7400"));
            return Optional.of(new VoterContact(kept, new Wire(), () -> connections--));
        }
    }
}
