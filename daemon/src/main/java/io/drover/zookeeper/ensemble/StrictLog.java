package io.drover.zookeeper.ensemble;

import io.drover.platform.files.SharedFiles;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/** A server's log and snapshots. Records what is on disk, and reports every disk error, before the caller can continue. */
final class StrictLog extends FileTxnSnapLog {
    private final Consumer<IOException> onDiskError;
    private final AcknowledgedFile acknowledged;

    /** The transactions since the last commit. ZooKeeper limits the size of such a batch. */
    private final List<Long> appended = new ArrayList<>();

    /** Opens the log and snapshots. Both directory paths include the version folder. */
    StrictLog(
            File nestedLogDirectory,
            File nestedSnapshotDirectory,
            AcknowledgedFile acknowledged,
            Consumer<IOException> onDiskError)
            throws IOException {
        // The superclass appends the version folder itself.
        super(nestedLogDirectory.getParentFile(), nestedSnapshotDirectory.getParentFile());
        this.onDiskError = onDiskError;
        this.acknowledged = acknowledged;
    }

    @Override
    public synchronized boolean append(Request request) throws IOException {
        boolean isLogged = check(onDiskError, () -> super.append(request));
        if (isLogged) {
            appended.add(request.getHdr().getZxid());
        }
        return isLogged;
    }

    @Override
    public synchronized void commit() throws IOException {
        check(onDiskError, () -> {
            super.commit();
            acknowledged.update(this::withAppended);
            appended.clear();
            return true;
        });
    }

    private Acknowledged withAppended(Acknowledged before) {
        Acknowledged next = before;
        for (long zxid : appended) {
            next = next.logged(zxid);
        }
        return next;
    }

    @Override
    public synchronized boolean truncateLog(long zxid) {
        try {
            // First, or a crash in between would look like a loss.
            acknowledged.update(before -> before.truncatedAfter(zxid));
        } catch (IOException e) {
            onDiskError.accept(e);
            return false;
        }
        appended.clear();
        return super.truncateLog(zxid);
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
        return check(onDiskError, () -> {
            long zxid = tree.lastProcessedZxid;
            // Always atomic, because a new leader may overwrite the only snapshot that its logs continue from.
            File snapshot = super.save(tree, sessions, true);
            SharedFiles.syncNameOf(snapshot.toPath());
            // ZooKeeper asks for a flush only when the snapshot came from the leader.
            if (syncSnapshot) {
                acknowledged.update(before -> before.replacedBySnapshot(zxid));
            }
            return snapshot;
        });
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
