package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StartGateTest {
    private final StartGate gate = new StartGate();

    @Test
    void theCoordinatorsWordHoldsUntilTheGuestRuns() {
        assertThat(gate.pass()).isFalse();
        assertThat(gate.isAsking()).isTrue();

        gate.clear();
        gate.reconsider(false);
        assertThat(gate.pass()).isTrue();
        assertThat(gate.isAsking()).isFalse();

        gate.close();
        assertThat(gate.pass()).isFalse();
    }

    @Test
    void aWordThatNobodyWaitsForIsIgnored() {
        gate.clear();
        assertThat(gate.pass()).isFalse();
    }

    @Test
    void anAssignmentCountsAsTheWord() {
        gate.reconsider(true);
        assertThat(gate.pass()).isTrue();
    }
}
