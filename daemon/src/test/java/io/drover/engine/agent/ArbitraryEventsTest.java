package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** {@code -Ddrover.seeds=N} sets how many orders of events are tried. */
class ArbitraryEventsTest {
    @Test
    void noOrderOfEventsFailsACheckOfTheCore() {
        Set<Class<?>> decided = new HashSet<>();
        for (int seed = 0; seed < Integer.getInteger("drover.seeds", 100); seed++) {
            ArbitraryEvents events = new ArbitraryEvents(seed);
            assertThatCode(() -> {
                        for (int i = 0; i < 1_000; i++) {
                            events.step().forEach(decision -> decided.add(decision.getClass()));
                        }
                    })
                    .as("seed %d", seed)
                    .doesNotThrowAnyException();
        }
        assertThat(decided)
                .as("the events get the core to act")
                .contains(
                        NodeDecision.Start.class,
                        NodeDecision.Stop.class,
                        NodeDecision.BeginSend.class,
                        NodeDecision.HandOver.class,
                        NodeDecision.Forget.class);
    }
}
