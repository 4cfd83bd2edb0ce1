package io.drover.sim.samba;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.hierynomus.msdtyp.AccessMask;
import com.hierynomus.mssmb2.SMB2CreateDisposition;
import com.hierynomus.mssmb2.SMB2ShareAccess;
import com.hierynomus.smbj.share.DiskShare;
import com.hierynomus.smbj.share.File;
import io.drover.sim.samba.LockRegions.Range;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A file that a program has opened in a {@link ShareMount}. Its SMB handle is opened on demand, so methods take the
 * file's current path. Locks never wait, and are not split or converted. Thread-safe.
 */
final class MountedFile {
    private record HeldLock(String path, long owner, Range range) {}

    private final HostConnection connection;
    private final LockRegions regions;
    private final boolean isWritable;
    private final long openingThread;
    private final ReentrantLock mutex = new ReentrantLock();
    private final List<HeldLock> locks = new CopyOnWriteArrayList<>();
    private @Nullable File handle;

    /** @param openingThread the kernel's ID of the thread that opens the file */
    MountedFile(HostConnection connection, LockRegions regions, boolean isWritable, long openingThread) {
        this.connection = connection;
        this.regions = regions;
        this.isWritable = isWritable;
        this.openingThread = openingThread;
    }

    void open(String path, SMB2CreateDisposition disposition) {
        serially(share -> reopen(share, path, SMB2ShareAccess.ALL, disposition));
    }

    @CanIgnoreReturnValue
    <T> T call(String path, Function<File, T> request) {
        return serially(share -> request.apply(
                handle != null ? handle : reopen(share, path, SMB2ShareAccess.ALL, SMB2CreateDisposition.FILE_OPEN)));
    }

    void run(String path, Consumer<File> request) {
        call(path, file -> {
            request.accept(file);
            return true;
        });
    }

    /** SMB refuses to flush a read-only handle, whereas POSIX allows it. */
    void sync(String path) {
        if (isWritable) {
            run(path, File::flush);
        }
    }

    /** A lock on the whole file becomes a sharing mode, which is what an agent on Windows uses in its place. */
    void lock(String path, long owner, Range range) {
        HeldLock wanted = new HeldLock(path, owner, range);
        if (locks.contains(wanted)) {
            return;
        }
        if (range.isWholeFile()) {
            Set<SMB2ShareAccess> sharing = range.isExclusive()
                    ? EnumSet.of(SMB2ShareAccess.FILE_SHARE_DELETE)
                    : OpenMode.SHARE_READ_DELETE.sharing();
            serially(share -> {
                reopen(share, path, sharing, SMB2CreateDisposition.FILE_OPEN);
                return locks.add(wanted);
            });
        } else {
            run(path, file -> {
                regions.lock(file, range);
                locks.add(wanted);
            });
        }
    }

    void unlock(long owner, Range range) {
        for (HeldLock held : locks) {
            if (held.owner() == owner && held.range().overlaps(range)) {
                run(held.path(), file -> {
                    locks.remove(held);
                    if (held.range().isWholeFile()) {
                        closeHandle();
                    } else {
                        regions.unlock(file, held.range());
                    }
                });
                closeIfIdle();
            }
        }
    }

    /** Returns whether a lock that was taken through this open file prevents another owner's. */
    boolean blocks(String path, long owner, Range range) {
        return locks.stream()
                .anyMatch(held -> held.path().equals(path)
                        && held.owner() != owner
                        && held.range().overlaps(range)
                        && (held.range().isExclusive() || range.isExclusive()));
    }

    /** Notes that a thread has closed a descriptor. A child process closes those it has inherited, which ends no use. */
    void flush(long thread) {
        if (Files.exists(Path.of("/proc/" + thread + "/task/" + openingThread))) {
            closeIfIdle();
        }
    }

    /**
     * Closes the SMB handle unless it is in use. FUSE reports the last close asynchronously, so waiting for that would let
     * the handle conflict with the same program's next open.
     */
    private void closeIfIdle() {
        if (connection.isUsable() && mutex.tryLock()) {
            try {
                if (locks.isEmpty()) {
                    close();
                }
            } finally {
                mutex.unlock();
            }
        }
    }

    void close() {
        serially(share -> {
            closeHandle();
            return true;
        });
    }

    @CanIgnoreReturnValue
    private File reopen(DiskShare share, String path, Set<SMB2ShareAccess> sharing, SMB2CreateDisposition disposition) {
        closeHandle();
        Set<AccessMask> access = EnumSet.of(AccessMask.GENERIC_READ);
        if (isWritable) {
            access.add(AccessMask.GENERIC_WRITE);
        }
        handle = share.openFile(path, access, null, sharing, disposition, null);
        return handle;
    }

    private void closeHandle() {
        File closing = handle;
        handle = null;
        locks.clear();
        if (closing != null) {
            closing.close();
        }
    }

    @CanIgnoreReturnValue
    private <T> T serially(Function<DiskShare, T> request) {
        mutex.lock();
        try {
            return connection.call(request);
        } finally {
            mutex.unlock();
        }
    }
}
