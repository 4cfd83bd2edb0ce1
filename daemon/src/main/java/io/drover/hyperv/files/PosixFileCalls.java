package io.drover.hyperv.files;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.drover.hyperv.files.ShareException.Kind;
import io.drover.hyperv.files.ShareFiles.Tolerance;
import io.drover.platform.files.SmallFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/** File operations on systems other than Windows. These have no sharing modes, so file locks take their place. */
final class PosixFileCalls implements FileCalls {
    private static final int BUFFER_BYTES = 256 << 10;

    private final MountedShares.Locks locks;

    PosixFileCalls(MountedShares.Locks locks) {
        this.locks = locks;
    }

    static boolean canLock(Path file, Tolerance tolerance) throws IOException {
        boolean isShared = tolerance == Tolerance.READERS;
        try (FileChannel channel = FileChannel.open(file, isShared ? READ : WRITE)) {
            return channel.tryLock(0, Long.MAX_VALUE, isShared) != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    @Override
    public List<String> list(SharePath folder) throws IOException {
        return classified(folder, local -> {
            try (Stream<Path> entries = Files.list(local)) {
                return entries.map(entry -> String.valueOf(entry.getFileName())).toList();
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        });
    }

    @Override
    public Metadata metadata(SharePath path) throws IOException {
        BasicFileAttributes found = classified(path, local -> Files.readAttributes(local, BasicFileAttributes.class));
        return new Metadata(found.size(), found.lastModifiedTime().toInstant());
    }

    @Override
    public long freeSpace(SharePath folder) throws IOException {
        return classified(folder, local -> {
            FileStore volume = Files.getFileStore(local);
            return volume.getTotalSpace() == 0 ? Long.MAX_VALUE : volume.getUsableSpace();
        });
    }

    @Override
    public void probe(SharePath file, Tolerance tolerance) throws IOException {
        if (!classified(file, local -> isFree(local, tolerance))) {
            throw new ShareFiles.InUse(file.name());
        }
    }

    /** A folder cannot be locked. Asking for the type first would cost a request to the server for every file. */
    private boolean isFree(Path local, Tolerance tolerance) throws IOException {
        try {
            return locks.allow(local, tolerance);
        } catch (NoSuchFileException e) {
            throw e;
        } catch (IOException e) {
            if (Files.isDirectory(local)) {
                return true;
            }
            throw e;
        }
    }

    @Override
    public void requireReadable(SharePath file) throws IOException {
        probe(file, Tolerance.READERS);
    }

    @Override
    public byte[] read(SharePath file) throws IOException {
        requireReadable(file);
        return classified(file, local -> SmallFiles.bytes(local, READ_MEBIBYTES_MAX));
    }

    @Override
    public void createFolder(SharePath folder) throws IOException {
        classified(folder, local -> {
            try {
                return Files.createDirectory(local);
            } catch (FileAlreadyExistsException e) {
                return local;
            }
        });
    }

    @Override
    public void create(SharePath file, byte[] content) throws IOException {
        classified(file, local -> {
            try (FileChannel out = FileChannel.open(local, CREATE_NEW, WRITE)) {
                writeAll(out, ByteBuffer.wrap(content));
                out.force(true);
            }
            return local;
        });
    }

    @Override
    public void copy(SharePath file, SharePath target, LongPredicate mayContinue) throws IOException {
        requireReadable(file);
        classified(target, local -> {
            try (FileChannel in = classified(file, source -> FileChannel.open(source, READ));
                    FileChannel out = FileChannel.open(local, CREATE_NEW, WRITE)) {
                ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
                long copied = 0;
                long flushed = 0;
                while (mayContinue.test(copied)) {
                    if (in.read(buffer.clear()) < 0) {
                        out.force(true);
                        return local;
                    }
                    copied += buffer.position();
                    writeAll(out, buffer.flip());
                    if (copied - flushed >= FLUSH_INTERVAL_BYTES) {
                        out.force(false);
                        flushed = copied;
                    }
                }
                throw target.failure(Kind.UNKNOWN, "the copy was cancelled");
            }
        });
    }

    private static void writeAll(FileChannel out, ByteBuffer buffer) throws IOException {
        while (buffer.hasRemaining()) {
            out.write(buffer);
        }
    }

    /** Java's only move that never copies also replaces, so the target is checked first. */
    @Override
    public void rename(SharePath file, SharePath target) throws IOException {
        probe(file, Tolerance.NOBODY);
        try {
            classified(
                    target, local -> Files.readAttributes(local, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS));
        } catch (NoSuchFileException e) {
            replace(file, target);
            return;
        }
        // As on Windows, a missing source takes precedence.
        metadata(file);
        throw target.failure(Kind.EXISTS, "it already exists");
    }

    @Override
    public void replace(SharePath file, SharePath target) throws IOException {
        classified(file, local -> Files.move(local, target.local(), StandardCopyOption.ATOMIC_MOVE));
    }

    @Override
    public void delete(SharePath path) throws IOException {
        probe(path, Tolerance.NOBODY);
        classified(path, local -> {
            try {
                Files.delete(local);
                return true;
            } catch (DirectoryNotEmptyException e) {
                return false;
            }
        });
    }

    private interface Call<T> {
        T on(Path local) throws IOException;
    }

    private static <T> T classified(SharePath path, Call<T> call) throws IOException {
        try {
            return call.on(path.local());
        } catch (IOException e) {
            throw PosixErrors.classify(path, e);
        }
    }
}
