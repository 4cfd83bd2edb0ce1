package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.fencing.redfish.FakeRedfish;
import io.drover.tls.TestPki;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An administrator maintains the hosts with the manual's commands. */
interface HostProcedureSteps extends OnJoinedHosts {
    /** It comes early, while the long leases of the first step run out anyway. */
    @Test
    @Order(3)
    default void failoverIsSuspendedForWorkOnASwitch() throws Exception {
        procedure("maintenance: Work on shared switches or storage")
                .with("--tolerate 5m", "--tolerate 30s")
                .after("suspend", _ -> awaitSuspension(true))
                .follow();

        awaitSuspension(false);
    }

    private void awaitSuspension(boolean isSuspended) {
        cluster()
                .until(() -> assertThat(hosts().json("status")
                                .at("/settings/failover/disarmed")
                                .asBoolean())
                        .isEqualTo(isSuspended));
    }

    @Test
    @Order(PROCEDURES)
    default void aHostIsDrainedAndGetsItsVmBack() throws Exception {
        hosts().place(WEB, "node2");
        long restarts = restarts(WEB);

        procedure("maintenance: Drain a host")
                .after("--reason", _ -> assertThat(runningOn(WEB)).hasSize(1).doesNotContain("HV2"))
                .follow();

        assertThat(runningOn(WEB)).containsExactly("HV2");
        assertThat(restarts(WEB)).isEqualTo(restarts);
    }

    @Test
    @Order(PROCEDURES)
    default void theWholeClusterIsStoppedAndStarted() throws Exception {
        procedure("maintenance: Shut down the whole cluster")
                .after(
                        "cluster stop",
                        _ -> cluster()
                                .until(() -> assertThat(cluster().report("states"))
                                        .noneMatch(vm -> vm.contains(" RUNNING "))))
                .follow();

        awaitWorking(DB);
        awaitWorking(WEB);
        assertThat(runningOn(SPARE)).isEmpty();
    }

    @Test
    @Tag("long")
    @Order(PROCEDURES)
    default void aTestFailoverPassesAndLeavesNothingBehind() throws Exception {
        List<Long> restarts = List.of(restarts(DB), restarts(WEB));
        List<String> registrations = cluster().report("states");

        procedure("install: Test failover").follow();

        cluster()
                .until(() -> assertThat(
                                hosts().json("validate").path("rehearsals").findValuesAsString("outcome"))
                        .containsExactly("Takeovers", "Takeovers", "Never"));
        assertThat(cluster().report("states")).hasSameSizeAs(registrations);
        assertThat(List.of(restarts(DB), restarts(WEB))).isEqualTo(restarts);
    }

    @Test
    @Tag("long")
    @Order(PROCEDURES)
    default void bmcsAreSetUpAndOneCutsThePowerOfADrainedHost(Clusters clusters, @TempDir Path folder)
            throws Exception {
        TestPki pki = new TestPki(folder);
        Path password = Files.writeString(folder.resolve("password"), FakeRedfish.PASSWORD);
        Files.setPosixFilePermissions(password, PosixFilePermissions.fromString("rw-------"));
        Procedure setUp = procedure("hosts: Set up a BMC").with("--ask password", "passwordFile=" + password);
        for (String node : hosts().nodes()) {
            Bmc bmc = clusters.closeLater(new Bmc(pki, cluster(), node));
            setUp.with(
                    node.replace("node", "hv") + "-bmc.corp.example", bmc.url() + " fingerprint=" + bmc.fingerprint());
        }
        hosts().place(DB, "node3");
        awaitFailoverPossible(DB, WEB);
        awaitReadings();
        long restarts = restarts(DB);

        try {
            setUp.follow();
            procedure("hosts: Test a fencing device")
                    .after("node fence", _ -> cluster().awaitStatus("node3 +Down"))
                    .after("node show", shown -> {
                        assertThat(shown).contains("fencing device");
                        hosts().noteOff("node3");
                        hosts().start("node3");
                        cluster().awaitStatus("node3 +Paused");
                    })
                    .follow();
        } finally {
            hosts().nodes().forEach(node -> cluster().tryRun("integration remove bmc " + node + " --yes"));
        }

        cluster().awaitRunning(DB, "node3");
        assertThat(restarts(DB)).isEqualTo(restarts);
    }
}
