package io.drover.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** A lock, one per agent, that the watchdog process holds for its lifetime. It is released however the watchdog process exits. */
public final class WatchdogLock implements AutoCloseable {
    private final FileChannel channel;

    private WatchdogLock(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Tries to acquire the lock.
     *
     * @param folder an existing folder
     * @return empty if another process, or another part of this one, holds it
     */
    public static Optional<WatchdogLock> take(Path folder) throws IOException {
        FileChannel channel =
                FileChannel.open(folder.resolve("guard.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            FileLock lock = channel.tryLock();
            if (lock != null) {
                return Optional.of(new WatchdogLock(channel));
            }
        } catch (OverlappingFileLockException e) {
            // Another part of this process holds it.
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        channel.close();
        return Optional.empty();
    }

    /** Returns whether a watchdog process is alive. */
    static boolean isHeld(Path folder) throws IOException {
        Optional<WatchdogLock> free = take(folder);
        if (free.isPresent()) {
            free.get().close();
        }
        return free.isEmpty();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
