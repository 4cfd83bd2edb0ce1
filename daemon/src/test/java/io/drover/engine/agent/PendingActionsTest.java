package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class PendingActionsTest {
    private static final Instant NOW = Instant.EPOCH;
    private static final PendingCall START = new PendingCall(1, GuestCall.of(GuestCall.Kind.START), NOW);
    private static final PendingCall PAUSE = new PendingCall(2, GuestCall.of(GuestCall.Kind.PAUSE_FOR_LEASE), NOW);
    private static final PendingCall TURN_OFF =
            new PendingCall(3, GuestCall.of(GuestCall.Kind.TURN_OFF_FOR_LEASE), NOW);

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
