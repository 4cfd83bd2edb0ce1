package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.OperationId;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class KnownAttemptTest {
    private static final Instant NOW = Instant.EPOCH;
    private static final LocalGuest.Attempt FIRST = new LocalGuest.Attempt(new OperationId("1-1"), 1);
    private static final LocalGuest.Attempt SECOND = new LocalGuest.Attempt(new OperationId("1-1"), 2);

    private final KnownAttempt attempt = new KnownAttempt();

    @Test
    void onlyTheFirstAttemptOfAnInheritedVmIsOld() {
        attempt.inherit();
        attempt.meet(FIRST, NOW);
        assertThat(attempt.isNew()).isFalse();

        attempt.meet(SECOND, NOW);
        assertThat(attempt.isNew()).isTrue();
    }

    @Test
    void whatIsKnownOfOneAttemptSaysNothingOfTheNext() {
        attempt.sourceGone(FIRST);
        attempt.meet(FIRST, NOW);
        attempt.copyDestroyed();
        assertThat(attempt.hasLostSource()).isTrue();
        assertThat(attempt.hasDestroyed()).isTrue();

        attempt.meet(SECOND, NOW);
        assertThat(attempt.hasLostSource()).isFalse();
        assertThat(attempt.hasDestroyed()).isFalse();
    }
}
