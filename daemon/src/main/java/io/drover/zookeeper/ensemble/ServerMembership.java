package io.drover.zookeeper.ensemble;

import io.drover.config.ZooKeeperConfig.EmbeddedServer;
import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.coordination.EnsembleMembers;
import io.drover.platform.polling.MonotonicClock;
import io.drover.tls.NodeTls;
import io.drover.zookeeper.ServerList;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the local server from its ensemble before a clean shutdown, if {@link EnsembleMembers#beforeEndOf} calls for
 * it, and adds it back on restart. Requests go to the local server, authenticated by a secret that never leaves this
 * host.
 */
final class ServerMembership {
    private static final Logger LOG = LoggerFactory.getLogger(ServerMembership.class);

    private static final String SERVER = "server.";
    private static final Duration AGAIN = Duration.ofSeconds(1);
    private static final Duration ASK_AGAIN = Duration.ofMillis(100);
    private static final Duration LEAVING_LIMIT = Duration.ofSeconds(10);
    private static final Duration ANSWER = Duration.ofMillis(500);

    private final EmbeddedServer server;
    private final ServerAdmin admin;
    private final String secret;
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** Generates the secret. Must be called before the server is created. */
    ServerMembership(EmbeddedServer server, Optional<NodeTls> tls) {
        byte[] random = new byte[16];
        new SecureRandom().nextBytes(random);
        this.server = server;
        this.admin = new ServerAdmin(server, tls, ANSWER);
        this.secret = "super:" + HexFormat.of().formatHex(random);
        // ZooKeeper's digest provider reads this property when its class is loaded.
        System.setProperty("zookeeper.DigestAuthenticationProvider.superDigest", "super:" + digest(secret));
    }

    String secret() {
        return secret;
    }

    private static String digest(String secret) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-1").digest(secret.getBytes(StandardCharsets.US_ASCII));
            return Base64.getEncoder().encodeToString(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-1", e);
        }
    }

    /**
     * Joins the ensemble, and again whenever another server has taken this one for dead. Blocks until {@link #leave}.
     *
     * @param isNew whether the server starts for the first time; it then replaces the dead ones that its list leaves out
     * @param isVoting whether the server's own view has it as a member
     */
    void stayMember(boolean isNew, BooleanSupplier isVoting) {
        boolean hasJoined = false;
        while (!isStoppedWithin(AGAIN)) {
            if (!hasJoined || !isVoting.getAsBoolean()) {
                boolean mayReplace = isNew && !hasJoined;
                hasJoined |= admin.isDone(secret, own -> joinNow(own, mayReplace));
            }
        }
    }

    private boolean joinNow(ZooKeeperAdmin own, boolean mayReplace) throws KeeperException, InterruptedException {
        SortedMap<Integer, ServerAddress> members = members(own);
        if (!members.containsKey(server.id())) {

            List<String> replaced = members.entrySet().stream()
                    .filter(each -> mayReplace
                            && !server.servers().containsKey(each.getKey())
                            && !admin.isServing(each.getValue()))
                    .map(each -> each.getKey().toString())
                    .toList();
            String line = SERVER + server.id() + "="
                    + ServerProperties.servers(server).getProperty(SERVER + server.id());
            own.reconfigure(List.of(line), replaced.isEmpty() ? null : replaced, null, -1, new Stat());
            LOG.info("server {} has joined the ensemble, in place of {}", server.id(), replaced);
        }
        return true;
    }

    /** Leaves if the others would otherwise lose their majority. Blocks until it succeeds or gives up. */
    void leave() {
        stopped.countDown();
        boolean _ = MonotonicClock.SYSTEM.until(() -> admin.isDone(secret, this::leaveNow), LEAVING_LIMIT, ASK_AGAIN);
    }

    private boolean leaveNow(ZooKeeperAdmin own) throws KeeperException, InterruptedException {
        ServerList current = ServerList.read(own);
        SortedMap<Integer, ServerAddress> addresses = current.servers();
        EnsembleMembers members = new EnsembleMembers(new TreeSet<>(addresses.keySet()));
        SortedSet<Integer> serving = serving(addresses);
        if (serving.size() + 1 < members.majority()) {
            // This session needed a majority, so a server has merely answered late.
            return false;
        }
        SortedSet<Integer> leaving = new TreeSet<>(members.servers());
        leaving.removeAll(members.beforeEndOf(server.id(), serving).servers());
        if (!leaving.isEmpty()) {
            LOG.info("servers {} leave the ensemble: those that stay go on by themselves", leaving);
            own.reconfigure(null, leaving.stream().map(String::valueOf).toList(), null, current.version(), new Stat());
        }
        return true;
    }

    private static SortedMap<Integer, ServerAddress> members(ZooKeeperAdmin own)
            throws KeeperException, InterruptedException {
        return ServerList.read(own).servers();
    }

    /** Returns the other servers that are following or leading. */
    private SortedSet<Integer> serving(Map<Integer, ServerAddress> members) {
        SortedSet<Integer> serving = new TreeSet<>();
        members.forEach((id, address) -> {
            if (id != server.id() && admin.isServing(address)) {
                serving.add(id);
            }
        });
        return serving;
    }

    private boolean isStoppedWithin(Duration time) {
        try {
            return stopped.await(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
