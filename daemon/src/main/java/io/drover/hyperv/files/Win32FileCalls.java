package io.drover.hyperv.files;

import com.sun.jna.Native;
import com.sun.jna.Pointer;
import com.sun.jna.platform.win32.Kernel32;
import com.sun.jna.platform.win32.WinBase;
import com.sun.jna.platform.win32.WinDef;
import com.sun.jna.platform.win32.WinError;
import com.sun.jna.platform.win32.WinNT;
import com.sun.jna.platform.win32.WinNT.HANDLE;
import com.sun.jna.ptr.IntByReference;
import com.sun.jna.win32.StdCallLibrary;
import com.sun.jna.win32.W32APIOptions;
import io.drover.hyperv.files.ShareException.Kind;
import io.drover.hyperv.files.ShareFiles.Tolerance;
import io.drover.platform.polling.MonotonicClock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * File operations through the Win32 API. Java's own API drops the error code, so that a sharing violation, a full disk
 * and a lost share differ only in a translated message. It also cannot report the progress of a server-side copy.
 */
final class Win32FileCalls implements FileCalls {
    private static final int SHARE_ALL = WinNT.FILE_SHARE_READ | WinNT.FILE_SHARE_WRITE | WinNT.FILE_SHARE_DELETE;
    private static final int COPY_FILE_FAIL_IF_EXISTS = 1;
    private static final int PROGRESS_CONTINUE = 0;
    private static final int PROGRESS_CANCEL = 1;
    private static final int STATUS_DELETE_PENDING = 0xC0000056;
    private static final Instant FILETIME_EPOCH = Instant.parse("1601-01-01T00:00:00Z");
    private static final long FILETIME_TICKS_PER_SECOND = 10_000_000;
    private static final int BUFFER_BYTES = 256 << 10;
    private static final int REPLACE_ATTEMPTS = 40;
    private static final Duration REPLACE_DELAY = Duration.ofMillis(25);

    /** The functions that JNA's {@link Kernel32} lacks. */
    interface FileApi extends StdCallLibrary {
        FileApi INSTANCE = Native.load("kernel32", FileApi.class, W32APIOptions.UNICODE_OPTIONS);

        boolean CopyFileEx(
                String file,
                String target,
                ProgressRoutine progress,
                @Nullable Pointer data,
                @Nullable Pointer cancel,
                int flags);

        boolean GetFileSizeEx(HANDLE file, long[] size);

        boolean GetFileTime(HANDLE file, long[] created, long[] accessed, long[] written);

        boolean RemoveDirectory(String folder);
    }

    interface NtApi extends StdCallLibrary {
        NtApi INSTANCE = Native.load("ntdll", NtApi.class);

        int RtlGetLastNtStatus();
    }

    /** LPPROGRESS_ROUTINE. Public because JNA calls it by reflection. */
    public interface ProgressRoutine extends StdCallLibrary.StdCallCallback {
        int invoke(
                long size,
                long copied,
                long streamSize,
                long streamCopied,
                int stream,
                int reason,
                Pointer source,
                Pointer target,
                Pointer data);
    }

    /** Passes the progress of one copy on, and flushes its target at intervals. */
    static final class CopyObserver implements ProgressRoutine {
        private final LongPredicate mayContinue;
        private long flushed;
        private int flushError = WinError.ERROR_SUCCESS;

        CopyObserver(LongPredicate mayContinue) {
            this.mayContinue = mayContinue;
        }

        @Override
        public int invoke(
                long size,
                long copied,
                long streamSize,
                long streamCopied,
                int stream,
                int reason,
                Pointer source,
                Pointer target,
                Pointer data) {
            if (!mayContinue.test(copied)) {
                return PROGRESS_CANCEL;
            }
            if (copied - flushed >= FLUSH_INTERVAL_BYTES) {
                flushed = copied;
                if (!Kernel32.INSTANCE.FlushFileBuffers(new HANDLE(target))) {
                    int code = Native.getLastError();
                    // Windows does not promise a handle that can be flushed. Any other error may mean lost data.
                    if (code != WinError.ERROR_INVALID_HANDLE && code != WinError.ERROR_ACCESS_DENIED) {
                        flushError = code;
                        return PROGRESS_CANCEL;
                    }
                }
            }
            return PROGRESS_CONTINUE;
        }
    }

    private record OpenFile(HANDLE handle) implements AutoCloseable {
        @Override
        public void close() {
            Kernel32.INSTANCE.CloseHandle(handle);
        }
    }

    Win32FileCalls() {
        try {
            // Looking this function up after an error could overwrite the status that it is to return.
            NtApi.INSTANCE.RtlGetLastNtStatus();
        } catch (LinkageError e) {
            // The agent can still run its VMs. Each file operation reports the error.
        }
    }

    @Override
    public List<String> list(SharePath folder) throws IOException {
        WinBase.WIN32_FIND_DATA entry = new WinBase.WIN32_FIND_DATA();
        HANDLE search = Kernel32.INSTANCE.FindFirstFile(folderName(folder) + "*", entry.getPointer());
        if (WinBase.INVALID_HANDLE_VALUE.equals(search)) {
            int code = lastError();
            // Only a root can lack the entry ".".
            if (code == WinError.ERROR_FILE_NOT_FOUND && folder.isRoot()) {
                metadata(folder);
                return List.of();
            }
            throw failure(folder, code);
        }
        try {
            List<String> names = new ArrayList<>();
            do {
                entry.read();
                names.add(entry.getFileName());
            } while (Kernel32.INSTANCE.FindNextFile(search, entry.getPointer()));
            require(folder, Native.getLastError() == WinError.ERROR_NO_MORE_FILES);
            names.removeAll(List.of(".", ".."));
            return Collections.unmodifiableList(names);
        } finally {
            Kernel32.INSTANCE.FindClose(search);
        }
    }

    /** An open for attributes only is exempt from sharing modes, and breaks no SMB lease. */
    @Override
    public Metadata metadata(SharePath path) throws IOException {
        try (OpenFile file = open(
                path, WinNT.FILE_READ_ATTRIBUTES, SHARE_ALL, WinNT.OPEN_EXISTING, WinNT.FILE_FLAG_BACKUP_SEMANTICS)) {
            long[] size = new long[1];
            long[] written = new long[1];
            require(path, FileApi.INSTANCE.GetFileSizeEx(file.handle(), size));
            require(path, FileApi.INSTANCE.GetFileTime(file.handle(), new long[1], new long[1], written));
            return new Metadata(
                    size[0], FILETIME_EPOCH.plus(Duration.ofSeconds(written[0]).dividedBy(FILETIME_TICKS_PER_SECOND)));
        }
    }

    @Override
    public long freeSpace(SharePath folder) throws IOException {
        WinNT.LARGE_INTEGER available = new WinNT.LARGE_INTEGER();
        WinNT.LARGE_INTEGER total = new WinNT.LARGE_INTEGER();
        require(folder, Kernel32.INSTANCE.GetDiskFreeSpaceEx(folderName(folder), available, total, null));
        return total.getValue() == 0 ? Long.MAX_VALUE : available.getValue();
    }

    @Override
    public void probe(SharePath file, Tolerance tolerance) throws IOException {
        int sharing = WinNT.FILE_SHARE_DELETE | (tolerance == Tolerance.READERS ? WinNT.FILE_SHARE_READ : 0);
        open(file, WinNT.GENERIC_READ, sharing).close();
    }

    @Override
    public void requireReadable(SharePath file) throws IOException {
        open(file, WinNT.GENERIC_READ, SHARE_ALL).close();
    }

    @Override
    public byte[] read(SharePath file) throws IOException {
        try (OpenFile in = open(file, WinNT.GENERIC_READ, SHARE_ALL)) {
            ByteArrayOutputStream content = new ByteArrayOutputStream();
            byte[] buffer = new byte[BUFFER_BYTES];
            IntByReference count = new IntByReference();
            do {
                require(file, Kernel32.INSTANCE.ReadFile(in.handle(), buffer, buffer.length, count, null));
                content.write(buffer, 0, count.getValue());
                if (content.size() > READ_MEBIBYTES_MAX << 20) {
                    throw new IOException(file + " is larger than " + READ_MEBIBYTES_MAX + " MiB");
                }
            } while (count.getValue() > 0);
            return content.toByteArray();
        }
    }

    @Override
    public void createFolder(SharePath folder) throws IOException {
        require(
                folder,
                Kernel32.INSTANCE.CreateDirectory(name(folder), null)
                        || Native.getLastError() == WinError.ERROR_ALREADY_EXISTS);
    }

    @Override
    public void create(SharePath file, byte[] content) throws IOException {
        try (OpenFile out = open(file, WinNT.GENERIC_WRITE, SHARE_ALL, WinNT.CREATE_NEW, WinNT.FILE_ATTRIBUTE_NORMAL)) {
            IntByReference count = new IntByReference();
            // After a short write, the next one reports the cause.
            for (byte[] rest = content;
                    rest.length > 0;
                    rest = Arrays.copyOfRange(rest, count.getValue(), rest.length)) {
                require(file, Kernel32.INSTANCE.WriteFile(out.handle(), rest, rest.length, count, null));
                if (count.getValue() == 0) {
                    throw failure(file, WinError.ERROR_WRITE_FAULT);
                }
            }
            require(file, Kernel32.INSTANCE.FlushFileBuffers(out.handle()));
        }
    }

    /** Within one file server, CopyFileEx lets the server copy the data. */
    @Override
    public void copy(SharePath file, SharePath target, LongPredicate mayContinue) throws IOException {
        CopyObserver observer = new CopyObserver(mayContinue);
        if (!FileApi.INSTANCE.CopyFileEx(name(file), name(target), observer, null, null, COPY_FILE_FAIL_IF_EXISTS)) {
            int code = observer.flushError == WinError.ERROR_SUCCESS ? lastError() : observer.flushError;
            if (code == WinError.ERROR_ACCESS_DENIED) {
                // The code does not say which of the two files it is about.
                requireReadable(file);
            }
            throw failure(Win32Errors.isMissing(code) || Win32Errors.kindOf(code) == Kind.LOCKED ? file : target, code);
        }
        try (OpenFile out = open(target, WinNT.GENERIC_WRITE, SHARE_ALL)) {
            require(target, Kernel32.INSTANCE.FlushFileBuffers(out.handle()));
        }
    }

    @Override
    public void rename(SharePath file, SharePath target) throws IOException {
        int code = move(file, target, 0);
        if (code != WinError.ERROR_SUCCESS) {
            throw failure(Win32Errors.kindOf(code) == Kind.EXISTS ? target : file, code);
        }
    }

    /** Windows answers "access denied" while anybody has the target open, such as another host that reads or writes it. */
    @Override
    public void replace(SharePath file, SharePath target) throws IOException {
        for (int attempt = 0; attempt < REPLACE_ATTEMPTS; attempt++) {
            int code = move(file, target, WinBase.MOVEFILE_REPLACE_EXISTING);
            if (code == WinError.ERROR_SUCCESS) {
                return;
            }
            if (code != WinError.ERROR_ACCESS_DENIED && Win32Errors.kindOf(code) != Kind.LOCKED) {
                throw failure(target, code);
            }
            if (!MonotonicClock.SYSTEM.sleep(REPLACE_DELAY)) {
                break;
            }
        }
        // These fail if a permission is really missing, or the target is read-only.
        open(file, WinNT.DELETE, SHARE_ALL).close();
        try {
            open(target, WinNT.DELETE | WinNT.FILE_WRITE_DATA, SHARE_ALL).close();
        } catch (NoSuchFileException e) {
            throw target.failure(Kind.UNKNOWN, "its temporary file cannot be renamed");
        }
        throw new ShareFiles.InUse(target.name());
    }

    /** Returns the error code. Without MOVEFILE_COPY_ALLOWED, this never copies. */
    private static int move(SharePath file, SharePath target, int flags) {
        return Kernel32.INSTANCE.MoveFileEx(
                        name(file), name(target), new WinDef.DWORD(flags | WinBase.MOVEFILE_WRITE_THROUGH))
                ? WinError.ERROR_SUCCESS
                : lastError();
    }

    @Override
    public void delete(SharePath path) throws IOException {
        int attributes = Kernel32.INSTANCE.GetFileAttributes(name(path));
        require(path, attributes != WinBase.INVALID_FILE_ATTRIBUTES);
        if ((attributes & WinNT.FILE_ATTRIBUTE_DIRECTORY) == 0) {
            require(path, Kernel32.INSTANCE.DeleteFile(name(path)));
        } else {
            require(
                    path,
                    FileApi.INSTANCE.RemoveDirectory(name(path))
                            || Native.getLastError() == WinError.ERROR_DIR_NOT_EMPTY);
        }
    }

    private static OpenFile open(SharePath file, int access, int sharing) throws IOException {
        return open(file, access, sharing, WinNT.OPEN_EXISTING, WinNT.FILE_ATTRIBUTE_NORMAL);
    }

    private static OpenFile open(SharePath path, int access, int sharing, int disposition, int flags)
            throws IOException {
        HANDLE handle = Kernel32.INSTANCE.CreateFile(name(path), access, sharing, null, disposition, flags, null);
        require(path, !WinBase.INVALID_HANDLE_VALUE.equals(handle));
        return new OpenFile(handle);
    }

    private static void require(SharePath path, boolean hasSucceeded) throws IOException {
        if (!hasSucceeded) {
            throw failure(path, lastError());
        }
    }

    /** Win32 reports a deleted file that is still open as "access denied". Only the NT status tells the two apart. */
    private static int lastError() {
        int code = Native.getLastError();
        return code == WinError.ERROR_ACCESS_DENIED && NtApi.INSTANCE.RtlGetLastNtStatus() == STATUS_DELETE_PENDING
                ? WinError.ERROR_DELETE_PENDING
                : code;
    }

    private static IOException failure(SharePath path, int code) {
        return Win32Errors.isMissing(code)
                ? new NoSuchFileException(path.name())
                : path.failure(Win32Errors.kindOf(code), Win32Errors.describe(code));
    }

    private static String folderName(SharePath folder) {
        String name = name(folder);
        return name.endsWith("\\") ? name : name + "\\";
    }

    private static String name(SharePath path) {
        return extendedLength(path.local().toAbsolutePath().normalize().toString());
    }

    /** Returns the form of an absolute path that may exceed 260 characters. */
    static String extendedLength(String path) {
        return path.startsWith("\\\\") ? "\\\\?\\UNC" + path.substring(1) : "\\\\?\\" + path;
    }
}
