package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StartGateTest {
    private final StartGate gate = new StartGate();

    @Test
    void theCoordinatorsWordHoldsUntilTheGuestRuns() {
        assertThat(pass()).isFalse();
        assertThat(gate.isAsking()).isTrue();

        gate.clear();
        gate.reconsider(false);
        assertThat(pass()).isTrue();
        assertThat(gate.isAsking()).isFalse();

        gate.close();
        assertThat(pass()).isFalse();
    }

    @Test
    void aWordThatNobodyWaitsForIsIgnored() {
        gate.clear();
        assertThat(pass()).isFalse();
    }

    @Test
    void anAssignmentCountsAsTheWord() {
        gate.reconsider(true);
        assertThat(pass()).isTrue();
    }

    private boolean pass() {
        gate.ask();
        return gate.isCleared();
    }
}
