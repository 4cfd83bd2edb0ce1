package io.drover.zookeeper;

import io.drover.coordination.Coordination.Connection;
import io.drover.coordination.RecordStore;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;

/**
 * A persistent watch that outlives connections and sessions. Events are lost while disconnected, so each reconnect sets
 * the watch again and notifies its owner that anything may have changed.
 */
final class PathWatch implements RecordStore.Watch {
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final AsyncClient client;
    private final String path;
    private final AddWatchMode mode;
    private final Consumer<String> changed;
    private final Runnable renewed;
    /** Always the same instance, because ZooKeeper uses it to identify the watch. */
    private final Watcher watcher = this::happened;

    private final Runnable stopListening;
    private volatile boolean closed;

    /**
     * Starts watching.
     *
     * @param changed called with the path of each change
     * @param renewed called whenever the watch is set: initially and after each reconnect
     */
    private PathWatch(AsyncClient client, String path, AddWatchMode mode, Consumer<String> changed, Runnable renewed) {
        this.client = client;
        this.path = path;
        this.mode = mode;
        this.changed = changed;
        this.renewed = renewed;
        this.stopListening = client.onConnection(this::connectionChanged);
    }

    /** Watches one record. */
    static PathWatch ofRecord(AsyncClient client, String path, Runnable hint) {
        return new PathWatch(client, path, AddWatchMode.PERSISTENT, changedPath -> hint.run(), hint);
    }

    /** Watches a folder and everything below it. */
    static PathWatch ofTree(AsyncClient client, String path, Consumer<String> changed, Runnable renewed) {
        return new PathWatch(client, path, AddWatchMode.PERSISTENT_RECURSIVE, changed, renewed);
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        stopListening.run();
        // If this fails, the session is about to end and will take the watch with it.
        var _ = client.unwatch(path, watcher).exceptionally(error -> null);
    }

    private void connectionChanged(Connection connection) {
        if (connection == Connection.CONNECTED) {
            arm();
        }
    }

    private void arm() {
        if (closed) {
            return;
        }
        var _ = client.watch(path, mode, watcher).whenComplete((done, error) -> {
            if (closed) {
                return;
            }
            if (error == null) {
                AdapterThread.call(renewed);
            } else if (client.connection() == Connection.CONNECTED) {
                // A reconnect would set the watch, but while connected nothing else retries.
                client.thread().later(RETRY, this::arm);
            }
        });
    }

    private void happened(WatchedEvent event) {
        String changedPath = event.getPath();
        if (event.getType() == Watcher.Event.EventType.None || changedPath == null) {
            return;
        }
        client.thread().execute(() -> {
            if (!closed) {
                changed.accept(changedPath);
            }
        });
    }
}
