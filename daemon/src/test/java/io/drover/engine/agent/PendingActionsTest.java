package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class PendingActionsTest {
    private static final Instant NOW = Instant.EPOCH;
    private static final PendingAction START = PendingAction.call(1, PendingAction.Kind.START, "", NOW);
    private static final PendingAction PAUSE = PendingAction.call(2, PendingAction.Kind.PAUSE, "", NOW);
    private static final PendingAction TURN_OFF = PendingAction.call(3, PendingAction.Kind.TURN_OFF, "", NOW);

    private final PendingActions pending = new PendingActions();

    @Test
    void onlyATurnOffMayOverlapACall() {
        pending.begin(START);
        pending.begin(TURN_OFF);
        assertThatIllegalStateException().isThrownBy(() -> pending.begin(PAUSE));
        assertThat(pending.endCall(START.id())).isEqualTo(START);
        assertThat(pending.isCalling()).isTrue();
    }

    @Test
    void aRepeatedAnswerDoesNotEndTheNextCall() {
        pending.begin(START);
        pending.endCall(START.id());
        pending.begin(PAUSE);
        assertThat(pending.endCall(START.id())).isNull();
        assertThat(pending.call()).isEqualTo(PAUSE);
    }
}
