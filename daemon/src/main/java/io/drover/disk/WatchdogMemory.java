package io.drover.disk;

import io.drover.node.watchdog.WatchdogPage;
import io.drover.platform.files.SharedFiles;
import io.drover.platform.files.SmallFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder of what agent and watchdog process share: the deadlines and the list of clustered guests. Neither outlasts a reboot,
 * and the watchdog process needs both just when a disk has failed. So they lie in a file system in memory where the host has one,
 * and {@code deadlines} in the watchdog process's own folder then only names that place.
 *
 * @param hasMoved whether they have just left the watchdog process's own folder, so that a running watchdog process watches an outdated page
 */
public record WatchdogMemory(Path folder, boolean hasMoved) {
    private static final Logger LOG = LoggerFactory.getLogger(WatchdogMemory.class);
    private static final Path IN_MEMORY = Path.of("/dev/shm");
    private static final String DEADLINES = "deadlines";
    // Part of the file format: other versions match this text.
    private static final String MOVED_TO = "the guard's page is in ";

    /** A watchdog process that has polled within this time is alive. */
    private static final Duration BEATING = Duration.ofSeconds(5);

    /** Returns the file that names the agent's process. */
    public Path agentProcess() {
        return folder.resolve("agent-process");
    }

    /** Returns the file of the {@link WatchdogPage}. */
    public Path deadlines() {
        return folder.resolve(DEADLINES);
    }

    /**
     * Returns an id that is the same for all agents of this node until its host boots; empty if it cannot be stored. A
     * container keeps the kernel's mark when it restarts, but loses this folder. Call it once the page is open.
     */
    public String bootId() {
        Path file = folder.resolve("boot-id");
        try {
            String prefix = Long.toHexString(DeadlineFile.map(deadlines()).boot()) + "-";
            String id = Files.exists(file) ? SmallFiles.text(file, StandardCharsets.ISO_8859_1) : "";
            if (!id.startsWith(prefix)) {
                id = prefix + Long.toHexString(BootMark.fresh().value());
                SharedFiles.keep(file, id.getBytes(StandardCharsets.ISO_8859_1));
            }
            return id;
        } catch (IOException e) {
            LOG.warn("a rolling update cannot tell this host's reboot from a restart of its agent: {}", e.toString());
            return "";
        }
    }

    /** Returns the place that the agent has chosen, for its watchdog process. */
    public static WatchdogMemory find(Path watchdogFolder) throws IOException {
        Path file = watchdogFolder.resolve(DEADLINES);
        String text = Files.exists(file) ? SmallFiles.text(file, StandardCharsets.ISO_8859_1) : "";
        return new WatchdogMemory(
                text.startsWith(MOVED_TO)
                        ? Path.of(text.substring(MOVED_TO.length()).strip())
                        : watchdogFolder,
                false);
    }

    /**
     * Returns whether an agent now publishes its deadlines in the watchdog process's own folder instead of here, as one of version
     * 0.2 or earlier does after a downgrade. A file that is missing or cannot be read does not show that. Blocks while
     * the disk hangs.
     */
    public boolean isAbandoned(Path watchdogFolder) {
        if (folder.equals(watchdogFolder)) {
            return false;
        }
        try {
            byte[] bytes = SmallFiles.bytes(watchdogFolder.resolve(DEADLINES));
            WatchdogPage page =
                    new WatchdogPage(ByteBuffer.allocateDirect(bytes.length).put(bytes));
            return bytes.length == WatchdogPage.BYTES
                    && page.boot() != 0
                    && page.read().isPresent();
        } catch (IOException e) {
            return false;
        }
    }

    /** Chooses the place, for the agent, and moves there what version 0.2 or earlier has left in the watchdog process's folder. */
    public static WatchdogMemory prepare(Path watchdogFolder) throws IOException {
        return prepare(watchdogFolder, IN_MEMORY);
    }

    static WatchdogMemory prepare(Path watchdogFolder, Path inMemory) throws IOException {
        Files.createDirectories(watchdogFolder);
        Path before = find(watchdogFolder).folder();
        // The name follows from the path, so that a watchdog process goes on with the next agent after the data folder
        // was
        // emptied.
        Path next = inMemory.resolve("drover-"
                + UUID.nameUUIDFromBytes(
                        watchdogFolder.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8)));
        Path pointer = watchdogFolder.resolve(DEADLINES);
        boolean isOnDisk = before.equals(watchdogFolder) && Files.exists(pointer);
        // After a crash, the deadlines of a running watchdog process pass too soon to replace it.
        boolean isBusy = isOnDisk
                && WatchdogLock.isHeld(watchdogFolder)
                && !DeadlineFile.map(pointer).isStopped();
        if (isBusy || !Files.isDirectory(inMemory) || !claim(next, watchdogFolder)) {
            if (!before.equals(watchdogFolder)) {
                Files.delete(pointer);
            }
            return new WatchdogMemory(watchdogFolder, false);
        }
        WatchdogMemory memory = new WatchdogMemory(next, isOnDisk && WatchdogLock.isHeld(watchdogFolder));
        if (!before.equals(next)) {
            if (isOnDisk || !memory.isGuarded()) {
                memory.takeFrom(watchdogFolder);
            }
            SharedFiles.keep(pointer, (MOVED_TO + next + "\n").getBytes(StandardCharsets.ISO_8859_1));
        }
        return memory;
    }

    /** Creates the folder. Anybody may create one of that name first, and would then decide when guests are turned off. */
    private static boolean claim(Path folder, Path watchdogFolder) {
        try {
            Set<PosixFilePermission> own = PosixFilePermissions.fromString("rwx------");
            if (!Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectory(folder, PosixFilePermissions.asFileAttribute(own));
            }
            PosixFileAttributes found =
                    Files.readAttributes(folder, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (!found.isDirectory()
                    || !found.permissions().equals(own)
                    || !Files.isWritable(folder)
                    || !isTrusted(found.owner(), watchdogFolder)) {
                throw new IOException(folder + " belongs to somebody else");
            }
            return true;
        } catch (IOException | UnsupportedOperationException e) {
            LOG.warn("the watchdog process depends on the disk of the data folder: {}", e.toString());
            return false;
        }
    }

    private static boolean isTrusted(UserPrincipal owner, Path watchdogFolder) throws IOException {
        return owner.equals(Files.getOwner(watchdogFolder)) || owner.getName().equals(System.getProperty("user.name"));
    }

    private boolean isGuarded() throws IOException {
        long beat = Files.exists(deadlines()) ? DeadlineFile.map(deadlines()).beat() : 0;
        return beat != 0 && System.nanoTime() - beat < BEATING.toNanos();
    }

    /** Replaces the contents, which an earlier cluster in the same data folder may have left. */
    private void takeFrom(Path watchdogFolder) throws IOException {
        for (String name : List.of(DEADLINES, "clustered", "clustered.next", "identities", "identities.next")) {
            Files.deleteIfExists(folder.resolve(name));
            if (Files.exists(watchdogFolder.resolve(name))) {
                Files.copy(watchdogFolder.resolve(name), folder.resolve(name));
                Files.delete(watchdogFolder.resolve(name));
            }
        }
    }
}
