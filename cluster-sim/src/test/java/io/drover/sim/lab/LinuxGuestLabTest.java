package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.config.HypervisorConfig;
import io.drover.model.VmId;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.text.DurationText;
import io.drover.proto.v1.CancelOperationRequest;
import io.drover.proto.v1.MachineSpec;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.SetConfigRequest;
import io.drover.proto.v1.VmStatus;
import io.drover.qemu.guests.GuestConsole;
import io.drover.sim.client.DatabaseClient;
import io.drover.sim.client.GuestChecks;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A Linux guest with a database, on hosts with their own networks and TLS, as its client and its own checks see it. With
 * {@code -Ddrover.endurance=true} it moves 200 times, 20 of them with its disk, and loses its host 20 times.
 */
@WithClusters
@Tag("campaign")
@Isolated("an emulated Linux needs a processor to itself")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class LinuxGuestLabTest {
    private static final boolean IS_LONG = Boolean.getBoolean("drover.endurance");
    /** Each has ten moves and one crash. */
    private static final int ROUNDS = Integer.getInteger("drover.endurance.rounds", 20);

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Slow enough to disturb the copy of the disk, which has about 45 MiB of data. */
    private static final String SLOW = "8MiB";

    private static final String LEASE = "8s";

    private Path root;
    private DatabaseLab lab;
    private DatabaseClient client;
    private int folders;

    @BeforeAll
    void start(Clusters clusters) throws Exception {
        root = clusters.folder();
        lab = clusters.database(true, Map.of("lease.duration", LEASE, "failover.quarantineAfter", "0"));
        client = DatabaseClient.start(lab.guest(DatabaseClient.PORT));
        clusters.closeLater(() -> {
            client.close();
            System.out.println("the client saw " + client.tally());
        });
        awaitAnswer();
    }

    @AfterEach
    void guestIsWhole() throws Exception {
        awaitAnswer();
        assertThat(client.tally().lost()).as("acknowledged writes lost").isZero();
        assertGuestIsClean();
        assertOneCopy();
        set("migrationBandwidth", "");
    }

    @Test
    void movesBreakNoConnectionAndLoseNoWrite() throws Exception {
        int broken = client.tally().connectionsBroken();
        MachineSpec machine = lab.awaitRunning().getSpec().getMachine();
        for (int move = 1; move <= (IS_LONG ? 10 * ROUNDS : 4); move++) {
            boolean takesDisk = move % (IS_LONG ? 10 : 2) == 0;
            lab.move(lab.after(lab.awaitRunning().getNode()), takesDisk ? Optional.of(newFolder()) : Optional.empty());
            awaitAnswer();
        }
        lab.move("", Optional.of(newFolder()));
        awaitAnswer();

        assertThat(client.tally().connectionsBroken()).isEqualTo(broken);
        assertThat(lab.awaitRunning().getSpec().getMachine()).isEqualTo(machine);
    }

    @Test
    void killedOrFrozenAgentInterruptsNothing() throws Exception {
        LabNode host = lab.cluster().node(lab.awaitRunning().getNode());
        int broken = client.tally().connectionsBroken();
        int logged = host.watchdogLog().length();
        Duration lease = LeaseTerms.DEFAULTS.duration();
        set("lease.duration", DurationText.format(lease));
        await("the default lease").atMost(TIMEOUT).until(() -> host.leaseLeft().compareTo(lease.minusSeconds(3)) > 0);
        long began = System.nanoTime();

        for (Runnable fault : List.<Runnable>of(host::killAgent, host::freezeAgent)) {
            fault.run();
            client.awaitAnswerAfter(System.nanoTime() + Duration.ofSeconds(40).toNanos(), TIMEOUT);
            await("the end of the agent").atMost(TIMEOUT).until(() -> !host.agentRuns());
            host.startAgent();
            lab.awaitAllWell();
            assertThat(lab.awaitRunning().getNode()).isEqualTo(host.name());
        }

        assertThat(host.watchdogLog().substring(logged))
                .contains("the agent hangs")
                .doesNotContain("paused");
        assertThat(client.longestSilence(began, System.nanoTime())).isLessThan(Duration.ofSeconds(5));
        assertThat(client.tally().connectionsBroken()).isEqualTo(broken);
        set("lease.duration", LEASE);
    }

    @Test
    void crashesLoseNoWrite() throws Exception {
        for (int crash = 0; crash < (IS_LONG ? ROUNDS : 1); crash++) {
            crash(lab.awaitRunning().getNode());
            assertGuestIsClean();
        }
    }

    @Test
    void switchLearnsWhereASilentGuestIs() throws Exception {
        client.close();
        assertThat(client.tally().lost()).isZero();
        System.out.println("the client saw " + client.tally());
        VmStatus before = lab.awaitRunning();
        String address = before.getSpec().getMachine().getMacAddresses(0);
        String target = lab.after(before.getNode());

        lab.move(target, Optional.empty());
        Waits.until(
                "the switch follows a move",
                TIMEOUT,
                () -> lab.nodeBySwitch(address).equals(Optional.of(target)));

        lab.cluster().crash(target);
        String next = lab.cluster()
                .awaitStatus(
                        "a failover",
                        status -> !Set.of("", target).contains(status.getVms(0).getNode()))
                .getVms(0)
                .getNode();
        Waits.until(
                "the switch follows a failover",
                TIMEOUT,
                () -> lab.nodeBySwitch(address).equals(Optional.of(next)));

        lab.cluster().powerOn(target);
        lab.awaitAllWell();
        client = DatabaseClient.start(lab.guest(DatabaseClient.PORT));
    }

    /** Nobody listens at the port, so the guest's kernel counts each datagram as it discards it. */
    @Test
    void noFrameIsLostInTheBlackout() throws Exception {
        long before = discardedDatagrams();
        AtomicLong sent = new AtomicLong();
        ScheduledExecutorService sender = Executors.newSingleThreadScheduledExecutor();
        try (DatagramChannel channel = DatagramChannel.open()) {
            var _ = sender.scheduleWithFixedDelay(() -> sent.addAndGet(sendByte(channel)), 0, 5, TimeUnit.MILLISECONDS);
            lab.move(lab.after(lab.awaitRunning().getNode()), Optional.empty());
            sender.shutdown();
            assertThat(sender.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        } finally {
            sender.shutdownNow();
        }
        awaitAnswer();

        assertThat(discardedDatagrams() - before).isPositive().isEqualTo(sent.get());
    }

    private int sendByte(DatagramChannel channel) {
        try {
            return channel.send(ByteBuffer.allocate(1), lab.guest(9));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long discardedDatagrams() {
        HypervisorConfig.Qemu host = new HypervisorConfig.Qemu(
                "", lab.folder(lab.awaitRunning().getNode()).getParent(), "", "", Optional.empty());
        Pattern counter = Pattern.compile("Udp: [0-9]+ ([0-9]+) ");
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        await().atMost(TIMEOUT).until(() -> {
            InputStream typed =
                    new ByteArrayInputStream("grep Udp: /proc/net/snmp\n".getBytes(StandardCharsets.US_ASCII));
            GuestConsole.of(host, new VmId(DatabaseLab.VM)).orElseThrow().attach(typed, answer, false);
            return counter.matcher(answer.toString(StandardCharsets.US_ASCII)).find();
        });
        return Long.parseLong(counter.matcher(answer.toString(StandardCharsets.US_ASCII))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1));
    }

    /** What can happen while a disk is on its way. */
    enum Mishap {
        CANCEL,
        TARGET_DIES,
        SOURCE_DIES,
        TARGET_AGENT_DIES,
        SOURCE_AGENT_DIES
    }

    @ParameterizedTest
    @EnumSource(Mishap.class)
    void disturbedMoveOfADiskLeavesOneWholeCopy(Mishap mishap) throws Exception {
        int broken = client.tally().connectionsBroken();
        set("migrationBandwidth", SLOW);
        String source = lab.awaitRunning().getNode();
        String target = lab.after(source);
        String operation = lab.beginMove(target, Optional.of(newFolder()));
        lab.cluster()
                .awaitStatus(
                        "the disk is being copied",
                        status -> status.getVms(0).getMove().getBytesSent() > 0);
        set("migrationBandwidth", "");

        switch (mishap) {
            case CANCEL ->
                lab.cluster()
                        .ask(stub -> stub.cancelOperation(CancelOperationRequest.newBuilder()
                                .setContext(LabCluster.context())
                                .setId(operation)
                                .build()));
            case TARGET_DIES -> crash(target);
            case SOURCE_DIES -> crash(source);
            case TARGET_AGENT_DIES -> lab.cluster().restartAgent(target);
            case SOURCE_AGENT_DIES -> lab.cluster().restartAgent(source);
        }
        OperationState end = lab.awaitEnd(operation).getState();
        lab.awaitAllWell();
        awaitAnswer();

        if (mishap == Mishap.CANCEL) {
            assertThat(end).isEqualTo(OperationState.OPERATION_STATE_CANCELLED);
        }
        if (mishap == Mishap.CANCEL || mishap == Mishap.TARGET_DIES || mishap == Mishap.TARGET_AGENT_DIES) {
            assertThat(client.tally().connectionsBroken()).isEqualTo(broken);
        }
    }

    /** Kills all that runs on a host, waits until the database answers, and brings the host back. */
    private void crash(String node) throws Exception {
        lab.cluster().crash(node);
        awaitAnswer();
        lab.cluster().powerOn(node);
        lab.awaitAllWell();
    }

    private void awaitAnswer() throws Exception {
        client.awaitAnswerAfter(System.nanoTime() + Duration.ofMillis(100).toNanos(), TIMEOUT);
    }

    private void assertGuestIsClean() throws IOException {
        GuestChecks checks = GuestChecks.ask(lab.guest(GuestChecks.PORT), TIMEOUT);
        assertThat(checks.isClean()).as("%s", checks).isTrue();
    }

    private void assertOneCopy() {
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            try (Stream<Path> files = Files.walk(root.resolve("disks"))) {
                assertThat(files.filter(Files::isRegularFile).map(Path::toString))
                        .containsExactly(
                                lab.awaitRunning().getSpec().getDisks(0).getPath());
            }
        });
    }

    private Path newFolder() {
        return root.resolve("disks").resolve("place" + ++folders);
    }

    private void set(String name, String value) {
        lab.cluster()
                .ask(stub -> stub.setConfig(SetConfigRequest.newBuilder()
                        .setContext(LabCluster.context())
                        .putValues(name, value)
                        .build()));
    }
}
