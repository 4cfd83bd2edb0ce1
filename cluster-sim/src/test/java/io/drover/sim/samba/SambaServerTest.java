package io.drover.sim.samba;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.drover.sim.os.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the server, the links and the mounts behave as the cluster tests assume. */
@Tag("extended")
@Tag("samba")
class SambaServerTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int MIB = 1 << 20;

    @TempDir
    Path folder;

    private SambaServer server;
    private SambaHost first;
    private SambaHost second;

    @BeforeAll
    static void requireSamba() {
        SambaAssumptions.assumeSamba();
    }

    private void start(SambaSettings settings) throws IOException {
        server = SambaServer.start(folder.resolve("samba"), folder.resolve("share"), 2, settings);
        first = server.host("HV1");
        second = server.host("HV2");
        Files.writeString(folder.resolve("share/disk"), "data");
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void sharingModesApplyToOtherHosts() throws IOException {
        start(SambaSettings.DEFAULT);
        Path disk = second.mount().resolve("disk");
        Path moved = Files.createDirectories(second.mount().resolve("a/b")).resolve("disk");

        try (SmbHandle handle = first.hold("disk", OpenMode.EXCLUSIVE)) {
            assertThat(Files.size(disk)).isEqualTo(4);
            assertThat(handle.hasHandleLease()).as("after reading attributes").isTrue();
            assertThatThrownBy(() -> Files.readString(disk)).hasMessageContaining("busy");
            assertThat(handle.hasHandleLease()).as("after a refused open").isFalse();
            assertThat(canLock(disk, true)).isFalse();
        }
        try (SmbHandle handle = first.hold("disk", OpenMode.SHARE_READ)) {
            assertThat(disk).hasContent("data");
            assertThat(canLock(disk, true)).isTrue();
            assertThat(handle.hasHandleLease()).as("after a permitted open").isTrue();
            assertThat(canLock(disk, false)).isFalse();
            assertThatThrownBy(() -> Files.move(disk, moved)).hasMessageContaining("busy");
            assertThatThrownBy(() -> Files.delete(disk)).hasMessageContaining("busy");
        }
        assertThat(canLock(disk, false)).isTrue();
        try (SmbHandle handle = first.hold("disk", OpenMode.SHARE_READ_DELETE)) {
            Files.move(disk, moved);
            assertThat(handle.isOpen()).isTrue();
        }
        assertThat(first.mount().resolve("a/b").toFile().list()).containsExactly("disk");
    }

    @Test
    void hostsSeeEachOthersChangesAtOnce() throws IOException {
        start(SambaSettings.DEFAULT);
        Path disk = first.mount().resolve("disk");
        Files.copy(disk, first.mount().resolve("copy"));
        assertThat(first.bytesRead()).isEqualTo(4);
        assertThat(first.bytesWritten()).isEqualTo(4);

        Files.delete(second.mount().resolve("disk"));
        assertThat(disk).doesNotExist();
        Files.writeString(disk, "again");
        assertThat(second.mount().resolve("disk")).hasContent("again");
        Files.writeString(second.mount().resolve("copy"), "new");
        Files.move(second.mount().resolve("copy"), second.mount().resolve("disk"), StandardCopyOption.ATOMIC_MOVE);
        assertThat(disk).hasContent("new");
        assertThat(Path.of("/proc/self/cwd").toRealPath()).isEqualTo(Path.of("").toRealPath());
    }

    @Test
    void aFileStaysOpenWhileItsProgramStartsAnother() throws IOException {
        start(SambaSettings.DEFAULT);

        try (var _ = FileChannel.open(first.mount().resolve("disk"), StandardOpenOption.WRITE)) {
            Shell.run("true");
            assertThat(openFiles(SambaServer.ADMIN)).contains("HV1$", "disk");
        }

        assertThat(openFiles(SambaServer.ADMIN)).doesNotContain("disk");
    }

    @Test
    void anOpenFreesTheLeasedFileOfADeadHost() throws IOException {
        start(SambaSettings.DEFAULT);
        assertThat(first.hold("disk", OpenMode.EXCLUSIVE).hasHandleLease()).isTrue();

        first.powerOff();

        assertThat(openFiles(SambaServer.ADMIN)).contains("HV1$", "disk");
        await().atMost(LIMIT).until(() -> !second.isInUse("disk"));
    }

    @Test
    void withoutALeaseADeadHostKeepsItsFileUntilItReturns() throws IOException {
        start(SambaSettings.DEFAULT.withLeases(false));
        SmbHandle handle = first.hold("disk", OpenMode.EXCLUSIVE);

        first.powerOff();
        await().during(Duration.ofSeconds(8)).atMost(LIMIT).until(() -> second.isInUse("disk"));
        first.powerOn();

        await().atMost(LIMIT).until(() -> !first.isInUse("disk"));
        assertThat(handle.isOpen()).isFalse();
    }

    @Test
    void onlyTheAdministratorClosesHandles() throws IOException {
        start(SambaSettings.DEFAULT);
        SmbHandle handle = first.hold("disk", OpenMode.EXCLUSIVE);
        String id = openFiles(SambaServer.ADMIN)
                .lines()
                .filter(line -> line.contains("HV1$"))
                .findFirst()
                .orElseThrow()
                .split(" ", -1)[0];

        assertThatThrownBy(() -> closeFile(SambaServer.USER, id)).isInstanceOf(IllegalStateException.class);
        assertThat(handle.isOpen()).isTrue();
        closeFile(SambaServer.ADMIN, id);

        await().atMost(LIMIT).until(() -> !handle.isOpen());
    }

    @Test
    void aHangingShareBlocksOneHostUntilItReturnsOrLosesPower() throws IOException {
        start(SambaSettings.DEFAULT);
        first.setHanging(true);
        Future<String> read = blockedRead();
        assertThat(second.mount().resolve("disk")).hasContent("data");
        first.setHanging(false);
        assertThat(read).succeedsWithin(LIMIT).isEqualTo("data");

        first.setHanging(true);
        read = blockedRead();
        first.powerOff();
        assertThat(read)
                .failsWithin(LIMIT)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(IOException.class);
    }

    @Test
    void theShareCanBeSlowAndFull() throws IOException {
        start(SambaSettings.DEFAULT.withCapacity(8 * MIB));
        first.setRate(MIB);
        long start = System.nanoTime();
        Files.write(first.mount().resolve("slow"), new byte[2 * MIB]);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(1500));
        first.setRate(0);

        server.setFreeSpace(MIB);
        assertThat(Files.getFileStore(first.mount()).getUsableSpace()).isEqualTo(MIB);
        assertThatThrownBy(() -> Files.write(first.mount().resolve("large"), new byte[2 * MIB]))
                .hasMessageContaining("No space left");
    }

    @Test
    void qemuLocksApplyOnAllHostsUntilTheProcessIsKilled() throws IOException {
        start(SambaSettings.DEFAULT);
        Path at = Files.createDirectory(folder.resolve("at"));
        String image = at.resolve("image").toString();
        Shell.run(on(first, at, "qemu-img", "create", "-f", "qcow2", image, "8M"));
        String[] write = {"qemu-io", "--nocache", "-c", "write 0 4k", image};
        Process holder = new ProcessBuilder(on(first, at, "qemu-io", image)).start();
        try {
            assertThat(holder.getInputStream().readNBytes(8)).asString().isEqualTo("qemu-io>");
            for (SambaHost host : server.hosts()) {
                assertThat(Shell.output(on(host, at, write))).contains("Failed to get \"write\" lock");
            }
        } finally {
            holder.destroyForcibly();
        }
        for (SambaHost host : server.hosts()) {
            await().atMost(LIMIT)
                    .untilAsserted(
                            () -> assertThat(Shell.output(on(host, at, write))).contains("wrote 4096"));
        }
    }

    @Test
    void nothingIsLeftAfterTheOwnerIsKilled() throws IOException {
        Process owner = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        BlockedOwner.class.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("owner.log").toFile())
                .start();
        List<ProcessHandle> children;
        try {
            await().atMost(LIMIT).until(() -> folder.resolve("address").toFile().length() > 0);
            children = ProcessHandle.allProcesses()
                    .filter(process -> process.info().commandLine().orElse("").contains(folder + "/samba"))
                    .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                    .toList();
            assertThat(children)
                    .anyMatch(child -> child.info().command().orElse("").endsWith("smbd"));
        } finally {
            List<ProcessHandle> tree = owner.descendants().toList();
            owner.toHandle().destroyForcibly();
            tree.forEach(ProcessHandle::destroyForcibly);
        }

        InetAddress address = InetAddress.getByName(Files.readString(folder.resolve("address")));
        assertThat(owner.onExit()).succeedsWithin(LIMIT);
        await().atMost(LIMIT)
                .until(() -> children.stream()
                        .allMatch(child -> child.info().command().isEmpty()));
        assertThat(Files.readString(Path.of("/proc/self/mounts"))).doesNotContain(folder.toString());
        assertThat(NetworkInterface.getByInetAddress(address)).isNull();
    }

    /** The worst case for cleaning up: a process that waits for its own mount. */
    static final class BlockedOwner {
        private BlockedOwner() {}

        public static void main(String[] arguments) throws IOException {
            Path folder = Path.of(arguments[0]);
            SambaHost host = SambaServer.start(
                            folder.resolve("samba"),
                            folder.resolve("share"),
                            1,
                            SambaSettings.DEFAULT.withCapacity(MIB))
                    .host("HV1");
            host.setHanging(true);
            Files.writeString(folder.resolve("address"), host.address());
            Files.writeString(host.mount().resolve("file"), "never written");
        }
    }

    private Future<String> blockedRead() {
        FutureTask<String> read =
                new FutureTask<>(() -> Files.readString(first.mount().resolve("disk")));
        new Thread(read).start();
        assertThatThrownBy(() -> read.get(1, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
        return read;
    }

    private String openFiles(String account) {
        return server.run("net", "rpc", "file", "-I", "127.0.0.1", "-U", account + "%" + SambaServer.PASSWORD);
    }

    private void closeFile(String account, String id) {
        server.run("net", "rpc", "file", "close", id, "-I", "127.0.0.1", "-U", account + "%" + SambaServer.PASSWORD);
    }

    private static String[] on(SambaHost host, Path at, String... command) {
        return Stream.concat(host.commandPrefix(at).stream(), Stream.of(command))
                .toArray(String[]::new);
    }

    private static boolean canLock(Path file, boolean isShared) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, isShared ? StandardOpenOption.READ : StandardOpenOption.WRITE)) {
            return channel.tryLock(0, Long.MAX_VALUE, isShared) != null;
        }
    }
}
