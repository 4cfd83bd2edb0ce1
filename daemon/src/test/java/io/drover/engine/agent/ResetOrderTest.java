package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ResetOrderTest {
    private final ResetOrder reset = new ResetOrder();

    @Test
    void aResetIsRememberedThroughFurtherOrdersUntilTheGuestRuns() {
        reset.begin();
        reset.order();
        reset.drop();
        assertThat(reset.isBegun()).isTrue();
        assertThat(reset.isDue()).isFalse();

        reset.order();
        reset.guestRuns();
        assertThat(reset.isBegun()).isFalse();
        reset.consider();
        assertThat(reset.isDue()).isTrue();
        reset.consider();
        assertThat(reset.isDue()).isFalse();
    }
}
