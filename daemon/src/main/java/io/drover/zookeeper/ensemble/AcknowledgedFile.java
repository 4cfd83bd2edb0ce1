package io.drover.zookeeper.ensemble;

import io.drover.platform.files.SharedFiles;
import io.drover.platform.files.SmallFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Stores {@link Acknowledged}. Update it after the data is on disk, and before the leader is told. Thread-safe. */
final class AcknowledgedFile implements Closeable {
    static final String NAME = "acknowledged";

    /** Not a channel, which would close when ZooKeeper interrupts one of its threads. */
    private final RandomAccessFile file;

    private final DataLoss loss;
    private Acknowledged stored;
    private boolean hasSynchronized;

    /** Replaces the file in a server's folder. */
    AcknowledgedFile(Path directory, Acknowledged initial, DataLoss loss) throws IOException {
        SharedFiles.keep(directory.resolve(NAME), initial.toBytes());
        this.file = new RandomAccessFile(directory.resolve(NAME).toFile(), "rw");
        this.stored = initial;
        this.loss = loss;
    }

    /** Returns empty if the file is damaged or missing. Releases up to 0.4 do not write it. */
    static Optional<Acknowledged> read(Path directory) throws IOException {
        Path path = directory.resolve(NAME);
        return Files.notExists(path) ? Optional.empty() : Acknowledged.parse(SmallFiles.bytes(path));
    }

    /** Blocks until the change is on disk. Ends a data loss once the server has caught up. */
    synchronized void update(UnaryOperator<Acknowledged> change) throws IOException {
        Acknowledged next = change.apply(stored);
        if (!next.equals(stored)) {
            file.seek(0);
            file.write(next.toBytes());
            // On Windows, mode "rwd" would leave the bytes in the cache of a SATA disk.
            file.getFD().sync();
            stored = next;
        }
        if (hasSynchronized) {
            loss.synchronizedTo(stored.currentEpoch(), stored.lastZxid());
        }
    }

    /** Records that the server has stored the committed history of this epoch's leader. */
    synchronized void synchronizedIn(long epoch) throws IOException {
        hasSynchronized = true;
        update(before -> before.withEpochs(before.acceptedEpoch(), epoch));
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
