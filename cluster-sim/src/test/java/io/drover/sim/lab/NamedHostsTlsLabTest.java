package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On loopback every certificate matches the peer's address. Real hosts have names that do not. */
@Tag("laboratory")
class NamedHostsTlsLabTest {
    @Test
    void hostsWhoseCertificatesBearOnlyNamesFormACluster(@TempDir Path folder) throws IOException {
        assumeTrue(Shell.run("id", "-u").strip().equals("0"), "network namespaces need root");
        Set<String> all = Set.of("node1", "node2", "node3");
        try (LabCluster cluster =
                LabCluster.of(folder, new LabCluster.Layout(List.of(512L, 512L, 512L), 3, true, Set.of()))) {
            cluster.requireTls(folder);
            synchronized (Lab.STARTING) {
                all.forEach(cluster::powerOn);
                cluster.awaitAllWell(all);
            }

            assertThat(cluster.tryStatus().orElseThrow().getOpenNodesList()).isEmpty();
        }
    }
}
