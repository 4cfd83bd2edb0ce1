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
        Set<Object> decided = new HashSet<>();
        for (int seed = 0; seed < Integer.getInteger("drover.seeds", 100); seed++) {
            ArbitraryEvents events = new ArbitraryEvents(seed);
            assertThatCode(() -> {
                        for (int i = 0; i < 1_000; i++) {
                            events.step().forEach(decision -> decided.add(kindOf(decision)));
                        }
                    })
                    .as("seed %d", seed)
                    .doesNotThrowAnyException();
        }
        assertThat(decided)
                .as("the events get the core to act")
                .contains(
                        GuestCall.Kind.START,
                        NodeDecision.TurnOffForLease.class,
                        NodeDecision.BeginSend.class,
                        GuestCall.Kind.HAND_OVER,
                        GuestCall.Kind.FORGET);
    }

    private static Object kindOf(NodeDecision decision) {
        return decision instanceof NodeDecision.Call call ? call.call().kind() : decision.getClass();
    }
}
