package io.drover.engine.agent;

import io.drover.model.vm.ShutdownProgress;
import java.io.IOException;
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

        TransitionTable.isTrue(
                StopState.class,
                "asked answered turnedOff mayHaveAccepted saveFailed ordered",
                states,
                state -> Stream.of(
                        state.asked(ORDER, NOW),
                        state.answered(PROGRESS, NOW),
                        state.turnedOff(),
                        state.mayHaveAccepted(),
                        state.saveFailed(),
                        state.ordered(ORDER, NOW)));
    }
}
