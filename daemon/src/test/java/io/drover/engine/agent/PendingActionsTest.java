package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class PendingActionsTest {
    private static final Instant NOW = Instant.EPOCH;
    private static final PendingCall START = new PendingCall(1, GuestCall.of(GuestCall.Kind.START), NOW);
    private static final PendingCall PAUSE = new PendingCall(2, GuestCall.of(GuestCall.Kind.PAUSE_FOR_LEASE), NOW);

    private final PendingActions pending = new PendingActions();

    @Test
    void callsDoNotOverlap() {
        pending.begin(START);
        assertThatIllegalStateException().isThrownBy(() -> pending.begin(PAUSE));
        assertThat(pending.endCall(START.id())).isEqualTo(START);
        assertThat(pending.isCalling()).isFalse();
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
