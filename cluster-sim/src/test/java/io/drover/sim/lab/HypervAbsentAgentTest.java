package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.drover.model.settings.LeaseTerms;
import io.drover.sim.hyperv.EmulatedHosts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Agents of healthy hosts are killed or frozen. The test plays their services, which start the next ones late. */
@WithClusters
@Isolated("a watchdog process has to connect to the voters within the default lease")
class HypervAbsentAgentTest {
    private static final Duration ABSENCE = Duration.ofSeconds(40);

    private HypervCluster cluster;

    @Test
    @Timeout(1200)
    void guestsRunOnWithoutOneAgentAndKeepTheirMemoryWithoutAll(Clusters clusters) throws Exception {
        // Guests are paused after the default time, and get longer for it.
        cluster = clusters.hyperv(0, LeaseTerms.DEFAULTS.duration().plusSeconds(2));
        for (String node : HypervCluster.NODES) {
            cluster.add(vmOf(node), node, "");
            cluster.run("vm set " + vmOf(node) + " protection=highly-available --yes");
        }
        awaitWell();

        for (String signal : List.of("KILL", "STOP")) {
            String coordinator = coordinator();
            String other = HypervCluster.NODES.get(coordinator.equals("node1") ? 1 : 0);
            loseWithoutAPause(signal, other);
            loseWithoutAPause(signal, coordinator);
        }
        for (String signal : List.of("KILL", "STOP")) {
            lose(signal, HypervCluster.NODES);
        }
    }

    private void loseWithoutAPause(String signal, String node) throws Exception {
        List<String> before = stateChanges();
        lose(signal, List.of(node));
        assertThat(stateChanges()).as(cluster::story).isEqualTo(before);
        assertThat(coordinator()).isNotEqualTo(node);
    }

    private void lose(String signal, List<String> nodes) throws Exception {
        List<ProcessHandle> agents = new ArrayList<>();
        for (String node : nodes) {
            agents.add(cluster.agent(node));
        }
        Instant back = Instant.now().plus(ABSENCE);
        Signals.send(signal, agents);
        await("the end of the agents")
                .atMost(Lab.LIMIT)
                .until(() -> Instant.now().isAfter(back) && agents.stream().allMatch(LabNode::hasExited));
        for (String node : nodes) {
            cluster.startAgent(node);
        }
        awaitWell();
    }

    private void awaitWell() {
        cluster.awaitAllUp();
        Instant now = Instant.now();
        for (String node : HypervCluster.NODES) {
            cluster.awaitRunning(vmOf(node), node);
            cluster.until(() -> assertThat(cluster.truth()
                            .lastAt(EmulatedHosts.spec(vmOf(node)).id())
                            .filter(now::isBefore))
                    .isPresent());
            assertThat(cluster.truth(vmOf(node)))
                    .as(cluster::story)
                    .isEqualTo("restarts 0 hosts " + HypervCluster.hostOf(node));
        }
    }

    private List<String> stateChanges() throws Exception {
        return cluster.report("touches").stream()
                .filter(line -> line.contains("RequestStateChange"))
                .toList();
    }

    private String coordinator() throws Exception {
        return new ObjectMapper()
                .readTree(cluster.tryRun("status -o json").out())
                .required("coordinator")
                .asText();
    }

    private static String vmOf(String node) {
        return "vm-" + node;
    }
}
