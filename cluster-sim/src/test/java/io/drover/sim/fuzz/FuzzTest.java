package io.drover.sim.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.settings.FeatureLevel;
import io.drover.model.settings.LeaseTerms;
import io.drover.sim.checks.Excuse;
import io.drover.sim.checks.Tally;
import io.drover.sim.scenario.Act;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.scenario.ScenarioReader;
import io.drover.sim.scenario.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the fuzzer itself. {@code SeedsIT} plays its histories. */
@Order(4)
@Execution(ExecutionMode.CONCURRENT)
class FuzzTest {

    @Test
    @Tag("campaign")
    @Timeout(value = 25, unit = TimeUnit.MINUTES)
    void everyCheckJudgesAndFewPausesAreExcused() throws IOException {
        Tally tally = new Tally();
        Map.of(Profile.PLANS, 60, Profile.SHARES, 10, Profile.OUTSIDER, 15, Profile.HARM, 40, Profile.FILES, 30)
                .forEach((profile, seeds) -> tally.add(play(profile, 1, seeds)));
        tally.add(play(Profile.SLOW, 1, 20));
        tally.add(play(Profile.REPLICAS, 1, 10));
        tally.add(play(Profile.PLANNED_FAILOVERS, 1, 5));
        tally.add(play(Profile.WINDOWS, 1, 30));
        // Few random histories meet a refused pause, keep a host cut off until its old copies start, or get a bad patch
        // past the first host.
        for (String rare : List.of(
                "windows/refused-pause-is-repeated",
                "replicas/unprepared-copy-starts-later",
                "bad-patches/one-failure-is-allowed")) {
            Path file = Path.of("src/test/resources/scenarios", rare + ".yaml");
            tally.add(Fuzz.play(ScenarioReader.read(Files.readString(file), file), 0)
                    .tally());
        }

        assertThat(tally.byCheck())
                .allSatisfy((check, judged) -> assertThat(judged).as(check).isPositive());
        long excused = Stream.of(Excuse.QUORUM_FORCED, Excuse.LEASE_LENGTHENED, Excuse.FENCED_ALIVE)
                .mapToLong(tally::of)
                .sum();
        assertThat(tally.byCheck().get("no harm")).isGreaterThanOrEqualTo(9 * excused);
    }

    private static Tally play(Profile profile, long first, long seeds) {
        Fuzz fuzz = new Fuzz(OptionalInt.empty(), profile);
        Tally tally = new Tally();
        LongStream.range(first, first + seeds).forEach(seed -> {
            Fuzz.Outcome outcome = fuzz.run(seed, 0);
            assertThat(outcome.failure())
                    .as("repeat it with " + fuzz.command(seed))
                    .isEmpty();
            tally.add(outcome.tally());
        });
        return tally;
    }

    @ParameterizedTest
    @EnumSource(Profile.class)
    void aboutHalfOfTheHistoriesBeginAsANewHypervCluster(Profile profile) {
        Fuzz fuzz = new Fuzz(OptionalInt.empty(), profile);
        long count = LongStream.rangeClosed(1, 100)
                .mapToObj(seed -> fuzz.history(seed).plan())
                .filter(plan -> plan.hasRegistrations()
                        && plan.settings().featureLevel() == FeatureLevel.NEWEST
                        && plan.settings().lease().equals(LeaseTerms.HYPERV))
                .count();
        assertThat(count).isBetween(40L, 80L);
    }

    @Test
    void theSameSeedIsTheSameHistory() {
        Fuzz fuzz = new Fuzz(OptionalInt.of(5), Profile.SWARM);
        assertThat(fuzz.run(11, 0).fingerprint()).isEqualTo(fuzz.run(11, 0).fingerprint());
        assertThat(fuzz.run(11, 0).fingerprint()).isNotEqualTo(fuzz.run(12, 0).fingerprint());
    }

    @Test
    void theFileCodeIsDeterministicToo() {
        Fuzz fuzz = new Fuzz(OptionalInt.empty(), Profile.FILES);
        assertThat(fuzz.run(3, 0).fingerprint()).isEqualTo(fuzz.run(3, 0).fingerprint());
    }

    @ParameterizedTest
    @EnumSource(Profile.class)
    void aHistoryIsWrittenWithoutLoss(Profile profile) {
        Fuzz fuzz = new Fuzz(OptionalInt.empty(), profile);
        for (long seed = 1; seed <= 10; seed++) {
            Scenario history = fuzz.history(seed);
            Scenario read = reread(history);

            assertThat(read.withTimeline(List.of()).withFaults(List.of()))
                    .isEqualTo(history.withTimeline(List.of()).withFaults(List.of()));
            assertThat(read.faults())
                    .usingRecursiveFieldByFieldElementComparatorIgnoringFields("line")
                    .isEqualTo(history.faults());
            assertThat(acts(read.timeline())).isEqualTo(acts(history.timeline()));
        }
    }

    private static Scenario reread(Scenario history) {
        return ScenarioReader.read(String.join("\n", ScenarioWriter.lines(history)), Path.of("history.yaml"));
    }

    /** Returns each act with its time. A file may spread the acts of one moment over several entries. */
    private static List<?> acts(List<Scenario.Moment> moments) {
        return moments.stream()
                .flatMap(moment -> moment.acts().stream()
                        .map(act -> List.of(
                                moment.at(),
                                act instanceof Act.Ambush ambush ? List.of(ambush.point(), acts(ambush.then())) : act)))
                .toList();
    }
}
