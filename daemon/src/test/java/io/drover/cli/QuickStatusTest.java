package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.GetStatusResponse;
import io.grpc.Status;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The quick way to the status gives the answer of the ordinary command, or none. */
class QuickStatusTest {
    private static final Run.Result NO_ANSWER = new Run.Result(QuickStatus.NO_ANSWER, "", "");

    @TempDir
    Path home;

    private StatusMailbox agent;
    private File jar;

    private Path folder() {
        return home.resolve(".drover");
    }

    @BeforeEach
    void start() throws IOException {
        jar = Files.createFile(home.resolve("drover.jar")).toFile();
        agent = new StatusMailbox(folder().resolve("data"), jar).start();
    }

    @AfterEach
    void stop() {
        agent.close();
    }

    private Run.Result quick(Map<String, String> variables, boolean colours) {
        Map<String, String> environment = new HashMap<>(variables);
        // Keeps the test away from an agent that is installed on this machine.
        environment.put("ProgramData", home.toString());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int exit = new QuickStatus(environment, folder().toFile(), colours, jar)
                .print(new PrintStream(out, true, StandardCharsets.UTF_8));
        return new Run.Result(exit, out.toString(StandardCharsets.UTF_8), "");
    }

    private static FakeCluster cluster(String name, ClusterHealth health) throws IOException {
        return new FakeCluster()
                .status(GetStatusResponse.newBuilder()
                        .setCluster(name)
                        .setHealth(health)
                        .build());
    }

    /** A busy machine may need more time than a caller waits. */
    private void assertSame(Run ordinary, Map<String, String> variables, boolean colours) {
        variables.forEach(ordinary::with);
        Run.Result expected = ordinary.drover("status");
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(quick(variables, colours)).isEqualTo(expected));
    }

    @Test
    void asksTheClusterThatTheOrdinaryCommandAsks() throws Exception {
        try (FakeCluster local = cluster("local", ClusterHealth.CLUSTER_HEALTH_HEALTHY);
                FakeCluster own = cluster("Büro", ClusterHealth.CLUSTER_HEALTH_DEGRADED);
                FakeCluster named = cluster("named", ClusterHealth.CLUSTER_HEALTH_NO_COORDINATOR)) {
            Files.writeString(folder().resolve("local.yaml"), "agents: ['" + local.address() + "']");
            assertSame(new Run(home), Map.of(), false);
            Files.writeString(folder().resolve("client.yaml"), "agents: ['" + own.address() + "']");
            assertSame(new Run(home).atTerminal().withColours(), Map.of(), true);
            assertSame(new Run(home), Map.of("DROVER_AGENTS", named.address()), false);
            assertSame(
                    new Run(home),
                    Map.of(
                            "DROVER_CLIENT_CONFIG",
                            folder().resolve("local.yaml").toString()),
                    false);
        }
    }

    @Test
    void refusalsAndUnusableFilesAreLeftToTheOrdinaryCommand() throws Exception {
        try (FakeCluster cluster = cluster("closed", ClusterHealth.CLUSTER_HEALTH_HEALTHY)) {
            String missing = home.resolve("missing").toString();
            for (String variable : List.of("DROVER_CREDENTIALS", "DROVER_CLIENT_CONFIG")) {
                assertThat(quick(Map.of("DROVER_AGENTS", cluster.address(), variable, missing), false))
                        .isEqualTo(NO_ANSWER);
            }
            assertThat(cluster.requests()).isEmpty();

            cluster.refuseBare(Status.UNAUTHENTICATED);
            assertThat(quick(Map.of("DROVER_AGENTS", cluster.address()), false)).isEqualTo(NO_ANSWER);
        }
    }

    @Test
    void agentOfAnotherBuildGivesNoAnswer() throws IOException {
        try (FakeCluster cluster = cluster("any", ClusterHealth.CLUSTER_HEALTH_HEALTHY)) {
            assertThat(jar.setLastModified(1_000)).isTrue();

            assertThat(quick(Map.of("DROVER_AGENTS", cluster.address()), false)).isEqualTo(NO_ANSWER);
        }
    }

    @Test
    void killedAgentGivesNoAnswerAndIsLeftNoQuestion() throws IOException {
        Path mailbox = folder().resolve("data").resolve(QuickStatus.MAILBOX);
        agent.close();
        Files.createDirectory(mailbox);

        assertThat(quick(Map.of(), false)).isEqualTo(NO_ANSWER);
        assertThat(mailbox).isEmptyDirectory();
    }
}
