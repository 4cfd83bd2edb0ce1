package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.config.ConfigFile;
import io.drover.config.HypervisorConfig;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hypervisor.Mounts;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cause of a failure reaches the administrator, although Hyper-V names it last or not at all. */
interface HostErrorSteps extends ReplicaPairSteps {
    @Test
    @Tag("long")
    @Order(WITH_MORE_VMS + 10)
    default void theCommandAndTheWebUiNameTheCauseOfAFailedStartAndMigration() throws Exception {
        String ofStart = "No right to read data.vhdx (0x80070005)";
        String ofMove = "The target has rejected the connection (0x8007274D)";
        cluster().run("config set attemptsPerStep=1");
        cluster().add("denied", "node1", "");
        cluster().add("rejected", "node1", "");
        cluster().run("vm set denied possibleOwners=node1");

        failNext("start", "A disk controller of the VM stays without power\n" + ofStart);
        cluster().run("vm restart denied --yes");
        awaitCause("denied", HypervProblem.ACCESS_DENIED, ofStart);
        failNext("move", ofMove);
        assertThat(cluster()
                        .tryRun("vm migrate rejected --to node2 --wait --yes")
                        .code())
                .isNotZero();
        awaitCause("rejected", HypervProblem.NETWORK, ofMove);

        Browser.of(cluster(), "causes.test.js")
                .with("CAUSES", "denied=" + ofStart + "\nrejected=" + ofMove)
                .passes("the page of a VM says why it has failed");
    }

    private void failNext(String work, String lines) throws Exception {
        String text = URLEncoder.encode(lines, StandardCharsets.UTF_8).replace("+", "%20");
        cluster().control("fail-next?host=hv1&work=" + work + "&text=" + text);
    }

    private void awaitCause(String vm, HypervProblem problem, String words) {
        cluster()
                .until(() -> assertThat(pair().says("vm show " + vm))
                        .contains(problem.cause() + "; the host says: " + words));
    }

    @Test
    @Tag("long")
    @Order(WITH_MORE_VMS + 11)
    default void aVmWhoseConfigurationIsLostIsNotRestartedUntilItIsBack() throws Exception {
        cluster().add("bare", "node1", "");
        cluster().until(() -> cluster().run("vm restart bare --dry-run"));
        var host = (HypervisorConfig.Hyperv)
                ConfigFile.read(cluster().configOf("node1")).hypervisor();
        Path file = new Mounts(host.mounts())
                .localPath(pair().json("vm show bare").findValue("definition").asString())
                .orElseThrow();

        Path backup = Files.move(file, file.resolveSibling("backup"));
        try {
            cluster()
                    .until(() ->
                            assertThat(pair().says("vm restart bare --dry-run")).contains(".vmcx is missing"));
            assertThat(pair().says("vm restart bare --yes")).contains(".vmcx is missing", "backup");
        } finally {
            Files.move(backup, file);
        }

        cluster().until(() -> cluster().run("vm restart bare --dry-run"));
    }

    /** Both hosts fail together, so that their health checks only warn, and no VM is evacuated. */
    @Test
    @Tag("long")
    @Order(WITH_MORE_VMS + 12)
    default void theStatusSaysWhyHypervDoesNotAnswerAndNoVmRestarts() throws Exception {
        cluster().add("steady", "node1", "");
        Map<String, Long> restarts = pair().restarts(List.of("steady", "dc", ReplicaPair.PRINT));

        misbehave(true);
        try {
            cluster()
                    .until(() -> assertThat(cluster().status())
                            .containsPattern(
                                    "node1 .*health check hypervisor warning.*its service vmms has probably stopped")
                            .containsPattern("node2 .*health check hypervisor warning.*ACCESS_DENIED"));
        } finally {
            misbehave(false);
        }
        cluster().control("restart?host=hv1");

        cluster().until(() -> assertThat(cluster().status()).contains("2: 2 Up", "Healthy"));
        pair().assertRestartsSince(restarts, 0);
    }

    private void misbehave(boolean isOn) throws Exception {
        cluster().control("misbehave?host=hv1&name=service-ended&on=" + isOn);
        cluster().control("misbehave?host=hv2&name=access-denied&on=" + isOn);
    }
}
