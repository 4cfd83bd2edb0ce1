package io.drover.zookeeper.ensemble;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.zip.Adler32;
import org.apache.zookeeper.server.persistence.FileTxnLog;

/**
 * Reads the intact start of a ZooKeeper transaction log. ZooKeeper's own reader takes most damage for the end of the file,
 * and does not say where it stopped. Not thread-safe.
 */
final class LogReader implements Closeable {
    private static final int FILE_HEADER_BYTES = 16;

    /** A checksum and a length precede each transaction. */
    private static final int PREFIX_BYTES = Long.BYTES + Integer.BYTES;

    /** A transaction starts with a session ID and a request number. */
    private static final int ZXID_AT = Long.BYTES + Integer.BYTES;

    /** Far above ZooKeeper's limit. It only keeps a damaged length from exhausting the heap. */
    private static final int TRANSACTION_BYTES_MAX = 16 << 20;

    private static final byte END_OF_RECORD = 'B';

    private final Path file;
    private final long firstZxid;
    private final InputStream in;
    private long intactBytes;
    private long attemptedBytes;
    private boolean isAtPadding;

    /** Takes a log, and the transaction that its name says it starts with. */
    LogReader(Path file, long firstZxid) throws IOException {
        this.file = file;
        this.firstZxid = firstZxid;
        this.in = new BufferedInputStream(Files.newInputStream(file));
    }

    /** Returns the next transaction's ID, or empty at the end or at damage. Do not call it again after that. */
    OptionalLong next() throws IOException {
        boolean isFirst = intactBytes == 0;
        if (isFirst && ByteBuffer.wrap(read(FILE_HEADER_BYTES)).getInt() != FileTxnLog.TXNLOG_MAGIC) {
            return OptionalLong.empty();
        }
        ByteBuffer prefix = ByteBuffer.wrap(read(PREFIX_BYTES));
        long expected = prefix.getLong();
        int length = prefix.getInt();
        isAtPadding = expected == 0 && length == 0;
        if (length < ZXID_AT + Long.BYTES || length > TRANSACTION_BYTES_MAX) {
            return OptionalLong.empty();
        }
        byte[] transaction = read(length + 1);
        Adler32 checksum = new Adler32();
        checksum.update(transaction, 0, length);
        long zxid = ByteBuffer.wrap(transaction).getLong(ZXID_AT);
        if (checksum.getValue() != expected || transaction[length] != END_OF_RECORD || (isFirst && zxid != firstZxid)) {
            return OptionalLong.empty();
        }
        intactBytes = attemptedBytes;
        return OptionalLong.of(zxid);
    }

    /** ZooKeeper pads its logs with zeros, so the end of the file is read as zeros too. */
    private byte[] read(int count) throws IOException {
        attemptedBytes += count;
        return Arrays.copyOf(in.readNBytes(count), count);
    }

    /** Returns the offset after the last transaction that was read; 0 if there is none. */
    long intactBytes() {
        return intactBytes;
    }

    /** Returns whether reading has stopped as it does in an undamaged log. */
    boolean hasEndedCleanly() {
        return isAtPadding && intactBytes > 0;
    }

    /** Returns whether more follows the intact part than the start of one record. Reads the rest of the file. */
    boolean mayHideTransactions() throws IOException {
        byte[] zeros = new byte[1 << 16];
        byte[] chunk = new byte[zeros.length];
        for (int count = in.read(chunk); count > 0; count = in.read(chunk)) {
            if (!Arrays.equals(chunk, 0, count, zeros, 0, count)) {
                return true;
            }
        }
        try (InputStream again = Files.newInputStream(file)) {
            again.skipNBytes(intactBytes);
            byte[] broken = again.readNBytes(Math.toIntExact(attemptedBytes - intactBytes));
            int end = broken.length;
            while (end > 0 && broken[end - 1] == 0) {
                end--;
            }
            return end > PREFIX_BYTES && (broken[end - 1] == END_OF_RECORD || intactBytes + end == attemptedBytes);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
