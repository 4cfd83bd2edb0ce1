package io.drover.sim.mistakes;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Searches random histories for the planted mistakes that have no saved one yet. */
@Tag("campaign")
class MistakesWithoutHistoryTest {
    @TestFactory
    Stream<DynamicTest> aSearchFindsTheMistake(@TempDir Path folder) throws IOException, ReflectiveOperationException {
        List<Mistake> mistakes =
                Mistake.all().stream().filter(each -> !each.hasHistory()).toList();
        Histories histories = PlantedBuild.of(mistakes, folder).histories();
        return mistakes.stream()
                .map(mistake -> dynamicTest(mistake.toString(), () -> {
                    HistorySearch search = new HistorySearch(histories, mistake, mistakes.indexOf(mistake));
                    search.offer(search.randomHistory()
                            .orElseThrow(() -> new AssertionError("no search finds that " + mistake)));
                }));
    }
}
