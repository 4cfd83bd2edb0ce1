package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two hosts without a witness or shared storage: both are needed for any decision. */
@WithClusters
class TwoHostsLabTest {
    private static Lab lab;

    /** The guest "fixed" cannot leave, and "files" has a local disk. */
    @BeforeAll
    static void start(Clusters clusters) throws IOException {
        lab = clusters.lab(LabNode::setLocalFolder, 512, 512);
        lab.setLease(Lab.LONG_LEASE);
        lab.setSetting("shutdownTimeout", "2s");
        lab.setSetting("failover.quarantineAfter", "0");
        lab.addGuest("fixed", "node2", 32, 1);
        lab.succeeds("vm", "set", "fixed", "protection=migration-only", "possibleOwners=node2");
        Path disk = Files.createDirectories(lab.node("node1").localFolder()).resolve("files.img");
        Files.write(disk, new byte[1 << 20]);
        String image = lab.status().getVms(0).getSpec().getBootImage();
        lab.succeeds(
                "vm",
                "add",
                "files",
                "--memory",
                "32MiB",
                "--node",
                "node1",
                "--care",
                "moved",
                "--boot-image",
                image,
                "--disk",
                disk.toString());
        lab.awaitStatus(
                "the disk is known to be local",
                status -> !status.getVms(0).getObstacle().isEmpty());
    }

    private static long starts() {
        return lab.events().stream()
                .filter(event -> event.getText().startsWith("starts on"))
                .count();
    }

    @Test
    void theHostsArePatchedInTurnAndNoGuestRestarts(@TempDir Path folder) throws IOException {
        lab.awaitAllUp();
        long starts = starts();
        WorkedHosts hosts = new WorkedHosts(folder);
        Command run = lab.begin(Stream.concat(hosts.run().stream(), Stream.of("--immovable", "save"))
                .toArray(String[]::new));

        for (LabNode host : lab.nodes()) {
            hosts.patch(host);
        }

        assertThat(run.result().code()).as(run.result().all()).isZero();
        Guests.assertCounting(lab, List.of("files", "fixed"));
        assertThat(Statuses.on(lab.awaitAllUp(), "node1")).containsExactly("files");
        assertThat(starts()).isPositive().isEqualTo(starts);
        assertThat(lab.status().getNewsList()).anyMatch(news -> news.contains("with 2 hosts updated"));
    }

    @Test
    void aStoppedClusterStartsWhenThePowerIsBack() {
        lab.awaitAllUp();

        lab.succeeds("cluster", "stop", "--deadline", "1m", "--yes");
        assertThat(lab.node("node1").guest("files")).isEmpty();
        assertThat(lab.node("node2").guest("fixed")).isEmpty();
        lab.nodes().forEach(LabNode::crash);
        lab.nodes().forEach(LabNode::startAgent);

        Guests.assertCounting(lab, List.of("files", "fixed"));
        assertThat(Statuses.on(lab.awaitAllUp(), "node1")).containsExactly("files");
    }
}
