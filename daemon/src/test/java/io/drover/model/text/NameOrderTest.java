package io.drover.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class NameOrderTest {
    @Test
    void numbersCountAndAccentsAndCaseDoNot() {
        List<String> names = List.of(
                "Archiv",
                "Ärzte",
                "db",
                "web",
                "web02",
                "web2",
                "Web3",
                "web10",
                "web10a",
                "web99999999999999999999",
                "Zeit");
        List<String> shuffled = new ArrayList<>(names);
        Collections.shuffle(shuffled, new Random(1));

        shuffled.sort(NameOrder::compare);

        assertThat(shuffled).isEqualTo(names);
    }
}
