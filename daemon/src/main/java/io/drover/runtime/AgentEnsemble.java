package io.drover.runtime;

import org.slf4j.Logger;
import io.drover.coordination.ensemble.ServerOffers;
import io.drover.coordination.zookeeper.ZooKeeperCoordination;
import io.drover.config.ZooKeeperConfig.EmbeddedServer;
import io.drover.config.AgentConfig;
import java.io.IOException;
import java.time.InstantSource;
import io.drover.coordination.ensemble.EnsembleFollower;
import org.slf4j.LoggerFactory;
import java.util.Optional;
import java.time.Duration;

/** An agent's part in the embedded ensemble. Its rounds block, so they have a thread of their own. */
final class AgentEnsemble implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AgentEnsemble.class);
    private static final Duration EVERY = Duration.ofSeconds(2);

    private final Optional<EmbeddedServer> own;
    private final EnsembleFollower follower;
    private final ServerOffers offers;
    private final EventLoop loop;

    AgentEnsemble(AgentConfig config, String folderId, ZooKeeperCoordination coordination, InstantSource clock) {
        own = config.zookeeper().embedded();
        follower = new EnsembleFollower(config.zookeeper(), config.dataDirectory().resolve("zookeeper"), coordination.ensemble());
        offers = new ServerOffers(coordination.ensemble(), coordination.records(), config.node(), folderId);
        loop = new EventLoop("drover-ensemble", clock, Thread.NORM_PRIORITY);
    }

    void start() {
        try {
            follower.recall();
        } catch (IOException e) {
            LOG.warn("only the configured ZooKeeper servers are known: {}", e.toString());
        }
        loop.every(EVERY, this::round);
    }

    private void round() {
        try {
            follower.refresh();
            if (own.isPresent()) {
                offers.publish(own.get());
            }
        } catch (IOException e) {
            LOG.debug("the ensemble is not read: {}", e.getMessage());
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
