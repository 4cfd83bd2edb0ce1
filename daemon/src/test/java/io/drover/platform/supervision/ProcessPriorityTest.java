package io.drover.platform.supervision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("integration")
@EnabledOnOs(OS.LINUX)
class ProcessPriorityTest {
    /** Prints the nice value of a child, and whether a missing program fails to start. */
    static final class Parent {
        public static void main(String[] arguments) throws Exception {
            System.out.println(output(ProcessPriority.normal(List.of("nice"))));
            try {
                ProcessPriority.normal(List.of("/no/such/program")).start();
            } catch (IOException e) {
                System.out.println("missing");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"-15, 0", "3, 3"})
    void aProgramInheritsOnlyALoweredPriority(int parent, String child) throws Exception {
        String step = Integer.toString(parent - Integer.parseInt(output(new ProcessBuilder("nice"))));
        assumeTrue(
                output(new ProcessBuilder("nice", "-n", step, "nice")).equals(Integer.toString(parent)),
                "raising a priority needs root");
        List<String> command = new ArrayList<>(List.of("nice", "-n", step));
        command.addAll(JavaCommand.of(List.of(), Parent.class.getName(), List.of()));

        assertThat(output(new ProcessBuilder(command)).lines()).containsExactly(child, "missing");
    }

    private static String output(ProcessBuilder program) throws IOException {
        return new String(program.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }
}
