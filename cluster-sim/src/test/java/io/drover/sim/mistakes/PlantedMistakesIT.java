package io.drover.sim.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The simulator finds each mistake in {@code src/test/resources/mistakes}. {@code -Ddrover.mistakes=REGEX} selects those
 * whose descriptions match.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PlantedMistakesIT {
    private final List<Mistake> mistakes;
    private final Set<String> soundHistories = new HashSet<>();
    private Histories histories;

    PlantedMistakesIT() throws IOException {
        mistakes = Mistake.all();
    }

    @BeforeAll
    void plant(@TempDir Path folder) throws IOException, ReflectiveOperationException {
        histories = PlantedBuild.of(mistakes, folder).histories();
    }

    List<Mistake> selected() {
        Predicate<String> isWanted =
                Pattern.compile(System.getProperty("drover.mistakes", "")).asPredicate();
        return mistakes.stream().filter(each -> isWanted.test(each.mistake())).toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("selected")
    void aMistakeIsFound(Mistake mistake) throws IOException {
        HistorySearch search = searchFor(mistake);
        String saved = Files.readString(mistake.historyFile());

        // ScenariosTest plays the scenarios without a mistake.
        if (!mistake.historyFile().startsWith("src/test/resources/scenarios") && !soundHistories.contains(saved)) {
            assertThat(search.brokenWithoutMistake(saved))
                    .as("%s without a mistake", mistake.history())
                    .isEmpty();
            soundHistories.add(saved);
        }
        if (!search.isShownBy(saved)) {
            String found = search.replacementFor(saved)
                    .orElseThrow(() ->
                            new AssertionError("neither " + mistake.history() + " nor a search finds that " + mistake));
            search.offer(found);
        }
    }

    @Test
    @Tag("long")
    void aSearchFindsAndShrinksAHistory() {
        HistorySearch search = searchFor(mistakes.stream()
                .filter(each -> each.mistake().equals("a suspected node is recorded as fenced"))
                .findFirst()
                .orElseThrow());

        String found = search.randomHistory().orElseThrow();

        assertThat(search.shrunk(found, 2)).hasSizeLessThan(found.length());
    }

    private HistorySearch searchFor(Mistake mistake) {
        return new HistorySearch(histories, mistake, mistakes.indexOf(mistake));
    }
}
