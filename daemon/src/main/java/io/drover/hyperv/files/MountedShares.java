package io.drover.hyperv.files;

import io.drover.hyperv.files.ShareException.Kind;
import io.drover.hypervisor.Mounts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The shares as this process's operating system shows them. Adds time limits and temporary files to {@link FileCalls}.
 * Each visible change is a call of its own, so an operation that timed out earlier does not go on to make it.
 */
public final class MountedShares implements ShareFiles {
    private static final boolean IS_WINDOWS =
            FileSystems.getDefault().getSeparator().equals("\\");

    /** A Windows file server delays an open for up to 35 s while it breaks the lease of a dead client. */
    private static final Duration CALL_LIMIT = Duration.ofSeconds(45);

    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(100);

    /** The last flush of a large copy reports no progress, so it gets this many call limits. */
    private static final int FINAL_FLUSH_LIMITS = 10;

    /** A failed operation waits this fraction of the call limit for its cleanup, which then continues unobserved. */
    private static final int CLEANUP_DIVISOR = 4;

    /** A VM's state can be as large as its memory. Its other files are far below this. */
    private static final long DIGESTED_BYTES_MAX = (long) FileCalls.READ_MEBIBYTES_MAX << 20;

    /** Tells whether a file is in use, on a system without sharing modes. */
    public interface Locks {
        boolean allow(Path file, Tolerance tolerance) throws IOException;
    }

    private interface Step {
        void run() throws IOException;
    }

    private final Mounts mounts;
    private final FileCalls system;
    private final Duration limit;

    public MountedShares(Mounts mounts) {
        this(mounts, PosixFileCalls::canLock);
    }

    /** For a process that holds such locks itself, and so cannot try them. */
    public MountedShares(Mounts mounts, Locks locks) {
        this(mounts, IS_WINDOWS ? new Win32FileCalls() : new PosixFileCalls(locks), CALL_LIMIT);
    }

    MountedShares(Mounts mounts, FileCalls system, Duration limit) {
        this.mounts = mounts;
        this.system = system;
        this.limit = limit;
    }

    @Override
    public List<String> list(String folder) throws IOException {
        SharePath path = SharePath.of(mounts, folder);
        return get(path, () -> system.list(path)).stream().sorted().toList();
    }

    @Override
    public void probe(String file, Tolerance tolerance) throws IOException {
        SharePath path = SharePath.of(mounts, file);
        run(path, () -> system.probe(path, tolerance));
    }

    @Override
    public byte[] read(String file) throws IOException {
        SharePath path = SharePath.of(mounts, file);
        return get(path, () -> system.read(path));
    }

    @Override
    public Stamp stamp(String file) throws IOException {
        SharePath path = SharePath.of(mounts, file);
        return get(path, () -> {
            FileCalls.Metadata found = system.metadata(path);
            if (found.size() > DIGESTED_BYTES_MAX) {
                system.requireReadable(path);
                return new Stamp(found.size(), found.modified(), "");
            }
            return new Stamp(found.size(), found.modified(), digest(system.read(path)));
        });
    }

    /** A checksum is enough to notice a change, and a cryptographic hash would add processor time to each failover. */
    private static String digest(byte[] content) {
        CRC32C checksum = new CRC32C();
        checksum.update(content);
        return Long.toHexString(checksum.getValue());
    }

    @Override
    public long size(String file) throws IOException {
        SharePath path = SharePath.of(mounts, file);
        return get(path, () -> system.metadata(path)).size();
    }

    @Override
    public long freeSpace(String folder) throws IOException {
        SharePath path = SharePath.of(mounts, folder);
        return get(path, () -> system.freeSpace(path));
    }

    @Override
    public void write(String file, String text) throws IOException {
        SharePath path = SharePath.of(mounts, file);
        SharePath temporary = temporaryFor(path);
        byte[] content = text.getBytes(StandardCharsets.UTF_8);
        ShareCall<?> writing = startStep(path, () -> withFolders(path, () -> system.create(temporary, content)));
        try {
            writing.result(limit);
            run(path, () -> system.replace(temporary, path));
        } catch (IOException e) {
            discard(temporary, writing, e);
            throw e;
        }
    }

    @Override
    public void createFolder(String folder) throws IOException {
        SharePath path = SharePath.of(mounts, folder);
        run(path, () -> system.createFolder(path));
    }

    @Override
    public void copy(String file, String target, Progress progress) throws IOException {
        SharePath from = SharePath.of(mounts, file);
        SharePath to = SharePath.of(mounts, target);
        long size = size(file);
        run(to, () -> prepareTarget(to));
        SharePath temporary = temporaryFor(to);
        AtomicLong copied = new AtomicLong();
        AtomicBoolean isCancelled = new AtomicBoolean();
        ShareCall<?> copying = startStep(
                from,
                () -> system.copy(from, temporary, bytes -> {
                    copied.set(bytes);
                    return !isCancelled.get();
                }));
        try {
            awaitCopy(copying, to, copied, size, progress);
            run(to, () -> system.rename(temporary, to));
        } catch (IOException | RuntimeException | Error e) {
            isCancelled.set(true);
            discard(temporary, copying, e);
            throw e;
        }
    }

    /**
     * Returns whether the system abandons a copy that is cancelled at its first progress report. {@link #copy} cannot show
     * that with a small file. The caller deletes the target.
     */
    public boolean cancelsCopy(String file, String target) throws IOException {
        SharePath from = SharePath.of(mounts, file);
        SharePath to = SharePath.of(mounts, target);
        AtomicBoolean isCancelled = new AtomicBoolean();
        return get(from, () -> {
            try {
                system.copy(from, to, bytes -> {
                    isCancelled.set(true);
                    return false;
                });
                return false;
            } catch (ShareException e) {
                if (!isCancelled.get()) {
                    throw e;
                }
                return true;
            }
        });
    }

    private void awaitCopy(ShareCall<?> copying, SharePath target, AtomicLong copied, long size, Progress progress)
            throws IOException {
        long reported = 0;
        Duration stalled = Duration.ZERO;
        while (!copying.endsWithin(PROGRESS_INTERVAL)) {
            long bytes = copied.get();
            stalled = bytes > reported ? Duration.ZERO : stalled.plus(PROGRESS_INTERVAL);
            reported = bytes;
            progress.copied(bytes);
            boolean isFinalFlush = bytes >= size && size > FileCalls.FLUSH_INTERVAL_BYTES;
            if (stalled.compareTo(isFinalFlush ? limit.multipliedBy(FINAL_FLUSH_LIMITS) : limit) >= 0) {
                throw target.failure(Kind.SLOW, "the copy has made no progress for " + stalled.toSeconds() + " s");
            }
        }
        copying.result(limit);
        progress.copied(Math.max(size, copied.get()));
    }

    /** The name is unique, because another host, or a call that has timed out, may be writing the same target. */
    private static SharePath temporaryFor(SharePath target) {
        return target.sibling(
                target.fileName() + "." + UUID.randomUUID().toString().substring(0, 8) + ".partial");
    }

    /** Creates the target's folder, or removes from it what earlier copies to this target have left. */
    private void prepareTarget(SharePath target) throws IOException {
        List<String> names;
        try {
            names = system.list(target.parent());
        } catch (NoSuchFileException e) {
            createFolders(target.parent());
            return;
        }
        if (names.contains(target.fileName())) {
            throw target.failure(Kind.EXISTS, "it already exists");
        }
        Pattern temporary = Pattern.compile(Pattern.quote(target.fileName()) + "\\.\\p{XDigit}{8}\\.partial");
        for (String name : names.stream().filter(temporary.asMatchPredicate()).toList()) {
            try {
                system.delete(target.sibling(name));
            } catch (NoSuchFileException | InUse e) {
                // It is not in the way of this copy.
            }
        }
    }

    private void discard(SharePath temporary, ShareCall<?> writer, Throwable failure) {
        try {
            writer.followedBy(() -> {
                        system.delete(temporary);
                        return temporary;
                    })
                    .result(limit.dividedBy(CLEANUP_DIVISOR));
        } catch (NoSuchFileException e) {
            // It was never created, or Windows has removed it.
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    @Override
    public void rename(String file, String target) throws IOException {
        SharePath from = SharePath.of(mounts, file);
        SharePath to = SharePath.of(mounts, target);
        if (!from.root().equals(to.root())) {
            throw from.failure(Kind.OTHER_VOLUME, "a rename cannot leave its share");
        }
        try {
            run(from, () -> system.rename(from, to));
        } catch (NoSuchFileException e) {
            run(from, () -> {
                // A missing source must not leave new folders behind.
                system.metadata(from);
                createFolders(to.parent());
            });
            run(from, () -> system.rename(from, to));
        }
    }

    @Override
    public void delete(String file) throws IOException {
        SharePath path = SharePath.of(mounts, file);
        try {
            run(path, () -> system.delete(path));
        } catch (NoSuchFileException e) {
            // There is nothing to do.
        }
    }

    private void withFolders(SharePath path, Step creation) throws IOException {
        try {
            creation.run();
        } catch (NoSuchFileException e) {
            createFolders(path.parent());
            creation.run();
        }
    }

    /** Never creates the share's own folder, which would put the files on a local disk. */
    private void createFolders(SharePath folder) throws IOException {
        if (folder.isRoot() || !folder.local().startsWith(folder.root())) {
            throw new NoSuchFileException(folder.name());
        }
        withFolders(folder, () -> system.createFolder(folder));
    }

    private void run(SharePath path, Step step) throws IOException {
        startStep(path, step).result(limit);
    }

    private <T> T get(SharePath path, Callable<T> operation) throws IOException {
        return start(path, operation).result(limit);
    }

    private ShareCall<?> startStep(SharePath path, Step step) {
        return start(path, () -> {
            step.run();
            return path;
        });
    }

    private <T> ShareCall<T> start(SharePath path, Callable<T> operation) {
        return ShareCall.start(path, () -> {
            try {
                return operation.call();
            } catch (NoSuchFileException e) {
                requireShare(path);
                throw e;
            }
        });
    }

    private void requireShare(SharePath path) throws IOException {
        try {
            system.metadata(path.share());
        } catch (NoSuchFileException e) {
            throw path.failure(Kind.UNREACHABLE, "the share cannot be reached");
        } catch (ShareException e) {
            // The agent may have rights only further down, and a refusal shows that the server answers.
            if (e.kind() != Kind.DENIED) {
                throw e;
            }
        }
    }
}
