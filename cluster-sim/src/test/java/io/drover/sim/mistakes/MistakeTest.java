package io.drover.sim.mistakes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reports without compiling or playing anything that a planted mistake has lost its text or its history. */
class MistakeTest {
    @Test
    void eachMistakeFitsItsSourceAndCanBeFound() throws IOException {
        assertThat(Mistake.all()).isNotEmpty().allSatisfy(mistake -> {
            assertThat(mistake.placeIn(Files.readString(mistake.sourceFile()))).isPositive();
            assertThat(mistake.historyFile()).as("the history of: %s", mistake).exists();
        });
    }

    @Test
    void eachSavedHistoryIsUsed() throws IOException {
        List<Path> used = Mistake.all().stream().map(Mistake::historyFile).toList();

        try (Stream<Path> saved = Files.list(Path.of("src/test/resources/mistakes/histories"))) {
            assertThat(saved).isSubsetOf(used);
        }
    }

    @Test
    void aMistakeThatNoLongerFitsNamesTheFileThatHasChanged() {
        Mistake mistake = new Mistake("old", "engine.lease.LeaseHolder", "gone since", "", "none.yaml", null, null);

        assertThatThrownBy(() -> mistake.placeIn("class LeaseHolder {}"))
                .hasMessageContaining("LeaseHolder.java has changed");
    }
}
