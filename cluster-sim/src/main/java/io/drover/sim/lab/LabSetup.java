package io.drover.sim.lab;

import io.drover.config.ZooKeeperConfig.ServerAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Gives each node of a lab its ports, its fencing device and its configuration file. */
public final class LabSetup {
    private static final int GRPC = 7443;
    private static final int HTTP = 7480;
    private static final int PORTS_OF_NODE = 5;

    private final Path root;
    private final LabCluster.Layout layout;
    private final @Nullable LabNetwork network;
    private final LabAgents agents;
    private final Map<String, PowerSwitch> switches;

    /** Finds free ports of loopback. */
    interface Ports {
        int[] of(int count) throws IOException;
    }

    LabSetup(
            Path root,
            LabCluster.Layout layout,
            @Nullable LabNetwork network,
            LabAgents agents,
            Map<String, PowerSwitch> switches) {
        this.root = root;
        this.layout = layout;
        this.network = network;
        this.agents = agents;
        this.switches = switches;
    }

    void configure(Ports source, Consumer<LabNode> prepare) throws IOException {
        int count = layout.memoryMiB().size();
        List<LabSite> sites = new ArrayList<>();
        List<int[]> ports = new ArrayList<>();
        int[] free = source.of(network == null ? count * PORTS_OF_NODE : 0);
        for (int id = 1; id <= count; id++) {
            sites.add(network == null ? LabSite.LOOPBACK : network.site(id));
            ports.add(
                    network == null
                            ? Arrays.copyOfRange(free, (id - 1) * PORTS_OF_NODE, id * PORTS_OF_NODE)
                            : new int[] {GRPC, HTTP, 2888, 3888, 2181});
        }
        Map<Integer, ServerAddress> servers = new TreeMap<>();
        for (int id = 1; id <= Math.min(count, layout.servers()); id++) {
            int[] of = ports.get(id - 1);
            servers.put(id, new ServerAddress(sites.get(id - 1).host(), of[2], of[3], of[4]));
        }
        for (int id = 1; id <= count; id++) {
            LabSite site = sites.get(id - 1);
            int[] of = ports.get(id - 1);
            LabNode node = new LabNode(
                    root, site, id, of[0], of[1], servers, layout.memoryMiB().get(id - 1));
            agents.add(node);
            if (layout.devices().contains(id)) {
                switches.put(node.name(), powerSwitch(node));
            }
        }
        for (LabNode node : agents.nodes()) {
            prepare.accept(node);
            node.setFencing(fencing());
            node.writeConfig();
        }
    }

    private PowerSwitch powerSwitch(LabNode node) throws IOException {
        if (network == null) {
            throw new IllegalStateException("fencing devices need network namespaces");
        }
        Path folder = Files.createDirectories(root.resolve("power").resolve(node.name()));
        String namespace = node.site().namespace().orElseThrow();
        return layout.redfishDelay().isPresent()
                ? new RedfishSwitch(
                        folder,
                        namespace,
                        network.gateway(),
                        layout.redfishDelay().get())
                : IpmiSwitch.start(folder, namespace, network.gateway());
    }

    private String fencing() {
        if (switches.isEmpty()) {
            return "";
        }
        return switches.entrySet().stream()
                .map(entry -> "    " + entry.getKey() + ":\n" + entry.getValue().device())
                .collect(Collectors.joining("", "fencing:\n  nodes:\n", ""));
    }

    /** Returns why this machine cannot give nodes their own networks; empty if it can. */
    public static Optional<String> namespaceHindrance() {
        return LabNetwork.hindrance();
    }

    /** Returns why this machine cannot run fencing devices; empty if it can. */
    public static Optional<String> deviceHindrance() {
        return IpmiSwitch.hindrance();
    }
}
