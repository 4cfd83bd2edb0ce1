package io.drover.hyperv.files;

import io.drover.hyperv.files.ShareFiles.Tolerance;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * The operating system's file operations. They throw the same exceptions as {@link ShareFiles}, but have no time limit
 * and create no parent folders. Thread-safe.
 */
interface FileCalls {
    /** The most that {@link #read} takes. A VM configuration has some hundred kilobytes. */
    int READ_MEBIBYTES_MAX = 64;

    /** A copy flushes after this many bytes, so that its progress is the server's and not that of a cache. */
    long FLUSH_INTERVAL_BYTES = 8L << 20;

    /** The size is in bytes. */
    record Metadata(long size, Instant modified) {}

    List<String> list(SharePath folder) throws IOException;

    Metadata metadata(SharePath path) throws IOException;

    long freeSpace(SharePath folder) throws IOException;

    void probe(SharePath file, Tolerance tolerance) throws IOException;

    /** Fails if {@link #read} could not open the file. */
    void requireReadable(SharePath file) throws IOException;

    byte[] read(SharePath file) throws IOException;

    /** Does nothing if it exists. */
    void createFolder(SharePath folder) throws IOException;

    /** Writes a new file and flushes it. */
    void create(SharePath file, byte[] content) throws IOException;

    /**
     * Copies to a new file and flushes it. A failure may leave a part of it behind.
     *
     * @param mayContinue receives the bytes copied so far. If it returns false, the copy fails
     */
    void copy(SharePath file, SharePath target, LongPredicate mayContinue) throws IOException;

    /** Fails if the target exists. */
    void rename(SharePath file, SharePath target) throws IOException;

    /** Renames a file, replacing the target if that exists. */
    void replace(SharePath file, SharePath target) throws IOException;

    /** Deletes a file, a link or an empty folder. Does nothing to a folder that is not empty. */
    void delete(SharePath path) throws IOException;
}
