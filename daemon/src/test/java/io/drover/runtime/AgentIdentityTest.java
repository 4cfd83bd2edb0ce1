package io.drover.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.config.ConfigFile;
import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.node.NodeRecord;
import io.drover.model.problem.RequestException;
import io.drover.zookeeper.SharedEnsemble;
import io.drover.zookeeper.ZooKeeperCoordination;
import io.drover.zookeeper.ensemble.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Whole agents, as witnesses: they need no hypervisor. */
@Tag("integration")
@Tag("extended")
@ExtendWith(SharedEnsemble.class)
class AgentIdentityTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final String cluster = "identity-" + UUID.randomUUID();

    private final List<Agent> agents = new ArrayList<>();

    @TempDir
    private Path folder;

    private String servers;
    private ZooKeeperCoordination observer;

    @BeforeEach
    void connect(TestEnsemble ensemble) {
        servers = ensemble.connect();
        observer = new ZooKeeperCoordination(
                servers, cluster, new NodeId("observer"), Duration.ofSeconds(5), InstantSource.system());
        observer.start();
    }

    @AfterEach
    void close() {
        agents.forEach(Agent::close);
        observer.close();
    }

    private Agent start(String node, String data) throws IOException {
        Path file = folder.resolve(node + "-" + data + ".yaml");
        Files.write(
                file,
                List.of(
                        "cluster: " + cluster,
                        "node: " + node,
                        "role: witness",
                        "dataDirectory: '" + folder.resolve(data) + "'",
                        "grpc: 127.0.0.1:0",
                        "http: 127.0.0.1:0",
                        "zookeeper: {connect: '" + servers + "', sessionTimeout: 5s}"));
        Agent agent = Agent.start(ConfigFile.read(file), file);
        agents.add(agent);
        return agent;
    }

    private static int end(Agent agent) {
        try {
            return agent.await();
        } catch (InterruptedException e) {
            throw new AssertionError("nobody interrupts it", e);
        }
    }

    private Optional<NodeRecord> record(String node) {
        return observer.records()
                .read(RecordKey.of(new NodeId(node)))
                .toCompletableFuture()
                .join()
                .map(found -> found.value());
    }

    private void awaitIncarnation(String node, long incarnation) {
        await().atMost(LIMIT)
                .until(() -> record(node)
                        .filter(found -> found.incarnation() == incarnation)
                        .isPresent());
    }

    @Test
    void agentThatIsCalledOtherwiseGoesOnAsTheNodeWhoseFolderItHas() throws IOException {
        Agent first = start("w1", "data");
        awaitIncarnation("w1", 1);
        first.close();

        start("server1", "data");

        awaitIncarnation("w1", 2);
        assertThat(record("server1")).isEmpty();
    }

    @Test
    void agentWithACopiedConfigurationEndsAndTheFirstGoesOn() throws IOException {
        start("w1", "data");
        awaitIncarnation("w1", 1);
        Agent second = start("w1", "other");

        assertThat(CompletableFuture.supplyAsync(() -> end(second), Thread::startVirtualThread))
                .failsWithin(LIMIT)
                .withThrowableThat()
                .havingRootCause()
                .isInstanceOf(RequestException.class)
                .withMessageContaining("another agent of that name is running at 127.0.0.1");
        assertThat(record("w1").orElseThrow().incarnation()).isEqualTo(1);
    }
}
