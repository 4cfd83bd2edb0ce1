package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** Compares the requests of {@code drover host smoke-test} with those of a real agent. */
interface SmokeTestSteps extends ReplicaPairSteps {
    Clusters clusters();

    /** The agent stays behind the proxy, which lasts as long as the cluster. */
    @Test
    @Tag("long")
    @Order(WITH_MORE_VMS + 20)
    default void theSmokeTestQueriesEveryClassThatAnIdleAgentDoes(@TempDir Path folder) throws Exception {
        Path config = cluster().configOf("node1");
        cluster().succeeds("host", "smoke-test", "--config", config.toString(), "--output-folder", folder.toString());
        Set<String> ofSmokeTest = new TreeSet<>();
        ObjectMapper json = new ObjectMapper();
        for (String line : Files.readAllLines(folder.resolve("records.jsonl"))) {
            ofSmokeTest.addAll(QueryRecorder.classesIn(
                    json.readTree(line).at("/request/xml").asString()));
        }

        URI host = URI.create(cluster().addresses().at("/hosts/hv1").asString()).resolve("/wsman");
        QueryRecorder proxy = clusters().closeLater(new QueryRecorder(host));
        ProcessHandle agent = cluster().agent("node1");
        cluster().killAgent("node1");
        cluster().until(() -> assertThat(LabNode.hasExited(agent)).isTrue());
        Files.writeString(config, Files.readString(config).replace(host.getAuthority(), proxy.authority()));
        cluster().startAgent("node1");
        // The health checks and the survey ask for these.
        cluster()
                .until(() -> assertThat(proxy.classes())
                        .contains("Win32_NTLogEvent", "MSFT_PhysicalDisk", "MSFT_NetAdapter", "MSFT_HgsGuardian"));
        cluster()
                .until(() -> assertThat(cluster().run("node show node1 -o json"))
                        .contains("\"Up\"", "evidence")
                        .doesNotContain("not checked yet"));

        assertThat(ofSmokeTest).containsAll(proxy.classes());
    }
}
