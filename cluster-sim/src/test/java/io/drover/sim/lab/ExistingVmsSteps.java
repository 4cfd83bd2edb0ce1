package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** VMs that were in production before Drover come under its care. */
interface ExistingVmsSteps extends OnJoinedHosts {
    @Test
    @Tag("long")
    @Order(5)
    default void oneCommandAddsVmsOfAllKindsAndDisturbsNoGuest() throws Exception {
        HypervCluster cluster = cluster();
        List<String> running = List.of("plain", "dda", "local");
        cluster.create("plain", "node1", "&mib=4096");
        cluster.create("dda", "node2", "&with=dda");
        cluster.create("local", "node3", "&folder=D:\\vms\\local");
        cluster.create("template", "node3", "&on=false");
        cluster.control("vm/copy?vm=plain&as=replica&to=hv3");
        cluster.control("vm/report?vm=plain&item=FullyQualifiedDomainName&data=shop.corp.example");
        cluster.until(() -> assertThat(cluster.run("vm discover"))
                .containsPattern("dda .*migration only")
                .containsPattern("local .*migration only")
                .containsPattern("template .*highly available")
                .containsPattern("plain +node1 .*shop.corp.example")
                .containsPattern("plain +node3 .*it is a replica"));

        assertThat(cluster.run("vm add --all"))
                .containsPattern("(?m)^dda +Added .*migration only .*a device of its host")
                .containsPattern("(?m)^local +Added .*migration only .*its host's own disks")
                .containsPattern("plain +LeftOut .*replica");

        running.forEach(this::awaitWorking);
        awaitProtected("plain");
        cluster.awaitField("template", "state", "Off");
        assertThat(cluster.field("plain", "care")).isEqualTo("Protected");
        assertThat(cluster.field("plain", "memory")).isEqualTo(Long.toString(4L << 30));
        assertThat(cluster.run("vm add --all")).doesNotContain("Added");
        for (String vm : running) {
            assertThat(cluster.touches(vm)).as("changes to " + vm).isEmpty();
            assertThat(restarts(vm)).isZero();
        }
        assertThat(cluster.report("touches"))
                .as("only highly available VMs get other automatic actions")
                .noneMatch(line -> line.startsWith("dda ") || line.startsWith("local "));

        // They would hold up the drains of later steps.
        cluster.run("vm stop plain dda local --off --wait --yes");
        cluster.run("vm remove plain dda local template --yes");
    }

    @Test
    @Order(6)
    default void anUnclusteredVmIsShownAndKeepsItsHostFromBeingUpdated() throws Exception {
        HypervCluster cluster = cluster();
        cluster.create("stranger", "node2", "");
        try {
            cluster.awaitStatus("on node2: .*stranger");

            Command.Result run = cluster.tryRun("rolling-update run --nodes node2 --command false --yes");

            assertThat(run.code()).as(run.all()).isOne();
            assertThat(run.all())
                    .contains("stranger", "it is not in the cluster", "allow such VMs to stay")
                    .doesNotContain("running the command");
            cluster.run("rolling-update dismiss node2 --yes");
        } finally {
            cluster.control("vm/state?vm=stranger&to=off");
        }
    }
}
