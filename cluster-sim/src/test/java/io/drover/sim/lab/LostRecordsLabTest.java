package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** All data of the ZooKeeper servers is lost: the guests run on, and one command puts them back on record. */
@WithClusters
class LostRecordsLabTest {
    private static final List<String> VMS = List.of("vm1", "vm2");

    private static Lab lab;

    @BeforeAll
    static void start(Clusters clusters) {
        lab = clusters.lab(LabNode::setUsualLease, 1024, 1024, 1024);
        // The guests run on only if their leases outlast the restart of all agents and servers.
        lab.setLease(Duration.ofMinutes(1));
        lab.addGuest("vm1", "node1", 48, 8);
        lab.addGuest("vm2", "node2", 48, 8);
        lab.awaitAllUp();
        lab.awaitVoters();
    }

    @Test
    void theClusterStaysInSafeModeUntilItIsRestoredAndArmed() throws IOException {
        String backup = lab.root().resolve("cluster.backup").toString();
        lab.succeeds("rules", "add", "apart", "separate", "vm1", "vm2");
        lab.succeeds("node", "drain", "node3", "--wait");
        lab.succeeds("vm", "add", "spare", "--memory", "32MiB", "--state", "off");
        lab.addGuest("crashes", "node1", 32, 1);
        Guests.assertCounting(lab, List.of("crashes"));
        // Otherwise the second backup would know more about this VM than the first.
        await().atMost(Lab.LIMIT)
                .until(() -> lab.drover("events", "--vm", "crashes").out().contains("has its configuration recorded"));
        lab.succeeds("backup", backup);
        lab.nodes().parallelStream().forEach(LabNode::stopAgent);
        lab.node("node1").guest("crashes").orElseThrow().destroyForcibly();
        for (LabNode node : lab.nodes()) {
            LabRunCommand.remove(lab.root().resolve(node.name()).resolve("zookeeper"));
        }
        lab.nodesBut("node3").forEach(LabNode::startAgent);

        lab.awaitStatus("safe mode", status -> lab.drover("status").all().contains("safe mode"));
        assertThat(lab.drover("backup", backup).err()).contains("was not overwritten");
        assertThat(lab.drover("restore", backup).err()).contains("have not rejoined", "node3");
        lab.node("node3").startAgent();
        lab.awaitAllUp();
        lab.succeeds("restore", backup, "--dry-run");
        assertThat(lab.status().getVmsList()).isEmpty();

        lab.succeeds("restore", backup);

        Path again = lab.root().resolve("again.backup");
        lab.succeeds("backup", again.toString());
        assertThat(again).hasSameTextualContentAs(Path.of(backup));
        assertThat(lab.drover("restore", backup).out()).contains("0 done, 0 refused");
        assertThat(lab.drover("status").all()).doesNotContain("safe mode");
        Guests.assertCounting(lab, VMS);
        Guests.assertCounting(lab, List.of("crashes"));

        lab.succeeds("vm", "remove", "vm1");
        assertThat(lab.drover("restore", backup).err()).contains("done: add vm1 without starting it");
        Guests.assertCounting(lab, VMS);
        Guests.assertUnharmed(lab, VMS);
    }
}
