package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All data of the ZooKeeper servers is lost: the guests run on, and one command puts them back on record. */
interface LostRecordsSteps extends OnJoinedHosts {
    /** It goes first, so that the later steps show that the new ensemble can change its members too. */
    @Test
    @Order(1)
    default void lostRecordsMeanSafeModeUntilABackupIsRestored(@TempDir Path folder) throws Exception {
        HypervCluster cluster = cluster();
        Path backup = folder.resolve("cluster.backup");
        hosts().place(DB, "node1");
        hosts().place(WEB, "node2");
        lengthenLeases();
        cluster.run("rules add apart separate " + DB + " " + WEB);
        cluster.run("node drain node3 --wait");
        cluster.run("backup " + backup);
        long restarts = restarts(DB);

        loseAllServers(folder);
        cluster.control("vm/crash?vm=" + WEB);
        hosts().start("node1");
        hosts().start("node2");

        cluster.until(() -> assertThat(cluster.tryRun("status").all()).contains("safe mode"));
        assertThat(cluster.tryRun("backup " + backup).err()).contains("was not overwritten");
        assertThat(cluster.tryRun("restore " + backup).err()).contains("have not rejoined", "node3");
        hosts().start("node3");
        cluster.awaitStatus("nodes +3: 3 Up");
        cluster.run("restore " + backup + " --dry-run");
        assertThat(cluster.vms()).isEmpty();

        cluster.run("restore " + backup);

        Path again = folder.resolve("again.backup");
        cluster.until(() -> {
            cluster.run("backup " + again);
            assertThat(again).hasSameTextualContentAs(backup);
        });
        assertThat(cluster.run("restore " + backup)).contains("0 done, 0 refused");
        assertThat(cluster.tryRun("status").all()).doesNotContain("safe mode");
        awaitWorking(DB);
        awaitWorking(WEB);
        assertThat(restarts(DB)).isEqualTo(restarts);
        cluster.run("rules remove apart");
    }

    @Test
    @Order(2)
    default void aRestoreAddsARemovedVmAndItsRulesWithoutDisturbingIt(@TempDir Path folder) throws Exception {
        Path backup = folder.resolve("cluster.backup");
        long restarts = restarts(DB);
        procedure("vms: Affinity and anti-affinity rules")
                .with("dc1 dc2", DB + " " + WEB)
                .with("web1 cache1", WEB + " " + SPARE)
                .follow();
        procedure("troubleshooting: Back up the cluster database")
                .with("prod.backup", backup)
                .follow();
        removeRules();
        cluster().run("vm remove " + DB + " --yes");
        cluster().until(() -> assertThat(cluster().status()).containsPattern("unclustered.*" + DB));

        assertThat(procedure("troubleshooting: Restore the cluster database")
                        .with("prod.backup", backup)
                        .follow())
                .contains("done: add " + DB + " without starting it");

        removeRules();
        awaitWorking(DB);
        assertThat(restarts(DB)).isEqualTo(restarts);
    }

    /** Fails unless both rules of the manual exist. */
    private void removeRules() {
        cluster().run("rules remove dc-apart");
        cluster().run("rules remove shop");
    }

    /** The guests run on only if their leases outlast the restart of all agents. */
    private void lengthenLeases() {
        cluster().run("config set lease.duration=50s");
        cluster()
                .until(() -> assertThat(hosts().nodes())
                        .allMatch(node ->
                                cluster().leaseEnd(node).isAfter(Instant.now().plusSeconds(40))));
    }

    /** Killed servers cannot leave the ensemble first, so every node remembers the same members. */
    private void loseAllServers(Path dump) throws IOException {
        List<ProcessHandle> killed = new ArrayList<>();
        for (String node : hosts().nodes()) {
            ProcessHandle server = hosts().server(node).process().orElseThrow();
            killed.addAll(List.of(cluster().agent(node), server));
            cluster().killAgent(node);
            server.destroyForcibly();
        }
        cluster().until(() -> assertThat(killed).allMatch(LabNode::hasExited));
        for (String node : hosts().nodes()) {
            Files.move(hosts().server(node).folder(), dump.resolve(node));
        }
    }
}
