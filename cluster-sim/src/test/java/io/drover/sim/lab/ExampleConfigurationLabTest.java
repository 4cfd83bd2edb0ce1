package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Three Debian hosts, each with its own name at 127.0.1.1, and the example configuration with only its names changed. */
@WithClusters
@ResourceLock("network namespaces")
class ExampleConfigurationLabTest {
    private static final int HOSTS = 3;
    private static final int GRPC = 7443;
    private static final int HTTP = 7480;

    private Path root;

    @Test
    void threeHostsFormACluster(Clusters clusters) throws IOException {
        Clusters.assumeNamespaces();
        root = clusters.folder();
        List<LabNode> nodes = new ArrayList<>();
        LabNetwork network = clusters.closeLater(LabNetwork.of(HOSTS));

        Path authority = root.resolve("authority.pem");
        Command.run(root, Map.of(), List.of("certs", "init", "prod-a", "--out", authority.toString()));
        for (int id = 1; id <= HOSTS; id++) {
            LabNode node = clusters.node(withOwnData(network.site(id)), id, GRPC, HTTP);
            Path keys = Files.createDirectories(
                    root.resolve(network.site(id).host()).resolve("drover/tls"));
            Files.copy(authority, keys.resolve("authority.pem"), StandardCopyOption.COPY_ATTRIBUTES);
            nodes.add(node);
            Files.writeString(node.config(), example(id));
            node.startAgent();
        }

        Map<String, String> administrator = Map.of(
                "DROVER_CREDENTIALS",
                root.resolve(network.site(1).host())
                        .resolve("drover/tls/admin.pem")
                        .toString());
        for (LabNode node : nodes) {
            await().atMost(Lab.LIMIT)
                    .untilAsserted(() -> assertThat(
                                    Command.run(root, administrator, List.of("status", "--agents", node.address()))
                                            .all())
                            .containsPattern("(?s)3 of 3 answer.*node1 +Up.*node2 +Up.*node3 +Up"));
        }
    }

    private static String example(int id) throws IOException {
        return Files.readString(Path.of("../deploy/agent.example.yaml"))
                .replaceAll("(?m)^node: node1", "node: node" + id)
                .replaceAll("(?m)^    id: 1", "    id: " + id)
                .replaceAll("(advertisedGrpc|migrationHost): hv1", "$1: hv" + id)
                .replaceAll("hv(\\d)\\.example", "host$1.lab");
    }

    /**
     * Gives a host its own /var/lib and /dev/shm, where the same configuration leads to the same paths. The mounts are
     * private, because {@code ip netns exec} unshares all mounts.
     */
    private LabSite withOwnData(LabSite site) throws IOException {
        List<String> prefix = new ArrayList<>(site.prefix());
        Path data = Files.createDirectory(root.resolve(site.host()));
        String mounts = "mount --bind \"$0\" /var/lib && mount -t tmpfs tmpfs /dev/shm";
        prefix.addAll(List.of("sh", "-c", mounts + " && exec \"$@\"", data.toString()));
        return new LabSite(site.host(), site.address(), prefix, site.namespace());
    }
}
