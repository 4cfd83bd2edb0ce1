package io.drover.engine.agent;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StartStateTest {
    private static final Instant NOW = Instant.EPOCH;

    @Test
    void theTableInTheCommentHasEveryStateAndIsTrue() throws IOException {
        StartState notStarted = new StartState.NotStarted();
        StartState starting = notStarted.begun();
        List<StartState> states = List.of(notStarted, starting, starting.seenRunning(Duration.ZERO, NOW));

        TransitionTable.isTrue(
                StartState.class,
                "begun seenRunning signSeen",
                states,
                state -> Stream.of(state.begun(), state.seenRunning(Duration.ZERO, NOW), state.signSeen()));
    }
}
