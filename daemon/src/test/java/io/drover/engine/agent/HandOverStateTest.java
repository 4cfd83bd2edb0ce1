package io.drover.engine.agent;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HandOverStateTest {
    private static final Instant NOW = Instant.EPOCH;

    @Test
    void theTableInTheCommentHasEveryStateAndIsTrue() throws IOException {
        HandOverState first = new HandOverState.NotTried(Instant.MIN);
        List<HandOverState> states =
                List.of(first, first.called(NOW), first.called(NOW).answered(NOW));

        TransitionTable.isTrue(
                HandOverState.class,
                "called answered ownerChanged",
                states,
                state -> Stream.of(state.called(NOW), state.answered(NOW), state.ownerChanged()));
    }
}
