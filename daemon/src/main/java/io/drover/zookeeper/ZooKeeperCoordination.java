package io.drover.zookeeper;

import io.drover.coordination.Coordination;
import io.drover.coordination.Election;
import io.drover.coordination.Membership;
import io.drover.coordination.RecordStore;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.tls.NodeTls;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.curator.ensemble.fixed.FixedEnsembleProvider;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.state.StandardConnectionStateErrorPolicy;
import org.apache.curator.retry.RetryUntilElapsed;

/**
 * One node's connection to ZooKeeper. It starts even if no server is up, and reconnects indefinitely.
 *
 * <p>Reads and other calls that wait for ZooKeeper fail once it has been unreachable for about twice the session
 * timeout.
 */
public final class ZooKeeperCoordination implements Coordination {
    private static final int READ_PAUSE_MILLIS = 100;
    private static final Duration CONNECTION_TIMEOUT_MAX = Duration.ofSeconds(5);
    /**
     * Percentage of the session timeout after a connection loss at which the session counts as lost. The client has
     * already waited two thirds of the timeout for a response, so this is when the servers expire it. Curator's default
     * of 100 lets a deposed leader trust a session that has already expired.
     */
    private static final int LOST_AFTER_PERCENT = 33;

    private final CuratorFramework curator;
    private final AdapterThread thread;
    private final AsyncClient client;
    private final ZooKeeperRecordStore records;
    private final ZooKeeperElection election;
    private final ZooKeeperMembership membership;
    private final EnsembleStore ensemble;
    private final PathLayout layout;
    private boolean closed;

    /**
     * Creates the connection without starting it.
     *
     * @param connect comma-separated host:port of each server
     * @param cluster the cluster name: 1 to 63 letters, digits, dots, underscores or hyphens
     * @param sessionTimeout how long a session outlives its client; the servers may override it
     * @param clock for timestamps shown to users
     * @throws IllegalArgumentException if the name or timeout is invalid
     */
    public ZooKeeperCoordination(
            String connect, String cluster, NodeId self, Duration sessionTimeout, InstantSource clock) {
        this(connect, cluster, self, sessionTimeout, clock, Optional.empty());
    }

    /** Creates a connection that uses TLS if the node's mode says so. */
    public ZooKeeperCoordination(
            String connect,
            String cluster,
            NodeId self,
            Duration sessionTimeout,
            InstantSource clock,
            Optional<NodeTls> tls) {
        if (sessionTimeout.compareTo(Duration.ofSeconds(1)) < 0
                || sessionTimeout.compareTo(Duration.ofMinutes(10)) > 0) {
            throw new IllegalArgumentException(
                    "ZooKeeper session timeout: " + sessionTimeout + " (expected: PT1S to PT10M)");
        }
        layout = PathLayout.of(cluster);
        Access access = new Access();
        thread = new AdapterThread("drover-coordination");
        ClientSettings settings = new ClientSettings(tls);
        ServerRotation rotation = new ServerRotation(connect, settings);
        curator = framework(connect, sessionTimeout, access)
                .zkClientConfig(settings)
                .zookeeperFactory(rotation)
                .build();
        ensemble = new EnsembleStore(curator, rotation, access, layout);
        client = new AsyncClient(curator, thread, access, sessionTimeout);
        ParentPaths folders = new ParentPaths(client, layout);
        Writer writer = new Writer(self.value());
        records = new ZooKeeperRecordStore(client, layout, new Committer(client, layout, folders, writer));
        election = new ZooKeeperElection(client, layout, folders, self, writer, clock);
        membership = new ZooKeeperMembership(client, layout, folders, self, writer);
    }

    /** Starts connecting and returns immediately. */
    public void start() {
        curator.start();
        new SessionWatchdog(client).start();
    }

    public EnsembleStore ensemble() {
        return ensemble;
    }

    /** Returns the board of a notification target, whose name must be valid in a path. */
    public ZooKeeperNoticeBoard noticeBoard(String target) {
        return new ZooKeeperNoticeBoard(curator, layout, target);
    }

    @Override
    public RecordStore records() {
        return records;
    }

    @Override
    public Election election() {
        return election;
    }

    @Override
    public Membership membership() {
        return membership;
    }

    @Override
    public void onConnection(Consumer<Connection> listener) {
        var _ = client.onConnection(listener);
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            election.close();
            membership.close();
        } finally {
            // Ends the session, and with it every ephemeral record.
            curator.close();
            thread.runAndWait(client::failPending);
            thread.close();
        }
    }

    private static CuratorFrameworkFactory.Builder framework(String connect, Duration sessionTimeout, Access access) {
        Duration connectionTimeout = TimeOrder.shorter(sessionTimeout, CONNECTION_TIMEOUT_MAX);
        return CuratorFrameworkFactory.builder()
                // Use our own server list: the ensemble may publish addresses that clients cannot reach.
                .ensembleProvider(new FixedEnsembleProvider(connect, false))
                .ensembleTracker(false)
                .sessionTimeoutMs(Math.toIntExact(sessionTimeout.toMillis()))
                .connectionTimeoutMs(Math.toIntExact(connectionTimeout.toMillis()))
                .retryPolicy(new RetryUntilElapsed(Math.toIntExact(sessionTimeout.toMillis()), READ_PAUSE_MILLIS))
                .connectionStateErrorPolicy(new StandardConnectionStateErrorPolicy())
                .simulatedSessionExpirationPercent(LOST_AFTER_PERCENT)
                .dontUseContainerParents()
                .maxCloseWaitMs(1000)
                .aclProvider(access);
    }
}
