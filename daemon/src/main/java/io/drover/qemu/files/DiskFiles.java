package io.drover.qemu.files;

import io.drover.model.vm.DiskSpec;
import io.drover.platform.polling.MonotonicClock;
import io.drover.qemu.host.HostProgram;
import io.drover.qemu.qmp.Json;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.node.ObjectNode;

/** Opens, creates and examines the files of disks. */
public final class DiskFiles {
    /** Direct access needs whole blocks. */
    private static final long BLOCK = 4096;

    private static final long SECTOR = 512;

    /** QEMU locks single bytes in this range of a disk that it has open. */
    private static final long LOCKS_FROM = 100;

    private static final long LOCKS_BYTES = 200;

    private static final long TURN_BYTE = 400;
    private static final int TURN_ATTEMPTS = 50;
    private static final Duration TURN_DELAY = Duration.ofMillis(20);

    /** Java forbids overlapping locks in one process. Each disk has its own monitor, because its storage may hang. */
    private static final Map<Path, Object> LOCK_TESTS = new ConcurrentHashMap<>();

    private DiskFiles() {}

    /**
     * Describes a disk to QEMU. The lock keeps a guest from running twice, and passes to a migration target only when
     * the target runs. The host's cache is bypassed, because it would go stale while another host writes.
     */
    public static ObjectNode node(String name, DiskSpec disk) {
        ObjectNode node =
                Json.object().put("driver", driver(disk)).put("node-name", name).put("discard", "unmap");
        node.putObject("cache").put("direct", allowsDirectAccess(disk));
        node.putObject("file")
                .put("driver", "file")
                .put("filename", disk.path())
                .put("locking", "on");
        return node;
    }

    /**
     * Describes a copy that a running guest is to switch to. A raw one is opened as a plain file: QEMU 7.2 lets the
     * guest's waiting writes go before the raw driver may write, and then aborts.
     */
    public static ObjectNode nodeToSwitchTo(String name, DiskSpec disk) {
        ObjectNode node = node(name, disk);
        if (driver(disk).equals("raw")) {
            node.setAll((ObjectNode) node.remove("file"));
        }
        return node;
    }

    /** Returns QEMU's name of a disk's format. */
    public static String driver(DiskSpec disk) {
        return disk.isUefiVariables() ? "raw" : disk.format();
    }

    /** Some local file systems, such as tmpfs, do not. QEMU then drops the cache when a guest arrives. */
    private static boolean allowsDirectAccess(DiskSpec disk) {
        try (FileChannel file = DirectAccess.openForReading(Path.of(disk.path()))) {
            return !driver(disk).equals("raw") || file.size() % BLOCK == 0;
        } catch (IOException | UnsupportedOperationException e) {
            return false; // QEMU reports a missing file itself.
        }
    }

    /**
     * Creates an empty, sparse disk of its recorded size.
     *
     * @throws java.nio.file.FileAlreadyExistsException if there is a file already
     */
    static void create(DiskSpec disk) throws IOException {
        Path file = Path.of(disk.path());
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-rw----")));
        HostProgram.run(
                "create '" + file + "'",
                "check that qemu-img is installed and that the folder has free space",
                "qemu-img",
                "create",
                "-q",
                "-f",
                driver(disk),
                disk.path(),
                Long.toString(disk.size()));
        sync(file.resolveSibling(""));
    }

    /** Whether the file at a disk's path is of its format and has room for all of it. */
    static boolean isOfFullSize(DiskSpec disk) throws IOException {
        long size = switch (driver(disk)) {
            case "raw" -> roundedUp(Files.size(Path.of(disk.path())));
            case "qcow2" -> Qcow2Header.of(disk).map(Qcow2Header::size).orElse(-1L);
            default -> Files.size(Path.of(disk.path())) > 0 ? disk.size() : -1;
        };
        return size >= disk.size();
    }

    /** A guest sees whole sectors. */
    private static long roundedUp(long bytes) {
        return (bytes + SECTOR - 1) / SECTOR * SECTOR;
    }

    /** Whether a disk has internal snapshots. No copy gets them. */
    public static boolean hasSnapshots(DiskSpec disk) throws IOException {
        return Qcow2Header.of(disk).filter(header -> header.snapshots() != 0).isPresent();
    }

    static long lastWrite(DiskSpec disk) throws IOException {
        return Files.getLastModifiedTime(Path.of(disk.path())).toMillis();
    }

    /** Whether a QEMU on any host has the disk open. */
    static boolean isInUse(Path disk) throws IOException {
        synchronized (LOCK_TESTS.computeIfAbsent(disk.toRealPath(), _ -> new Object())) {
            try (FileChannel file = FileChannel.open(disk, StandardOpenOption.WRITE)) {
                awaitTurn(file);
                try (FileLock lock = file.tryLock(LOCKS_FROM, LOCKS_BYTES, false)) {
                    return lock == null;
                }
            }
        }
    }

    /**
     * Locks a byte that QEMU does not use, until the file is closed, so that hosts do not take each other's tests for a
     * guest. The wait is limited, because the holder may have died.
     */
    private static void awaitTurn(FileChannel file) throws IOException {
        for (int attempt = 0; attempt < TURN_ATTEMPTS && file.tryLock(TURN_BYTE, 1, false) == null; attempt++) {
            if (!MonotonicClock.SYSTEM.sleep(TURN_DELAY)) {
                return;
            }
        }
    }

    /** Replaces a small file atomically, so that it outlasts a loss of power. */
    static void replace(Path file, byte[] content) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.write(next, content);
            sync(next);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(next);
        }
        sync(file.resolveSibling(""));
    }

    /** Deletes a file, so that it does not return after a loss of power. */
    static void delete(Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            sync(file.resolveSibling(""));
        }
    }

    static void sync(Path fileOrFolder) throws IOException {
        try (FileChannel channel = FileChannel.open(fileOrFolder.toAbsolutePath(), StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
