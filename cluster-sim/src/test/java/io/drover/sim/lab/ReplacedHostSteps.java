package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A dead host is replaced by one of the same name. Events and incidents outlast the host that recorded them. */
interface ReplacedHostSteps extends OnJoinedHosts {
    @Test
    @Tag("long")
    @Order(7)
    default void theDeadCoordinatorIsReplacedAndItsHistoryStays() throws Exception {
        HypervCluster cluster = cluster();
        String lost = hosts().json("status").path("coordinator").asString();
        List<String> others = hosts().nodesBut(lost);
        // The host comes back with its old registrations, so it loses a VM that no other step needs.
        for (String vm : List.of(DB, WEB)) {
            if (cluster.field(vm, "node").equals(lost)) {
                hosts().place(vm, others.getFirst());
            }
        }
        cluster.add("shop", lost, "");
        cluster.run("vm set shop priority=high --reason CHG-4711 --yes");
        cluster.until(() -> assertThat(cluster.run("events --search chg-4711")).contains("priority=high"));
        awaitProtected("shop");
        JsonNode before = hosts().json("events --vm shop");
        cluster.run("vm set shop priority=low --yes");
        others.forEach(node -> awaitCopy(node, lost, "priority=low"));

        hosts().cutPower(lost);
        JsonNode incident = awaitEndedIncident(lost);
        assertThat(hosts().json("events --vm shop")).containsAll(before).doesNotHaveDuplicates();

        replace(lost);

        awaitCopy(lost, lost, "priority=low");
        cluster.until(() -> assertThat(hosts().json("events --limit 10000"))
                .containsAll(before)
                .doesNotHaveDuplicates()
                .filteredOn(event -> event.path("origin").asString().equals(lost)
                        && event.path("sequence").asInt() == 1)
                .as("the first events of the old host and of the new one")
                .hasSize(2));
        assertSameIncident(awaitEndedIncident(lost), incident);
        assertThat(procedure("monitoring: Uptime reports").with("vm03", "shop").follow())
                .contains(",unplanned,host_lost,");
        cluster.run("vm stop shop --off --wait --yes");
        cluster.run("vm remove shop --yes");
    }

    private void replace(String lost) throws Exception {
        HypervCluster cluster = cluster();
        EmbeddedZooKeeper survivor = hosts().server(hosts().nodesBut(lost).getFirst());
        assertThat(cluster.tryRun("node replace node9").err()).contains("there is no node 'node9'");
        cluster.until(() -> assertThat(cluster.run("node replace " + lost + " --with node4 --dry-run"))
                .contains("node4"));
        assertThat(survivor.knownMembers()).hasSize(3);

        cluster.run("node replace " + lost + " --yes");
        // An interrupted replacement is finished by running it again.
        procedure("hosts: Replace a failed host")
                .with("hv3 --with hv4", lost)
                .instead("-Join", token -> {
                    hosts().uninstall(lost);
                    hosts().join(lost, token);
                })
                .follow();

        hosts().makeWhole();
    }

    private JsonNode awaitEndedIncident(String lost) throws IOException {
        cluster().until(() -> {
            JsonNode incident = hosts().json("incident").path("incident");
            assertThat(incident.path("summary").asString()).containsPattern("the cluster lost .*" + lost);
            assertThat(incident.path("outages"))
                    .anyMatch(outage -> outage.path("vm").asString().equals("shop"))
                    .allMatch(outage -> outage.hasNonNull("length"));
        });
        return hosts().json("incident").path("incident");
    }

    private static void assertSameIncident(JsonNode later, JsonNode earlier) {
        assertThat(later.path("outages")).zipSatisfy(earlier.path("outages"), (now, before) -> {
            // The end is first the host's poll, and may then become the coordinator's note of the same poll.
            assertThat(((ObjectNode) now).remove("length").asDouble())
                    .isCloseTo(((ObjectNode) before).remove("length").asDouble(), within(1.0));
            assertThat(now).isEqualTo(before);
        });
        assertThat(later.path("events")).containsAll(earlier.path("events")).doesNotHaveDuplicates();
    }

    private void awaitCopy(String keeper, String origin, String text) {
        Path segment = cluster().dataFolder(keeper).resolve("event-archive/0-" + origin + ".events");
        cluster()
                .until(() ->
                        assertThat(segment).content(StandardCharsets.ISO_8859_1).contains(text));
    }
}
