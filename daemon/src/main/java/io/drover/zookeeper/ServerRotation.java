package io.drover.zookeeper;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.curator.utils.ZookeeperFactory;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.StaticHostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * Creates clients that try the ensemble's current members, and the configured servers too if none of those answers.
 * ZooKeeper's own way to change the list drops working connections to balance the load. Thread-safe.
 */
final class ServerRotation implements ZookeeperFactory {
    /** Enough to sit out an election without spending the session's time on hosts that are long gone. */
    private static final int ROUNDS_OF_MEMBERS = 2;

    private final Set<InetSocketAddress> configured;
    private final ZKClientConfig settings;
    private final AtomicLong attempts = new AtomicLong();
    private volatile Set<InetSocketAddress> members;

    ServerRotation(String connect, ZKClientConfig settings) {
        this.configured = addresses(connect);
        this.settings = settings;
        this.members = configured;
    }

    void follow(ServerList current) {
        members = addresses(current.connect());
    }

    private static Set<InetSocketAddress> addresses(String connect) {
        return Set.copyOf(new ConnectStringParser(connect).getServerAddresses());
    }

    @Override
    public ZooKeeper newZooKeeper(String connect, int sessionMillis, Watcher watcher, boolean readOnly)
            throws IOException {
        return newZooKeeper(connect, sessionMillis, watcher, readOnly, settings);
    }

    @Override
    public ZooKeeper newZooKeeper(
            String connect, int sessionMillis, Watcher watcher, boolean readOnly, ZKClientConfig config)
            throws IOException {
        return new ZooKeeper(connect, sessionMillis, watcher, readOnly, new Hosts(), config);
    }

    /** Used by one client's connection thread. */
    private final class Hosts implements HostProvider {
        private Set<InetSocketAddress> listed = members;
        private @Nullable InetSocketAddress last;
        private HostProvider order = new StaticHostProvider(listed);

        @Override
        public int size() {
            return members.size();
        }

        @Override
        public InetSocketAddress next(long pauseMillis) {
            Set<InetSocketAddress> wanted = new HashSet<>(members);
            if (attempts.incrementAndGet() > (long) ROUNDS_OF_MEMBERS * wanted.size()) {
                wanted.addAll(configured);
            }
            if (!wanted.equals(listed)) {
                listed = wanted;
                order = new StaticHostProvider(wanted);
            }
            InetSocketAddress next = order.next(pauseMillis);
            // A new order may begin with the server that has just failed.
            if (next.equals(last) && listed.size() > 1) {
                next = order.next(pauseMillis);
            }
            last = next;
            return next;
        }

        @Override
        public void onConnected() {
            attempts.set(0);
            order.onConnected();
        }

        @Override
        public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
            return false;
        }
    }
}
