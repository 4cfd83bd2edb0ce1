package io.drover.sim.fuzz;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reports in seconds, without the long searches, that an edit has changed the text that a planted mistake replaces. */
class PlantedMistakesFitTest {
    static Stream<PlantedMistake> mistakes() {
        return Stream.concat(PlantedMistakesTest.mistakes(), PlantedWindowsMistakesTest.mistakes())
                .map(arguments -> (PlantedMistake) arguments.get()[0]);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakes")
    void theTextToReplaceIsThereOnce(PlantedMistake mistake) {
        assertThatCode(mistake::source).doesNotThrowAnyException();
    }
}
