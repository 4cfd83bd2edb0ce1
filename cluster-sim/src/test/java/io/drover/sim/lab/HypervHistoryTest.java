package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Events and incidents outlast the host that recorded them. */
@WithClusters
class HypervHistoryTest {
    @Test
    void historyIsCompleteAfterTheCoordinatorDiesAndIsReplaced(Clusters clusters) throws Exception {
        HypervCluster cluster = clusters.hyperv(0, Lab.LONG_LEASE);
        String lost = json(cluster, "status").path("coordinator").asText();
        List<String> others =
                HypervCluster.NODES.stream().filter(node -> !node.equals(lost)).toList();
        cluster.add("web", lost, "");
        // Until Drover has changed both of the VM's automatic actions, Hyper-V would restart it by itself.
        cluster.until(() -> assertThat(cluster.report("touches")).contains("web CALLER ModifySystemSettings 2"));
        cluster.control("vm/crash?vm=web&host=" + HypervCluster.hostOf(lost));
        awaitEndedOutages(cluster, 1);
        cluster.run("vm set web priority=high --reason CHG-4711 --yes");
        cluster.until(() -> assertThat(cluster.run("events --search chg-4711")).contains("priority=high"));
        JsonNode before = json(cluster, "events --vm web");
        cluster.run("vm set web priority=low --yes");
        others.forEach(node -> awaitCopy(cluster, node, lost, "priority=low"));

        cluster.crash(lost);
        awaitEndedOutages(cluster, 2);
        JsonNode incident = json(cluster, "incident").path("incident");
        assertThat(incident.path("summary").asText()).contains("the cluster lost " + lost);
        assertThat(json(cluster, "events --vm web")).containsAll(before).doesNotHaveDuplicates();

        cluster.run("quorum remove-voter " + lost + " --yes");
        cluster.until(() -> cluster.succeeds("node", "remove", lost, "--yes"));
        assertThat(json(cluster, "events --vm web")).containsAll(before);
        Path data = cluster.configOf(lost).resolveSibling(lost);
        Files.move(data, data.resolveSibling("discarded"));
        cluster.revive(lost);
        cluster.awaitStatus(lost + " +Up");
        awaitCopy(cluster, lost, lost, "priority=low");

        cluster.until(() -> assertThat(json(cluster, "events --limit 1000"))
                .containsAll(before)
                .doesNotHaveDuplicates()
                .filteredOn(event -> event.path("origin").asText().equals(lost)
                        && event.path("sequence").asInt() == 1)
                .as("the first events of the old host and of the new one")
                .hasSize(2));
        JsonNode after = json(cluster, "incident").path("incident");
        assertThat(after.path("outages")).zipSatisfy(incident.path("outages"), (later, earlier) -> {
            // The end is first the host's poll, and may then become the coordinator's note of the same poll.
            assertThat(((ObjectNode) later).remove("length").asDouble())
                    .isCloseTo(((ObjectNode) earlier).remove("length").asDouble(), within(0.1));
            assertThat(later).isEqualTo(earlier);
        });
        assertThat(after.path("events")).containsAll(incident.path("events")).doesNotHaveDuplicates();
    }

    private static JsonNode json(HypervCluster cluster, String command) throws IOException {
        return new ObjectMapper().readTree(cluster.tryRun(command + " -o json").out());
    }

    private static void awaitEndedOutages(HypervCluster cluster, int count) {
        cluster.until(() -> assertThat(json(cluster, "incident").at("/incident/outages"))
                .hasSize(count)
                .allMatch(outage -> outage.hasNonNull("length")));
    }

    private static void awaitCopy(HypervCluster cluster, String keeper, String origin, String text) {
        Path segment = cluster.configOf(keeper).resolveSibling(keeper).resolve("event-archive/0-" + origin + ".events");
        cluster.until(
                () -> assertThat(segment).content(StandardCharsets.ISO_8859_1).contains(text));
    }
}
