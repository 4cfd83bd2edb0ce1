package io.drover.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.fuzz.Fuzz;
import io.drover.sim.fuzz.Profile;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ParallelSeedsTest {
    @Test
    void outcomesComeInOrderAlthoughALaterSeedEndsFirst() {
        CompletableFuture<Long> third = new CompletableFuture<>();
        LongFunction<Long> play = seed -> {
            if (seed == 1) {
                third.join();
            } else if (seed == 3) {
                third.complete(seed);
            }
            return seed;
        };

        try (var outcomes = new ParallelSeeds<>(play, 1, 40, 2)) {
            assertThat(outcomes)
                    .toIterable()
                    .containsExactlyElementsOf(
                            LongStream.rangeClosed(1, 40).boxed().toList());
        }
    }

    @Test
    void aSearchWithoutEndGivesItsFirstOutcomes() {
        try (var outcomes = new ParallelSeeds<>(seed -> seed, 0, Long.MAX_VALUE, 2)) {
            assertThat(List.of(outcomes.next(), outcomes.next())).containsExactly(0L, 1L);
        }
    }

    @Test
    void historiesThatRunAtTheSameTimeDoNotAffectEachOther() {
        Fuzz fuzz = new Fuzz(OptionalInt.of(3), Profile.CRASHES);

        try (var outcomes = new ParallelSeeds<>(seed -> fuzz.run(seed, 0), 1, 2, 2)) {
            assertThat(List.of(outcomes.next(), outcomes.next())).containsExactly(fuzz.run(1, 0), fuzz.run(2, 0));
        }
    }
}
