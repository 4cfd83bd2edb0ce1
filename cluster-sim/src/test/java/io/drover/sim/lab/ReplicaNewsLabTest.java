package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What two hosts with local disks tell their administrator. dc1 and sql1 run on node1, dc2 on node2, and each has a replica on the other host. */
@WithClusters
class ReplicaNewsLabTest {
    private HypervCluster cluster;
    private Inbox inbox;

    @Test
    @Timeout(600)
    void oneMessageAsksForADecisionAndOneTellsTheRecovery(Clusters clusters) throws Exception {
        startSoundPair(clusters, "--tls", "--nodes", "2", "--witness");
        assertThat(cluster.run("capacity")).doesNotContain("quorum force");
        cluster.add("scratch", "node1", "&folder=D:\\vms\\scratch");

        cluster.crash("node1");
        assertThat(inbox.onlyMessage())
                .contains(
                        "CRITICAL: node1 is down: a decision is needed for 2 VMs",
                        "drover replica failover --node node1")
                .doesNotContain("rejoins by itself");
        inbox.clear();
        cluster.run("node confirm-dead node1 --reason unplugged --yes");
        assertThat(inbox.drain()).as("messages about the confirmation").isEmpty();
        assertThat(cluster.status()).contains("a decision is needed").doesNotContain("restarted");

        cluster.run("replica failover --node node1 --yes --wait");
        assertThat(inbox.onlyMessage())
                .contains(
                        "node1 is down: 2 VMs recovered from replicas, 1 still down\n",
                        "still down: scratch",
                        "now running on node2: dc1, sql1")
                .containsPattern("dc1 may have lost the writes after 2")
                .containsPattern("sql1 may have lost the writes after 2");
        assertThat(cluster.status()).contains("2 VMs recovered from replicas");
        assertThat(cluster.run("incident"))
                .contains("3 VMs stopped, 2 recovered from replicas, 1 not back yet", "may be lost");
    }

    @Test
    @Timeout(600)
    void withoutAWitnessTheDecisionIncludesForcingQuorum(Clusters clusters) throws Exception {
        startSoundPair(clusters, "--tls", "--nodes", "2");
        assertThat(List.of(cluster.run("capacity"), cluster.run("validate")))
                .allMatch(text -> text.contains("drover quorum force"));

        cluster.crash("node1");
        assertThat(inbox.onlyMessage())
                .contains("CRITICAL", "a decision is needed", "has replicas of dc1, sql1", "drover quorum force");
        assertThat(cluster.status()).contains("a decision is needed");
        assertThat(cluster.tryRun("replica failover --node node1 --dry-run").all())
                .contains("dc1", "writes after");
        inbox.clear();

        cluster.until(Duration.ofMinutes(3), () -> cluster.run("quorum force --reason unplugged --yes --timeout=2m"));
        cluster.awaitStatus("node1 is down: a decision is needed for 2 VMs");
        assertThat(inbox.drain()).as("messages about forcing quorum").isEmpty();
        cluster.until(() -> cluster.run("replica failover --node node1 --yes --wait"));
        assertThat(inbox.onlyMessage()).contains("node1 is down: 2 VMs recovered from replicas\n", "dc1 may have lost");
    }

    private void startSoundPair(Clusters clusters, String... options) throws Exception {
        cluster = clusters.hyperv(0, Duration.ofSeconds(20), options);
        replicate("dc1", "node1", "hv2");
        replicate("sql1", "node1", "hv2");
        replicate("dc2", "node2", "hv1");
        cluster.until(() -> {
            cluster.tryRun("vm add --all --yes");
            assertThat(cluster.vms().findValues("safeUntil")).hasSize(3);
        });
        cluster.awaitStatus("(?s)Healthy.*protection +3 recoverable from replicas\n");
        cluster.until(
                () -> assertThat(cluster.run("validate")).contains("\n3 of 3 VMs could be recovered from replicas"));
        assertThat(cluster.run("capacity"))
                .contains("\nno VM fails over automatically")
                .doesNotContain("may fail");
        inbox = clusters.closeLater(new Inbox(cluster));
        inbox.subscribe(clusters.folder());
    }

    private void replicate(String vm, String node, String replicaHost) throws Exception {
        cluster.create(vm, node, "&start=2&folder=D:\\vms\\" + vm);
        cluster.control("vm/copy?as=replica&seconds=30&to=" + replicaHost + "&vm=" + vm);
        cluster.control("vm/replication?do=connect&host=" + replicaHost + "&vm=" + vm);
        cluster.awaitUnclustered(vm, node);
    }
}
