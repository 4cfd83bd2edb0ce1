package io.drover.sim.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.lab.Manual;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ManualTest {
    /** deploy/check-powershell and deploy/check-packages follow these from top to bottom. */
    private static final String TUTORIALS =
            "install: (Before you begin|\\d\\. .*|Only two hosts|A first .*|Uninstall)|linux: .*";

    @Test
    void someTestFollowsEachProcedure() throws IOException {
        String steps = textOf("src/test/java/io/drover/sim/lab");
        String scripts = textOf("../deploy/windows/check");

        assertThat(Manual.procedures().keySet())
                .filteredOn(title -> !title.matches(TUTORIALS))
                .isNotEmpty()
                .allMatch(title -> steps.contains('"' + title + '"') || scripts.contains("'" + title + "'"));
    }

    private static String textOf(String folder) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.list(Path.of(folder))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                text.append(Files.readString(file));
            }
        }
        return text.toString();
    }
}
