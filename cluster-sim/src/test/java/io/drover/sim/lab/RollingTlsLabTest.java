package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.tls.TlsMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Closes an open cluster as the manual says, one agent at a time, while a guest runs. */
@WithClusters
@Tag("campaign")
class RollingTlsLabTest {
    @Test
    void openClusterIsClosedWithoutRestartingAGuest(Clusters clusters) throws IOException {
        Lab lab = clusters.lab(256, 256, 0);
        lab.awaitVoters();
        lab.setLease(Lab.LONG_LEASE);
        lab.addGuest("vm1", "node1", 32, 1);
        assertThat(lab.awaitAllUp().getOpenNodesCount()).isEqualTo(3);
        Path authority = lab.root().resolve("authority.pem");
        assertThat(lab.drover("certs", "init", "lab", "--out", authority.toString())
                        .code())
                .isZero();
        for (LabNode node : lab.nodes()) {
            Files.copy(
                    authority,
                    Files.createDirectory(lab.root().resolve(node.name() + "/tls"))
                            .resolve("authority.pem"));
        }

        for (TlsMode mode : TlsMode.values()) {
            for (LabNode node : lab.nodes()) {
                node.writeConfig();
                Files.writeString(node.config(), "\ntls: {mode: " + mode + "}\n", StandardOpenOption.APPEND);
                node.stopAgent();
                node.startAgent();
                await(node + " with " + mode)
                        .atMost(Lab.LIMIT)
                        .pollInterval(Duration.ofMillis(500))
                        .untilAsserted(() -> {
                            assertThat(admin(lab, "node", "show", node.name()).all())
                                    .contains("tls:" + mode);
                            assertThat(admin(lab, "status").all()).contains("Healthy");
                        });
            }
        }

        assertThat(lab.tryStatus()).as("the answer to a plain caller").isEmpty();
        assertThat(admin(lab, "status").out()).doesNotContain("unauthenticated:");
        Command.Result drain = admin(lab, "node", "drain", "node1", "--wait");
        assertThat(drain.code()).as(drain.all()).isZero();
        assertThat(lab.truth("vm1").said().boots()).isEqualTo(1);
    }

    private static Command.Result admin(Lab lab, String... arguments) {
        return Command.run(
                lab.root(),
                Map.of(
                        "DROVER_AGENTS",
                        lab.node("node1").address(),
                        "DROVER_CREDENTIALS",
                        lab.root().resolve("node1/tls/admin.pem").toString()),
                List.of(arguments));
    }
}
