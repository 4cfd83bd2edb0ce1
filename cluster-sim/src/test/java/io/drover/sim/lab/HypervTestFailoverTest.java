package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/** {@code drover host test-failover} with whole agents on emulated hosts. */
@WithClusters
@Tag("campaign")
class HypervTestFailoverTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void aTestFailoverTellsWhatTheHostsDoAndLeavesNothing(Clusters clusters) throws Exception {
        Path home = clusters.folder();
        HypervCluster cluster = clusters.hyperv(2, Lab.LONG_LEASE);
        assertThat(outcomes(cluster)).containsExactly("Never", "Never", "Never");
        refusals(cluster);
        killedCommand(cluster, home);

        cluster.control("misbehave?host=hv2&on=true&name=guest-state-keeps-path");
        Command.Result failed = cluster.drover("host", "test-failover", "node1", "node2", "--yes");
        assertThat(failed.code()).as(failed.all()).isEqualTo(1);
        assertThat(failed.out()).containsPattern("FAILED .* s  node2  takeover .*GuestStateDataRoot");
        assertThat(outcomes(cluster)).containsExactly("Never", "Failed", "Never");
        await("the warning")
                .atMost(Lab.LIMIT)
                .untilAsserted(() -> assertThat(cluster.drover("status").out()).contains("imports VMs in place"));

        cluster.control("misbehave?host=hv2&on=false&name=guest-state-keeps-path");
        cluster.succeeds("node", "drain", "node1", "--wait", "--yes");
        Command.Result passed = cluster.succeeds(
                "host", "test-failover", "node1", "node2", "--restart-service", "--watch", "2s", "--yes", "-o", "json");
        assertThat(JSON.readTree(passed.out()).findParents("verdict"))
                .filteredOn(step -> !step.path("verdict").asString().equals("Passed"))
                .as("only a real file server closes handles")
                .extracting(step -> step.path("name").asString())
                .containsExactly("closing handles", "closing handles");
        assertThat(outcomes(cluster)).containsExactly("Checkpoints", "Takeovers", "Never");
        cluster.succeeds("node", "resume", "node1", "--yes");

        await("a healthy cluster").atMost(Lab.LIMIT).untilAsserted(() -> cluster.succeeds("status"));
        assertThat(cluster.succeeds("validate").out()).containsPattern("node2 +yes +\\d{4}-");
        assertThat(cluster.succeeds("vm", "discover").out()).doesNotContain("rehearsal");
        assertThat(folders(home)).isEmpty();
        assertThat(cluster.truth().vms())
                .hasSize(2)
                .allMatch(vm -> cluster.truth().restarts(vm) == 0);
    }

    private static void refusals(HypervCluster cluster) {
        assertThat(cluster.drover("host", "test-failover", "node1", "nod2").all())
                .contains("did you mean 'node2'");
        assertThat(cluster.drover("host", "test-failover", "node1", "node1").all())
                .contains("the same node");
        assertThat(cluster.drover("host", "test-failover", "node1", "node2", "--folder", "\\\\fs\\vms\\none")
                        .all())
                .contains("does not find");
        assertThat(cluster.succeeds("host", "test-failover", "node1", "node2", "--dry-run")
                        .out())
                .contains("\\\\fs\\vms");
    }

    private static void killedCommand(HypervCluster cluster, Path home) {
        Command testFailover = cluster.start("host", "test-failover", "node1", "node2", "--yes");
        try (testFailover) {
            await("a scratch VM")
                    .atMost(Lab.LIMIT)
                    .untilAsserted(
                            () -> assertThat(cluster.succeeds("vm", "discover").out())
                                    .contains("the test VM of a test failover"));
            assertThat(cluster.drover("vm", "add", "--all", "--yes").all()).isNotEmpty();
            assertThat(cluster.succeeds("vm", "list").out()).doesNotContain("rehearsal");
        }
        await("the clean-up").atMost(Lab.LIMIT).ignoreExceptions().untilAsserted(() -> {
            assertThat(folders(home)).isEmpty();
            assertThat(cluster.succeeds("events").out()).contains("the test failover has been interrupted");
        });
    }

    private static List<Path> folders(Path home) throws IOException {
        try (Stream<Path> all = Files.walk(home.resolve("cluster").resolve("hyperv-hosts"))) {
            return all.filter(path -> path.getFileName().toString().startsWith("drover-rehearsal"))
                    .toList();
        }
    }

    private static List<String> outcomes(HypervCluster cluster) throws IOException {
        return JSON.readTree(cluster.drover("validate", "-o", "json").out())
                .path("rehearsals")
                .findValuesAsString("outcome");
    }
}
