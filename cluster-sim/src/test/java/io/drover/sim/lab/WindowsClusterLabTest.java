package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Drover beside a Windows failover cluster of the same three hosts. */
@Tag("laboratory")
@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launcher of drover-sim that is written here is a shell script")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WindowsClusterLabTest {
    private static Estate estate;

    @BeforeAll
    static void bringUp(@TempDir Path home) throws Exception {
        estate = new Estate(home);
        estate.control("cluster?nodes=hv1,hv2,hv3");
        for (int i = 0; i < 6; i++) {
            role("role-" + i, Estate.NODES.get(i % 3), "");
        }
        for (String node : Estate.NODES) {
            estate.add("own-" + node, node, "");
        }
    }

    @AfterAll
    static void takeDown() {
        estate.close();
    }

    private static void role(String vm, String node, String policy) throws Exception {
        estate.create(vm, node, "&folder=C:\\ClusterStorage\\Volume1\\" + vm);
        estate.control("cluster/role?vm=" + vm + "&name=Group of " + vm + policy);
    }

    private static List<String> rolesOn(String node) throws Exception {
        return estate.cluster.report("roles").stream()
                .filter(line -> line.endsWith(" " + Estate.hostOf(node)))
                .toList();
    }

    private static void awaitWindowsNode(String node, String state) {
        estate.awaitStatus("(?i)WINCLUSTER +node +" + Estate.hostOf(node) + " +" + state);
    }

    @AfterEach
    void droverHasTouchedNoRole() throws Exception {
        assertThat(estate.cluster.report("touches")).noneMatch(line -> line.contains("CALLER_OF_ROLE"));
    }

    @Test
    @Order(1)
    void theStatusShowsItsNodesRolesAndVolumesAndRolesAreNotAdded() {
        awaitWindowsNode("node3", "up");
        estate.until(() -> assertThat(estate.status())
                .containsPattern("volume +C:\\\\ClusterStorage\\\\Volume1 +online")
                .containsPattern("role +role-0 +online")
                .containsPattern("role +role-4 +online")
                .containsPattern("role +role-5 +online")
                .doesNotContain("unclustered"));

        assertThat(estate.drover("vm add role-0").all()).contains("only one manager", "--take-over");
        assertThat(estate.succeeds("vm add --all"))
                .containsPattern("role-0 +LeftOut")
                .doesNotContain("Added");
        estate.succeeds("vm add role-0 --care watched");
        estate.awaitRunning("role-0", "node1");
    }

    @Test
    @Order(2)
    void aDrainHasItDrainTheNodeAndAResumeBringsItsRolesBack() throws Exception {
        estate.succeeds("node drain node1 --wait");

        assertThat(rolesOn("node1")).isEmpty();
        awaitWindowsNode("node1", "drained");
        estate.until(() -> assertThat(estate.field("role-0", "node")).isIn("node2", "node3"));

        estate.succeeds("node resume node1 --failback immediate --wait");

        awaitWindowsNode("node1", "up");
        estate.until(() -> assertThat(rolesOn("node1")).hasSize(2));
        estate.awaitRunning("role-0", "node1");
        assertThat(estate.truth("role-0")).matches("restarts 0 hosts HV1>HV.>HV1");
    }

    @Test
    @Order(3)
    void aMaintenanceRunWorksOnlyOnANodeWithoutRoles(@TempDir Path folder) throws Exception {
        String command = "cd '" + folder + "'; touch begun; until test -e done; do sleep 0.1; done";
        try (Command run =
                estate.cluster.start("maintenance", "run", "--nodes", "node2", "--command", command, "--yes")) {
            try {
                estate.until(() -> assertThat(folder.resolve("begun")).exists());
                assertThat(rolesOn("node2")).isEmpty();
            } finally {
                Files.createFile(folder.resolve("done"));
            }
            assertThat(run.result().code()).as(run.result().all()).isZero();
        }

        awaitWindowsNode("node2", "up");
        estate.until(() -> assertThat(rolesOn("node2")).hasSize(2));
    }

    @Test
    @Order(4)
    void aRefusedCallFailsTheDrainWithItsCmdlet() throws Exception {
        estate.control("misbehave?name=cluster-refuses");
        Command.Result drain = estate.drover("node drain node3 --wait");
        estate.control("misbehave?name=cluster-refuses&on=false");
        estate.succeeds("node resume node3 --failback immediate --wait");

        assertThat(drain.code()).as(drain.all()).isNotZero();
        assertThat(drain.all()).contains("Suspend-ClusterNode -Name HV3 -Drain");
        assertThat(rolesOn("node3")).hasSize(2);
    }

    @Test
    @Order(5)
    void failingHealthEvacuatesItsRolesToo() throws Exception {
        estate.awaitRunning("own-node3", "node3");

        estate.control("misbehave?name=switches-failed&host=hv3");
        try {
            awaitWindowsNode("node3", "drained");
            assertThat(rolesOn("node3")).isEmpty();
        } finally {
            estate.control("misbehave?name=switches-failed&host=hv3&on=false");
        }

        awaitWindowsNode("node3", "up");
    }

    @Test
    @Order(6)
    void aRoleIsTakenOverWithItsPoliciesAndHandedBackWhileItRuns() throws Exception {
        role("dc1", "node1", "&priority=3000&preferred=hv2,hv1&possible=hv1,hv2&apart=Domain Controllers");
        role("dc2", "node3", "&priority=1000&apart=Domain Controllers");

        estate.awaitStatus("(?s)(role +dc. +online.*){2}");
        estate.succeeds("vm add dc1 dc2 --take-over");

        estate.awaitField("dc1", "care", "Protected");
        estate.awaitField("dc2", "care", "Protected");
        assertThat(estate.cluster.report("roles")).noneMatch(line -> line.contains("dc"));
        assertThat(estate.succeeds("vm show dc1"))
                .containsPattern("priority +High")
                .contains("preferredOwners=node2,node1", "possibleOwners=node1,node2");
        assertThat(estate.field("dc2", "priority")).isEqualTo("Low");
        assertThat(estate.succeeds("rules list")).containsPattern("apart-Domain-Controllers .*dc1, dc2");
        estate.succeeds("vm migrate dc1 --to node2 --wait");
        estate.awaitTruth("dc1", "restarts 0 hosts HV1>HV2");

        estate.succeeds("rules remove apart-Domain-Controllers");
        estate.succeeds("vm set dc2 care=watched");
        estate.control("cluster/role?vm=dc2");
        estate.succeeds("vm remove dc2");

        estate.awaitStatus("role +dc2 +online");
        assertThat(estate.touches("dc2")).isEmpty();
        assertThat(estate.truth("dc2")).isEqualTo("restarts 0 hosts HV3");
    }

    /** The Windows cluster's day passes in three minutes. Drover keeps its own time, so the test may take longer. */
    @Test
    @Order(7)
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void inADayOfDrainsBalancingAndFailuresNoVmIsTouchedByBoth() throws Exception {
        List<String> before = estate.cluster.report("touches");
        estate.control("cluster?pace=480");

        for (String node : List.of("node1", "node3")) {
            estate.control("cluster/drain?host=hv2");
            estate.until(() -> assertThat(rolesOn("node2")).isEmpty());
            estate.control("cluster/resume?host=hv2");
            awaitHalfHour(halfHour() + 3);
            estate.succeeds("node drain " + node + " --wait");
            estate.succeeds("node resume " + node + " --failback immediate --wait");
            awaitHalfHour(halfHour() + 2);
            fail(node);
        }
        awaitHalfHour(48);

        List<String> touches = new ArrayList<>(estate.cluster.report("touches"));
        touches.removeAll(before);
        assertThat(touches)
                .anyMatch(line -> line.contains("CLUSTER failover"))
                .anyMatch(line -> line.contains("CLUSTER move"))
                .anyMatch(line -> line.contains("CALLER RealizePlannedSystem"));
        assertThat(touchedBy("CALLER", touches)).doesNotContainAnyElementsOf(touchedBy("CLUSTER", touches));
        assertThat(estate.cluster.truth().doubles()).isEmpty();
    }

    private static List<String> touchedBy(String hand, List<String> touches) {
        return touches.stream()
                .filter(line -> line.contains(" " + hand))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
    }

    /** Returns how often the Windows cluster has balanced its nodes, if they needed it. */
    private static int halfHour() throws Exception {
        return Integer.parseInt(estate.cluster.report("roles").get(0).replaceAll("\\D", ""));
    }

    private static void awaitHalfHour(int number) {
        estate.until(() -> assertThat(halfHour()).isGreaterThanOrEqualTo(number));
    }

    private static void fail(String node) throws Exception {
        estate.cluster.crash(node);
        estate.until(() -> {
            assertThat(rolesOn(node)).isEmpty();
            assertThat(estate.cluster.vms()).isNotEmpty().allSatisfy(vm -> {
                assertThat(vm.path("state").asText())
                        .as(vm.path("name").asText())
                        .isEqualTo("Running");
                assertThat(vm.path("node").asText())
                        .as(vm.path("name").asText())
                        .isNotEqualTo(node);
            });
        });
        estate.cluster.revive(node);
        estate.awaitAllUp();
    }
}
