package io.drover.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.problem.FaultKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AlertRulesTest {
    private static final Path FOLDER = Path.of("..", "deploy", "prometheus");

    @Tag("integration")
    @Tag("extended")
    @ParameterizedTest
    @ValueSource(strings = {"test rules drover.rules.test.yml", "check rules drover.rules.yml"})
    void promtoolIsContent(String arguments) throws IOException, InterruptedException {
        Process promtool = new ProcessBuilder(("promtool " + arguments).split(" ", -1))
                .directory(FOLDER.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(promtool.waitFor()).as(said).isZero();
    }

    @Test
    void everyKindOfProblemHasAnAlertAndEveryAlertATest() throws IOException {
        assertThat(inRules("kind=\"(\\w+)\""))
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(FaultKind.values())
                        .filter(kind -> !EnumSet.of(
                                        FaultKind.NO_COORDINATOR,
                                        FaultKind.FAILOVER,
                                        FaultKind.VM_RESTARTED,
                                        FaultKind.OLD_COPY_SAVED,
                                        FaultKind.MAINTENANCE_ENDED)
                                .contains(kind))
                        .map(FaultKind::label)
                        .toList());
        assertThat(FOLDER.resolve("drover.rules.test.yml")).content().contains(inRules("alert: (\\w+)"));
    }

    private static List<String> inRules(String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(FOLDER.resolve("drover.rules.yml")))
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
