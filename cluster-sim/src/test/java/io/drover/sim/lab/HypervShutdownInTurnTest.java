package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Three hosts shut down in turn, and each ends five seconds after its shutdown script, as on Windows. */
@WithClusters
class HypervShutdownInTurnTest {
    private static final List<String> VMS = List.of("db", "web");

    @Test
    void noVmPausesAndTheLastHostStartsThemAlone(Clusters clusters) throws IOException, InterruptedException {
        HypervCluster cluster = clusters.hyperv(0, Duration.ofSeconds(16));
        // The installer writes this setting, and the local cluster does not.
        for (String node : HypervCluster.NODES) {
            letEnsembleManage(cluster, node);
        }
        cluster.add("db", "node1", "");
        cluster.add("web", "node2", "");
        cluster.awaitAllUp();

        cluster.shutDown("node3");
        // A drained host has no migrations that would give the vote time to move.
        cluster.run("node drain node2 --wait --yes");
        cluster.shutDown("node2");

        Instant renewedAlone = cluster.leaseEnd("node1").plusSeconds(5);
        cluster.until(() -> assertThat(cluster.leaseEnd("node1")).isAfter(renewedAlone));
        cluster.awaitTruth("db", "restarts 0 hosts HV1");
        cluster.awaitTruth("web", "restarts 0 hosts HV2>HV1");
        for (String vm : VMS) {
            cluster.awaitRunning(vm, "node1");
            assertThat(cluster.touches(vm))
                    .as("pauses of " + vm)
                    .noneMatch(call -> call.startsWith("CALLER RequestStateChange"));
        }

        cluster.shutDown("node1");
        cluster.revive("node1");

        for (String vm : VMS) {
            cluster.until(() -> assertThat(cluster.truth(vm)).startsWith("restarts 0"));
            cluster.awaitRunning(vm, "node1");
        }
    }

    private static void letEnsembleManage(HypervCluster cluster, String node) throws IOException {
        Path config = cluster.configOf(node);
        Files.writeString(
                config, Files.readString(config).replace("  embedded:\n", "  embedded:\n    replaceAfter: 30m\n"));
        assertThat(config).content().contains("replaceAfter");
        ProcessHandle agent = cluster.agent(node);
        agent.destroy();
        cluster.until(() -> assertThat(LabNode.hasExited(agent)).isTrue());
        cluster.startAgent(node);
        cluster.awaitAllUp();
    }
}
