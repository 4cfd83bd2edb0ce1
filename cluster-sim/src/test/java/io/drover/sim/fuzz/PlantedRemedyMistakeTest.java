package io.drover.sim.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random histories find a status that offers its remedies without asking the cluster. */
@Tag("release")
class PlantedRemedyMistakeTest {
    @Test
    void anActionThatWouldBeRefusedIsFound(@TempDir Path folder) throws Exception {
        PlantedMistake mistake = new PlantedMistake(
                "every step is offered",
                "engine.coordinator.requests.Offers",
                "filter(this::isOpen)",
                "filter(step -> true)");

        assertThat(mistake.run(folder, PlantedMistakesTest.Search.class, "MOVES 30")
                        .orElse(""))
                .contains("offered actions are accepted");
    }
}
