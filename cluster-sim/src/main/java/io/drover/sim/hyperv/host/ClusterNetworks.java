package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The networks of a Windows cluster, in each of which every node has an interface. Used under the site's lock. */
public final class ClusterNetworks {
    /** The network that every cluster has. */
    public static final String FIRST = "Cluster Network 1";

    /** The description of an ordinary network adapter. */
    public static final String ADAPTER = "Ethernet Adapter";

    /** The Role of a network for the cluster and its clients. */
    public static final long FOR_ALL = 3;

    /** The values of a network's State. */
    public enum Network {
        UNAVAILABLE(0),
        DOWN(1),
        PARTITIONED(2),
        UP(3);

        final long code;

        Network(long code) {
            this.code = code;
        }
    }

    /** The values of an interface's State. */
    public enum Interface {
        UNAVAILABLE(0),
        FAILED(1),
        UNREACHABLE(2),
        UP(3);

        final long code;

        Interface(long code) {
            this.code = code;
        }
    }

    private record Entry(long role, Network state, String adapter, Map<EmulatedHost, Interface> interfaces) {}

    private final Map<String, Entry> networks = new TreeMap<>();

    ClusterNetworks() {
        set(FIRST, FOR_ALL, Network.UP);
    }

    /**
     * Adds or replaces a network. Its interfaces are up.
     *
     * @param role 0 unused by the cluster, 1 for the cluster, 3 also for clients
     */
    public void set(String name, long role, Network state) {
        set(name, role, state, ADAPTER);
    }

    /** The same, with the description of the adapter that each node has in it. */
    public void set(String name, long role, Network state, String adapter) {
        networks.put(name, new Entry(role, state, adapter, new HashMap<>()));
    }

    public void setInterface(String network, EmulatedHost host, Interface state) {
        Entry entry = networks.get(network);
        if (entry == null) {
            throw new IllegalArgumentException("no network '" + network + "' (expected: " + networks.keySet() + ")");
        }
        entry.interfaces().put(host, state);
    }

    List<CimObject> objects(SchemaClass type) {
        return networks.entrySet().stream()
                .map(network -> new CimObject(type)
                        .with("Name", network.getKey())
                        .with("Role", network.getValue().role())
                        .with("State", network.getValue().state().code))
                .toList();
    }

    List<CimObject> interfaces(SchemaClass type, List<ClusterNode> nodes) {
        List<CimObject> all = new ArrayList<>();
        networks.forEach((name, network) -> nodes.forEach(node -> {
            Interface state =
                    node.isActive ? network.interfaces().getOrDefault(node.host, Interface.UP) : Interface.UNAVAILABLE;
            all.add(new CimObject(type)
                    .with("Name", ClusterObjects.nameOf(node.host) + " - " + name)
                    .with("Adapter", network.adapter())
                    .with("Network", name)
                    .with("Node", ClusterObjects.nameOf(node.host))
                    .with("State", state.code));
        }));
        return all;
    }
}
