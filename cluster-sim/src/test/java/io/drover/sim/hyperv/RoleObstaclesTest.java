package io.drover.sim.hyperv;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What keeps the role of an emulated Windows cluster from leaving HV1. The role prefers HV2 to HV3. */
class RoleObstaclesTest extends ControlFixture {
    private static final String VOLUME = "C:%5CClusterStorage%5CVolume1%5C";

    @BeforeEach
    void form() throws Exception {
        post("cluster?nodes=hv1,hv2,hv3&resiliency=2", "host?host=hv1&gpu=true&fibre-channel=true");
    }

    private void addRole(String name, String more) throws Exception {
        post(
                "vm/create?vm=" + name + "&host=hv1&folder=" + VOLUME + name + more,
                "cluster/role?preferred=hv2,hv3&vm=" + name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            &mib=4096                     | host?host=hv2&mib=4096                | HV3 | HV3 ONLINE
            &on=true                      | host?host=hv2&processor=AuthenticAMD  | HV3 | HV2 ONLINE
            &on=true                      | host?host=hv2&features=0x3FF          | HV3 | HV2 ONLINE
            &with=processor-compatibility | host?host=hv2&features=0x3FF          | HV2 | HV2 ONLINE
            &processors=8                 | host?host=hv2&logical-processors=4    | HV3 | HV3 ONLINE
            &version=10.0                 | host?host=hv2&windows=2019            | HV3 | HV3 ONLINE
            &on=true                      | host?host=hv2&switches=               | HV3 | HV3 ONLINE
            &folder=D:%5Cweb              | cluster                               | HV1 | HV1 FAILED
            &on=true                      | vm/disk?vm=web&path=D:%5Cdata.vhdx    | HV1 | HV3 FAILED
            &on=true                      | vm/image?vm=web&path=D:%5Csetup.iso   | HV1 | HV3 FAILED
            &on=true                      | vm/image?vm=web&path=%5C%5Cfs%5Cvms%5Ca.iso | HV2 | HV2 ONLINE
            &with=dda                     | cluster                               | HV1 | HV3 FAILED
            &with=pass-through-disk       | cluster                               | HV1 | HV3 FAILED
            &with=pass-through-lun        | cluster                               | HV2 | HV2 ONLINE
            &with=shared-disk             | cluster                               | HV2 | HV2 ONLINE
            &with=gpu-partition           | host?host=hv3&gpu=true                | HV1 | HV3 ONLINE
            &with=fibre-channel           | host?host=hv3&fibre-channel=true      | HV3 | HV3 ONLINE
            &with=tpm                     | host?host=hv3&keys-of=hv1             | HV3 | HV3 ONLINE
            &on=true                      | host/setup?host=hv2&migration=false   | HV3 | HV2 ONLINE
            &on=true                      | share/hang?host=hv2                   | HV3 | HV3 ONLINE
            """)
    void aRoleGoesToTheFirstNodeThatCanTakeIt(String vm, String change, String drainedTo, String afterFailover)
            throws Exception {
        addRole("web", vm);
        post(change, "cluster/drain?host=hv1");
        advance(20);
        assertThat(get("cluster/state")).contains("role web " + drainedTo + " ONLINE");
        post("cluster/resume?host=hv1&failback=true");
        advance(20);
        assertThat(get("cluster/state")).contains("role web HV1 ONLINE");

        post("power-off?host=hv1");
        advance(5);

        assertThat(get("cluster/state")).contains("role web " + afterFailover);
    }

    @Test
    void aRoleThatIsPausedForItsStorageStays() throws Exception {
        addRole("web", "");

        post("vm/stall?vm=web", "cluster/drain?host=hv1");
        advance(20);

        assertThat(get("roles")).contains("web HV1");
    }

    @Test
    void twoMigrationsDoNotShareTheSameFreeMemory() throws Exception {
        addRole("web", "&mib=4096");
        addRole("sql", "&mib=4096");

        post("host?host=hv2&mib=8192", "cluster/drain?host=hv1");
        advance(30);

        assertThat(get("roles")).contains("web HV2", "sql HV3");
    }

    @Test
    void aRoleOnALocalDiskRunsAgainWhenItsNodeReturns() throws Exception {
        addRole("web", "&folder=D:%5Cweb");
        post("power-off?host=hv1");
        advance(5);

        post("power-on?host=hv1");
        advance(5);

        assertThat(get("cluster/state")).contains("role web HV1 ONLINE");
    }
}
