package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HandOverStateTest {
    private static final Instant NOW = Instant.EPOCH;

    @Test
    void theTableInTheCommentHasEveryStateAndIsTrue() throws IOException {
        HandOverState first = new HandOverState.NotTried(Instant.MIN);
        List<HandOverState> states =
                List.of(first, first.called(NOW), first.called(NOW).answered(NOW));
        String source = Files.readString(Path.of("src/main/java/io/drover/engine/agent/HandOverState.java"));

        assertThat(states).hasSameSizeAs(HandOverState.class.getPermittedSubclasses());
        assertThat(source.lines().map(line -> line.replaceAll(" +", " ")))
                .containsSequence(Stream.concat(
                                Stream.of(" * state called answered ownerChanged"),
                                states.stream().map(HandOverStateTest::row))
                        .toList());
    }

    private static String row(HandOverState state) {
        return Stream.of(state, state.called(NOW), state.answered(NOW), state.ownerChanged())
                .map(next -> next.getClass().getSimpleName())
                .collect(Collectors.joining(" ", " * ", ""));
    }
}
