package io.drover.config;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Coordination service settings.
 *
 * @param connect the client connect string, for the cluster's own ensemble or the embedded one
 * @param sessionTimeout how long a session outlives its client
 * @param embedded the server that this agent supervises, if any
 */
public record ZooKeeperConfig(String connect, Duration sessionTimeout, Optional<EmbeddedServer> embedded) {
    /**
     * A ZooKeeper server in a process of its own.
     *
     * @param id this server's number in {@code servers}
     * @param servers all servers of the ensemble, by number
     * @param replaceAfter how long this node may be down before its server is replaced; empty if the server always runs
     */
    public record EmbeddedServer(int id, Map<Integer, ServerAddress> servers, Optional<Duration> replaceAfter) {
        public EmbeddedServer {
            servers = Map.copyOf(servers);
        }

        /** Creates a server that always runs. */
        public EmbeddedServer(int id, Map<Integer, ServerAddress> servers) {
            this(id, servers, Optional.empty());
        }

        /** Returns whether the ensemble decides when this server runs and is a member. */
        public boolean isManaged() {
            return replaceAfter.isPresent();
        }

        /** Returns this server's own address. */
        public ServerAddress address() {
            return Objects.requireNonNull(servers.get(id));
        }
    }

    /**
     * Where one server of the ensemble is reached.
     *
     * @param host name or address
     * @param quorumPort for its followers
     * @param electionPort for its election
     * @param clientPort for clients
     */
    public record ServerAddress(String host, int quorumPort, int electionPort, int clientPort) {}
}
