package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.drover.model.settings.FeatureLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@WithClusters
class LocalTlsLabTest {
    @TempDir
    private Path home;

    private Command.Result drover(Path account, String line) {
        return Command.run(account, Map.of(), List.of(line.split(" ", -1)));
    }

    @Test
    void onlyItsOwnerReachesALocalClusterWithTls(@TempDir Path stranger) throws IOException {
        try {
            Command.Result up = drover(
                    home, "local up --tls --nodes 1 --hypervisor sim --base-port 0 --set lease.duration=20s -o json");
            assertThat(up.code()).as(up.all()).isZero();
            String agent = new ObjectMapper().readTree(up.out()).at("/agents/0").asText();

            assertThat(drover(home, "upgrade status").out())
                    .startsWith("cluster functional level " + FeatureLevel.NEWEST);
            assertThat(drover(home, "config get lease.duration").out()).containsPattern("20 ?s");
            assertThat(drover(stranger, "node list --timeout 2s --agents " + agent)
                            .code())
                    .isNotZero();
        } finally {
            drover(home, "local down");
        }
    }
}
