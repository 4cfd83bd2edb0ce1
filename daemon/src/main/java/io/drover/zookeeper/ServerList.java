package io.drover.zookeeper;

import io.drover.config.HostPort;
import io.drover.config.ZooKeeperConfig.ServerAddress;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * The membership that an ensemble publishes.
 *
 * @param version the transaction that made it; 0 before the first election
 * @param servers by ID
 */
public record ServerList(long version, SortedMap<Integer, ServerAddress> servers) {
    private static final Pattern LINE =
            Pattern.compile("(?m)^server\\.(\\d{1,9})=\\[?(.+?)]?:(\\d{1,5}):(\\d{1,5}):[a-z]+;.*:(\\d{1,5})$");
    private static final Pattern VERSION = Pattern.compile("(?m)^version=([0-9a-f]{1,15})$");

    /** An era has a million of ZooKeeper's epochs, which fill a version's upper half. */
    private static final int ERA_SHIFT = 52;

    public ServerList {
        servers = Collections.unmodifiableSortedMap(new TreeMap<>(servers));
    }

    /** Parses ZooKeeper's format, without looking up names. Other lines are ignored. */
    public static ServerList parse(String text) {
        SortedMap<Integer, ServerAddress> servers = new TreeMap<>();
        LINE.matcher(text)
                .results()
                .forEach(line -> servers.put(
                        Integer.valueOf(line.group(1)),
                        new ServerAddress(
                                line.group(2),
                                Integer.parseInt(line.group(3)),
                                Integer.parseInt(line.group(4)),
                                Integer.parseInt(line.group(5)))));
        Matcher version = VERSION.matcher(text);
        return new ServerList(version.find() ? Long.parseLong(version.group(1), 16) : 0, servers);
    }

    /** Reads the list from the server that a client is connected to. Blocks. */
    public static ServerList read(ZooKeeper client) throws KeeperException, InterruptedException {
        return parse(new String(client.getConfig(false, new Stat()), StandardCharsets.UTF_8));
    }

    /** Returns how often the ensemble has been forced. */
    public long era() {
        return version >>> ERA_SHIFT;
    }

    /** Returns the membership of the given servers alone. It outranks whatever the others may have agreed on. */
    public ServerList forcedTo(Set<Integer> kept) {
        SortedMap<Integer, ServerAddress> next = new TreeMap<>(servers);
        next.keySet().retainAll(kept);
        return new ServerList((era() + 1) << ERA_SHIFT, next);
    }

    /** Returns one line for each server, in ZooKeeper's format. */
    public List<String> lines() {
        return servers.entrySet().stream()
                .map(each -> line(each.getKey(), each.getValue()))
                .toList();
    }

    private static String line(int id, ServerAddress server) {
        return "server." + id + "=" + new HostPort(server.host(), server.quorumPort()) + ":" + server.electionPort()
                + ":participant;" + new HostPort(server.host(), server.clientPort());
    }

    /** Returns the text that {@link #parse} reads. */
    public String format() {
        return String.join("\n", lines()) + "\nversion=" + Long.toHexString(version) + "\n";
    }

    /** Returns the connect string for clients. */
    public String connect() {
        return servers.values().stream()
                .map(server -> new HostPort(server.host(), server.clientPort()).toString())
                .collect(Collectors.joining(","));
    }
}
