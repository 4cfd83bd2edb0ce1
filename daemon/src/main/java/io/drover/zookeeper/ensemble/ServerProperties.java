package io.drover.zookeeper.ensemble;

import io.drover.config.ZooKeeperConfig.EmbeddedServer;
import io.drover.config.ZooKeeperConfig.ServerAddress;
import java.io.File;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** Builds the ZooKeeper configuration properties for one server. */
final class ServerProperties {
    private ServerProperties() {}

    /**
     * Returns the server's settings.
     *
     * @param listensOnAll whether to listen on all local addresses, not just the one in its server line
     * @throws IllegalArgumentException if the server is not in the ensemble
     */
    static Properties settings(EmbeddedServer server, Path dataDirectory, boolean listensOnAll) {
        if (!server.servers().containsKey(server.id())) {
            throw new IllegalArgumentException("ZooKeeper server id: " + server.id() + " (expected: one of "
                    + new TreeMap<>(server.servers()).keySet() + ")");
        }
        Properties properties = new Properties();
        // ZooKeeper rewrites this file and does not escape what it writes.
        properties.setProperty(
                "dataDir", dataDirectory.toAbsolutePath().toString().replace(File.separatorChar, '/'));
        properties.setProperty("tickTime", "1000");
        // In ticks: 10 s to load a snapshot from the leader, 3 s of silence before a follower counts as partitioned.
        // That plus one tick must be less than the session timeout, or a client of a partitioned follower could outlive
        // its session.
        properties.setProperty("initLimit", "10");
        properties.setProperty("syncLimit", "3");
        // A single server runs as an ensemble of one, so that others can be added.
        properties.setProperty("standaloneEnabled", "false");
        properties.setProperty("reconfigEnabled", "true");
        properties.setProperty("admin.enableServer", "false");
        // A follower that is far behind gets a snapshot instead of old logs, which nothing has checked for gaps.
        properties.setProperty("snapshotSizeFactor", "-1");
        properties.setProperty("quorumListenOnAllIPs", Boolean.toString(listensOnAll));
        properties.setProperty("maxClientCnxns", "200");
        properties.setProperty("autopurge.snapRetainCount", "3");
        properties.setProperty("autopurge.purgeInterval", "1");
        return properties;
    }

    static Properties servers(EmbeddedServer server) {
        Properties properties = new Properties();
        for (Map.Entry<Integer, ServerAddress> entry : new TreeMap<>(server.servers()).entrySet()) {
            properties.setProperty("server." + entry.getKey(), line(entry.getValue()));
        }
        return properties;
    }

    /** Formats a server line. The host appears in both halves so that only its address is bound. */
    private static String line(ServerAddress address) {
        return host(address) + ":" + address.quorumPort() + ":" + address.electionPort() + ";" + client(address);
    }

    /** Returns the address that clients connect to. */
    static String client(ServerAddress address) {
        return host(address) + ":" + address.clientPort();
    }

    private static String host(ServerAddress address) {
        return address.host().indexOf(':') >= 0 ? "[" + address.host() + "]" : address.host();
    }
}
