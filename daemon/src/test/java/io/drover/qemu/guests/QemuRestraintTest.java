package io.drover.qemu.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.drover.config.HypervisorConfig;
import io.drover.hypervisor.GuestSpecs;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.LiveMigration;
import io.drover.local.guest.GuestImage;
import io.drover.local.guest.SerialLog;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.VmSpec;
import io.drover.qemu.QemuHypervisor;
import io.drover.qemu.files.GuestFolder;
import io.drover.qemu.files.Testimony;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The watchdog process's own way to guests, on real ones, beside an agent that has its own. */
@Tag("integration")
@Tag("extended")
class QemuRestraintTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final VmId VM = new VmId("Büro PC");
    private static final ProtectedGuests LISTED = ProtectedGuests.named(VM);
    private static final int HZ = 100;

    @TempDir
    private Path folder;

    private QemuHypervisor agent;
    private QemuRestraint watchdog;

    @BeforeEach
    void begin() throws IOException {
        GuestImage.write(folder.resolve("boot.img"), HZ, 1, 16L << 20, true);
        try (RandomAccessFile disk = new RandomAccessFile(disk().toFile(), "rw")) {
            disk.setLength(2L << 20);
        }
        HypervisorConfig.Qemu config = new HypervisorConfig.Qemu(
                "qemu-system-x86_64", folder.resolve("a"), "tcg", "127.0.0.1", Optional.of(1L << 30));
        agent = new QemuHypervisor(
                config, new NodeId("a"), InstantSource.system(), Optional.empty(), Testimony.DISPOSER);
        watchdog = new QemuRestraint(config);
    }

    @AfterEach
    void end() {
        watchdog.guests(LISTED).keySet().forEach(watchdog::endProcess);
        watchdog.close();
        agent.close();
    }

    private Path disk() {
        return folder.resolve("disk.img");
    }

    private VmSpec vm() {
        return GuestSpecs.withDisk(
                VM,
                48L << 20,
                new DiskSpec(disk().toString(), "raw"),
                folder.resolve("boot.img").toString());
    }

    private void start() {
        agent.start(vm());
        awaitMoreThan(0);
    }

    private void awaitMoreThan(long counter) {
        await("the guest counts").atMost(LIMIT).until(() -> counter() > counter);
    }

    private long counter() {
        List<Path> logs = GuestFolder.ofAgent(folder.resolve("a"), VM).serialLogs();
        try {
            return logs.isEmpty()
                    ? 0
                    : SerialLog.last(logs.getLast())
                            .map(SerialLog.Tick::counter)
                            .orElse(0L);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean executes() {
        return watchdog.guests(LISTED).get(VM).toCompletableFuture().join();
    }

    private ProcessHandle process() {
        return QemuProcess.of(GuestFolder.ofAgent(folder.resolve("a"), VM).pidFile())
                .orElseThrow();
    }

    @Test
    void guestThatIsHeldStandsStillUntilTheAgentLetsItGo() throws Exception {
        start();
        assertThat(watchdog.guests(LISTED)).containsOnlyKeys(VM);
        assertThat(executes()).isTrue();

        watchdog.hold(VM, () -> {});

        assertThat(executes()).isFalse();
        long held = counter();
        TimeUnit.MILLISECONDS.sleep(50L * 1000 / HZ);
        assertThat(counter()).as("fifty ticks later").isEqualTo(held);
        assertThat(watchdog.guests(LISTED)).as("its memory is in place").containsOnlyKeys(VM);

        agent.control(VM, GuestControl.RESUME);
        assertThat(executes()).isTrue();
        awaitMoreThan(held);
    }

    @Test
    void guestThatIsKilledIsGoneAndItsDiskIsFree() {
        start();
        ProcessHandle process = process();

        watchdog.endProcess(VM);

        await("its process has ended").atMost(LIMIT).until(() -> !process.isAlive());
        assertThat(watchdog.guests(LISTED)).isEmpty();
        agent.start(vm());
        assertThat(watchdog.guests(LISTED)).containsOnlyKeys(VM);
        assertThat(executes()).isTrue();
    }

    @Test
    void guestThatHangsIsNotTakenForOneThatStandsStillAndCanBeKilled() throws Exception {
        start();
        ProcessHandle process = process();
        assertThat(executes()).isTrue();
        signal(process, "STOP");

        assertThatThrownBy(() -> executes())
                .hasCauseInstanceOf(HypervisorException.class)
                .hasMessageContaining("does not report whether it is running");
        assertThat(watchdog.guests(LISTED)).containsOnlyKeys(VM);
        watchdog.endProcess(VM);

        await("its process has ended").atMost(LIMIT).until(() -> !process.isAlive());
        assertThat(watchdog.guests(LISTED)).isEmpty();
    }

    @Test
    void anIncomingGuestCountsAsRunningAndStaysPausedOnceHeld() {
        LiveMigration.Incoming incoming = agent.migration().receive(vm());
        assertThat(watchdog.guests(LISTED)).containsOnlyKeys(VM);
        assertThat(executes()).isTrue();

        watchdog.hold(VM, () -> {});
        incoming.discard();

        await("nothing is left of it")
                .atMost(LIMIT)
                .until(() -> watchdog.guests(LISTED).isEmpty());
    }

    @Test
    void watchdogThatBeginsLaterFindsGuestsByItself() {
        start();
        agent.close();
        watchdog.close();
        watchdog = new QemuRestraint(new HypervisorConfig.Qemu(
                "qemu-system-x86_64", folder.resolve("a"), "tcg", "127.0.0.1", Optional.of(1L << 30)));

        assertThat(watchdog.guests(LISTED)).containsOnlyKeys(VM);
        watchdog.hold(VM, () -> {});
        assertThat(executes()).isFalse();
    }

    private static void signal(ProcessHandle process, String name) throws Exception {
        Process kill = new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start();
        assertThat(kill.waitFor(5, TimeUnit.SECONDS)).isTrue();
        assertThat(kill.exitValue()).isZero();
    }

    @Test
    void guestsAreHeldAndKilledWithoutTheirFolder() throws IOException {
        start();
        assertThat(executes()).isTrue();
        Files.move(folder.resolve("a"), folder.resolve("gone"));

        watchdog.hold(VM, () -> {});
        assertThat(executes()).isFalse();

        watchdog.endProcess(VM);
        await("its process ends")
                .atMost(LIMIT)
                .until(() -> watchdog.guests(LISTED).isEmpty());
    }
}
