package io.drover.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.Epoch;
import io.drover.engine.lease.LongPromise;
import io.drover.model.NodeId;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.TestDisk;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A voter's disk covers every promise that may still live, and no longer than that. */
class RememberedPromisesTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final Duration LEASE = LeaseTerms.UNSTORED.duration();
    private static final Duration LONG = Duration.ofSeconds(30);

    private final AtomicLong clock = new AtomicLong(Duration.ofDays(3).toNanos());
    private final TestDisk disk = new TestDisk();

    @Test
    void aLongPromiseIsKeptUntilItHasEndedCountedFromTheLastRestart() {
        LocalVoter localVoter = member();
        localVoter.renew(B, 1, 1, LONG);
        tidyAfter(localVoter, LONG);
        assertThat(disk.voter().memory().longer()).containsKey(B);

        LocalVoter restarted = open();
        tidyAfter(restarted, LONG);
        assertThat(disk.voter().memory().longer()).containsKey(B);
        tidyAfter(restarted, Duration.ofSeconds(2));
        assertThat(disk.voter().memory().longer()).isEmpty();
    }

    @Test
    void aLongPromiseIsWrittenAgainForTheNextIncarnation() {
        LocalVoter localVoter = member();
        localVoter.renew(B, 1, 1, LONG);
        localVoter.renew(B, 2, 1, LONG);
        assertThat(disk.voter().memory().longer().values())
                .extracting(LongPromise::incarnation)
                .containsExactly(2L);
    }

    @Test
    void possiblePromisesOfALostDiskAreKeptUntilTheyExpire() {
        LocalVoter localVoter = open();
        localVoter.longestLeaseIs(LONG);
        Duration most = LONG.plus(LongPromise.LONGER_MOST);

        tidyAfter(localVoter, most);
        assertThat(disk.voter().longestPromise()).isEqualTo(most);
        tidyAfter(localVoter, Duration.ofNanos(1));
        assertThat(disk.voter().longestPromise()).isEqualTo(LEASE);
    }

    @Test
    void theHighestEpochSurvivesARestart() {
        member().epochIs(new Epoch(7, B, Instant.EPOCH, Instant.EPOCH));
        assertThat(open().highestEpoch()).isEqualTo(7);
    }

    private void tidyAfter(LocalVoter localVoter, Duration time) {
        clock.addAndGet(time.toNanos());
        assertThat(localVoter.tidy()).isCompleted();
    }

    private LocalVoter member() {
        LocalVoter localVoter = open();
        localVoter.isNew();
        assertThat(localVoter.announce(VoterSet.NONE.with(A), Map.of(), 1)).isCompleted();
        return localVoter;
    }

    private LocalVoter open() {
        LocalVoter localVoter = new LocalVoter(A, LeaseTerms.UNSTORED, disk.voter(), disk, clock::get);
        assertThat(localVoter.open()).isCompleted();
        return localVoter;
    }
}
