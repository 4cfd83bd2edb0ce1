package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.drover.sim.fuzz.Fuzz;
import io.drover.sim.fuzz.Profile;
import io.drover.sim.scenario.ScenarioWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays histories twice, once with every sentence of Drover replaced. Programs must see no difference. */
@Tag("extended")
class RewordingTest {
    private static final ClassLoader REWORDED = new RewordingLoader();

    @TempDir
    private Path folder;

    @Test
    void aFailoverIsCountedNotifiedAndToldInAnyWords() throws Exception {
        Map<String, List<String>> seen = assertSameInOtherWords("""
                name: a host dies and returns
                nodes: {count: 3, memory: 64GiB, cpus: 16, fencing: none}
                vms:
                  - {name: db, memory: 4GiB, owner: node3, state: running, possibleOwners: [node2, node3]}
                timeline:
                  - {at: 30s, power: {node: node3, on: false}}
                  - {at: 90s, power: {node: node3, on: true}}
                until: 180s
                """);

        assertThat(seen.get("metrics")).contains("drover_problem{kind=\"node_down\",subject=\"node3\"} 1.0");
        assertThat(seen.get("notifications")).containsOnlyOnce("begun node_down/node3", "over node_down/node3");
        assertThat(seen.get("incident"))
                .contains("proof node3")
                .anyMatch(line -> line.startsWith("outage db node3 node2 "));
    }

    /** Long, because the onlooker reads every step of many minutes, twice. */
    @Tag("campaign")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "every-command-1",
                "maintenance-saves-what-cannot-leave",
                "memory-is-short-1",
                "start-fails-everywhere-1"
            })
    void aScenarioGoesTheSameWayInAnyWords(String name) throws Exception {
        assertSameInOtherWords(Files.readString(Path.of("src/test/resources/scenarios", name + ".yaml")));
    }

    @Tag("campaign")
    @ParameterizedTest
    @EnumSource(names = {"SWARM", "HEALTH", "OUTSIDER", "PLANS", "MOVES"})
    void randomHistoriesGoTheSameWayInAnyWords(Profile profile) throws Exception {
        Fuzz fuzz = new Fuzz(OptionalInt.empty(), profile);
        for (long seed = 1; seed <= Integer.getInteger("drover.rewording.seeds", 4); seed++) {
            assertSameInOtherWords(String.join("\n", ScenarioWriter.lines(fuzz.history(seed))));
        }
    }

    /** Returns what was seen with the other words. */
    private Map<String, List<String>> assertSameInOtherWords(String scenario) throws Exception {
        Map<String, List<String>> usual = play(getClass().getClassLoader(), scenario);
        Map<String, List<String>> other = play(REWORDED, scenario);

        assertThat(other.keySet()).isEqualTo(usual.keySet()).contains("decisions", "metrics");
        usual.forEach((subject, lines) -> {
            if (subject.equals("sentences")) {
                assertThat(other.get(subject)).doesNotContainAnyElementsOf(lines);
            } else {
                assertIterableEquals(lines, other.get(subject), subject);
            }
        });
        return other;
    }

    @SuppressWarnings("unchecked")
    private Map<String, List<String>> play(ClassLoader loader, String scenario) throws Exception {
        Object onlooker = loader.loadClass(Onlooker.class.getName())
                .getConstructor(Path.class)
                .newInstance(Files.createTempDirectory(folder, "play"));
        return ((Function<String, Map<String, List<String>>>) onlooker).apply(scenario);
    }
}
