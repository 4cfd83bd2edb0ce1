package io.drover.sim.lab;

import io.drover.zookeeper.ensemble.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** Writes the configurations of nodes that a {@link Lab} does not have, and that use its ZooKeeper servers. */
final class QemuStranger {
    private QemuStranger() {}

    static Path witness(Lab lab, String node) throws IOException {
        Path config = lab.root().resolve("witness-" + node + ".yaml");
        return write(lab, config, node, dataFolder(config), freeAddress(), "role: witness");
    }

    /** Returns the data folder of a {@link #witness}. */
    static Path dataFolder(Path config) {
        return config.resolveSibling(config.getFileName() + ".data");
    }

    static Path host(Lab lab, Path data, String grpc) throws IOException {
        String hypervisor = "hypervisor: {type: qemu, directory: " + lab.root().resolve("stranger/guests") + "}";
        return write(lab, lab.root().resolve("stranger.yaml"), "stranger", data, grpc, hypervisor);
    }

    static String freeAddress() throws IOException {
        return "127.0.0.1:" + TestPorts.of(1)[0];
    }

    private static Path write(Lab lab, Path config, String node, Path data, String grpc, String role)
            throws IOException {
        String servers = lab.nodes().stream()
                .map(server -> "127.0.0.1:" + server.zookeeperPort())
                .collect(Collectors.joining(","));
        return Files.writeString(config, """
                cluster: lab
                node: %s
                dataDirectory: %s
                grpc: %s
                http: %s
                zookeeper: {connect: "%s", sessionTimeout: 5s}
                builtInProbes: false
                %s
                """.formatted(node, data, grpc, freeAddress(), servers, role));
    }
}
