package io.drover.sim.hyperv;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults of an emulated Windows cluster of two nodes and a witness, with one role on HV1. */
class EmulatedClusterTest extends ControlFixture {
    private static final String CLUSTER = Caller.WMI + "root/MSCluster/";
    private static final String ROLE = EmulatedHosts.spec("web").id();

    @BeforeEach
    void form() throws Exception {
        post(
                "cluster?nodes=hv1,hv2&witness=true&resiliency=10",
                "vm/create?vm=web&host=hv1&folder=C:%5CClusterStorage%5CVolume1%5Cweb",
                "cluster/role?vm=web");
        advance(2);
    }

    private static List<String> values(Caller host, String namespace, String type, String property) {
        return host.query(namespace, "SELECT * FROM " + type).stream()
                .map(row -> Caller.text(row, property))
                .toList();
    }

    private static boolean answers(Caller host) {
        return host.enumerate(CLUSTER + "MSCluster_Node", "").status() == 200;
    }

    private Caller.Answer pauseHv2() {
        String uri = CLUSTER + "MSCluster_Node";
        return hv2.send(Caller.envelope(
                uri + "/Pause",
                uri,
                Map.of("Name", "hv2"),
                "<p:Pause_INPUT xmlns:p=\"" + uri + "\"><p:DrainType>1</p:DrainType></p:Pause_INPUT>"));
    }

    private void rebootHv1() throws Exception {
        post("power-off?host=hv1");
        advance(3);
        post("power-on?host=hv1");
        hv1 = new Caller(hosts.endpoint("HV1"));
    }

    private void drainHv1() throws Exception {
        post("cluster/drain?host=hv1");
        advance(10);
    }

    @Test
    void oneNodeOfTwoTakesTheRolesOverOnlyWithTheWitness() throws Exception {
        post("cluster?witness=false", "power-off?host=hv1");
        advance(60);
        assertThat(answers(hv2)).isFalse();
        assertThat(get("roles")).contains("web HV1");

        post("cluster?witness=true");
        advance(3);

        assertThat(values(hv2, CLUSTER, "MSCluster_Node", "State")).containsExactly("1", "0");
        assertThat(get("truth")).contains(ROLE + " restarts 1 hosts HV1>HV2");
    }

    @Test
    void aNodeWithoutItsClusterServiceIsDownHasNoVoteAndLosesItsRoles() throws Exception {
        post("cluster/service?host=hv1&on=false");
        assertThat(answers(hv1)).isFalse();
        assertThat(values(hv2, CLUSTER, "MSCluster_Node", "State")).containsExactly("1", "0");
        advance(9);
        assertThat(get("roles")).contains("web HV1");
        advance(3);
        assertThat(get("truth")).contains(ROLE + " restarts 1 hosts HV1>HV2");

        post("cluster?witness=false");
        assertThat(answers(hv2)).isFalse();

        rebootHv1();
        assertThat(values(hv1, CLUSTER, "MSCluster_Node", "State")).containsExactly("0", "0");
    }

    @Test
    void aClusterServiceThatFailsKeepsItsNodeOutFromTheNextBoot() throws Exception {
        post("misbehave?name=cluster-service-fails&host=hv1");
        drainHv1();
        assertThat(get("cluster/state")).contains("node HV1 PAUSED", "role web HV2 ONLINE");

        rebootHv1();
        advance(600);
        assertThat(answers(hv1)).isFalse();
        assertThat(get("cluster/state")).contains("node HV1 DOWN");

        post("misbehave?name=cluster-service-fails&host=hv1&on=false");
        advance(1);
        assertThat(get("cluster/state")).contains("node HV1 PAUSED");
    }

    @Test
    void aPauseIsRefusedUntilTheStorageIsRepaired() throws Exception {
        post("cluster?repair=60", "misbehave?name=faults-with-extended-status");
        drainHv1();
        rebootHv1();
        post("cluster/resume?host=hv1&failback=true");

        advance(59);
        assertThat(pauseHv2().text()).contains(Long.toString(0x80071763L));
        assertThat(send("POST", "cluster/drain?host=hv2").body()).contains("degraded");
        assertThat(get("cluster/state")).contains("repairing true", "node HV2 UP", "role web HV1 ONLINE");
        advance(1);
        assertThat(pauseHv2().status()).isEqualTo(200);

        post("power-off?host=hv2");
        assertThat(get("truth"))
                .contains(ROLE + " restarts 0 hosts HV1>HV2>HV1")
                .doesNotContain("LOST");
    }

    @Test
    void aSecondNodeThatGoesDownDuringTheRepairLosesData() throws Exception {
        post("cluster?repair=60");
        rebootHv1();
        rebootHv1();
        assertThat(get("truth")).doesNotContain("LOST");

        post("power-off?host=hv2");

        assertThat(get("truth")).containsPattern("LOST .*HV2 went down before the storage of HV1 was repaired");
    }

    @Test
    void from2022OnADrainTakesTheDisksOutUntilTheResume() throws Exception {
        post("cluster?version=s2d-2022");
        drainHv1();
        rebootHv1();
        advance(60);
        assertThat(pauseHv2().text()).contains("degraded");
        assertThat(get("truth")).doesNotContain("LOST", "RISK");

        post("power-off?host=hv2");

        assertThat(get("truth")).containsPattern("LOST .*HV2 went down with the last copy");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void on2019AShutdownNeedsStorageMaintenanceMode(boolean isOn) throws Exception {
        post("cluster?version=s2d-2019");
        drainHv1();
        post("cluster/storage-maintenance?host=hv1&on=" + isOn);

        rebootHv1();

        assertThat(get("truth").contains("RISK HV1 shut down without storage maintenance mode"))
                .isNotEqualTo(isOn);
    }

    @ParameterizedTest
    @CsvSource({"online, 0", "none, 0", "failed, 1"})
    void anOrderlyShutdownCostsTheQuorumOnlyWithAFailedWitness(String witness, int restarts) throws Exception {
        post("cluster/witness?state=" + witness);
        drainHv1();

        rebootHv1();
        advance(5);

        assertThat(get("truth")).contains(ROLE + " restarts " + restarts + " hosts HV1>HV2");
        assertThat(get("truth").contains("the shutdown of HV1 cost the quorum")).isEqualTo(restarts == 1);
    }

    @Test
    void theVotesFollowTheNodesThatAreLeft() throws Exception {
        post("cluster?nodes=hv3");
        assertThat(values(hv1, CLUSTER, "MSCluster_Cluster", "WitnessDynamicWeight"))
                .containsExactly("0");

        post("power-off?host=hv3", "power-off?host=hv2");

        assertThat(values(hv1, CLUSTER, "MSCluster_Node", "DynamicWeight")).containsExactly("1", "1", "0");
    }

    @Test
    void aDrainIsRefusedWithoutAnotherNodeAndWhileItRuns() throws Exception {
        post("cluster/pause?host=hv1");
        assertThat(pauseHv2().text()).contains("No other cluster node");

        post("cluster/resume?host=hv1", "cluster/drain?host=hv2");

        assertThat(pauseHv2().text()).contains("already in progress");
    }

    @Test
    void aFailedRoleStaysFailedUntilItsVmRuns() throws Exception {
        post("cluster/role/fail?vm=web");
        advance(60);
        assertThat(values(hv2, CLUSTER, "MSCluster_ResourceGroup", "State")).containsExactly("0", "1", "2");
        assertThat(get("states")).containsPattern("HV1 OFF \\S+ web");

        post("vm/state?vm=web&to=running");
        advance(2);

        assertThat(get("cluster/state")).contains("role web HV1 ONLINE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"start-fails", "worker-start-fails"})
    void aRoleThatCannotStartIsFailed(String fault) throws Exception {
        post("misbehave?host=hv1&name=" + fault);

        rebootHv1();
        advance(5);

        assertThat(get("cluster/state")).contains("role web HV1 FAILED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"incoming-migration-fails", "worker-start-fails"})
    void nothingMovesToAHostWithABadUpdate(String fault) throws Exception {
        post("misbehave?host=hv1&name=" + fault);
        drainHv1();

        post("cluster/resume?host=hv1&failback=true", "vm/move?vm=vm02&to=hv1");
        advance(30);

        assertThat(get("cluster/state")).contains("node HV1 UP", "role web HV2 ONLINE");
        assertThat(get("touches")).contains("web CLUSTER move 1");
        assertThat(get("truth")).contains(ROLE + " restarts 0 hosts HV1>HV2\n", OTHER + " restarts 0 hosts HV2\n");
    }

    @Test
    void theVmsOfAVolumeWithoutAccessPause() throws Exception {
        post("cluster/volume?state=no-access");
        advance(5);
        assertThat(values(hv2, CLUSTER, "MSCluster_ClusterSharedVolume", "FaultState"))
                .containsExactly("2");
        assertThat(get("states")).containsPattern("PAUSED \\S+ web").containsPattern("RUNNING \\S+ vm01");

        post("cluster/volume?state=redirected");
        advance(5);

        assertThat(get("states")).containsPattern("RUNNING \\S+ web");
    }

    @Test
    void everyNodeListsTheWholePool() throws Exception {
        post("cluster/pool-disk?host=hv1&health=2", "cluster/pool-disk?host=hv2");
        String storage = Caller.WMI + "root/Microsoft/Windows/Storage/";

        for (Caller node : List.of(hv1, hv2)) {
            assertThat(values(node, storage, "MSFT_PhysicalDisk", "HealthStatus"))
                    .containsExactly("0", "2", "0");
            assertThat(values(node, storage, "MSFT_PhysicalDisk", "CannotPoolReason"))
                    .containsExactly("7", "2", "2");
        }
        assertThat(values(new Caller(hosts.endpoint("HV3")), storage, "MSFT_PhysicalDisk", "DeviceId"))
                .containsExactly("0");
    }
}
