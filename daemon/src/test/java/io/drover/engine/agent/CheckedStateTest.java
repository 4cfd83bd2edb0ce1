package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;

class CheckedStateTest {
    @Test
    void aTransitionOutsideTheTableIsRefused() {
        assertThatIllegalStateException()
                .isThrownBy(() -> Confirmation.State.NONE.to(Confirmation.State.GIVEN))
                .withMessageContaining("GIVEN after NONE");
    }
}
