package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.event.Grounds;
import org.junit.jupiter.api.Test;

class ConfirmationTest {
    private static final Duty FORGET = GuestCall.of(GuestCall.Kind.FORGET, Grounds.OTHER_OWNER);

    private final Confirmation confirmation = new Confirmation();

    @Test
    void aSecondReadConfirmsOneDutyForOneEvaluation() {
        confirmation.ask(FORGET);
        confirmation.evaluated();
        assertThat(confirmation.covers(FORGET)).isFalse();

        confirmation.recordRead();
        assertThat(confirmation.covers(FORGET)).isTrue();
        assertThat(confirmation.covers(new Duty.Unlist())).isFalse();

        confirmation.evaluated();
        confirmation.recordRead();
        assertThat(confirmation.covers(FORGET)).isFalse();
    }
}
