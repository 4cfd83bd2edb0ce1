package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.proto.v1.VmState;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator asks before and after the loss of a host. */
@WithClusters
class IncidentLabTest {
    @Test
    void validateForetellsAFailoverThatIncidentTellsAndABundleKeeps(@TempDir Path folder, Clusters clusters)
            throws IOException {
        Lab lab = clusters.lab(LabNode::setProbed, 512, 512, 512);
        lab.setLease(Lab.LONG_LEASE);
        String host = lab.status().getCoordinator();
        lab.addGuest("vm1", host, 32, 16);
        lab.awaitAllUp();
        String target = lab.awaitStatus(
                        "vm1 is safe", status -> status.getVms(0).getFailover().getPossible())
                .getVms(0)
                .getFailover()
                .getTarget();
        Command.Result before = lab.drover("validate");
        assertThat(before.code()).as(before.all()).isZero();
        assertThat(before.out()).contains("1 of 1 VM would fail over", "to " + target);
        assertThat(lab.drover("incident").out()).startsWith("the events show no failure");

        lab.node(host).crash();
        lab.awaitStatus(
                "vm1 runs on " + target,
                status -> status.getVms(0).getState() == VmState.VM_STATE_RUNNING
                        && status.getVms(0).getNode().equals(target));
        Command.Result after = lab.drover("validate");
        assertThat(after.code()).as(after.all()).isOne();
        assertThat(after.out()).contains("no quorum would be left without " + target);
        assertThat(lab.drover("incident", "--since", "10m").out())
                .startsWith("the cluster lost " + host + "; 1 VM stopped\n")
                .containsPattern("proof .* " + host + ": is fenced")
                .containsPattern("vm1 .* " + host + " .* " + target);

        String title = host + " is down: 1 VM restarted";
        assertThat(lab.drover("status").out())
                .contains("critical: " + host + " is down", title, "now running on " + target + ": vm1");
        await().atMost(Lab.LIMIT)
                .untilAsserted(() -> assertThat(lab.drover("events").out()).containsPattern("Error .* " + title));

        Path zip = folder.resolve("bundle.zip");
        Command.Result bundled = lab.drover(
                "support-bundle",
                zip.toString(),
                "--config",
                lab.node(target).config().toString());
        assertThat(bundled.code()).as(bundled.all()).isZero();
        try (FileSystem bundle = FileSystems.newFileSystem(zip)) {
            assertThat(Files.readString(bundle.getPath("incident.txt"))).contains("the cluster lost " + host);
            assertThat(Files.readString(bundle.getPath("agent.json")))
                    .contains("\"probes\"")
                    .doesNotContain("/bin/sh");
            assertThat(bundle.getPath("logs/guard/server.log")).exists();
            assertThat(bundle.getPath("missing.txt")).doesNotExist();
        }
    }
}
