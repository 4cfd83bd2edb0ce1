package io.drover.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.watchdog.Deadlines;
import io.drover.model.node.LeaseState;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An agent can hang in the middle of a task. When it continues, it must keep the lease that its watchdog process has renewed. */
class HungKeeperTest extends LeaseKeeperFixture {
    private static final Duration HANG = Duration.ofSeconds(20);

    private LeaseKeeper keeper;

    @BeforeEach
    void holdLease() {
        keeper = held(1);
        told.states.clear();
    }

    /** More readings of the clock than one round of renewals takes. */
    static IntStream readings() {
        return IntStream.rangeClosed(1, 60);
    }

    @ParameterizedTest
    @MethodSource("readings")
    void hangDuringARenewalKeepsTheLease(int reading) {
        long before = loop.nanos();
        loop.hangAtReading(reading, HANG, this::watchdogRenews);
        loop.pass(Duration.ofMillis(500));

        assertThat(loop.nanos() - before).isGreaterThan(HANG.toNanos());
        assertThat(deadlines().at(loop.nanos())).isEqualTo(Deadlines.Duty.NONE);
        assertThat(told.states).isSubsetOf(LeaseState.HELD);
    }

    @Test
    void hangDuringAQueryDoesNotShowAnExpiredLease() {
        loop.hangAtReading(1, HANG, this::watchdogRenews);

        assertThat(keeper.state(1)).isEqualTo(LeaseState.HELD);
    }

    /** The other voters then fall silent, so that no new promise hides a lost extension. */
    private void watchdogRenews() {
        file.standIn().extend(file.writes(), loop.nanos() + TERMS.duration().toNanos());
        silent.addAll(List.of(B, C));
    }
}
