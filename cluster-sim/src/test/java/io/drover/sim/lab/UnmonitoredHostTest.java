package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Hosts fall silent, with and without stopping. Samba grants no leases here, so only Drover ends their handles. The
 * host of node2 has a fencing device, and that of node1 has none.
 */
@WithClusters
@Tag("samba")
class UnmonitoredHostTest {
    private static final String VM = "db";
    private static final Duration LEASE = Duration.ofSeconds(16);

    /** Longer than it takes to find a host unreachable and to close its handles. */
    private static final Duration OBSERVATION = Duration.ofSeconds(10);

    private static final String DEVICE = """
            #!/bin/sh
            cd "$(dirname "$0")" || exit 1
            case $(sed -n 's/^action=//p')-$(cat power) in
                status-on) echo 'Status: ON' ;;
                status-off) echo 'Status: OFF'; exit 2 ;;
                off-on) echo off >>orders; exit 1 ;;
                off-off) ;;
                *) exit 1 ;;
            esac
            """;

    private HypervCluster cluster;
    private Path folder;

    @Test
    @Timeout(900)
    void aVmFailsOverOnlyOnceItsGuestHasStopped(Clusters clusters) throws Exception {
        start(clusters);
        keepsItsGuestWithoutProcesses("node1");
        failsOverOnceTheWatchdogProcessHasStoppedTheGuest();
        keepsItsGuestWithoutProcesses("node2");
        failsOverAfterABlueScreen();
        // The coordinator learns only from the next report that the stale registration is gone.
        cluster.until(() -> cluster.run("vm migrate " + VM + " --to node2 --dry-run"));
        cluster.run("vm migrate " + VM + " --to node2 --wait");
        failsOverWithADeadDevice();

        // The guest that was saved has continued on its new host.
        cluster.awaitTruth(VM, "restarts 2 hosts HV1>HV2>HV1>HV2>HV1");
        assertThat(cluster.report("truth")).noneMatch(line -> line.startsWith("LOST"));
    }

    private void start(Clusters clusters) throws Exception {
        cluster = clusters.hypervOnSamba(false, LEASE);
        folder = clusters.folder();
        Path device = Files.writeString(folder.resolve("device"), DEVICE);
        Files.setPosixFilePermissions(device, PosixFilePermissions.fromString("rwx------"));
        setDevice("on");
        cluster.run("config set failover.quarantineAfter=0 --yes");
        for (String node : List.of("node1", "node2")) {
            Files.writeString(
                    cluster.configOf(node),
                    "\nfencing: {nodes: {node2: [{type: fenceagent, program: '" + device + "'}]}}\n",
                    StandardOpenOption.APPEND);
            ProcessHandle agent = cluster.agent(node);
            cluster.killAgent(node);
            cluster.until(() -> assertThat(LabNode.hasExited(agent)).isTrue());
            cluster.startAgent(node);
        }
        awaitHealthy();
        // The share has no room for a copy of its saved state.
        cluster.add(VM, "node1", "");
        cluster.run("vm set " + VM + " protection=highly-available --yes");
        awaitHealthy();
    }

    private void keepsItsGuestWithoutProcesses(String node) throws Exception {
        String before = cluster.truth(VM);
        List<ProcessHandle> processes = cluster.processes(node);
        Signals.send("STOP", processes);
        assertUnmonitored(node);
        Signals.send("CONT", processes);
        assertMonitored(node, before);

        Signals.send("KILL", cluster.processes(node));
        assertUnmonitored(node);
        cluster.startAgent(node);
        assertMonitored(node, before);
    }

    /** An emulated guest pauses when it loses a disk. */
    private void assertUnmonitored(String node) {
        cluster.until(
                () -> assertThat(cluster.tryRun("node show " + node).out()).contains("Fenced"));
        cluster.awaitStatus("confirm-dead " + node);
        cluster.awaitField(VM, "state", "Unmonitored");
        await().during(OBSERVATION)
                .atMost(Lab.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(cluster.report("states"))
                        .singleElement()
                        .asString()
                        .startsWith(HypervCluster.hostOf(node) + " RUNNING"));
    }

    private void assertMonitored(String node, String truth) {
        cluster.awaitRunning(VM, node);
        awaitHealthy();
        assertThat(cluster.truth(VM)).as(cluster::story).isEqualTo(truth);
    }

    /** To the other nodes, this is an isolated host that still answers probes. */
    private void failsOverOnceTheWatchdogProcessHasStoppedTheGuest() throws Exception {
        List<ProcessHandle> agent = cluster.silence("node1");
        awaitFailover("node2");
        Signals.send("CONT", agent);
        awaitReturn("node1");
    }

    private void failsOverAfterABlueScreen() throws Exception {
        Path orders = Files.writeString(folder.resolve("orders"), "");
        cluster.crash("node2");
        cluster.awaitField(VM, "state", "Unmonitored");
        cluster.until(() -> assertThat(Files.readAllLines(orders)).hasSizeGreaterThan(2));
        assertThat(cluster.report("states")).noneMatch(line -> line.startsWith("HV1"));
        setDevice("off");
        awaitFailover("node1");
        setDevice("on");
        cluster.revive("node2");
        awaitReturn("node2");
    }

    private void failsOverWithADeadDevice() throws Exception {
        cluster.until(() -> assertThat(cluster.truth(VM)).endsWith("HV2"));
        setDevice("dead");
        cluster.crash("node2");
        awaitFailover("node1");
    }

    /** While the device says "on", it refuses to power off. */
    private void setDevice(String state) throws IOException {
        Files.writeString(folder.resolve("power"), state);
    }

    private void awaitFailover(String node) {
        cluster.until(() -> assertThat(cluster.truth(VM)).endsWith(HypervCluster.hostOf(node)));
        cluster.awaitRunning(VM, node);
    }

    private void awaitReturn(String node) {
        cluster.until(() ->
                assertThat(cluster.report("states")).noneMatch(line -> line.startsWith(HypervCluster.hostOf(node))));
        awaitHealthy();
    }

    private void awaitHealthy() {
        cluster.until(() -> cluster.succeeds("status"));
    }
}
