package io.drover.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.node.VoterSet;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class VoterClocksTest {
    private static final NodeId SELF = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final VoterSet VOTERS = VoterSet.NONE.with(SELF).with(B).with(C);
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration TRIP = Duration.ofMillis(3);

    private final VoterClocks clocks = new VoterClocks();

    private void answered(NodeId voter, Duration ahead) {
        clocks.answered(voter, TRIP, NOW.minus(ahead), NOW);
    }

    @Test
    void timeOfMostVotersCounts() {
        answered(SELF, Duration.ZERO);
        answered(B, DAY);
        answered(C, DAY.plusMillis(1));
        assertThat(clocks.ahead(VOTERS)).as("this one is off").isEqualTo(DAY);

        answered(C, Duration.ofMillis(1));
        assertThat(clocks.ahead(VOTERS)).as("another one is off").isZero();
    }

    @Test
    void theEarlierOfTwoClocksCounts() {
        answered(SELF, Duration.ZERO);
        assertThat(clocks.ahead(VOTERS)).as("no majority is known").isZero();

        answered(B, DAY);
        assertThat(clocks.ahead(VOTERS)).isEqualTo(DAY);

        answered(B, DAY.negated());
        assertThat(clocks.ahead(VOTERS)).isZero();
    }

    @Test
    void smallDifferencesAndSlowAnswersSayNothing() {
        answered(SELF, Duration.ZERO);
        answered(B, Duration.ofMillis(4_900));
        answered(C, Duration.ofMillis(4_900));
        assertThat(clocks.ahead(VOTERS)).isZero();

        clocks.answered(B, Duration.ofSeconds(2), NOW.minus(DAY), NOW);
        clocks.answered(C, Duration.ofSeconds(2), NOW.minus(DAY), NOW);
        assertThat(clocks.ahead(VOTERS)).isZero();
    }
}
