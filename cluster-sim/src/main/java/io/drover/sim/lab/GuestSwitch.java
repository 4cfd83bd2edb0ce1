package io.drover.sim.lab;

import io.drover.sim.os.Shell;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * A network for guests: a bridge on each node of a laboratory, cabled to a switch that this process is on too. The
 * switch learns where each guest is, as a real one does, and goes on sending there until it is told otherwise.
 */
final class GuestSwitch implements AutoCloseable {
    /** The name of each node's bridge. */
    static final String BRIDGE = "br0";

    private final String name;
    private final String subnet;
    private final Thread lastResort = new Thread(this::remove, "guest-switch-end");

    private GuestSwitch(String name, String subnet) {
        this.name = name;
        this.subnet = subnet;
    }

    /**
     * Creates the network. Its cables go away with the namespaces.
     *
     * @throws IllegalStateException on failure; nothing is left behind
     */
    static GuestSwitch between(List<String> namespaces) {
        long pid = ProcessHandle.current().pid();
        String used = Shell.run("ip", "-o", "addr");
        int number = IntStream.range(0, 250)
                .map(attempt -> (int) ((pid + attempt) % 250))
                .filter(each -> !used.contains(" 10.232." + each + "."))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("every network 10.232.0.0 to 10.232.249.0 is in use"));
        GuestSwitch created = new GuestSwitch("dg" + pid + "x" + number, "10.232." + number + ".");
        try {
            created.build(namespaces);
        } catch (RuntimeException e) {
            created.close();
            throw e;
        }
        return created;
    }

    private void build(List<String> namespaces) {
        Runtime.getRuntime().addShutdownHook(lastResort);
        // A bridge without an address of its own would change it with its ports.
        Shell.run("ip", "link", "add", "name", name, "address", "02:00:00:00:00:01", "up", "type", "bridge");
        Shell.run("ip", "addr", "add", address(1) + "/24", "dev", name);
        for (int i = 0; i < namespaces.size(); i++) {
            String namespace = namespaces.get(i);
            String cable = name + (char) ('a' + i);
            Shell.run(
                    "ip", "link", "add", "name", cable, "up", "master", name, "type", "veth", "peer", "name", "uplink",
                    "netns", namespace);
            Shell.run("ip", "-n", namespace, "link", "add", "name", BRIDGE, "up", "type", "bridge");
            Shell.run("ip", "-n", namespace, "link", "set", "uplink", "master", BRIDGE, "up");
        }
    }

    /** Returns an address in the network. This process has number 1. */
    String address(int number) {
        return subnet + number;
    }

    /** Returns the position of the node to which the switch sends a MAC address's frames; empty if it knows none. */
    OptionalInt nodeOf(String macAddress) {
        String start = macAddress + " dev " + name;
        return Shell.run("bridge", "fdb", "show", "br", name)
                .lines()
                .filter(line -> line.startsWith(start))
                .mapToInt(line -> line.charAt(start.length()) - 'a')
                .findFirst();
    }

    @Override
    public void close() {
        remove();
        Runtime.getRuntime().removeShutdownHook(lastResort);
    }

    private void remove() {
        Shell.succeeds("ip", "link", "del", name);
    }
}
