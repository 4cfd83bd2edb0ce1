package io.drover.zookeeper;

import io.drover.coordination.Coordination.Connection;
import io.drover.coordination.CoordinationException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.BackgroundCallback;
import org.apache.curator.framework.api.CuratorEvent;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.AsyncCallback.MultiCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking ZooKeeper client. All results arrive on the {@link AdapterThread}. Curator retries reads for up to one
 * session timeout; transactions are sent only once.
 */
final class AsyncClient {
    /** Bounds memory by rejecting requests beyond this many in flight. Far more than a cluster needs. */
    private static final int REQUESTS_MAX = 50_000;

    private final CuratorFramework curator;
    private final AdapterThread thread;
    private final Access access;
    private final Duration sessionTimeout;
    private Optional<SessionHandle> epochSession = Optional.empty();
    private final Map<Long, CompletableFuture<?>> pending = new ConcurrentHashMap<>();
    private final AtomicLong requests = new AtomicLong();
    private final List<Consumer<Connection>> listeners = new CopyOnWriteArrayList<>();
    private volatile Connection connection = Connection.LOST;
    private volatile boolean closed;

    AsyncClient(CuratorFramework curator, AdapterThread thread, Access access, Duration sessionTimeout) {
        this.curator = curator;
        this.thread = thread;
        this.access = access;
        this.sessionTimeout = sessionTimeout;
        curator.getConnectionStateListenable()
                .addListener((framework, state) -> connectionChanged(state), (Runnable task) -> thread.execute(task));
    }

    static CoordinationException closed() {
        return new CoordinationException("the connection to ZooKeeper has been closed");
    }

    AdapterThread thread() {
        return thread;
    }

    CuratorFramework curator() {
        return curator;
    }

    Duration sessionTimeout() {
        return sessionTimeout;
    }

    /** Returns the last known connection state, which changes only on the adapter thread. */
    Connection connection() {
        return connection;
    }

    /** Calls the listener on the adapter thread with the current connection state, then with each change. */
    Runnable onConnection(Consumer<Connection> listener) {
        thread.execute(() -> {
            listeners.add(listener);
            listener.accept(connection);
        });
        return () -> listeners.remove(listener);
    }

    /** Notes that this node writes an epoch in the current session. */
    void claimsEpoch() {
        epochSession = session();
    }

    /**
     * Returns whether the session has ended in which this node last wrote an epoch. The epoch's number alone does not show
     * that: the next session may be with a forced ensemble, whose own epoch has the same number.
     */
    boolean hasLeftSessionOfEpoch() {
        return epochSession.isPresent() && !epochSession.equals(session());
    }

    /** Returns the current session, or empty if none is available. */
    Optional<SessionHandle> session() {
        try {
            return Optional.of(new SessionHandle(curator.getZookeeperClient().getZooKeeper()));
        } catch (Exception e) {
            // Curator throws here after a recent connection failure, but keeps retrying.
            return Optional.empty();
        }
    }

    /** Reads a znode. The result is empty if it does not exist. */
    CompletableFuture<Optional<Stored>> get(String path) {
        return background(
                "read " + path,
                callback -> curator.getData().inBackground(callback, thread).forPath(path),
                event -> new Stored(Objects.requireNonNullElse(event.getData(), new byte[0]), event.getStat()));
    }

    /** Lists the names of a znode's children. The result is empty if it does not exist. */
    CompletableFuture<Optional<List<String>>> children(String path) {
        return background(
                "list " + path,
                callback -> curator.getChildren().inBackground(callback, thread).forPath(path),
                CuratorEvent::getChildren);
    }

    /** Returns a znode's metadata, or empty if it does not exist. */
    CompletableFuture<Optional<Stat>> exists(String path) {
        return background(
                "look for " + path,
                callback -> curator.checkExists().inBackground(callback, thread).forPath(path),
                CuratorEvent::getStat);
    }

    /** Completes once this session's server has caught up with the leader's state as of the request. */
    CompletableFuture<Void> sync(String path) {
        return background(
                        "sync " + path,
                        callback ->
                                curator.sync().inBackground(callback, thread).forPath(path),
                        event -> true)
                .thenApply(ignored -> null);
    }

    /** Creates a folder and its parents if they are missing. */
    CompletableFuture<Void> makeFolder(String path) {
        return background(
                        "create " + path,
                        callback -> curator.create()
                                .creatingParentsIfNeeded()
                                .withMode(CreateMode.PERSISTENT)
                                .inBackground(callback, thread)
                                .forPath(path, new byte[0]),
                        event -> true)
                .thenApply(ignored -> null);
    }

    /** Deletes a znode at the given version. The result is true if it existed. */
    CompletableFuture<Boolean> delete(String path, int version) {
        return background(
                        "delete " + path,
                        callback -> curator.delete()
                                .withVersion(version)
                                .inBackground(callback, thread)
                                .forPath(path),
                        event -> true)
                .thenApply(Optional::isPresent);
    }

    /** Sets a persistent watch. Set it again after each reconnect, because events are lost in between. */
    CompletableFuture<Void> watch(String path, AddWatchMode mode, Watcher watcher) {
        return background(
                        "watch " + path,
                        callback -> curator.watchers()
                                .add()
                                .withMode(mode)
                                .inBackground(callback, thread)
                                .usingWatcher(watcher)
                                .forPath(path),
                        event -> true)
                .thenApply(ignored -> null);
    }

    /** Removes a watch, locally if the server is unreachable. */
    CompletableFuture<Void> unwatch(String path, Watcher watcher) {
        return background(
                        "unwatch " + path,
                        callback -> curator.watchers()
                                .remove(watcher)
                                .locally()
                                .inBackground(callback, thread)
                                .forPath(path),
                        event -> true)
                .thenApply(ignored -> null);
    }

    /** Returns a transaction operation that creates a record. */
    Op create(String path, byte[] bytes, CreateMode mode) {
        return Op.create(path, bytes, access.getAclForPath(path), mode);
    }

    /**
     * Sends a transaction once. Bypasses Curator, which would retry after a connection loss and then report a version
     * conflict for a write that succeeded.
     */
    CompletableFuture<MultiResult> multi(List<Op> operations) {
        CompletableFuture<MultiResult> result = new CompletableFuture<>();
        Optional<CoordinationException> refusal = admit(result);
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(
                    new MultiResult.NotSent(String.valueOf(refusal.get().getMessage())));
        }
        ZooKeeper zookeeper;
        try {
            zookeeper = curator.getZookeeperClient().getZooKeeper();
        } catch (Exception e) {
            result.cancel(false);
            return CompletableFuture.completedFuture(new MultiResult.NotSent("no connection to ZooKeeper: " + e));
        }
        SessionHandle session = new SessionHandle(zookeeper);
        MultiCallback callback = (rc, path, context, results) ->
                thread.execute(() -> result.complete(interpret(session, Code.get(rc), results)));
        zookeeper.multi(operations, callback, null);
        return result;
    }

    /** Fails the future if it is still pending when this connection closes. */
    void endWithConnection(CompletableFuture<?> future) {
        long number = requests.incrementAndGet();
        pending.put(number, future);
        var _ = future.whenComplete((value, error) -> pending.remove(number));
    }

    /** Fails all pending requests. Called once, after the session has ended. */
    void failPending() {
        closed = true;
        pending.values().forEach(future -> future.completeExceptionally(closed()));
    }

    private static MultiResult interpret(SessionHandle session, Code code, @Nullable List<OpResult> results) {
        if (code == Code.OK) {
            return new MultiResult.Applied();
        }
        if (code == Code.CONNECTIONLOSS
                || code == Code.OPERATIONTIMEOUT
                || code == Code.REQUESTTIMEOUT
                || code == Code.SESSIONEXPIRED
                || code == Code.SESSIONMOVED) {
            return new MultiResult.Lost(session, code);
        }
        if (results != null) {
            for (int i = 0; i < results.size(); i++) {
                if (results.get(i) instanceof OpResult.ErrorResult error && error.getErr() != Code.OK.intValue()) {
                    return new MultiResult.Refused(i, Code.get(error.getErr()));
                }
            }
        }
        return new MultiResult.Refused(-1, code);
    }

    private <T> CompletableFuture<Optional<T>> background(
            String what, BackgroundCall call, Function<CuratorEvent, T> result) {
        CompletableFuture<Optional<T>> future = new CompletableFuture<>();
        Optional<CoordinationException> refusal = admit(future);
        if (refusal.isPresent()) {
            return CompletableFuture.failedFuture(refusal.get());
        }
        try {
            call.start((framework, event) -> {
                Code code = Code.get(event.getResultCode());
                if (code == Code.OK) {
                    future.complete(Optional.of(result.apply(event)));
                } else if (code == Code.NONODE || code == Code.NODEEXISTS || code == Code.NOWATCHER) {
                    future.complete(Optional.empty());
                } else {
                    future.completeExceptionally(new CoordinationException("could not " + what + ": " + code));
                }
            });
        } catch (Exception e) {
            future.completeExceptionally(new CoordinationException("could not " + what + ": " + e, e));
        }
        return future;
    }

    private Optional<CoordinationException> admit(CompletableFuture<?> future) {
        if (closed) {
            return Optional.of(closed());
        }
        if (pending.size() >= REQUESTS_MAX) {
            return Optional.of(new CoordinationException(
                    "requests to ZooKeeper under way: " + pending.size() + " (expected: < " + REQUESTS_MAX + ")"));
        }
        endWithConnection(future);
        return Optional.empty();
    }

    private void connectionChanged(ConnectionState state) {
        Connection next = switch (state) {
            case CONNECTED, RECONNECTED -> Connection.CONNECTED;
            // Read-only mode is never requested: nothing is read from a server without quorum.
            case SUSPENDED, READ_ONLY -> Connection.SUSPENDED;
            case LOST -> Connection.LOST;
        };
        connection = next;
        listeners.forEach(listener -> AdapterThread.call(() -> listener.accept(next)));
    }

    /** Starts a request that delivers its response to a callback. */
    @FunctionalInterface
    private interface BackgroundCall {
        @Nullable
        Object start(BackgroundCallback callback) throws Exception;
    }
}
