package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PollFreshnessTest {
    private final PollFreshness pollFreshness = new PollFreshness();

    @Test
    void onlyRequestsAfterAChangeAreTrusted() {
        assertThat(pollFreshness.trustsPoll(0)).isFalse();

        pollFreshness.outdate(5);
        assertThat(pollFreshness.trustsPoll(5)).isFalse();
        assertThat(pollFreshness.trustsSurvey(5)).isFalse();
        assertThat(pollFreshness.trustsSurvey(6)).isTrue();

        pollFreshness.outdateSurveys(6);
        assertThat(pollFreshness.trustsPoll(6)).isTrue();
        assertThat(pollFreshness.trustsSurvey(6)).isFalse();
    }

    @Test
    void aLateAnswerDoesNotHideThatAMigrationHasEnded() {
        pollFreshness.migrationEnded(1);
        pollFreshness.outdate(2);
        assertThat(pollFreshness.state()).isEqualTo(PollFreshness.State.AFTER_MIGRATION);
    }
}
