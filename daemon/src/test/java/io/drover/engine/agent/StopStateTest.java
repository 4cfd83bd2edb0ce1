package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.vm.ShutdownProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StopStateTest {
    private static final Instant NOW = Instant.EPOCH;
    private static final StopState.Order ORDER = new StopState.Order(Optional.empty(), false);
    private static final ShutdownProgress PROGRESS = new ShutdownProgress(false, true, OptionalLong.of(1));

    @Test
    void theTableInTheCommentHasEveryStateAndIsTrue() throws IOException {
        StopState notAsked = new StopState.NotAsked(false);
        StopState asked = notAsked.asked(ORDER, NOW);
        StopState waiting = asked.answered(PROGRESS, NOW);
        List<StopState> states = List.of(notAsked, asked, waiting, waiting.turnedOff());

        String source = Files.readString(Path.of("src/main/java/io/drover/engine/agent/StopState.java"));

        assertThat(states).hasSameSizeAs(StopState.class.getPermittedSubclasses());
        assertThat(source.lines().map(line -> line.replaceAll(" +", " ")))
                .containsSequence(Stream.concat(
                                Stream.of(" * state asked answered turnedOff mayHaveAccepted saveFailed ordered"),
                                states.stream().map(StopStateTest::row))
                        .toList());
    }

    private static String row(StopState state) {
        List<String> cells = Stream.of(
                        state,
                        state.asked(ORDER, NOW),
                        state.answered(PROGRESS, NOW),
                        state.turnedOff(),
                        state.mayHaveAccepted(),
                        state.saveFailed(),
                        state.ordered(ORDER, NOW))
                .map(next -> next.getClass().getSimpleName())
                .toList();
        return " * " + String.join(" ", cells);
    }
}
