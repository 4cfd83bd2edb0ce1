package io.drover.sim.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.Coordination.Connection;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SkippedPingsTest {
    /** Skips at a steady pace can fall in step with the pings, so that none is ever played. */
    @Test
    void sessionsOutliveSkipsThatHoldAllTheirPings() {
        VirtualCoordinationStage stage = new VirtualCoordinationStage(1);
        List<Connection> seen = new ArrayList<>();
        for (String node : List.of("hv1", "hv2", "hv3")) {
            stage.connect(node).coordination().onConnection(seen::add);
        }

        for (int skip = 0; skip < 100; skip++) {
            stage.skipASession();
        }
        stage.passASession();

        assertThat(seen).containsOnly(Connection.CONNECTED);
    }
}
