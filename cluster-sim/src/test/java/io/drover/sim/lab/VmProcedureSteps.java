package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An administrator adds and rescues VMs with the manual's commands. */
interface VmProcedureSteps extends OnJoinedHosts {
    @Test
    @Order(3)
    default void aRunningVmIsDiscoveredAndAdded() throws Exception {
        long restarts = restarts(WEB);
        cluster().run("vm remove " + WEB + " --yes");
        cluster().awaitStatus("unclustered.*" + WEB);

        procedure("vms: Add VMs")
                .after("vm discover", found -> assertThat(found).containsPattern(WEB + " .*highly available"))
                .after("vm add", _ -> {
                    awaitFailoverPossible(DB, WEB);
                    awaitReadings();
                })
                .follow();

        assertThat(restarts(WEB)).isEqualTo(restarts);
    }

    @Test
    @Tag("long")
    @Order(PROCEDURES)
    default void aPromotedReplicaIsKept() throws Exception {
        cluster().add("wiki", "node1", "");
        cluster().control("vm/copy?vm=wiki&as=replica&to=hv2&folder=D:\\replicas\\wiki");
        cluster().control("vm/replication?vm=wiki&host=hv2&do=failover");
        cluster().control("vm/state?vm=wiki&host=hv2&to=running");
        cluster().awaitStatus("wiki has conflicting copies");
        cluster().control("vm/state?vm=wiki&host=hv1&to=off");
        cluster().until(() -> assertThat(cluster().field("wiki", "state")).isNotEqualTo("Running"));

        procedure("vms: Conflicting copies").with("vm01", "wiki").follow();

        cluster().awaitRunning("wiki", "node2");
        assertThat(runningOn("wiki")).containsExactly("HV2");
        cluster().until(() -> assertThat(cluster().status()).doesNotContain("conflicting copies"));
        discard("wiki");
        // The disks show the double run that this step has caused by hand, which later steps would take for Drover's.
        cluster().deleteDisksOf("wiki");
    }

    @Test
    @Tag("long")
    @Order(PROCEDURES)
    default void aHostIsConfirmedOffAndItsVmIsLaterRestoredFromABackup() throws Exception {
        failOverFromNode3("files");
        cluster().until(() -> assertThat(foldersOf("files")).anyMatch(path -> path.contains("\\files\\drover\\")));
        awaitWorking("files");
        hosts().makeWhole();
        cluster().until(() -> assertThat(foldersOf("files")).hasSize(1));
        String owner = cluster().field("files", "node");

        procedure("storage: Restore a VM after a failover")
                .with("vm03", "files")
                .after("vm stop", _ -> {
                    unregister("files", HypervCluster.hostOf(owner));
                    cluster().create("files", owner, "&on=false&mib=2048");
                })
                .follow();

        assertThat(runningOn("files")).hasSize(1);
        // Only the backup has this much memory. It may have started on another host.
        cluster().awaitField("files", "memory", Long.toString(2L << 30));
        cluster().until(() -> assertThat(foldersOf("files")).hasSize(1));
        discard("files");
    }

    /** It follows all other failovers, because the hosts import VMs in their existing folders from then on. */
    @Test
    @Tag("long")
    @Order(PROCEDURES + 1)
    default void aVmThatCannotStartFromItsNewFolderIsRepaired() throws Exception {
        String misbehaviour = "misbehave?name=guest-state-keeps-path";
        cluster().control(misbehaviour);
        try {
            failOverFromNode3("mail");
            cluster().awaitField("mail", "state", "Failed");
            hosts().start("node3");
            cluster().awaitStatus("run drover vm repair");

            procedure("storage: Repair a stale registration")
                    .with("vm03", "mail")
                    .follow();

            awaitWorking("mail");
            cluster().until(() -> assertThat(foldersOf("mail")).containsExactly("\\\\fs\\vms\\mail"));
        } finally {
            cluster().control(misbehaviour + "&on=false");
        }
        discard("mail");
    }

    /** Makes a VM the only one that runs on node3, and cuts that host's power. */
    private void failOverFromNode3(String vm) throws Exception {
        hosts().place(DB, "node1");
        hosts().place(WEB, "node2");
        cluster().add(vm, "node3", "");
        // With the defaults, the attempts to start a broken VM take over two minutes.
        cluster().run("vm set " + vm + " maxRestarts=0 maxRelocates=1 --yes");
        awaitProtected(vm);
        awaitFailoverPossible(vm);
        // Otherwise the cluster would fence the host by itself.
        cluster().run("failover suspend --reason test");
        hosts().cutPower("node3");
        cluster().until(() -> cluster().run("node confirm-dead node3 --reason test --dry-run"));

        procedure("troubleshooting: Confirm that a host is off").follow();

        cluster().awaitStatus("node3 +Down");
        cluster().run("failover resume");
    }

    /** Returns the folder of each of a VM's registrations. */
    private List<String> foldersOf(String vm) throws IOException, InterruptedException {
        return cluster().registrations(vm).values().stream()
                .map(each -> each.path("Path").asString())
                .toList();
    }

    /** The emulator removes a VM only as the first half of a restore. The second half would come after the journey. */
    private void unregister(String vm, String host) throws IOException, InterruptedException {
        cluster().control("vm/restore?seconds=86400&vm=" + vm + "&host=" + host);
    }

    private void discard(String vm) throws IOException, InterruptedException {
        cluster().run("vm stop " + vm + " --off --wait --yes");
        cluster().run("vm remove " + vm + " --yes");
        for (String host : cluster().registrations(vm).keySet()) {
            unregister(vm, host);
        }
    }
}
