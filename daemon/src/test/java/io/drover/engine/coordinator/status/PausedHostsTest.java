package io.drover.engine.coordinator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.model.OperationId;
import io.drover.platform.messages.RemedyText;
import org.junit.jupiter.api.Test;

class PausedHostsTest {
    private final ClusterModel cluster = ClusterModel.of(2)
            .running("vm1", "hv1", 60)
            .running("vm2", "hv2", 60)
            .ticks(2);

    @Test
    void aHostWhoseDrainRunsOrWasCancelledIsNotReadyForAReboot() {
        assertThat(PausedHosts.advice(cluster.view()).map(RemedyText::of)).isEmpty();

        OperationId drain = cluster.begin(Requests.drain("hv1"));
        assertThat(PausedHosts.advice(cluster.ticks(2).view()).map(RemedyText::of))
                .containsExactly("hv1 is being drained, and still runs vm1; do not reboot it yet");

        cluster.begin(Requests.cancel(drain));
        assertThat(PausedHosts.advice(cluster.ticks(3).view()).map(RemedyText::of))
                .containsExactly("hv1 is paused, but still runs vm1; before you reboot it: drover node drain hv1");
    }

    @Test
    void anEmptyHostIsReady() {
        ClusterModel roomy = ClusterModel.of(2).running("vm1", "hv1", 4).ticks(2);
        roomy.end(roomy.begin(Requests.drain("hv1")));

        assertThat(PausedHosts.advice(roomy.ticks(2).view())).isEmpty();
    }
}
