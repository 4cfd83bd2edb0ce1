package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Real agents on two hosts with a witness, where the only other host already has a registration of the VM. */
@WithClusters
class HypervTwoHostsTest {
    @Test
    void aVmWithACheckpointReturnsToAHostThatNeverRebooted(Clusters clusters) throws Exception {
        HypervCluster cluster = clusters.hyperv(0, Duration.ofSeconds(15), "--witness");
        // The share appears with its first VM, and the first host must be empty for the test failover.
        cluster.create("other", "node2", "");
        cluster.run("host rehearse node1 node2 --restart-service --watch 2s --yes");
        cluster.create("dc", "node1", "");
        cluster.add("erp", "node1", "");
        cluster.control("vm/checkpoint?vm=erp");
        cluster.until(() -> assertThat(cluster.tryRun("status").code()).isZero());

        cluster.killAgent("node1");
        cluster.forbidStandIn("node1");
        cluster.awaitRunning("erp", "node2");
        cluster.startAgent("node1");
        cluster.awaitAllUp();
        cluster.crash("node2");

        cluster.until(() -> assertThat(cluster.truth("erp")).endsWith("HV1>HV2>HV1"));
        assertThat(cluster.log("node1")).contains("the service vmms is restarted");
        assertThat(cluster.truth("dc")).isEqualTo("restarts 0 hosts HV1");
        assertThat(cluster.report("truth")).noneMatch(line -> line.startsWith("LOST"));
    }

    @Test
    void aRestoreWithTheSameIdIsReportedAndItsRemovalStartsTheVm(Clusters clusters) throws Exception {
        HypervCluster cluster = clusters.hyperv(0, Duration.ofSeconds(15), "--witness");
        cluster.add("erp", "node1", "");
        cluster.control("vm/copy?vm=erp&as=restored&to=hv2&folder=\\\\fs\\vms\\last-week");
        cluster.awaitStatus("erp could not fail over.*another copy");
        assertThat(cluster.tryRun("validate -o json").all()).contains("remove that copy");

        cluster.crash("node1");
        cluster.awaitStatus("erp +Off.*another copy");
        cluster.control("vm/restore?vm=erp&host=hv2&seconds=3600");

        cluster.awaitTruth("erp", "restarts 1 hosts HV1>HV2");
    }
}
