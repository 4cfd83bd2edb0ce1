package io.drover.sim.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseClientTest {
    @Test
    void writesOverOneConnectionAtItsPace() throws Exception {
        long began = System.nanoTime();
        try (CountingServer server = new CountingServer();
                DatabaseClient client = DatabaseClient.start(server.address())) {
            awaitAnswers(client, 20);

            assertThat(client.answerTimes(began, System.nanoTime())[19] - began)
                    .isGreaterThanOrEqualTo(Duration.ofMillis(19 * 5).toNanos());
            assertThat(client.tally().connectionsBroken()).isZero();
            assertThat(client.tally().lost()).isZero();
        }
    }

    @Test
    void keepsItsConnectionThroughALongSilence() throws Exception {
        try (CountingServer server = new CountingServer();
                DatabaseClient client = DatabaseClient.start(server.address())) {
            awaitAnswers(client, 1);
            server.stall(true);
            long stalled = System.nanoTime();
            server.greetings.drainPermits();
            assertThat(server.greetings.tryAcquire(2, 60, SECONDS)).isTrue();
            server.stall(false);
            awaitAnswers(client, 1);

            assertThat(client.longestSilence(stalled, System.nanoTime())).isGreaterThan(Duration.ofSeconds(1));
            assertThat(client.tally().connectionsBroken()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 7})
    void noticesARestartThatNobodyTellsItOfAndCountsWhatWasLost(int lost) throws Exception {
        try (CountingServer server = new CountingServer();
                DatabaseClient client = DatabaseClient.start(server.address())) {
            awaitAnswers(client, 10);
            server.restart(lost);
            // One answer may have been on its way.
            awaitAnswers(client, 2);

            assertThat(client.tally().connectionsBroken()).isEqualTo(1);
            assertThat(client.tally().lost()).isEqualTo(lost);
        }
    }

    @Test
    void connectsAgainAfterTheServerHangsUp() throws Exception {
        try (CountingServer server = new CountingServer();
                DatabaseClient client = DatabaseClient.start(server.address())) {
            awaitAnswers(client, 1);
            server.hangUp();
            awaitAnswers(client, 2);

            assertThat(client.tally().connectionsBroken()).isEqualTo(1);
            assertThat(client.tally().lost()).isZero();
        }
    }

    @Test
    void aRefusalIsNoAcknowledgement() throws Exception {
        try (CountingServer server = new CountingServer()) {
            server.load(true);
            try (DatabaseClient client = DatabaseClient.start(server.address())) {
                assertThat(server.refusals.tryAcquire(2, 60, SECONDS)).isTrue();

                assertThatThrownBy(() -> client.awaitAnswerAfter(System.nanoTime(), Duration.ZERO))
                        .isInstanceOf(TimeoutException.class)
                        .hasMessageContaining("LOADING");
                assertThat(client.tally()).isEqualTo(new DatabaseClient.Tally(0, 0, 0));
                server.load(false);
                awaitAnswers(client, 1);
            }
        }
    }

    private static void awaitAnswers(DatabaseClient client, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            client.awaitAnswerAfter(System.nanoTime(), Duration.ofSeconds(60));
        }
    }
}
