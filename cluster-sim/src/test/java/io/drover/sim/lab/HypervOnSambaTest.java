package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.storage.SharedStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Real agents on emulated Hyper-V hosts whose share is on Samba. The VM has 16 GiB, so its sparse memory files are far
 * larger than the share.
 */
@WithClusters
@Tag("samba")
class HypervOnSambaTest {
    private static final String VM = "db";
    private static final long MEMORY = 16L << 30;
    private static final long TRAFFIC_MAX = 1 << 20;
    private static final Duration STORAGE_WAIT = Duration.ofSeconds(5);

    private HypervCluster cluster;

    @Test
    @Timeout(600)
    void leasesLetAVmFailOverAndBackWithoutCopyingItsMemory(Clusters clusters) throws Exception {
        start(clusters, true);
        cluster.run("config set failover.closeHandles=false --yes");

        failOverAndBack();
    }

    @Test
    @Timeout(600)
    void closingHandlesReplacesLeasesEvenOnASlowShare(Clusters clusters) throws Exception {
        start(clusters, false);
        cluster.control("share/rate?bytes=" + (128 << 10));

        failOverAndBack();
    }

    @Test
    @Timeout(600)
    void aHangingShareRestartsNothingAndAFullOneStopsNoFailover(Clusters clusters) throws Exception {
        start(clusters, false);
        awaitHealthy();

        // First for the owner, whose handles the server keeps, and then for all hosts.
        for (String host : List.of("hv1", "")) {
            cluster.control("share/hang?host=" + host);
            cluster.awaitStatus(Pattern.quote(EmulatedHosts.SHARE));
            await().during(STORAGE_WAIT.multipliedBy(4))
                    .atMost(Lab.LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(cluster.report("states"))
                            .singleElement()
                            .asString()
                            .startsWith("HV1 PAUSED"));
            cluster.control("share/hang?on=false&host=" + host);

            Instant returned = Instant.now();
            cluster.until(() -> assertThat(
                            cluster.truth().lastAt(EmulatedHosts.spec(VM).id()).orElseThrow())
                    .isAfter(returned));
            awaitHealthy();
        }

        assertTruth("restarts 0 hosts HV1");

        cluster.control("share/free?bytes=0");
        cluster.crash("node1");
        cluster.awaitRunning(VM, "node2");
        assertThat(cluster.events(VM)).contains("in place");
        cluster.control("share/free?bytes=" + (64 << 20));
        assertTruth("restarts 1 hosts HV1>HV2");
    }

    private void start(Clusters clusters, boolean hasLeases) throws IOException, InterruptedException {
        cluster = clusters.hypervOnSamba(hasLeases, Duration.ofSeconds(20));
        cluster.run("config set failover.quarantineAfter=0 health.storageWait=" + STORAGE_WAIT.toSeconds() + "s --yes");
        cluster.create(VM, "node1", "&mib=" + (MEMORY >> 20));
        cluster.awaitUnclustered(VM, "node1");
        cluster.run("vm add " + VM);
        cluster.run("vm set " + VM + " protection=highly-available --yes");
        cluster.awaitRunning(VM, "node1");
    }

    /** The checkpoint comes second: without a test failover, it would keep the old host from removing its registration. */
    private void failOverAndBack() throws IOException, InterruptedException {
        awaitHealthy();
        failOver("node1", "node2", 1);
        revive("node1");
        cluster.control("vm/checkpoint?standard=true&vm=" + VM);
        failOver("node2", "node1", 2);
        assertTruth("restarts 2 hosts HV1>HV2>HV1");
    }

    private void failOver(String from, String to, int memoryFileCount) throws IOException, InterruptedException {
        List<Path> filesBefore = memoryFiles();
        long trafficBefore = traffic();

        cluster.crash(from);
        cluster.until(() -> assertThat(cluster.truth(VM)).endsWith(HypervCluster.hostOf(to)));
        cluster.awaitRunning(VM, to);

        long bytes = traffic() - trafficBefore;
        System.out.printf("the failover from %s to %s read and wrote %d bytes%n", from, to, bytes);
        assertThat(bytes).isBetween(1L, TRAFFIC_MAX);
        assertThat(memoryFiles()).as(cluster::story).hasSize(memoryFileCount).doesNotContainAnyElementsOf(filesBefore);
    }

    private void revive(String node) throws IOException, InterruptedException {
        cluster.revive(node);
        cluster.until(() ->
                assertThat(cluster.report("states")).noneMatch(line -> line.startsWith(HypervCluster.hostOf(node))));
        awaitHealthy();
    }

    private void awaitHealthy() {
        cluster.until(() -> cluster.succeeds("validate"));
        cluster.until(() -> cluster.succeeds("status"));
    }

    private void assertTruth(String expected) throws IOException, InterruptedException {
        cluster.awaitTruth(VM, expected);
        assertThat(cluster.report("truth")).noneMatch(line -> line.startsWith("LOST"));
    }

    private long traffic() throws IOException, InterruptedException {
        return cluster.report("share").stream()
                .map(line -> line.split(" ", -1))
                .mapToLong(words -> Long.parseLong(words[2]) + Long.parseLong(words[4]))
                .sum();
    }

    private List<Path> memoryFiles() throws IOException {
        return SharedStorage.filesUnder(
                        Path.of(cluster.addresses().path("storage").asText()))
                .stream()
                .filter(file -> file.toFile().length() == MEMORY)
                .toList();
    }
}
