package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Real agents monitor the replication of a watched VM on a host's own disks. */
@WithClusters
class HypervReplicaTest {
    @Test
    void anOverdueReplicaIsAProblemUntilReplicationResumes(Clusters clusters) throws Exception {
        HypervCluster cluster = clusters.hyperv();
        cluster.create("files", "node1", "&folder=D:\\vms\\files");
        cluster.control("vm/copy?vm=files&as=replica&to=hv2");
        cluster.control("vm/replication?vm=files&seconds=7200");
        cluster.run("vm add files --protection monitor-only");

        cluster.awaitStatus("files +failing +primary +replicating +HV2 +2 ?h");
        assertThat(cluster.status()).contains("Degraded", "the replica of files is not kept current");
        assertThat(cluster.run("vm show files")).containsPattern("peer +HV2").contains("Measure-VMReplication");
        assertThat(cluster.tryRun("validate -o json").all()).contains("\"overdue\"", "\"not_reversible\"");

        cluster.control("vm/replication?vm=files&do=resume");
        cluster.awaitStatus("files +warning +primary +replicating");
        assertThat(cluster.status()).doesNotContain("not kept current");
        assertThat(cluster.touches("files")).isEmpty();
    }
}
