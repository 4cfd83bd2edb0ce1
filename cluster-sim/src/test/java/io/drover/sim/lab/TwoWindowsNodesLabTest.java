package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two nodes of a Windows cluster, which has a witness although Drover has none. */
@WithClusters
class TwoWindowsNodesLabTest {
    @Test
    @Timeout(600)
    void whenOneDiesTheOtherReportsItAndSendsTheAlert(Clusters clusters) throws Exception {
        HypervCluster cluster = clusters.hyperv(
                0, Duration.ofSeconds(30), "--tls", "--nodes", "2", "--windows-cluster", "--roles", "2");
        cluster.control("cluster?resiliency=10");
        Inbox inbox = clusters.closeLater(new Inbox(cluster));
        inbox.subscribe(clusters.folder());

        cluster.crash("node1");

        cluster.awaitTruth("role1", "restarts 1 hosts HV1>HV2");
        cluster.awaitStatus("(?i)WINCLUSTER +node +hv1 +down");
        cluster.awaitStatus("(?i)role +role1 +online +hv2");
        assertThat(cluster.tryRun("status").code()).isNotZero();
        assertThat(inbox.onlyMessage()).contains("CRITICAL").containsPattern("(node1|hv1) is down");
        cluster.until(() -> assertThat(cluster.tryRun("incident").all()).contains("Windows restarted role1 on node2"));
        assertThat(cluster.truth("role2")).isEqualTo("restarts 0 hosts HV2");
    }
}
