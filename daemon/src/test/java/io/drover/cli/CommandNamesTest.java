package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandNamesTest {
    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({"stauts, status", "vm strat web, start", "host lst, list", "node xyz, drain"})
    void aMistypedCommandGetsAShortAnswer(String line, String suggestion) {
        Run.Result result = new Run(home).drover(line.split(" "));

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains(suggestion).doesNotContain("Usage:");
        assertThat(result.err().lines()).hasSizeLessThan(7);
    }

    @ParameterizedTest
    @CsvSource({"host list -o json, node list -o json", "-o json host list, node list -o json"})
    void anAliasDoesTheSame(String alias, String original) throws IOException {
        try (FakeCluster cluster = new FakeCluster()) {
            Run run = new Run(home).agents(cluster.address());
            Run.Result result = run.drover(alias.split(" "));

            assertThat(result.out()).isNotEmpty();
            assertThat(result).isEqualTo(run.drover(original.split(" ")));
        }
    }
}
