package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two hosts shut down in turn, and the cluster goes on without the last one, which then returns alone. */
@WithClusters
class HypervLastHostTest {
    /** Hyper-V does not start this VM. */
    private static final String MANUAL = "db";

    /** This VM has Hyper-V's default start action, which Drover delays. */
    private static final String AUTOMATIC = "web";

    private HypervCluster cluster;

    @Test
    @Timeout(900)
    void theLastHostHasQuorumAloneAndStartsNoOldCopy(Clusters clusters) throws Exception {
        cluster = clusters.hyperv(0, Duration.ofSeconds(15), "--nodes", "2");
        replicate(MANUAL, "&start=2");
        replicate(AUTOMATIC, "");
        cluster.run("vm add --all");
        cluster.awaitStatus("(?s)2 of 2 answer.*2 Running");
        cluster.until(() ->
                assertThat(cluster.run("replica test --node node1 --dry-run")).contains(MANUAL, AUTOMATIC));
        cluster.shutDown("node2");
        cluster.shutDown("node1");
        failOverOnNode2();
        cluster.crash("node2");

        cluster.revive("node1");

        cluster.until(() -> assertThat(cluster.status().replaceAll("\\s+", " "))
                .contains("waiting for node2, where it may have failed over"));
        assertThat(states()).contains("HV1 OFF " + MANUAL, "HV1 OFF " + AUTOMATIC);
    }

    private void replicate(String vm, String startAction) throws Exception {
        cluster.create(vm, "node1", startAction + "&folder=D:\\vms\\" + vm);
        cluster.control("vm/copy?as=replica&to=hv2&seconds=30&vm=" + vm);
        cluster.control("vm/replication?host=hv2&do=connect&vm=" + vm);
        cluster.awaitUnclustered(vm, "node1");
    }

    private void failOverOnNode2() throws Exception {
        cluster.revive("node2");
        cluster.until(Duration.ofMinutes(3), () -> cluster.run("quorum force --reason unplugged --yes --timeout=1m"));
        cluster.until(() -> assertThat(cluster.run("replica failover --node node1 --dry-run"))
                .contains("stays off"));
        cluster.run("replica failover --node node1 --yes --wait");
    }

    private List<String> states() throws Exception {
        return cluster.report("states").stream()
                .map(line -> line.split(" ", -1))
                .map(words -> words[0] + " " + words[1] + " " + words[3])
                .toList();
    }
}
