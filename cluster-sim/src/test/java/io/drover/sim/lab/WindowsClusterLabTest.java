package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Drover beside a Windows failover cluster of the same three hosts. */
@WithClusters
class WindowsClusterLabTest {
    private HypervCluster cluster;

    @BeforeEach
    void bringUp(Clusters clusters) throws Exception {
        cluster = clusters.hyperv();
        cluster.control("cluster?nodes=hv1,hv2,hv3");
        for (int i = 0; i < 6; i++) {
            role("role-" + i, HypervCluster.NODES.get(i % 3), "");
        }
        for (String node : HypervCluster.NODES) {
            cluster.add("own-" + node, node, "");
        }
    }

    private void role(String vm, String node, String policy) throws Exception {
        cluster.create(vm, node, "&folder=C:\\ClusterStorage\\Volume1\\" + vm);
        cluster.control("cluster/role?vm=" + vm + "&name=Group of " + vm + policy);
    }

    private List<String> rolesOn(String node) throws Exception {
        return cluster.report("roles").stream()
                .filter(line -> line.endsWith(" " + HypervCluster.hostOf(node)))
                .toList();
    }

    private void awaitWindowsNode(String node, String state) {
        cluster.awaitStatus("(?i)WINCLUSTER +node +" + HypervCluster.hostOf(node) + " +" + state);
    }

    @AfterEach
    void droverHasTouchedNoRole() throws Exception {
        assertThat(cluster.report("touches")).noneMatch(line -> line.contains("CALLER_OF_ROLE"));
    }

    @Test
    void rolesAreShownDrainedAndTakenOver(@TempDir Path folder) throws Exception {
        theStatusShowsItsNodesRolesAndVolumesAndRolesAreNotAdded();
        aDrainHasItDrainTheNodeAndAResumeBringsItsRolesBack();
        aRollingUpdateRunWorksOnlyOnANodeWithoutRoles(folder);
        aRefusedCallFailsTheDrainWithItsCmdlet();
        failingHealthEvacuatesItsRolesToo();
        aRoleIsTakenOverWithItsPoliciesAndHandedBackWhileItRuns();
        aVmThatIsNoRoleAnyMoreIsForgotten();
    }

    private void aVmThatIsNoRoleAnyMoreIsForgotten() throws Exception {
        cluster.control("cluster/role/remove?vm=role-4");

        cluster.awaitStatus("unclustered +on node.: role-4");
        assertThat(cluster.run("vm list")).contains("role-5").doesNotContain("role-4");
    }

    private void theStatusShowsItsNodesRolesAndVolumesAndRolesAreNotAdded() {
        awaitWindowsNode("node3", "up");
        cluster.until(() -> assertThat(cluster.status())
                .containsPattern("volume +C:\\\\ClusterStorage\\\\Volume1 +online")
                .containsPattern("role +role-0 +online")
                .containsPattern("role +role-4 +online")
                .containsPattern("role +role-5 +online")
                .doesNotContain("unclustered"));

        cluster.awaitRunning("role-1", "node2");
        assertThat(cluster.run("uptime")).contains("role-1");
        assertThat(cluster.tryRun("vm set role-* priority=low").all()).contains("skips the roles");
        cluster.run("vm set role-1 priority=low");
        assertThat(cluster.tryRun("vm add role-0").all()).contains("only one manager", "--adopt");
        assertThat(cluster.run("vm add --all"))
                .containsPattern("role-0 +LeftOut")
                .doesNotContain("Added");
        cluster.run("vm add role-0 --protection monitor-only");
        cluster.awaitRunning("role-0", "node1");
    }

    private void aDrainHasItDrainTheNodeAndAResumeBringsItsRolesBack() throws Exception {
        cluster.run("node drain node1 --wait");

        assertThat(rolesOn("node1")).isEmpty();
        awaitWindowsNode("node1", "drained");
        cluster.until(() -> assertThat(cluster.field("role-0", "node")).isIn("node2", "node3"));

        cluster.run("node resume node1 --failback immediate --wait");

        awaitWindowsNode("node1", "up");
        cluster.until(() -> assertThat(rolesOn("node1")).hasSize(2));
        cluster.awaitRunning("role-0", "node1");
        assertThat(cluster.truth("role-0")).matches("restarts 0 hosts HV1>HV.>HV1");
    }

    private void aRollingUpdateRunWorksOnlyOnANodeWithoutRoles(Path folder) throws Exception {
        String command = "cd '" + folder + "'; touch begun; until test -e done; do sleep 0.1; done";
        try (Command run = cluster.start("maintenance", "run", "--nodes", "node2", "--command", command, "--yes")) {
            try {
                cluster.until(() -> assertThat(folder.resolve("begun")).exists());
                assertThat(rolesOn("node2")).isEmpty();
            } finally {
                Files.createFile(folder.resolve("done"));
            }
            assertThat(run.result().code()).as(run.result().all()).isZero();
        }

        awaitWindowsNode("node2", "up");
        cluster.until(() -> assertThat(rolesOn("node2")).hasSize(2));
    }

    private void aRefusedCallFailsTheDrainWithItsCmdlet() throws Exception {
        cluster.control("misbehave?name=cluster-refuses");
        Command.Result drain = cluster.tryRun("node drain node3 --wait");
        cluster.control("misbehave?name=cluster-refuses&on=false");
        cluster.run("node resume node3 --failback immediate --wait");

        assertThat(drain.code()).as(drain.all()).isNotZero();
        assertThat(drain.all()).contains("Suspend-ClusterNode -Name HV3 -Drain");
        assertThat(rolesOn("node3")).hasSize(2);
    }

    private void failingHealthEvacuatesItsRolesToo() throws Exception {
        cluster.awaitRunning("own-node3", "node3");

        cluster.control("misbehave?name=switches-failed&host=hv3");
        try {
            awaitWindowsNode("node3", "drained");
            assertThat(rolesOn("node3")).isEmpty();
        } finally {
            cluster.control("misbehave?name=switches-failed&host=hv3&on=false");
        }

        awaitWindowsNode("node3", "up");
    }

    private void aRoleIsTakenOverWithItsPoliciesAndHandedBackWhileItRuns() throws Exception {
        role("dc1", "node1", "&priority=3000&preferred=hv2,hv1&possible=hv1,hv2&apart=Domain Controllers");
        role("dc2", "node3", "&priority=1000&apart=Domain Controllers");

        cluster.awaitStatus("(?s)(role +dc. +online.*){2}");
        cluster.run("vm add dc1 dc2 --adopt");

        cluster.awaitField("dc1", "care", "Protected");
        cluster.awaitField("dc2", "care", "Protected");
        assertThat(cluster.report("roles")).noneMatch(line -> line.contains("dc"));
        assertThat(cluster.run("vm show dc1"))
                .containsPattern("priority +High")
                .contains("preferredOwners=node2,node1", "possibleOwners=node1,node2");
        assertThat(cluster.field("dc2", "priority")).isEqualTo("Low");
        assertThat(cluster.run("rules list")).containsPattern("apart-Domain-Controllers .*dc1, dc2");
        cluster.run("vm migrate dc1 --to node2 --wait");
        cluster.awaitTruth("dc1", "restarts 0 hosts HV1>HV2");

        cluster.run("rules remove apart-Domain-Controllers");
        cluster.run("vm set dc2 protection=monitor-only");
        // The third change gives the VM its automatic actions back.
        cluster.until(() -> assertThat(cluster.touches("dc2")).containsExactly("CALLER ModifySystemSettings 3"));
        cluster.control("cluster/role?vm=dc2");
        cluster.run("vm remove dc2");

        cluster.awaitStatus("role +dc2 +online");
        assertThat(cluster.touches("dc2")).containsExactly("CALLER ModifySystemSettings 3");

        cluster.control("cluster/role?vm=dc1");
        cluster.awaitField("dc1", "care", "Watched");
        cluster.run("vm remove dc1");
        cluster.awaitStatus("role +dc1 +online");
        assertThat(cluster.truth("dc2")).isEqualTo("restarts 0 hosts HV3");
    }

    /** The Windows cluster's day passes in three minutes. Drover keeps its own time, so the test may take longer. */
    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    @Tag("release")
    void inADayOfDrainsBalancingAndFailuresNoVmIsTouchedByBoth() throws Exception {
        theStatusShowsItsNodesRolesAndVolumesAndRolesAreNotAdded();
        List<String> before = cluster.report("touches");
        cluster.control("cluster?pace=480");

        for (String node : List.of("node1", "node3")) {
            cluster.control("cluster/drain?host=hv2");
            cluster.until(() -> assertThat(rolesOn("node2")).isEmpty());
            cluster.control("cluster/resume?host=hv2");
            awaitHalfHour(halfHour() + 3);
            cluster.run("node drain " + node + " --wait");
            cluster.run("node resume " + node + " --failback immediate --wait");
            awaitHalfHour(halfHour() + 2);
            fail(node);
        }
        awaitHalfHour(48);

        List<String> touches = new ArrayList<>(cluster.report("touches"));
        touches.removeAll(before);
        assertThat(touches)
                .anyMatch(line -> line.contains("CLUSTER failover"))
                .anyMatch(line -> line.contains("CLUSTER move"))
                .anyMatch(line -> line.contains("CALLER RealizePlannedSystem"));
        assertThat(touchedBy("CALLER", touches)).doesNotContainAnyElementsOf(touchedBy("CLUSTER", touches));
        assertThat(cluster.truth().doubles()).isEmpty();
    }

    private static List<String> touchedBy(String hand, List<String> touches) {
        return touches.stream()
                .filter(line -> line.contains(" " + hand))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
    }

    /** Returns how often the Windows cluster has balanced its nodes, if they needed it. */
    private int halfHour() throws Exception {
        return Integer.parseInt(cluster.report("roles").get(0).replaceAll("\\D", ""));
    }

    private void awaitHalfHour(int number) {
        cluster.until(() -> assertThat(halfHour()).isGreaterThanOrEqualTo(number));
    }

    private void fail(String node) throws Exception {
        cluster.crash(node);
        cluster.until(() -> {
            assertThat(rolesOn(node)).isEmpty();
            assertThat(cluster.vms()).isNotEmpty().allSatisfy(vm -> {
                assertThat(vm.path("state").asText())
                        .as(vm.path("name").asText())
                        .isEqualTo("Running");
                assertThat(vm.path("node").asText())
                        .as(vm.path("name").asText())
                        .isNotEqualTo(node);
            });
        });
        cluster.revive(node);
        cluster.awaitAllUp();
    }
}
