package io.drover.zookeeper;

import io.drover.model.TimeOrder;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a ZooKeeper client that has long got no answer. Curator does that when a session expires, but it can miss an
 * expiry that it has injected itself while a client was still connecting, and then waits for ever. Runs on the {@link
 * AdapterThread}.
 */
final class SessionWatchdog {
    private static final Logger LOG = LoggerFactory.getLogger(SessionWatchdog.class);

    /** Any session has long expired after so many of its timeouts, so nothing is lost with the client. */
    private static final int TIMEOUTS = 4;

    private static final Duration LEAST_INTERVAL = Duration.ofSeconds(2);

    private final AsyncClient client;
    private int unanswered;

    SessionWatchdog(AsyncClient client) {
        this.client = client;
    }

    /** Asks ZooKeeper once in each session timeout, until the connection is closed. */
    void start() {
        client.thread().later(TimeOrder.longer(client.sessionTimeout(), LEAST_INTERVAL), this::ask);
    }

    private void ask() {
        start();
        if (unanswered >= TIMEOUTS) {
            unanswered = 0;
            replaceClient();
        }
        unanswered++;
        var _ = client.exists("/").thenRun(() -> unanswered = 0);
    }

    private void replaceClient() {
        LOG.debug("ZooKeeper has not answered for a long time, so the client is replaced");
        try {
            client.curator().getZookeeperClient().reset();
        } catch (Exception e) {
            LOG.warn("no new ZooKeeper client could be made: {}", e.toString());
        }
    }
}
