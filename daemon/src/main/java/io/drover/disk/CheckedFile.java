package io.drover.disk;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.drover.platform.files.SharedFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A file that stores one message atomically, even across a power failure. Not thread-safe.
 *
 * @param <M> the message type
 */
public final class CheckedFile<M extends Message> {
    private static final int CHECKSUM_BYTES = 8;

    private static final long SMALL = 1 << 20;

    private final Path file;
    private final Parser<M> parser;
    private final long bytesMax;

    CheckedFile(Path file, Parser<M> parser) {
        this(file, parser, SMALL);
    }

    /** Takes a size that no valid file reaches. */
    public CheckedFile(Path file, Parser<M> parser, long bytesMax) {
        this.bytesMax = bytesMax;
        this.file = file;
        this.parser = parser;
    }

    Path path() {
        return file;
    }

    /** The file exists but is corrupt. */
    static final class DamagedException extends IOException {
        private static final long serialVersionUID = 1L;

        DamagedException(Path file, String what) {
            super(file + ": " + what);
        }
    }

    /**
     * Returns the message, or empty if the file does not exist.
     *
     * @throws DamagedException if the file is corrupt
     */
    public Optional<M> read() throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        if (Files.size(file) < CHECKSUM_BYTES || Files.size(file) > bytesMax) {
            throw new DamagedException(file, Files.size(file) + " bytes");
        }
        ByteBuffer stored = ByteBuffer.wrap(Files.readAllBytes(file));
        long checksum = stored.getLong();
        byte[] message = new byte[stored.remaining()];
        stored.get(message);
        if (checksum != checksumOf(message)) {
            throw new DamagedException(file, "its checksum is wrong");
        }
        try {
            return Optional.of(parser.parseFrom(message));
        } catch (InvalidProtocolBufferException e) {
            throw new DamagedException(file, String.valueOf(e.getMessage()));
        }
    }

    /** Writes the message and syncs it to disk. */
    public void write(M message) throws IOException {
        byte[] bytes = message.toByteArray();
        ByteBuffer stored = ByteBuffer.allocate(CHECKSUM_BYTES + bytes.length);
        stored.putLong(checksumOf(bytes)).put(bytes);
        Files.createDirectories(file.getParent());
        SharedFiles.keep(file, stored.array());
    }

    /** Moves a damaged file aside for inspection. */
    Path setAside() throws IOException {
        Path aside = file.resolveSibling(file.getFileName() + ".damaged");
        SharedFiles.replace(file, aside);
        return aside;
    }

    private static long checksumOf(byte[] message) {
        CRC32C checksum = new CRC32C();
        checksum.update(message);
        // Make an all-zero file invalid, because failed disks often produce one.
        return checksum.getValue() + 1;
    }
}
