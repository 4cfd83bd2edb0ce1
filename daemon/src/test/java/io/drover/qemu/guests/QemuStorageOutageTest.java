package io.drover.qemu.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.drover.config.HypervisorConfig;
import io.drover.hypervisor.GuestSpecs;
import io.drover.hypervisor.HypervisorException;
import io.drover.local.guest.GuestImage;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.DiskAccess;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.Vitals;
import io.drover.qemu.QemuHypervisor;
import io.drover.qemu.files.DiskProbe;
import io.drover.qemu.files.GuestFolder;
import io.drover.qemu.files.Testimony;
import io.drover.qemu.host.HostProgram;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real guest whose disk is on a FUSE mount that stops responding. */
@Tag("integration")
@Tag("extended")
class QemuStorageOutageTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final VmId VM = new VmId("db");
    private static final ProtectedGuests LISTED = ProtectedGuests.named(VM);

    @TempDir
    private Path folder;

    private Process server;
    private DiskSpec disk;
    private QemuHypervisor agent;
    private QemuRestraint watchdog;
    private ProcessHandle qemu;

    @BeforeAll
    static void needsFuse() {
        assumeTrue(
                Files.isWritable(Path.of("/dev/fuse")) && Files.exists(Path.of("/usr/bin/bindfs")), "it needs bindfs");
    }

    @BeforeEach
    void startGuest() throws IOException {
        Path files = Files.createDirectory(folder.resolve("files"));
        Path mount = Files.createDirectory(folder.resolve("mount"));
        Files.write(files.resolve("disk.img"), new byte[2 << 20]);
        server = new ProcessBuilder("bindfs", "-f", "-o", "attr_timeout=0", files.toString(), mount.toString()).start();
        await().atMost(LIMIT).until(() -> Files.exists(mount.resolve("disk.img")));
        disk = new DiskSpec(mount.resolve("disk.img").toString(), "raw");
        GuestImage.write(folder.resolve("boot.img"), 100, 1, 16L << 20, true);
        connect();
        agent.start(GuestSpecs.withDisk(
                VM, 48L << 20, disk, folder.resolve("boot.img").toString()));
        qemu = QemuProcess.of(guestFolder().pidFile()).orElseThrow();
        awaitWrite();
        assertThat(status().state()).isEqualTo(GuestState.RUNNING);
        assertThat(executes()).isTrue();
    }

    @AfterEach
    void stopGuest() throws InterruptedException {
        signalServer("CONT");
        watchdog.endProcess(VM);
        watchdog.close();
        agent.close();
        server.destroy();
        server.waitFor();
    }

    @Test
    void stopEventProvesThePauseToAgentAndWatchdog() {
        hang();

        agent.control(VM, GuestControl.PAUSE);

        assertThat(ProcessFreezer.isFrozen(qemu)).isFalse();
        assertThat(executes()).isFalse();
        assertThat(status().state()).isEqualTo(GuestState.PAUSED);
        assertGuestContinues();
    }

    @Test
    void pauseByTheWatchdogOutlastsRestartsOfAgentAndWatchdog() {
        agent.close();
        hang();

        watchdog.hold(VM, () -> {});
        await("its pending writes are stopped").atMost(LIMIT).until(() -> ProcessFreezer.isFrozen(qemu));
        watchdog.close();
        connect();

        assertThat(executes()).isFalse();
        assertThat(status().vitals()).isEqualTo(Vitals.STALLED);
        assertThatThrownBy(() -> agent.control(VM, GuestControl.RESUME)).hasMessageContaining("does not answer");
        assertGuestContinues();
    }

    @Test
    void guestWhoseMonitorIsAlreadyBlockedIsFrozen() {
        agent.close();
        watchdog.close();
        hang();
        connect();
        // A new agent asks for the sizes of the disks, which blocks QEMU's main thread in the kernel.
        assertThat(status().message()).contains("does not answer");
        assertThatThrownBy(this::executes).hasMessageContaining("does not report whether it is running");

        watchdog.hold(VM, () -> {});

        assertThat(ProcessFreezer.isFrozen(qemu)).isTrue();
        assertThat(executes()).isFalse();
        assertGuestContinues();
    }

    @Test
    void saveIsRefusedWhileTheStorageHangs() {
        agent.control(VM, GuestControl.PAUSE);
        signalServer("STOP");

        assertThatThrownBy(() -> agent.control(VM, GuestControl.SAVE)).hasMessageContaining("does not respond");
        assertGuestContinues();
    }

    @Test
    void diskIsInUseUntilAFrozenGuestIsTurnedOff() {
        ProcessFreezer.freeze(qemu);
        assertThat(DiskProbe.readAndTestLocks(disk)).isEqualTo(DiskAccess.IN_USE);

        agent.stop(VM, Duration.ZERO);

        await().atMost(LIMIT).until(() -> DiskProbe.readAndTestLocks(disk) == DiskAccess.READ);
    }

    private void connect() {
        HypervisorConfig.Qemu config = new HypervisorConfig.Qemu(
                "qemu-system-x86_64", folder.resolve("a"), "tcg", "127.0.0.1", Optional.of(1L << 30));
        agent = new QemuHypervisor(
                config, new NodeId("a"), InstantSource.system(), Optional.empty(), Testimony.DISPOSER);
        watchdog = new QemuRestraint(config);
    }

    private void hang() {
        signalServer("STOP");
        await("a request of the guest hangs")
                .atMost(LIMIT)
                .ignoreExceptions()
                .until(() ->
                        run("cat /proc/" + qemu.pid() + "/task/*/wchan").matches(".*(fuse|request_wait_answer).*"));
    }

    private void assertGuestContinues() {
        signalServer("CONT");
        await().atMost(LIMIT)
                .ignoreException(HypervisorException.class)
                .untilAsserted(() -> agent.control(VM, GuestControl.RESUME));
        awaitWrite();
        assertThat(status().state()).isEqualTo(GuestState.RUNNING);
        assertThat(executes()).isTrue();
        assertThat(QemuProcess.of(guestFolder().pidFile())).contains(qemu);
    }

    private void awaitWrite() {
        File image = folder.resolve("files/disk.img").toFile();
        long before = image.lastModified();
        await("the guest writes").atMost(LIMIT).until(() -> image.lastModified() != before);
    }

    private GuestFolder guestFolder() {
        return GuestFolder.ofAgent(folder.resolve("a"), VM);
    }

    private GuestStatus status() {
        return agent.guests().get(0);
    }

    private boolean executes() {
        return watchdog.guests(LISTED).get(VM).toCompletableFuture().join();
    }

    private void signalServer(String name) {
        run("kill -s " + name + " " + server.pid());
    }

    private static String run(String command) {
        return HostProgram.run(command, "", "sh", "-c", command);
    }
}
