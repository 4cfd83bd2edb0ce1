package io.drover.sim.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.placement.Affinity;
import io.drover.engine.placement.Solution;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** {@code drover-sim plan}, and the planner on problems of real size. */
class PlanCommandTest {
    private static final String NODES = "a\t8192\t1\tr1\t1\nb\t8192\t1\tr1\t0\nc\t4096\t1\tr2\t0\n";

    @TempDir
    private Path folder;

    private final StringWriter said = new StringWriter();

    private int plan(String vms, String... options) throws IOException {
        Files.writeString(folder.resolve("nodes.tsv"), NODES);
        Files.writeString(folder.resolve("vms.tsv"), vms);
        return new CommandLine(new PlanCommand())
                .setOut(new PrintWriter(said))
                .setErr(new PrintWriter(said))
                .execute(Stream.concat(Stream.of("--input", folder.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    @Test
    void movesAreWrittenInAnOrderInWhichTheyCanRun() throws IOException {
        Path out = folder.resolve("plan");

        assertThat(plan(
                        "\ufeff# the shop\r\nwide\t8192\t1\ta\t-\r\n\r\nsmall 2048  1 \"b\" -\r\n",
                        "--out",
                        out.toString()))
                .isZero();
        assertThat(out).hasContent("small\tc\nwide\tb\n");
    }

    @Test
    void aVmThatIsLeftIsNamedWithEachHostsReason() throws IOException {
        assertThat(plan("busy\t1024\t5\tb\t-\n", "--evacuate", "b,c")).isOne();
        assertThat(said.toString()).contains("busy is left: ", "a: would have more virtual processors");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "v 1024 1 a        | vms.tsv:1: 4 columns",
                "v 1GiB 1 a -      | vms.tsv:1: '1GiB' is not a whole number",
                "v 1024 1 d -      | vms.tsv:1: there is no node 'd'"
            })
    void mistakesAreNamedWithTheirLine(String line, String message) throws IOException {
        assertThat(plan(line)).isEqualTo(2);
        assertThat(said.toString()).contains(message);
    }

    @ParameterizedTest
    @ValueSource(ints = {384, 300, 280, 270, 264})
    void aRackIsEmptiedWheneverTheSumOfItsMemoryFits(int gibibytes) {
        for (int seed = 1; seed <= 5; seed++) {
            PlanningProblem problem = RandomProblems.mixed(64, 8, gibibytes, seed);
            long surplus = problem.hosts().stream()
                    .mapToLong(host -> host.memoryFree() - (host.closed().isPresent() ? host.memoryTotal() : 0))
                    .sum();

            Solution solution = problem.solve(Affinity.of(problem.rules()));

            assertThat(problem.moves(solution)).isNotEmpty();
            assertThat(solution.left().isEmpty()).as("seed %d", seed).isEqualTo(surplus >= 0);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {16, 64, 256})
    void fragmentedClusterNeedsOneExtraMoveForEachVm(int hosts) {
        PlanningProblem problem = RandomProblems.fragmented(hosts, 1);

        Solution solution = problem.solve(Affinity.NONE);

        assertThat(solution.left()).isEmpty();
        assertThat(problem.moves(solution)).hasSize(10);
    }
}
