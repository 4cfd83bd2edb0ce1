package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** A patch that breaks a host stops the rolling update there, and one notification names the cause. */
@WithClusters
@Isolated("a host must return within the update's time limit")
@Timeout(600)
class BadPatchLabTest {
    /** Also limits the reboot, in which three JVMs start. */
    private static final String LIMIT = "--limit 60s";

    private Clusters clusters;
    private HypervCluster cluster;
    private Path commands;

    @BeforeEach
    void remember(Clusters given) {
        clusters = given;
        commands = clusters.folder().resolve("commands");
    }

    @Test
    void theVmsOnItsOwnDisksDoNotStart() throws Exception {
        start("--witness");
        cluster.add("dc1", "node1", "&folder=D:\\vms\\dc1");
        cluster.add("dc2", "node2", "&folder=D:\\vms\\dc2");

        // The test VM fails the host before this limit.
        Inbox inbox = fail(Misbehaviour.WORKER_START_FAILS, "--limit 5m --immovable shut-down");

        inbox.awaitMessageWith("a test VM no longer starts", "failed to start worker process");
        inbox.awaitMessageWith("CRITICAL", "dc1");
        assertThat(cluster.truth("dc2")).isEqualTo("restarts 0 hosts HV2");
    }

    @Test
    void noVmMigratesToIt() throws Exception {
        start("--witness");
        cluster.add("web", "node1", "");
        cluster.add("sql", "node2", "");

        String message = update(Misbehaviour.INCOMING_MIGRATION_FAILS, LIMIT);

        assertThat(message).contains("no VM could migrate back");
        assertThat(cluster.truth("web")).isEqualTo("restarts 0 hosts HV1>HV2");
        assertThat(cluster.truth("sql")).isEqualTo("restarts 0 hosts HV2");
    }

    @Test
    void noRoleMigratesToIt() throws Exception {
        startWindowsCluster();

        String message = update(Misbehaviour.INCOMING_MIGRATION_FAILS, LIMIT);

        assertThat(message).contains("no VM could migrate back");
        assertThatTheRolesRanOnWith("node HV1 UP");
    }

    @Test
    void itStaysOutOfItsWindowsCluster() throws Exception {
        startWindowsCluster();

        String message = update(Misbehaviour.CLUSTER_SERVICE_FAILS, LIMIT);

        assertThat(message).containsPattern("Windows cluster does not answer|down in its Windows cluster");
        assertThatTheRolesRanOnWith("node HV1 DOWN");
    }

    private void startWindowsCluster() throws IOException {
        start("--nodes", "2", "--windows-cluster", "--roles", "2");
    }

    private void start(String... options) throws IOException {
        String log = " $DROVER_NODE >>'" + commands + "'";
        Stream<String> common = Stream.of(
                "--tls",
                "--update-command",
                "echo update" + log + "; exit 194",
                "--reboot-command",
                "echo reboot" + log);
        cluster = clusters.hyperv(
                0,
                Duration.ofSeconds(30),
                Stream.concat(Stream.of(options), common).toArray(String[]::new));
    }

    /** Updates both hosts with a patch that has this effect, and returns the one notification. */
    private String update(Misbehaviour effect, String options) throws Exception {
        String message = fail(effect, options).onlyMessage();
        assertThat(message).contains("node1");
        return message;
    }

    private Inbox fail(Misbehaviour effect, String options) throws Exception {
        Inbox inbox = clusters.closeLater(new Inbox(cluster));
        inbox.subscribe(clusters.folder());
        cluster.run("maintenance start --nodes node1,node2 --yes " + options);

        cluster.until(() -> assertThat(commands()).contains("reboot node1"));
        cluster.control("misbehave?host=hv1&name=" + effect.commandName());
        cluster.reboot("node1");

        cluster.until(
                Duration.ofMinutes(4),
                () -> assertThat(cluster.tryRun("maintenance status").out()).containsPattern("node1 +Failed"));
        assertThat(commands()).containsExactly("update node1", "reboot node1");
        assertThat(cluster.report("truth")).noneMatch(line -> line.startsWith("LOST"));
        return inbox;
    }

    private List<String> commands() throws IOException {
        return Files.exists(commands) ? Files.readAllLines(commands) : List.of();
    }

    private void assertThatTheRolesRanOnWith(String firstNode) throws Exception {
        assertThat(cluster.report("cluster/state")).contains(firstNode, "node HV2 UP");
        assertThat(cluster.truth("role1")).isEqualTo("restarts 0 hosts HV1>HV2");
        assertThat(cluster.truth("role2")).isEqualTo("restarts 0 hosts HV2");
    }
}
