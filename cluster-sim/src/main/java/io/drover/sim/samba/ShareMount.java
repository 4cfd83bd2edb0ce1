package io.drover.sim.samba;

import com.hierynomus.msdtyp.AccessMask;
import com.hierynomus.msdtyp.FileTime;
import com.hierynomus.mserref.NtStatus;
import com.hierynomus.msfscc.fileinformation.FileAllInformation;
import com.hierynomus.msfscc.fileinformation.FileEndOfFileInformation;
import com.hierynomus.msfscc.fileinformation.FileNamesInformation;
import com.hierynomus.msfscc.fileinformation.FileStandardInformation;
import com.hierynomus.msfscc.fileinformation.ShareInfo;
import com.hierynomus.mssmb2.SMB2CreateDisposition;
import com.hierynomus.mssmb2.SMB2ShareAccess;
import com.hierynomus.mssmb2.SMBApiException;
import com.hierynomus.smbj.share.DiskEntry;
import com.hierynomus.smbj.share.DiskShare;
import io.drover.sim.samba.LockRegions.Range;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import jnr.constants.platform.Fcntl;
import jnr.constants.platform.OpenFlags;
import jnr.ffi.Pointer;
import ru.serce.jnrfuse.ErrorCodes;
import ru.serce.jnrfuse.FuseFillDir;
import ru.serce.jnrfuse.FuseStubFS;
import ru.serce.jnrfuse.struct.FileStat;
import ru.serce.jnrfuse.struct.Flock;
import ru.serce.jnrfuse.struct.FuseFileInfo;
import ru.serce.jnrfuse.struct.Statvfs;

/**
 * A FUSE file system that sends a host's file operations over its SMB connection, so that no cifs kernel module is
 * needed. It caches no data, and attributes for one second, as that module does. Thread-safe.
 */
final class ShareMount extends FuseStubFS {
    /** Caching names saves a lookup for each folder of a path. A stale name is harmless: the operation itself then fails. */
    private static final String OPTIONS =
            "fsname=drover-samba,direct_io,big_writes,hard_remove,attr_timeout=1,entry_timeout=60";

    private static final int BLOCK_BYTES = 4096;
    private static final int SECTOR_BYTES = 512;
    private static final int NAME_MAX = 255;

    private final HostConnection connection;
    private final LockRegions regions;
    private final Map<Long, MountedFile> files = new ConcurrentHashMap<>();
    private final AtomicLong lastFile = new AtomicLong();
    private final AtomicLong bytesRead = new AtomicLong();
    private final AtomicLong bytesWritten = new AtomicLong();
    private final CompletableFuture<Boolean> started = new CompletableFuture<>();

    ShareMount(HostConnection connection, LockRegions regions) {
        this.connection = connection;
        this.regions = regions;
    }

    /** Mounts the share, and serves it until it is unmounted. */
    void start(Path folder) {
        Thread thread = new Thread(() -> mount(folder, true, false, new String[] {"-o", OPTIONS}), "samba-mount");
        thread.setUncaughtExceptionHandler((_, failure) -> started.completeExceptionally(failure));
        thread.setDaemon(true);
        thread.start();
        started.orTimeout(1, TimeUnit.MINUTES).join();
    }

    long bytesRead() {
        return bytesRead.get();
    }

    long bytesWritten() {
        return bytesWritten.get();
    }

    @Override
    public Pointer init(Pointer connectionInfo) {
        started.complete(true);
        return connectionInfo;
    }

    @Override
    public void umount() {
        // Left to server.sh. The lazy unmount of jnr-fuse's shutdown hook would keep it from failing pending requests.
    }

    @Override
    public int getattr(String path, FileStat stat) {
        return withEntry(path, AccessMask.FILE_READ_ATTRIBUTES, entry -> {
            FileAllInformation all = entry.getFileInformation();
            FileStandardInformation standard = all.getStandardInformation();
            FileTime written = all.getBasicInformation().getLastWriteTime();
            long nanos = written.toEpoch(TimeUnit.NANOSECONDS);
            stat.st_mode.set(standard.isDirectory() ? FileStat.S_IFDIR | 0777 : FileStat.S_IFREG | 0666);
            stat.st_nlink.set(1);
            stat.st_size.set(standard.getEndOfFile());
            stat.st_blocks.set(standard.getAllocationSize() / SECTOR_BYTES);
            stat.st_mtim.tv_sec.set(TimeUnit.NANOSECONDS.toSeconds(nanos));
            stat.st_mtim.tv_nsec.set(nanos % TimeUnit.SECONDS.toNanos(1));
        });
    }

    @Override
    public int access(String path, int mask) {
        return withEntry(path, AccessMask.FILE_READ_ATTRIBUTES, entry -> {});
    }

    @Override
    public int readdir(String path, Pointer buffer, FuseFillDir filler, long offset, FuseFileInfo info) {
        return withShare(share -> share.list(smbPath(path), FileNamesInformation.class)
                .forEach(entry -> filler.apply(buffer, entry.getFileName(), null, 0)));
    }

    @Override
    public int statfs(String path, Statvfs stat) {
        return withShare(share -> {
            ShareInfo space = share.getShareInformation();
            stat.f_bsize.set(BLOCK_BYTES);
            stat.f_frsize.set(BLOCK_BYTES);
            stat.f_blocks.set(space.getTotalSpace() / BLOCK_BYTES);
            stat.f_bfree.set(space.getFreeSpace() / BLOCK_BYTES);
            stat.f_bavail.set(space.getCallerFreeSpace() / BLOCK_BYTES);
            stat.f_namemax.set(NAME_MAX);
        });
    }

    @Override
    public int mkdir(String path, long mode) {
        return withShare(share -> share.mkdir(smbPath(path)));
    }

    @Override
    public int unlink(String path) {
        return withEntry(path, AccessMask.DELETE, DiskEntry::deleteOnClose);
    }

    @Override
    public int rmdir(String path) {
        return unlink(path);
    }

    @Override
    public int rename(String path, String target) {
        return withEntry(path, AccessMask.DELETE, entry -> entry.rename(smbPath(target), true));
    }

    @Override
    public int chmod(String path, long mode) {
        // SMB has no modes, and the kernel's client ignores them too.
        return 0;
    }

    @Override
    public int truncate(String path, long size) {
        return withEntry(
                path, AccessMask.GENERIC_WRITE, entry -> entry.setFileInformation(new FileEndOfFileInformation(size)));
    }

    @Override
    public int ftruncate(String path, long size, FuseFileInfo info) {
        return status(() -> file(info).run(smbPath(path), file -> file.setLength(size)));
    }

    @Override
    public int create(String path, long mode, FuseFileInfo info) {
        return openAs(
                path,
                info,
                has(info, OpenFlags.O_EXCL) ? SMB2CreateDisposition.FILE_CREATE : SMB2CreateDisposition.FILE_OPEN_IF);
    }

    @Override
    public int open(String path, FuseFileInfo info) {
        int status = openAs(path, info, SMB2CreateDisposition.FILE_OPEN);
        // ESTALE makes the kernel look a cached name up again, and then create the file if the caller asked for that.
        return status == -ErrorCodes.ENOENT() ? -ErrorCodes.ESTALE() : status;
    }

    private int openAs(String path, FuseFileInfo info, SMB2CreateDisposition disposition) {
        boolean isWritable = has(info, OpenFlags.O_WRONLY) || has(info, OpenFlags.O_RDWR);
        MountedFile file = new MountedFile(connection, regions, isWritable, callingThread());
        int status = status(() -> file.open(smbPath(path), disposition));
        // POSIX programs expect a conflict from the lock, not from the open. It is reported when the file is used.
        if (status != 0 && status != -ErrorCodes.EBUSY()) {
            return status;
        }
        long number = lastFile.incrementAndGet();
        files.put(number, file);
        info.fh.set(number);
        return 0;
    }

    @Override
    public int read(String path, Pointer buffer, long size, long offset, FuseFileInfo info) {
        return result(() -> {
            byte[] bytes = new byte[(int) size];
            int count = Math.max(0, file(info).call(smbPath(path), file -> file.read(bytes, offset)));
            buffer.put(0, bytes, 0, count);
            bytesRead.addAndGet(count);
            return count;
        });
    }

    @Override
    public int write(String path, Pointer buffer, long size, long offset, FuseFileInfo info) {
        return result(() -> {
            byte[] bytes = new byte[(int) size];
            buffer.get(0, bytes, 0, bytes.length);
            long count = file(info).call(smbPath(path), file -> file.write(bytes, offset));
            bytesWritten.addAndGet(count);
            return (int) count;
        });
    }

    @Override
    public int fsync(String path, int isDataOnly, FuseFileInfo info) {
        return status(() -> file(info).sync(smbPath(path)));
    }

    @Override
    public int flush(String path, FuseFileInfo info) {
        return status(() -> file(info).flush(callingThread()));
    }

    @Override
    public int release(String path, FuseFileInfo info) {
        return status(() -> Objects.requireNonNull(files.remove(info.fh.get())).close());
    }

    @Override
    public int lock(String path, FuseFileInfo info, int command, Flock lock) {
        long owner = info.lock_owner.get();
        int type = lock.l_type.intValue();
        Range range = new Range(lock.l_start.longValue(), lock.l_len.longValue(), type == Flock.F_WRLCK);
        // This also keeps libfuse from recording the lock. It would never drop the OFD locks of a killed process.
        lock.l_type.set(Flock.F_UNLCK);
        if (type == Flock.F_UNLCK) {
            return status(() -> file(info).unlock(owner, range));
        }
        String name = smbPath(path);
        if (command != Fcntl.F_GETLK.intValue()) {
            int status = status(() -> file(info).lock(name, owner, range));
            return status == -ErrorCodes.EBUSY() ? -ErrorCodes.EAGAIN() : status;
        }
        int status = status(() -> file(info).run(name, file -> regions.test(file, range)));
        if (status == -ErrorCodes.EBUSY()
                || files.values().stream().anyMatch(file -> file.blocks(name, owner, range))) {
            lock.l_type.set(Flock.F_WRLCK);
            return 0;
        }
        return status;
    }

    private long callingThread() {
        return getContext().pid.longValue();
    }

    private MountedFile file(FuseFileInfo info) {
        return Objects.requireNonNull(files.get(info.fh.get()));
    }

    private static boolean has(FuseFileInfo info, OpenFlags flag) {
        return (info.flags.get() & flag.intValue()) != 0;
    }

    private static String smbPath(String path) {
        return path.substring(1).replace('/', '\\');
    }

    private int withEntry(String path, AccessMask access, Consumer<DiskEntry> request) {
        return withShare(share -> {
            try (DiskEntry entry = share.open(
                    smbPath(path),
                    EnumSet.of(access),
                    null,
                    SMB2ShareAccess.ALL,
                    SMB2CreateDisposition.FILE_OPEN,
                    null)) {
                request.accept(entry);
            }
        });
    }

    private int withShare(Consumer<DiskShare> request) {
        return status(() -> connection.run(request));
    }

    private static int status(Runnable operation) {
        return result(() -> {
            operation.run();
            return 0;
        });
    }

    /** An exception that escaped into libfuse would count as success. */
    private static int result(IntSupplier operation) {
        try {
            return operation.getAsInt();
        } catch (SMBApiException e) {
            return -errno(e.getStatus());
        } catch (RuntimeException e) {
            return -ErrorCodes.EIO();
        }
    }

    private static int errno(NtStatus status) {
        return switch (status) {
            case STATUS_NO_SUCH_FILE,
                    STATUS_OBJECT_NAME_NOT_FOUND,
                    STATUS_OBJECT_PATH_NOT_FOUND,
                    STATUS_DELETE_PENDING -> ErrorCodes.ENOENT();
            case STATUS_SHARING_VIOLATION, STATUS_LOCK_NOT_GRANTED, STATUS_FILE_LOCK_CONFLICT -> ErrorCodes.EBUSY();
            case STATUS_OBJECT_NAME_COLLISION -> ErrorCodes.EEXIST();
            case STATUS_ACCESS_DENIED -> ErrorCodes.EACCES();
            case STATUS_DISK_FULL -> ErrorCodes.ENOSPC();
            case STATUS_DIRECTORY_NOT_EMPTY -> ErrorCodes.ENOTEMPTY();
            case STATUS_NOT_A_DIRECTORY -> ErrorCodes.ENOTDIR();
            case STATUS_FILE_IS_A_DIRECTORY -> ErrorCodes.EISDIR();
            default -> ErrorCodes.EIO();
        };
    }
}
