package io.drover.zookeeper.ensemble;

import io.drover.config.ZooKeeperConfig;
import io.drover.zookeeper.EnsembleStore;
import io.drover.zookeeper.ServerList;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps an agent pointed at the members of an embedded ensemble, also across restarts. Blocks; not thread-safe. */
public final class EnsembleFollower {
    private static final Logger LOG = LoggerFactory.getLogger(EnsembleFollower.class);

    private final EnsembleStore store;
    private final KnownServers known;
    private final boolean hasServer;
    private Optional<ServerList> last = Optional.empty();

    /** Takes the folder of this node's server, whether or not it has one. */
    public EnsembleFollower(ZooKeeperConfig config, Path serverFolder, EnsembleStore store) {
        this.store = store;
        this.known = new KnownServers(serverFolder, config.connect());
        this.hasServer = config.embedded().isPresent();
    }

    /** Applies and returns the members that an earlier agent noted. Call it before connecting. */
    public Optional<ServerList> recall() throws IOException {
        Optional<ServerList> noted = known.read();
        noted.ifPresent(store::follow);
        return noted;
    }

    /**
     * Reads, applies and notes the members. Returns empty for an external ensemble, which may publish addresses that
     * clients cannot reach.
     *
     * @throws IOException if ZooKeeper does not answer
     */
    public Optional<ServerList> refresh() throws IOException {
        if (!hasServer && !store.isEmbedded()) {
            return Optional.empty();
        }
        ServerList members = store.members();
        if (members.servers().isEmpty()) {
            throw new IOException("ZooKeeper lists no servers");
        }
        if (!last.equals(Optional.of(members))) {
            last = Optional.of(members);
            store.follow(members);
            try {
                known.write(members);
            } catch (IOException e) {
                LOG.warn(
                        "the next agent will not know of the ZooKeeper servers {}: {}",
                        members.connect(),
                        e.toString());
            }
        }
        return last;
    }
}
