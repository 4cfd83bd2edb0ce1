package io.drover.sim.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ProfileTest {
    @Test
    void swarmGetsAFifthOfTheSeedsAndTheOthersShareTheRestEvenly() {
        long others = Profile.values().length - 1L;

        Map<Profile, Long> seeds = LongStream.range(1003, 1003 + 5 * others)
                .mapToObj(Profile::inTurn)
                .collect(Collectors.groupingBy(profile -> profile, Collectors.counting()));

        for (Profile profile : Profile.values()) {
            assertThat(seeds).containsEntry(profile, profile == Profile.SWARM ? others : 4L);
        }
    }
}
