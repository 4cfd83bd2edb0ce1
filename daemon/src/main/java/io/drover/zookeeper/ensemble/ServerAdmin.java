package io.drover.zookeeper.ensemble;

import io.drover.config.ZooKeeperConfig.EmbeddedServer;
import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.tls.NodeTls;
import io.drover.zookeeper.ClientSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the ensemble through this host's server, and asks other servers how they are. Methods block. Thread-safe.
 *
 * @param timeout how long a server may take to answer
 */
record ServerAdmin(EmbeddedServer server, Optional<NodeTls> tls, Duration timeout) {
    private static final Logger LOG = LoggerFactory.getLogger(ServerAdmin.class);
    private static final Duration SESSION = Duration.ofSeconds(5);

    /** A session takes several round trips, and a write. */
    private static final int ANSWERS_PER_SESSION = 4;

    interface Question {
        boolean ask(ZooKeeperAdmin own) throws KeeperException, InterruptedException;
    }

    /** Sends a request to the local server and returns whether it was carried out. */
    boolean isDone(String secret, Question question) {
        CountDownLatch connected = new CountDownLatch(1);
        try {
            ZooKeeperAdmin own = new ZooKeeperAdmin(
                    ServerProperties.client(server.address()),
                    (int) SESSION.toMillis(),
                    event -> {
                        if (event.getState() == KeeperState.SyncConnected) {
                            connected.countDown();
                        }
                    },
                    new ClientSettings(tls));
            try {
                own.addAuthInfo("digest", secret.getBytes(StandardCharsets.US_ASCII));
                return connected.await(ANSWERS_PER_SESSION * timeout.toMillis(), TimeUnit.MILLISECONDS)
                        && question.ask(own);
            } finally {
                own.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (IOException | KeeperException e) {
            LOG.warn("the ensemble is not changed yet: {}", e.toString());
            return false;
        }
    }

    /** Returns whether a server leads or follows. One that is not a member yet follows without a vote. */
    boolean isServing(ServerAddress address) {
        return new ServerProbe(tls, timeout).isServing(address);
    }
}
