package io.drover.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.config.ConfigFile;
import io.drover.zookeeper.SharedEnsemble;
import io.drover.zookeeper.ensemble.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A part that is closed before its users makes them fail, so the order is pinned. */
@Tag("integration")
@Tag("extended")
@ExtendWith(SharedEnsemble.class)
class AgentClosingTest {
    @TempDir
    private Path folder;

    private String closingOrder(TestEnsemble ensemble, String role) throws IOException {
        Path file = folder.resolve("agent.yaml");
        Files.write(
                file,
                List.of(
                        "cluster: closing-" + UUID.randomUUID(),
                        "node: node1",
                        role,
                        "dataDirectory: '" + folder.resolve("data") + "'",
                        "grpc: 127.0.0.1:0",
                        "http: 127.0.0.1:0",
                        "leaseAddresses: []",
                        "zookeeper: {connect: '" + ensemble.connect() + "'}"));
        try (Agent agent = Agent.start(ConfigFile.read(file), file)) {
            return String.join(", ", agent.closing.names());
        }
    }

    @Test
    void ofAWitness(TestEnsemble ensemble) throws IOException {
        assertThat(closingOrder(ensemble, "role: witness"))
                .isEqualTo("loop watch, integration follower, integrations, node, new VMs, problem events, guest "
                        + "log, event copier, history keeper, backups, ensemble, zookeeper, supervisor thread, "
                        + "http, grpc, rehearsal leaders, rehearsal acts, integration tests, histories, last known records, fencing, "
                        + "fencing workers, coordination, channels, hypervisor, workers, event loop, lease, lease "
                        + "loop, lease channels, disk, events, data directory");
    }

    @Test
    void ofAHost(TestEnsemble ensemble) throws IOException {
        assertThat(closingOrder(
                        ensemble,
                        "hypervisor: {type: simulated, memory: 1GiB, directory: '" + folder.resolve("guests") + "'}"))
                .isEqualTo("loop watch, integration follower, integrations, node, new VMs, problem events, guest "
                        + "log, event copier, history keeper, backups, ensemble, zookeeper, guard, supervisor "
                        + "thread, http, grpc, rehearsal leaders, rehearsal acts, integration tests, histories, last known records, "
                        + "fencing, fencing workers, coordination, channels, hypervisor, workers, event loop, "
                        + "lease, lease loop, lease channels, disk, events, data directory");
    }
}
