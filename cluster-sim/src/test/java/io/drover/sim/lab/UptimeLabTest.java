package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** {@code drover uptime} on real agents, held against the ticks that the guests write. */
@WithClusters
class UptimeLabTest {
    private static Lab lab;

    @BeforeAll
    static void start(Clusters clusters) {
        lab = clusters.lab(1024, 1024, 1024);
        lab.setLease(Lab.LONG_LEASE);
        lab.awaitVoters();
    }

    private static JsonNode uptime() {
        return await().atMost(Lab.LIMIT)
                .ignoreExceptions()
                .until(
                        () -> new ObjectMapper()
                                .readTree(lab.drover("uptime", "-o", "json").out())
                                .get("vms"),
                        vms -> vms.size() == 2);
    }

    private static List<JsonNode> unplanned(JsonNode vm) {
        return StreamSupport.stream(vm.get("outages").spliterator(), false)
                .filter(outage -> !outage.get("planned").asBoolean())
                .toList();
    }

    @Test
    void anOutageIsKnownAcrossANewCoordinatorAndARestartOfAllAgents() {
        String first = lab.status().getCoordinator();
        lab.addGuest("lost", first, 32, 1);
        lab.addGuest("spared", lab.nodesBut(first).get(0).name(), 32, 1);
        await().atMost(Lab.LIMIT).until(() -> uptime().get(0).at("/all/up").asDouble() > 3);

        lab.node(first).crash();
        long crashedAt = System.nanoTime();
        long ticks = Guests.counter(lab, "lost");
        await().atMost(Lab.LIMIT).until(() -> Guests.counter(lab, "lost") > ticks);
        double seconds = (System.nanoTime() - crashedAt) / 1e9;
        lab.node(first).startAgent();
        lab.awaitAllUp();
        lab.nodes().parallelStream().forEach(LabNode::stopAgent);
        lab.nodes().forEach(LabNode::startAgent);
        lab.awaitAllUp();
        JsonNode vms = await().atMost(Lab.LIMIT)
                .until(
                        UptimeLabTest::uptime,
                        all -> all.get(0).at("/all/unknown").asDouble() > 0);

        assertThat(unplanned(vms.get(0))).singleElement().satisfies(outage -> {
            assertThat(outage.get("cause").asText()).isEqualTo("host_lost");
            assertThat(outage.get("length").asDouble()).isCloseTo(seconds, within(5.0));
        });
        assertThat(unplanned(vms.get(1))).isEmpty();
        assertThat(lab.drover("uptime", "lost", "--csv", "outages").out()).contains(",unplanned,host_lost," + first);
        assertThat(lab.drover("incident", "--list").out()).contains("the cluster lost " + first);
    }
}
