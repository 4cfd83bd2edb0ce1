package io.drover.sim.lab;

import static io.drover.sim.lab.ReplicaPair.VMS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a pair says of its replicas, and how it tests them. */
interface ReplicationSteps extends ReplicaPairSteps {
    @Test
    default void aSoundPairPromisesRecoveryButNoAutomaticFailover() {
        pair().awaitProtected();

        cluster()
                .until(() -> assertThat(cluster().run("validate"))
                        .contains("\n4 of 4 VMs could be recovered from replicas", "drover quorum force"));
        assertThat(cluster().run("capacity"))
                .contains("\nno VM fails over automatically", "drover quorum force")
                .doesNotContain("may fail");
        assertThat(List.of("vm set dc prepareReplica=true", "replica failover --node node1 --yes"))
                .allSatisfy(line -> assertThat(cluster().tryRun(line))
                        .extracting(Command.Result::code)
                        .isEqualTo(3));
    }

    @Test
    @Tag("long")
    default void aTestOfAReplicaPassesAndLeavesNothingBehind() throws Exception {
        pair().awaitProtected();
        int guests = cluster().truth().vms().size();
        Map<String, Long> restarts = pair().restarts(VMS);

        cluster().run("replica test dc --wait --yes");
        Browser.of(cluster(), "replicas.test.js")
                .passes(
                        "a sound pair is green, and its capacity promises no automatic failover",
                        "a host's page shows its replicas, and offers no failover while it is up",
                        "a test failover passes");

        assertThat(pair().counters().propertyNames()).containsExactlyInAnyOrderElementsOf(VMS);
        assertThat(cluster().truth().vms()).as("the guests that have run").hasSize(guests + 2);
        assertThat(cluster().vms().findValues("lastTest"))
                .hasSize(2)
                .allMatch(test -> test.path("passed").asBoolean());
        pair().assertRestartsSince(restarts, 0);
    }

    @Test
    @Tag("long")
    @Order(WITH_MORE_VMS)
    default void anOverdueReplicaIsAProblemUntilReplicationResumes() throws Exception {
        pair().createReplicated("files", "node1");
        cluster().control("vm/replication?vm=files&seconds=7200");
        cluster().awaitUnclustered("files", "node1");
        cluster().run("vm add files --protection monitor-only");

        cluster().awaitStatus("files +failing +primary +replicating +HV2 +2 ?h");
        assertThat(cluster().status()).contains("Degraded", "the replica of files is not kept current");
        assertThat(cluster().run("vm show files")).containsPattern("peer +HV2").contains("Measure-VMReplication");
        assertThat(cluster().tryRun("validate -o json").all()).contains("\"overdue\"");

        cluster().control("vm/replication?vm=files&do=resume");
        cluster().until(() -> assertThat(cluster().run("status")).doesNotContain("not kept current"));
        assertThat(cluster().touches("files")).isEmpty();
    }
}
