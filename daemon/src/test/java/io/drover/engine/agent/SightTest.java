package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SightTest {
    private final Sight sight = new Sight();

    @Test
    void onlyRequestsAfterAChangeAreTrusted() {
        assertThat(sight.trustsPoll(0)).isFalse();

        sight.outdate(5);
        assertThat(sight.trustsPoll(5)).isFalse();
        assertThat(sight.trustsSurvey(5)).isFalse();
        assertThat(sight.trustsSurvey(6)).isTrue();

        sight.outdateSurveys(6);
        assertThat(sight.trustsPoll(6)).isTrue();
        assertThat(sight.trustsSurvey(6)).isFalse();
    }

    @Test
    void aLateAnswerDoesNotHideThatAMigrationHasEnded() {
        sight.migrationEnded(1);
        sight.outdate(2);
        assertThat(sight.state()).isEqualTo(Sight.State.AFTER_MIGRATION);
    }
}
