package io.drover.coordination.ensemble;

import java.io.File;
import java.io.IOException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/** A server's log and snapshots. Reports every disk error before the caller can continue. */
final class StrictLog extends FileTxnSnapLog {
    private final Consumer<IOException> onDiskError;

    /** Opens the log and snapshots. Both directory paths include the version folder. */
    StrictLog(File nestedLogDirectory, File nestedSnapshotDirectory, Consumer<IOException> onDiskError)
            throws IOException {
        // The superclass appends the version folder itself.
        super(nestedLogDirectory.getParentFile(), nestedSnapshotDirectory.getParentFile());
        this.onDiskError = onDiskError;
    }

    @Override
    public boolean append(Request request) throws IOException {
        return check(onDiskError, () -> super.append(request));
    }

    @Override
    public void commit() throws IOException {
        check(onDiskError, () -> {
            super.commit();
            return true;
        });
    }

    @Override
    public void rollLog() throws IOException {
        check(onDiskError, () -> {
            super.rollLog();
            return true;
        });
    }

    @Override
    public File save(DataTree tree, ConcurrentHashMap<Long, Integer> sessions, boolean syncSnapshot)
            throws IOException {
        return check(onDiskError, () -> super.save(tree, sessions, syncSnapshot));
    }

    /** Runs a disk action and reports any error before rethrowing it. */
    static <T> T check(Consumer<IOException> onDiskError, DiskAction<T> action) throws IOException {
        try {
            return action.run();
        } catch (IOException e) {
            onDiskError.accept(e);
            throw e;
        }
    }

    @FunctionalInterface
    interface DiskAction<T> {
        T run() throws IOException;
    }
}
