package io.drover.sim.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.shell.Defects;
import java.util.OptionalInt;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** A fixed budget of random histories. The long search is {@code drover-sim fuzz --minutes 60}. */
@Order(4)
class FuzzTest {
    private static final long SEEDS = Long.getLong("fuzz.seeds", 400);

    /** deploy/test names another one for each commit, so that each plays histories that none before it has played. */
    private static final long FRESH = Long.getLong("fuzz.fresh", SEEDS + 1);

    private static final long FRESH_SEEDS = SEEDS / 2;

    @Test
    void noPromiseIsBroken() {
        play(1, SEEDS);
    }

    @Test
    void noPromiseIsBrokenInHistoriesThatAreNewWithEachCommit() {
        play(FRESH, FRESH_SEEDS);
    }

    @Test
    void noPromiseIsBrokenWhileServersAreReplaced() {
        play(Profile.REPLACEMENTS, FRESH, FRESH_SEEDS / 2);
    }

    @Test
    void noGuestRunsOnDisksThatItsRecordDoesNotName() {
        play(Profile.STORAGE, FRESH, FRESH_SEEDS / 2);
    }

    private static void play(long first, long seeds) {
        play(Profile.SWARM, first, seeds);
    }

    private static void play(Profile profile, long first, long seeds) {
        Fuzz fuzz = new Fuzz(OptionalInt.empty(), profile, Defects.NONE);
        LongStream.range(first, first + seeds).forEach(seed -> {
            Fuzz.Outcome outcome = fuzz.run(seed, 0);
            assertThat(outcome.failure())
                    .as("repeat it with " + fuzz.command(seed))
                    .isEmpty();
        });
    }

    @Test
    void theSameSeedIsTheSameHistory() {
        Fuzz fuzz = new Fuzz(OptionalInt.of(5), Profile.SWARM, Defects.NONE);
        assertThat(fuzz.run(11, 0).fingerprint()).isEqualTo(fuzz.run(11, 0).fingerprint());
        assertThat(fuzz.run(11, 0).fingerprint()).isNotEqualTo(fuzz.run(12, 0).fingerprint());
    }

    /** A voter loses its disk just before another one is added that cannot be reached. */
    @Test
    void aVoterWithAnEmptyDiskIsNotCountedAsOneThatMayGrant() {
        play(6_300_001_018L, 1);
    }

    /** A migration leaves its guest paused, the storage is away, and the agent is restarted before it returns. */
    @Test
    void aGuestLeftPausedByAMigrationIsResumedByTheNextAgent() {
        play(6_400_004_526L, 1);
    }

    /** The same, but the switch-over fails while the source has no agent. */
    @Test
    void aGuestLeftPausedWhileNoAgentRanIsResumed() {
        play(6_400_008_211L, 1);
    }

    /** The same, but the source rejoins just after it has taken the VM back. */
    @Test
    void aGuestLeftPausedByASessionThatWasCutShortIsResumed() {
        play(Profile.REPLACEMENTS, 9_910_002_129L, 1);
    }

    /** A stopped agent's long lease outlasts two voter changes, and its successor is cut off just after joining. */
    @Test
    void aLongLeaseFromEarlierVotersIsWaitedFor() {
        play(9_930_003_540L, 1);
    }

    /** The agent of a slow host restarts, and the host is cut off before the new agent has joined. */
    @Test
    void aSlowHostBeginsToSelfFenceEarlyEvenBeforeItHasJoined() {
        play(Profile.RELEASES, 10_110_000_536L, 1);
    }

    /** An agent freezes just before it turns a VM off, and the operator calls the stop off meanwhile. */
    @Test
    void aStopThatAFrozenAgentDeliversLateCountsAsALateCall() {
        play(6_500_019_319L, 1);
        play(6_600_004_525L, 1);
    }

    /** A VM is removed and added again while its owner starts it, before the coordinator has read that it rejoined. */
    @Test
    void anOutdatedNodeRecordIsNoProofThatARemovedVmIsOff() {
        play(6_600_008_377L, 1);
    }

    /** A VM moves away from a host whose polls fail, and is then removed and added again. */
    @Test
    void aPollFromBeforeAMoveIsNoProofThatTheVmRunsThere() {
        play(6_700_009_349L, 1);
    }

    /** A slow network delivers a request to stop a VM long after the operator has called it off. */
    @Test
    void aStopCountsFromWhenItsOwnerReadsIt() {

        play(6_800_000_889L, 1);
    }

    /** A start hangs until the lease has expired, on a host that needs two seconds to turn a guest off. */
    @Test
    void aGuestThatStartsLateIsTurnedOffAsFastAsItsHostCan() {
        play(6_900_009_282L, 1);
    }
}
