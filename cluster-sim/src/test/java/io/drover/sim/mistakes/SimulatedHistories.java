package io.drover.sim.mistakes;

import io.drover.sim.fuzz.Fuzz;
import io.drover.sim.fuzz.Profile;
import io.drover.sim.fuzz.Shrinker;
import io.drover.sim.scenario.Play;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.scenario.ScenarioReader;
import io.drover.sim.scenario.ScenarioWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;

/** Runs inside a {@link PlantedBuild}. */
public final class SimulatedHistories implements Histories {
    @Override
    public List<String> play(String history) {
        Scenario scenario = read(history);
        try {
            return Play.untilBroken(scenario);
        } catch (RuntimeException e) {
            return List.of("broken promise 'no exception': " + e);
        }
    }

    @Override
    public String withSeed(String history, long seed) {
        return text(read(history).withSeed(seed));
    }

    @Override
    public String generated(String profile, long seed) {
        Profile chosen = Profile.valueOf(profile.toUpperCase(Locale.ROOT).replace('-', '_'));
        return text(Fuzz.forPlantedMistakes(OptionalInt.empty(), chosen).history(seed));
    }

    @Override
    public String shrunk(String history, int trials) {
        return text(Shrinker.shrink(read(history), trials));
    }

    private static Scenario read(String history) {
        return ScenarioReader.read(history, Path.of("history.yaml"));
    }

    private static String text(Scenario history) {
        return String.join("\n", ScenarioWriter.lines(history)) + "\n";
    }
}
