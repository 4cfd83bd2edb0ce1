package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Drover shows the roles of a sound Windows cluster, and leaves them to Windows. */
interface WindowsRoleSteps {
    TwoWindowsNodes nodes();

    HypervCluster cluster();

    @Test
    @Order(1)
    default void rolesAreMonitoredButNotManaged() {
        assertThat(cluster().status())
                .containsPattern("volume +C:\\\\ClusterStorage\\\\Volume1 +online")
                .containsPattern("role +SQL01 +online")
                .doesNotContain("unclustered");
        assertThat(cluster().run("uptime")).contains("ERP");
        assertThat(cluster().tryRun("vm set SQL* priority=low").all()).contains("skips the roles");
        assertThat(cluster().tryRun("vm add SQL01").all()).contains("only one manager", "--adopt");
        assertThat(cluster().run("vm add --all"))
                .containsPattern("SQL01 +LeftOut")
                .doesNotContain("Added");
    }
}
