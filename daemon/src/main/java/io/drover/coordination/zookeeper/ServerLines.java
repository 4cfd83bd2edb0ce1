package io.drover.coordination.zookeeper;

import io.drover.config.ZooKeeperConfig.ServerAddress;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Parses the membership that an ensemble publishes. */
public final class ServerLines {
    private static final Pattern LINE =
            Pattern.compile("(?m)^server\\.(\\d+)=\\[?(.+?)]?:(\\d+):(\\d+):[a-z]+;.*:(\\d+)$");

    private ServerLines() {}

    /** Returns the servers by ID, without looking up their names. */
    public static SortedMap<Integer, ServerAddress> parse(byte[] configuration) {
        SortedMap<Integer, ServerAddress> servers = new TreeMap<>();
        LINE.matcher(new String(configuration, StandardCharsets.UTF_8))
                .results()
                .forEach(line -> servers.put(
                        Integer.valueOf(line.group(1)),
                        new ServerAddress(
                                line.group(2),
                                Integer.parseInt(line.group(3)),
                                Integer.parseInt(line.group(4)),
                                Integer.parseInt(line.group(5)))));
        return servers;
    }
}
