package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.node.LeaseState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a node may do by its own lease, and by what an earlier process has left of one. */
class LeaseHoldTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final InheritedLease LEFT = new InheritedLease(at(3), at(4), at(10));

    private final LeaseHold lease = new LeaseHold();

    private static Instant at(long seconds) {
        return START.plusSeconds(seconds);
    }

    private static Instant before(Instant moment) {
        return moment.minus(Duration.ofNanos(1));
    }

    @Test
    void guestsGoOnByAnInheritedLeaseUntilEachOfItsMoments() {
        lease.start(false, Optional.of(LEFT), START);

        assertThat(lease.mayExecute(before(at(3)))).isTrue();
        assertThat(lease.mayExecute(at(3))).isFalse();
        assertThat(lease.hasEnded(before(at(4)))).isFalse();
        assertThat(lease.hasEnded(at(4))).isTrue();
        assertThat(lease.hasGivenUp(before(at(10)))).isFalse();
        assertThat(lease.hasGivenUp(at(10))).isTrue();
        assertThat(lease.mayBegin()).as("nothing begins by it").isFalse();
    }

    @Test
    void eachMomentOfAnInheritedLeaseIsWokenUpFor() {
        lease.start(false, Optional.of(LEFT), START);

        assertThat(lease.changesAt(START)).isEqualTo(at(3));
        assertThat(lease.changesAt(at(3))).isEqualTo(at(4));
        assertThat(lease.changesAt(at(4))).isEqualTo(at(10));
        assertThat(lease.changesAt(at(10))).isEqualTo(Instant.MAX);
    }

    @Test
    void nothingIsInheritedAnyMoreOnceTheNodeHasHadItsOwnLease() {
        lease.start(false, Optional.of(LEFT), START);
        lease.become(LeaseState.HELD, 1);
        lease.become(LeaseState.NONE, 2);

        assertThat(lease.mayExecute(at(1))).isFalse();
        assertThat(lease.hasEnded(at(1))).isTrue();
        assertThat(lease.hasGivenUp(at(11))).isFalse();
        assertThat(lease.changesAt(at(1))).isEqualTo(Instant.MAX);
    }

    @Test
    void recordsAreReadAgainAfterTheLeaseWasLost() {
        lease.become(LeaseState.HELD, 5);
        assertThat(lease.isFresh(1))
                .as("nobody can have had anything in between")
                .isTrue();
        lease.become(LeaseState.HELD, 6);
        assertThat(lease.isFresh(1)).as("it was not lost").isTrue();

        lease.become(LeaseState.NONE, 7);
        lease.become(LeaseState.HELD, 9);

        assertThat(lease.isFresh(9)).isFalse();
        assertThat(lease.isFresh(10)).isTrue();
    }

    @Test
    void aLeavingNodeStartsNothingDespiteItsLease() {
        lease.become(LeaseState.HELD, 1);
        assertThat(lease.mayBegin()).isTrue();

        lease.leave();

        assertThat(lease.isLeaving()).isTrue();
        assertThat(lease.mayBegin()).isFalse();
        assertThat(lease.mayExecute(START)).isTrue();
    }

    /** What is found off then is off by the lease, and has not failed. */
    @Test
    void itIsRememberedThatGuestsWereHeldThoughTheyAreNotAnyMore() {
        assertThat(lease.wasEverMarked()).isFalse();

        lease.mark(true, 1);
        lease.mark(false, 2);

        assertThat(lease.wasEverMarked()).isTrue();
    }
}
