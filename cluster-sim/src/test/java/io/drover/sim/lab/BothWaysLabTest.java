package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.DroverSim;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Holds the simulator against real agents on emulated Hyper-V hosts. */
@WithClusters
@Tag("campaign")
@Isolated("its scenarios have short leases")
class BothWaysLabTest {
    static List<Path> scenarios() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/lab/both-ways"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void vmsEndOnTheSameHostsAfterAsManyRestarts(Path file, @TempDir Path folder) throws IOException {
        JsonNode simulated = endOf("run", "-o", "json", file.toString());
        JsonNode real = endOf(
                "lab",
                "run",
                "--hypervisor=hyperv-emulated",
                "--dir",
                folder.toString(),
                "-o",
                "json",
                file.toString());

        assertThat(real).hasSizeGreaterThan(1).isEqualTo(simulated);
    }

    private static JsonNode endOf(String... command) throws IOException {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = DroverSim.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(command);
        assertThat(code).as("%s%n%s", out, err).isZero();
        JsonNode vms = new ObjectMapper().readTree(out.toString()).findValue("vms");
        vms.forEach(vm -> ((ObjectNode) vm).retain("state", "node", "restarts"));
        return vms;
    }
}
