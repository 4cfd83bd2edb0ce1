package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;

/** Whole agents on Japanese hosts whose management services end, hang, restart and refuse the account. */
@WithClusters
class HypervServiceTest {
    @Test
    void statusSaysWhatIsWrongAndNoVmRestarts(Clusters clusters) throws Exception {
        HypervCluster cluster = clusters.hyperv(3, Lab.LONG_LEASE, "--locale", "ja-JP");

        // All hosts fail together, so that their probes only warn and no VM is evacuated.
        misbehave(cluster, true, "service-ended", "vms-hidden", "slow-provider");
        awaitCauses(
                cluster,
                "its service vmms has probably stopped",
                "so the account probably lacks rights",
                "no answer within");
        misbehave(cluster, true, "access-denied");
        misbehave(cluster, false, "service-ended");
        awaitCauses(cluster, "ACCESS_DENIED");
        misbehave(cluster, false, "access-denied", "vms-hidden", "slow-provider");
        cluster.control("restart?host=hv1");

        await("a healthy cluster").atMost(Lab.LIMIT).untilAsserted(() -> cluster.succeeds("status"));
        assertThat(cluster.truth().vms())
                .hasSize(3)
                .allMatch(vm -> cluster.truth().restarts(vm) == 0);
        assertThat(cluster.truth().doubles()).isEmpty();
    }

    /** Takes one misbehaviour for each host, from the first. */
    private static void misbehave(HypervCluster cluster, boolean isOn, String... names) throws Exception {
        for (int i = 0; i < names.length; i++) {
            cluster.control("misbehave?host=hv" + (i + 1) + "&on=" + isOn + "&name=" + names[i]);
        }
    }

    private static void awaitCauses(HypervCluster cluster, String... causes) {
        await("the causes").atMost(Lab.LIMIT).untilAsserted(() -> {
            String status = cluster.drover("status").out();
            for (int i = 0; i < causes.length; i++) {
                assertThat(status)
                        .containsPattern("node" + (i + 1) + " .*health check hypervisor warning.*" + causes[i]);
            }
        });
    }
}
