package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.ResumeNodeRequest;
import io.drover.qemu.guests.QemuProcess;
import io.drover.sim.client.DatabaseClient;
import io.drover.sim.client.GuestChecks;
import io.drover.sim.samba.SambaAssumptions;
import io.drover.sim.samba.SambaHost;
import io.drover.sim.samba.SambaServer;
import io.drover.sim.samba.SambaSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** A Linux guest with Redis, whose disk each host reaches through its own SMB connection to Samba. */
@WithClusters
@Tag("campaign")
@Isolated("an emulated Linux needs a processor to itself")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class LinuxGuestOnSambaLabTest {
    private static final Duration OUTAGE = Duration.ofMinutes(2);
    private static final Duration TIMEOUT = Duration.ofMinutes(6);

    /** Sessions outlast the outage, and a dead host's locks are released without an administrator. */
    private static final String TCP_TIMERS =
            "socket options = TCP_NODELAY SO_KEEPALIVE TCP_KEEPIDLE=10 TCP_KEEPINTVL=2 TCP_USER_TIMEOUT=140000";

    private SambaServer samba;
    private DatabaseLab lab;
    private DatabaseClient client;

    @Test
    void noWriteIsLostInADrainASwitchOutageAndAHostFailure(Clusters clusters) throws Exception {
        start(clusters);
        assertGuestWorks("the start");
        int broken = client.tally().connectionsBroken();

        drain("node1");
        assertGuestWorks("the drain");
        String owner = lab.awaitRunning().getNode();
        assertThat(owner).isNotEqualTo("node1");
        assertThat(client.tally().connectionsBroken()).isEqualTo(broken);

        ProcessHandle qemu = qemuOn(owner).orElseThrow();
        setSwitch(false);
        await("QEMU survives the outage")
                .during(OUTAGE)
                .atMost(OUTAGE.plusSeconds(10))
                .until(qemu::isAlive);
        setSwitch(true);
        assertGuestWorks("the switch outage");
        lab.awaitAllWell();
        assertThat(lab.awaitRunning().getNode()).isEqualTo(owner);
        assertThat(lab.awaitRunning().getRestarts()).isZero();
        assertThat(qemuOn(owner)).contains(qemu);

        share(owner).powerOff();
        lab.cluster().crash(owner);
        assertGuestWorks("the host failure");
        String successor = lab.awaitRunning().getNode();
        assertThat(successor).isNotEqualTo(owner);
        assertThat(share(successor).bytesWritten()).isPositive();
    }

    private void start(Clusters clusters) throws Exception {
        SambaAssumptions.assumeSamba();
        Path disks = Files.createDirectories(clusters.folder().resolve("disks"));
        samba = clusters.closeLater(SambaServer.start(
                clusters.folder().resolve("samba"), disks, 3, SambaSettings.DEFAULT.withOption(TCP_TIMERS)));
        lab = clusters.database(
                false,
                Map.of("lease.toleratedInterruption", "10s"),
                node -> node.setMountPrefix(share(node.name()).commandPrefix(disks)));
        // A process that is blocked in a mount could not be killed.
        clusters.closeLater(() -> samba.hosts().forEach(SambaHost::powerOff));
        client = clusters.closeLater(DatabaseClient.start(lab.guest(DatabaseClient.PORT), Duration.ofMillis(50)));
    }

    private void drain(String node) {
        String drain = lab.cluster()
                .ask(stub -> stub.drainNode(DrainNodeRequest.newBuilder()
                        .setContext(LabCluster.context())
                        .setNode(node)
                        .build()))
                .getOperation()
                .getId();
        assertThat(lab.awaitEnd(drain).getState()).isEqualTo(OperationState.OPERATION_STATE_COMPLETED);
        var _ = lab.cluster()
                .ask(stub -> stub.resumeNode(ResumeNodeRequest.newBuilder()
                        .setContext(LabCluster.context())
                        .setNode(node)
                        .build()));
    }

    private void setSwitch(boolean isOn) {
        samba.hosts().forEach(host -> host.setHanging(!isOn));
        lab.cluster().nodes().forEach(node -> lab.cluster().plug(node, isOn));
    }

    private void assertGuestWorks(String after) throws Exception {
        long since = System.nanoTime();
        client.awaitAnswerAfter(since + Duration.ofSeconds(1).toNanos(), TIMEOUT);
        System.out.println(
                Duration.ofNanos(System.nanoTime() - since).toSeconds() + " s after " + after + ": " + client.tally());
        assertThat(client.tally().lost())
                .as("acknowledged writes lost after %s", after)
                .isZero();
        GuestChecks checks = GuestChecks.ask(lab.guest(GuestChecks.PORT), TIMEOUT);
        assertThat(checks.isClean()).as("%s after %s", checks, after).isTrue();
    }

    private Optional<ProcessHandle> qemuOn(String node) {
        return QemuProcess.of(lab.folder(node).resolve("pid"));
    }

    private SambaHost share(String node) {
        return samba.host(node.replace("node", "HV"));
    }
}
