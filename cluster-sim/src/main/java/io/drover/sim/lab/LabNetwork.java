package io.drover.sim.lab;

import io.drover.sim.os.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Gives each node a network namespace with one cable to a shared bridge. Requires root. A cut link drops traffic
 * silently, like an unplugged cable; connections resume if it is restored in time.
 *
 * <p>Nodes address each other by name. Each has the hosts file that Debian's installer writes, which maps its own name
 * to 127.0.1.1.
 */
final class LabNetwork implements AutoCloseable {
    /** An unassigned MAC address: every node drops frames sent to it. */
    private static final String NOBODY = "02:00:00:00:de:ad";

    /** Holds a directory per namespace, whose files {@code ip netns exec} substitutes for those in {@code /etc}. */
    private static final Path FILES = Path.of("/etc/netns");

    private static final String HOSTS = "hosts";
    private static final int SUBNETS = 250;
    private static final int NODES_MAX = 250;
    private static final int GATEWAY = 254;

    private final String name;
    private final String subnet;
    private final int nodes;
    private final Set<String> cuts = new TreeSet<>();

    /** A one-way link between two nodes. */
    private record Way(int from, int to) {
        String text() {
            return from + ">" + to;
        }
    }

    private LabNetwork(String name, String subnet, int nodes) {
        this.name = name;
        this.subnet = subnet;
        this.nodes = nodes;
    }

    /** Returns why this machine cannot create these networks; empty if it can. */
    static Optional<String> hindrance() {
        if (!Shell.run("id", "-u").strip().equals("0")) {
            return Optional.of("network namespaces need root");
        }
        String probe = "dlprobe" + ProcessHandle.current().pid();
        if (!Shell.succeeds("ip", "netns", "add", probe)) {
            return Optional.of("this machine lets nobody make network namespaces ('ip netns add')");
        }
        boolean hasCables = Shell.succeeds("ip", "link", "add", probe, "type", "bridge");
        if (hasCables) {
            Shell.run("ip", "link", "del", probe);
        }
        Shell.run("ip", "netns", "del", probe);
        return hasCables
                ? Optional.empty()
                : Optional.of("this machine has no bridges ('ip link add ... type bridge')");
    }

    /**
     * Creates networks for this many nodes.
     *
     * @throws IllegalStateException on failure; nothing is left behind
     */
    static LabNetwork of(int nodes) {
        if (nodes > NODES_MAX) {
            throw new IllegalArgumentException(nodes + " nodes (expected: at most " + NODES_MAX + ")");
        }
        long pid = ProcessHandle.current().pid();
        for (int attempt = 0; attempt < SUBNETS; attempt++) {
            String name = "dl" + pid + (attempt == 0 ? "" : "x" + attempt);
            String subnet = "10.231." + (pid + attempt) % SUBNETS + ".";
            boolean isTaken =
                    Shell.run("ip", "-o", "addr").contains(" " + subnet) || Shell.succeeds("ip", "link", "show", name);
            if (!isTaken) {
                LabNetwork network = new LabNetwork(name, subnet, nodes);
                network.build();
                return network;
            }
        }
        throw new IllegalStateException("every network 10.231.0.0 to 10.231." + (SUBNETS - 1) + ".0 is in use");
    }

    private void build() {
        try {
            Shell.run("ip", "link", "add", name, "type", "bridge");
            Shell.run("ip", "addr", "add", gateway() + "/24", "dev", name);
            Shell.run("ip", "link", "set", name, "up");
            for (int id = 1; id <= nodes; id++) {
                String namespace = namespace(id);
                Shell.run("ip", "netns", "add", namespace);
                Shell.run("ip", "link", "add", cable(id), "type", "veth", "peer", "name", "eth0", "netns", namespace);
                Shell.run("ip", "link", "set", cable(id), "master", name, "up");
                Shell.run("ip", "-n", namespace, "addr", "add", address(id) + "/24", "dev", "eth0");
                Shell.run("ip", "-n", namespace, "link", "set", "lo", "up");
                Shell.run("ip", "-n", namespace, "link", "set", "eth0", "up");
                Files.writeString(
                        Files.createDirectories(FILES.resolve(namespace)).resolve(HOSTS), hosts(id));
            }
        } catch (IOException e) {
            close();
            throw new UncheckedIOException(e);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private String hosts(int self) {
        return IntStream.rangeClosed(1, nodes)
                .mapToObj(id -> (id == self ? "127.0.1.1" : address(id)) + " " + host(id) + "\n")
                .collect(Collectors.joining("", "127.0.0.1 localhost\n", ""));
    }

    private String namespace(int id) {
        return name + "-node" + id;
    }

    private String cable(int id) {
        return name + "c" + id;
    }

    private static String host(int id) {
        return "host" + id + ".lab";
    }

    private String address(int id) {
        return subnet + id;
    }

    /** Returns the address of this process and of anything else that is not a node. */
    String gateway() {
        return subnet + GATEWAY;
    }

    LabSite site(int id) {
        return LabSite.inNamespace(namespace(id), host(id), address(id));
    }

    /** Unplugs or plugs in a node's cable. */
    void plug(int id, boolean isIn) {
        Shell.run("ip", "link", "set", cable(id), isIn ? "up" : "down");
    }

    /** Limits what a node sends, in bytes per second. */
    void limit(int id, long rate) {
        Shell.run(
                "tc",
                "-n",
                namespace(id),
                "qdisc",
                "replace",
                "dev",
                "eth0",
                "root",
                "tbf",
                "rate",
                rate + "bps",
                "burst",
                "256kb",
                "latency",
                "20ms");
    }

    /** Drops or restores traffic from one node to another. */
    void cut(int from, int to, boolean isCut) {
        String way = new Way(from, to).text();
        if (isCut && cuts.add(way)) {
            Shell.run(
                    "ip",
                    "-n",
                    namespace(from),
                    "neigh",
                    "replace",
                    address(to),
                    "lladdr",
                    NOBODY,
                    "dev",
                    "eth0",
                    "nud",
                    "permanent");
        } else if (!isCut && cuts.remove(way)) {
            Shell.run("ip", "-n", namespace(from), "neigh", "del", address(to), "dev", "eth0");
        }
    }

    /** Restores all cut links between nodes. Cables are left as they are. */
    void heal() {
        for (int from = 1; from <= nodes; from++) {
            for (int to = 1; to <= nodes; to++) {
                cut(from, to, false);
            }
        }
    }

    /** Returns the live processes in a namespace. */
    static List<ProcessHandle> processes(String namespace) {
        return Shell.run("ip", "netns", "pids", namespace)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .flatMap(line -> ProcessHandle.of(Long.parseLong(line)).stream())
                .filter(ProcessHandle::isAlive)
                .toList();
    }

    /** Removes the networks. No process may still be running in them. */
    @Override
    public void close() {
        IntStream.rangeClosed(1, nodes).forEach(id -> Shell.succeeds("ip", "link", "del", cable(id)));
        IntStream.rangeClosed(1, nodes).forEach(id -> Shell.succeeds("ip", "netns", "del", namespace(id)));
        Shell.succeeds("ip", "link", "del", name);
        IntStream.rangeClosed(1, nodes).forEach(id -> removeFiles(namespace(id)));
    }

    private static void removeFiles(String namespace) {
        try {
            Files.deleteIfExists(FILES.resolve(namespace).resolve(HOSTS));
            Files.deleteIfExists(FILES.resolve(namespace));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
