package io.drover.hyperv.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ShareTurnsTest {
    @Test
    void secondOperationWaitsUntilTheFirstHasEndedEvenByFailing() throws Exception {
        ShareTurns turns = new ShareTurns(Duration.ofHours(1));
        FutureTask<String> second = new FutureTask<>(() -> turns.run(() -> "done"));
        Thread thread = new Thread(second);
        thread.setDaemon(true);

        assertThatIllegalStateException()
                .isThrownBy(() -> turns.run(() -> {
                    thread.start();
                    await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
                    throw new IllegalStateException();
                }));

        assertThat(second.get(1, TimeUnit.MINUTES)).isEqualTo("done");
    }

    @Test
    void operationThatKeepsItsTurnDoesNotBlockAnother() {
        ShareTurns turns = new ShareTurns(Duration.ofMillis(1));

        String result = turns.run(() -> turns.run(() -> "done"));

        assertThat(result).isEqualTo("done");
    }
}
