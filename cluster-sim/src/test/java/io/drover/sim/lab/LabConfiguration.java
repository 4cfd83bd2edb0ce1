package io.drover.sim.lab;

import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.coordination.ensemble.TestPorts;
import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.VmPriority;
import io.drover.proto.v1.VmSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Configures the nodes, the client and the guests of a {@link Lab}. */
final class LabConfiguration {
    private static final int PORTS_OF_NODE = 5;

    private LabConfiguration() {}

    /** Writes the configuration files and adds each node to the agents. */
    static void write(Path root, LabAgents agents, boolean probed, boolean proxied, long... memoryMiB)
            throws IOException {
        int[] ports = TestPorts.of(PORTS_OF_NODE * memoryMiB.length);
        Map<Integer, ServerAddress> servers = new TreeMap<>();
        for (int i = 0; i < memoryMiB.length; i++) {
            int first = i * PORTS_OF_NODE;
            servers.put(i + 1, new ServerAddress("127.0.0.1", ports[first + 2], ports[first + 3], ports[first + 4]));
        }
        for (int i = 0; i < memoryMiB.length; i++) {
            int first = i * PORTS_OF_NODE;
            LabNode node = new LabNode(
                    root, LabSite.LOOPBACK, i + 1, ports[first], ports[first + 1], servers, memoryMiB[i], probed);
            if (proxied) {
                node.setProxied();
            }
            node.writeConfig();
            agents.add(node);
        }
        Files.writeString(
                clientFile(root),
                "agents: [" + agents.nodes().stream().map(LabNode::address).collect(Collectors.joining(", ")) + "]\n");
    }

    static Path clientFile(Path root) {
        return root.resolve("client.yaml");
    }

    static VmSpec guest(String name, int memoryMiB) {
        return VmSpec.newBuilder()
                .setName(name)
                .setMemory((long) memoryMiB << 20)
                .setCpus(1)
                .setPriority(VmPriority.VM_PRIORITY_MEDIUM)
                .setLiveMigratable(true)
                .setFailback(FailbackMode.FAILBACK_MODE_POLICY)
                .setMaxRestarts(3)
                .build();
    }
}
