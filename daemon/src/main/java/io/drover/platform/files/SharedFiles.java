package io.drover.platform.files;

import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/**
 * Operations on files that another process may be using. Windows refuses some of them while the other process has the
 * file open. For files this small that is brief, so the operation is retried.
 */
public final class SharedFiles {
    /** None of our own readers keeps a file open longer than this. */
    private static final Duration RETRY_FOR = Duration.ofSeconds(1);

    private static final Duration PAUSE = Duration.ofMillis(5);

    private SharedFiles() {}

    /** An operation that the file system may briefly refuse. */
    @FunctionalInterface
    public interface Act<T> {
        /** Runs the operation, completely or not at all. */
        T run() throws IOException;
    }

    /**
     * Moves a file into place, replacing any existing one. Readers see one of the two complete files.
     *
     * @throws IOException if the move is refused for a second, which leaves both files unchanged
     */
    public static void replace(Path next, Path file) throws IOException {
        Path _ = retrying(() -> {
            try {
                return Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            } catch (AtomicMoveNotSupportedException e) {
                return Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);
            }
        });
    }

    /** Replaces a small file atomically, so that it outlasts a loss of power. */
    public static void keep(Path file, byte[] content) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".new");
        writeToDisk(next, content);
        replace(next, file);
        syncNameOf(file);
    }

    /**
     * Writes a file and flushes it. On Windows, {@link StandardOpenOption#SYNC} only asks for write-through, which SATA
     * drivers ignore.
     */
    public static void writeToDisk(Path file, byte[] content) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
    }

    /**
     * Syncs a rename to disk. Windows keeps it in its cache too, and Java cannot open a folder there. Flushing the file
     * writes its metadata, and needs the right to write.
     */
    public static void syncNameOf(Path file) throws IOException {
        boolean opensFolders =
                file.getFileSystem().supportedFileAttributeViews().contains("posix");
        try (FileChannel channel = opensFolders
                ? FileChannel.open(file.toAbsolutePath().resolveSibling(""), StandardOpenOption.READ)
                : retrying(() -> FileChannel.open(file, StandardOpenOption.WRITE))) {
            channel.force(true);
        }
    }

    /**
     * Retries an operation until the file system allows it. Blocks for at most a second.
     *
     * @throws IOException the last failure; thrown immediately if the file does not exist
     */
    public static <T> T retrying(Act<T> act) throws IOException {
        return retrying(act, MonotonicClock.SYSTEM);
    }

    static <T> T retrying(Act<T> act, MonotonicClock timer) throws IOException {
        Deadline end = timer.in(RETRY_FOR);
        while (true) {
            try {
                return act.run();
            } catch (NoSuchFileException e) {
                throw e;
            } catch (FileSystemException e) {
                // There is no signal that the file was closed.
                if (end.isOver() || !timer.sleep(PAUSE)) {
                    throw e;
                }
            }
        }
    }
}
