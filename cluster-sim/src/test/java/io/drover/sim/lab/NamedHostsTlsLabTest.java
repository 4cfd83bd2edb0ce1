package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** On loopback every certificate matches the peer's address. Real hosts have names that do not. */
@WithClusters
@ResourceLock("network namespaces")
class NamedHostsTlsLabTest {
    @Test
    void hostsWhoseCertificatesBearOnlyNamesFormACluster(Clusters clusters) throws IOException {
        Set<String> all = Set.of("node1", "node2", "node3");
        LabCluster cluster = clusters.configureInNamespaces(512, 512, 512);
        cluster.requireTls(clusters.folder());
        synchronized (Clusters.STARTING) {
            all.forEach(cluster::powerOn);
            cluster.awaitAllWell(all);
        }

        assertThat(cluster.tryStatus().orElseThrow().getOpenNodesList()).isEmpty();
    }
}
