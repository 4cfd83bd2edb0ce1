package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Drover with VMs of its own, beside a Windows failover cluster of the same three hosts. */
@WithClusters
@Tag("campaign")
class WindowsDayLabTest {
    private HypervCluster cluster;

    @BeforeEach
    void bringUp(Clusters clusters) throws Exception {
        cluster = clusters.hyperv();
        cluster.control("cluster?nodes=hv1,hv2,hv3");
        for (int i = 0; i < 6; i++) {
            role("role-" + i, HypervCluster.NODES.get(i % 3));
        }
        for (String node : HypervCluster.NODES) {
            cluster.add("own-" + node, node, "");
        }
    }

    private void role(String vm, String node) throws Exception {
        cluster.create(vm, node, "&folder=C:\\ClusterStorage\\Volume1\\" + vm);
        cluster.control("cluster/role?vm=" + vm + "&name=Group of " + vm);
    }

    private List<String> rolesOn(String node) throws Exception {
        return cluster.report("roles").stream()
                .filter(line -> line.endsWith(" " + HypervCluster.hostOf(node)))
                .toList();
    }

    @AfterEach
    void droverHasTouchedNoRole() throws Exception {
        assertThat(cluster.report("touches")).noneMatch(line -> line.contains("CALLER_OF_ROLE"));
    }

    /** The Windows cluster's day passes in three minutes. Drover keeps its own time, so the test may take longer. */
    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void inADayOfDrainsBalancingAndFailuresNoVmIsTouchedByBoth() throws Exception {
        for (int i = 0; i < 6; i++) {
            cluster.awaitRunning("role-" + i, HypervCluster.NODES.get(i % 3));
        }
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
                assertThat(vm.path("state").asString())
                        .as(vm.path("name").asString())
                        .isEqualTo("Running");
                assertThat(vm.path("node").asString())
                        .as(vm.path("name").asString())
                        .isNotEqualTo(node);
            });
        });
        cluster.revive(node);
        cluster.awaitAllUp();
    }
}
