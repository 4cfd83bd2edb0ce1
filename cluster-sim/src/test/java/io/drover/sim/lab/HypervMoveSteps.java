package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** VMs leave healthy hosts. */
interface HypervMoveSteps {
    SambaSite site();

    HypervCluster cluster();

    @Test
    default void aDrainAndItsFailbackRestartNothing() throws Exception {
        site().add("drained", "node1", "");
        site().add("bystander", "node3", "");
        assertThat(cluster().run("vm migrate drained --dry-run")).contains("the hosts found no compatibility problems");
        site().repairBy(() -> cluster().tryRun("node resume node1 --yes"));

        Command.Result drain = cluster().droverProcess("node", "drain", "node1", "--wait", "--yes");
        assertThat(drain.code()).as(drain.all()).isZero();
        String history =
                "restarts 0 hosts HV1>" + HypervCluster.hostOf(cluster().field("drained", "node"));
        assertThat(site().history("drained")).isEqualTo(history);

        cluster().run("node resume node1 --failback immediate --wait --yes");
        assertThat(site().history("drained")).isEqualTo(history + ">HV1");
        assertThat(site().history("bystander")).isEqualTo("restarts 0 hosts HV3");
    }

    @Test
    @Tag("long")
    default void aVmMovesBySavingByARestartAndWhileItIsOff() throws Exception {
        site().add("moved", "node1", "");

        cluster().run("vm migrate moved --to node2 --type quick --wait --yes");
        assertThat(site().history("moved")).isEqualTo("restarts 0 hosts HV1>HV2");

        cluster().run("vm migrate moved --to node1 --type restart --wait --yes");
        assertThat(site().history("moved")).isEqualTo("restarts 1 hosts HV1>HV2>HV1");

        cluster().run("vm stop moved --wait --yes");
        site().repairBy(() -> cluster().tryRun("node resume node1 --yes"));
        cluster().run("node drain node1 --wait --yes");
        cluster().run("vm start moved --wait");
        assertThat(site().history("moved")).matches("restarts 2 hosts HV1>HV2>HV1>HV[23]");
    }

    @Test
    default void aHostThatTakesNoMigrationsIsNamedBeforeAnyIsTried() throws Exception {
        site().add("refused", "node1", "");
        site().repairBy(() -> cluster().control("host/setup?host=hv2&migration=true"));
        cluster().control("host/setup?host=hv2&migration=false");

        Command.Result planned = cluster().tryRun("vm migrate refused --to node2 --dry-run");
        assertThat(planned.code()).as(planned.all()).isEqualTo(3);
        assertThat(planned.out()).contains("MIGRATION_DISABLED", "Enable-VMMigration");
        Command.Result automatic = cluster().tryRun("vm migrate refused --to node2 --type auto --yes");
        assertThat(automatic.code()).as(automatic.all()).isEqualTo(3);
        assertThat(automatic.err()).contains("it would not move live");

        site().awaitProblem("node2.*enabled is false, wanted: true");
        assertThat(site().history("refused")).isEqualTo("restarts 0 hosts HV1");
    }

    @Test
    @Tag("long")
    default void aRollingUpdateRebootsAHostAndBringsItsVmBack() throws Exception {
        String node = SambaSite.UPDATED;
        site().add("patched", node, "");

        cluster().until(() -> cluster().run("rolling-update start --nodes " + node + " --yes"));
        site().repairBy(() -> {
            var _ = cluster().tryRun("rolling-update cancel --yes");
            var _ = cluster().tryRun("rolling-update dismiss " + node + " --yes");
            var _ = cluster().tryRun("node resume " + node + " --yes");
        });
        cluster().until(() -> assertThat(site().file("reboot")).exists());
        cluster().crash(node);
        WorkedHosts.forgetBoot(cluster().dataFolder(node));
        cluster().revive(node);

        cluster()
                .until(() -> assertThat(
                                cluster().tryRun("rolling-update status").out())
                        .containsPattern(node + " +Done"));
        cluster().awaitRunning("patched", node);
        assertThat(site().history("patched")).matches("restarts 0 hosts HV1>HV[23]>HV1");
    }

    @Test
    default void aTestFailoverRefusesWrongNodesAndFolders() {
        assertThat(cluster().tryRun("host test-failover node1 nod2").all()).contains("did you mean 'node2'");
        assertThat(cluster().tryRun("host test-failover node1 node1").all()).contains("the same node");
        assertThat(cluster()
                        .tryRun("host test-failover node1 node2 --folder \\\\fs\\vms\\none")
                        .all())
                .contains("does not find");
    }
}
