package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

        String source = Files.readString(Path.of("src/main/java/io/drover/engine/agent/StartState.java"));

        assertThat(states).hasSameSizeAs(StartState.class.getPermittedSubclasses());
        assertThat(source.lines().map(line -> line.replaceAll(" +", " ")))
                .containsSequence(Stream.concat(
                                Stream.of(" * state begun seenRunning signSeen"),
                                states.stream().map(StartStateTest::row))
                        .toList());
    }

    private static String row(StartState state) {
        List<String> cells = Stream.of(state, state.begun(), state.seenRunning(Duration.ZERO, NOW), state.signSeen())
                .map(next -> next.getClass().getSimpleName())
                .toList();
        return " * " + String.join(" ", cells);
    }
}
