package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class PendingActionTest {
    @Test
    void guestThatUsesUpItsTimeWasTurnedOffAndNotShutDown() {
        Instant limit = Instant.parse("2030-01-01T00:02:00Z");
        PendingAction stop =
                PendingAction.call(1, PendingAction.Kind.SHUT_DOWN, "is shut down", limit.plus(Timeouts.CALL));

        assertThat(stop.outcome(limit.minusMillis(1))).isEqualTo("is shut down");
        assertThat(stop.outcome(limit)).isEqualTo("did not shut down in time and is turned off");
    }
}
