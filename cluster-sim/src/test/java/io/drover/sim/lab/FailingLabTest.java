package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.drover.config.HypervisorConfig;
import io.drover.model.VmId;
import io.drover.model.text.DurationText;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.GetIncidentRequest;
import io.drover.proto.v1.Incident;
import io.drover.proto.v1.SetVmRequest;
import io.drover.proto.v1.VmState;
import io.drover.qemu.guests.GuestConsole;
import io.drover.sim.client.DatabaseClient;
import io.drover.sim.os.Shell;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** A Linux guest with a database and its client, while the guest, its storage or its network fails. */
@WithClusters
@Tag("campaign")
@Isolated("an emulated Linux needs a processor to itself")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class FailingLabTest {
    private static final Duration NAMED_WITHIN = Duration.ofSeconds(30);
    private static final Duration EMPTY_AFTER = Duration.ofSeconds(10);
    private static final Duration BOOT = Duration.ofMinutes(3);

    private final Map<String, SharePath> paths = new TreeMap<>();
    private DatabaseLab lab;
    private DatabaseClient client;
    private String host;
    private int broken;
    private long failedAt;

    @BeforeAll
    void start(Clusters clusters) throws Exception {
        assumeTrue(
                Files.exists(Path.of("/dev/fuse")) && Shell.succeeds("sh", "-c", "command -v bindfs"),
                "it needs bindfs");
        String emptyAfter = DurationText.format(EMPTY_AFTER);
        lab = clusters.database(
                false, Map.of("lease.duration", "15s", "health.storageWait", "20s", "health.emptyAfter", emptyAfter));
        for (String node : lab.cluster().nodes()) {
            paths.put(
                    node,
                    clusters.closeLater(new SharePath(
                            lab.cluster().node(node), clusters.folder().resolve("disks"))));
        }
        lab.move("node2", Optional.empty());
        var _ = lab.cluster()
                .ask(stub -> stub.setVm(SetVmRequest.newBuilder()
                        .setContext(LabCluster.context())
                        .setVm(DatabaseLab.VM)
                        .putValues("resetAfter", "15s")
                        .build()));
        client = clusters.closeLater(DatabaseClient.start(lab.guest(DatabaseClient.PORT), Duration.ofMillis(50)));
    }

    @BeforeEach
    void awaitHealth() throws Exception {
        client.awaitAnswerAfter(System.nanoTime(), BOOT);
        lab.cluster()
                .awaitStatus(
                        "all is well",
                        status -> status.getProblemsCount() == 0
                                && status.getVms(0).getFailover().getPossible());
        host = lab.awaitRunning().getNode();
        broken = client.tally().connectionsBroken();
        failedAt = System.nanoTime();
    }

    @AfterEach
    void noWriteIsLost() throws Exception {
        for (SharePath path : paths.values()) {
            path.mend();
        }
        client.awaitAnswerAfter(System.nanoTime(), BOOT);
        assertThat(client.tally().lost()).isZero();
    }

    @Test
    void aKernelPanicIsToldAndTheGuestRestarts() throws Exception {
        type("echo c >/proc/sysrq-trigger");

        awaitNamed("its system has crashed");
        assertThat(incident().getOutagesList())
                .last()
                .satisfies(outage -> assertThat(outage.getTarget()).isEqualTo(host));
    }

    @Test
    void aFrozenGuestIsReset() throws Exception {
        lab.cluster()
                .awaitStatus(
                        "the guest has been pinged",
                        status -> Times.fromProto(status.getVms(0).getSince())
                                .plusSeconds(45)
                                .isBefore(Instant.now()));
        type("kill -STOP -1");

        awaitNamed("VM db is silent");
        lab.cluster()
                .awaitStatus(
                        "it is reset", status -> status.getNewsList().toString().contains("has been reset"));
    }

    @Test
    void aGuestWhoseHostLosesItsStorageRestartsElsewhere() throws Exception {
        paths.get(host).cut();

        awaitNamed("is not reached by " + host);
        awaitElsewhere();
        assertThat(incident().getOutagesList()).last().satisfies(outage -> {
            assertThat(outage.getSource()).isEqualTo(host);
            assertThat(outage.getTarget()).isEqualTo(lab.awaitRunning().getNode());
        });
    }

    @Test
    void aGuestKeepsItsMemoryWhileNobodyHasItsStorage() throws Exception {
        paths.values().forEach(SharePath::hang);

        awaitNamed("is not reached by any host");
        await().during(Duration.ofSeconds(30))
                .atMost(BOOT)
                .until(() -> lab.cluster()
                        .tryStatus()
                        .orElseThrow()
                        .getVms(0)
                        .getNode()
                        .equals(host));
        noWriteIsLost();
        assertThat(lab.awaitRunning().getNode()).isEqualTo(host);
        assertThat(client.tally().connectionsBroken()).isEqualTo(broken);
    }

    @Test
    void aHostWithSlowStorageIsEmptiedLive() throws Exception {
        paths.get(host).slow();

        // Slow storage is named only once it has lasted for 15 s, or for health.emptyAfter if that is shorter.
        awaitNamed("times slower than on other hosts", NAMED_WITHIN.plus(EMPTY_AFTER));
        awaitElsewhere();
        assertThat(client.tally().connectionsBroken()).isEqualTo(broken);
    }

    @Test
    void aHostWithADeadBridgeIsEmptiedLive() throws Exception {
        int restarts = lab.awaitRunning().getRestarts();
        Shell.run("ip", "-n", lab.namespace(host), "link", "set", "uplink", "down");
        try {
            awaitNamed("bridge br0 has lost its network");
            awaitElsewhere();
            client.awaitAnswerAfter(System.nanoTime(), BOOT);
            assertThat(lab.awaitRunning().getRestarts()).isEqualTo(restarts);
        } finally {
            Shell.run("ip", "-n", lab.namespace(host), "link", "set", "uplink", "up");
        }
    }

    private void type(String command) {
        failedAt = System.nanoTime();
        HypervisorConfig.Qemu qemu =
                new HypervisorConfig.Qemu("", lab.folder(host).getParent(), "", "", Optional.empty());
        InputStream typed = new ByteArrayInputStream((command + "\n").getBytes(StandardCharsets.US_ASCII));
        GuestConsole.of(qemu, new VmId(DatabaseLab.VM))
                .orElseThrow()
                .attach(typed, OutputStream.nullOutputStream(), false);
    }

    private void awaitNamed(String words) {
        awaitNamed(words, NAMED_WITHIN);
    }

    private void awaitNamed(String words, Duration limit) {
        lab.cluster()
                .awaitStatus(
                        "the status says: " + words,
                        status -> (status.getProblemsList() + " " + status.getNewsList()).contains(words));
        Duration taken = Duration.ofNanos(System.nanoTime() - failedAt);
        System.out.println("named after " + taken.toSeconds() + " s: " + words);
        assertThat(taken).isLessThan(limit);
    }

    private void awaitElsewhere() {
        lab.cluster()
                .awaitStatus(
                        "the guest runs elsewhere",
                        status -> status.getVms(0).getState() == VmState.VM_STATE_RUNNING
                                && !status.getVms(0).getNode().equals(host));
    }

    private Incident incident() {
        return lab.cluster()
                .ask(stub -> stub.getIncident(GetIncidentRequest.getDefaultInstance()))
                .getIncident();
    }
}
