package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Drover shows the roles of a sound Windows cluster, has Windows move them, and takes one over only if asked. */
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

    @Test
    @Order(2)
    default void theWebUiShowsTheRolesAndHasWindowsMigrateOne() throws Exception {
        nodes().browser()
                .passes(
                        "a sound Windows cluster is green, and its roles are on their hosts",
                        "the other views and a drain's preview leave the roles to Windows",
                        "all roles are monitored, and one that is added is still shown once",
                        "a monitored role has no button that starts or stops it",
                        "a role is live migrated, and the operation lists it");
    }

    @Test
    @Order(20)
    default void theManualsFirstDrainMovesTheRolesLiveAndBack() throws Exception {
        Map<String, Long> restarts = nodes().restarts();

        new Procedure(cluster(), "failover-clustering: Set up")
                .after("node drain", _ -> assertThat(nodes().rolesOn("node1")).isEmpty())
                .follow();

        assertThat(nodes().rolesOn("node1")).hasSize(2);
        assertThat(cluster().report("cluster/state")).contains("node HV1 UP");
        assertThat(nodes().restarts()).isEqualTo(restarts);
    }

    /** It leaves a further role. */
    @Test
    @Order(Journey.LAST)
    default void aRoleIsTakenOverWithItsPoliciesAndHandedBackWhileItRuns() throws Exception {
        nodes().addRole("Files", "node1", "&priority=3000&preferred=hv2,hv1");
        cluster().awaitRunning("Files", "node1");

        // Without a witness, Drover could not fail it over.
        String migrationOnly = "Files --protection migration-only";
        cluster().until(() -> cluster().run("vm add " + migrationOnly + " --adopt --dry-run"));
        new Procedure(cluster(), "beyond-failover-clustering: Adopt roles")
                .with("sql1 sql2", migrationOnly)
                .follow();

        assertThat(cluster().report("roles")).noneMatch(line -> line.contains("Files"));
        cluster()
                .until(() -> assertThat(cluster().run("vm show Files"))
                        .containsPattern("priority +High")
                        .contains("preferredOwners=node2,node1"));
        cluster().until(() -> cluster().run("vm migrate Files --to node2 --wait"));

        new Procedure(cluster(), "beyond-failover-clustering: Return a VM to the Windows cluster")
                .with("sql1", "Files")
                .instead("Add-ClusterVirtualMachineRole", _ -> cluster().control("cluster/role?vm=Files"))
                .follow();

        cluster().awaitStatus("role +Files +online");
        assertThat(cluster().truth("Files")).isEqualTo("restarts 0 hosts HV1>HV2");
    }
}
