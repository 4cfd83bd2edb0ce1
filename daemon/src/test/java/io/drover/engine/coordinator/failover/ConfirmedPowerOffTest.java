package io.drover.engine.coordinator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.PowerReadings;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecordBuilder;
import io.drover.model.node.PowerState;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The limits of what a fencing device's report may be used for. */
class ConfirmedPowerOffTest {
    private static final VmSpec UNLEASED = VmSpec.of(new VmId("web"), 1L << 30).withUnleased(true);

    private final ClusterModel cluster =
            ClusterModel.of(3).device("hv2").device("hv3").ticks(1);

    private void powerOffMostVoters() {
        cluster.host("hv2").powerOff();
        cluster.host("hv3").powerOff();
        cluster.ticks(60);
    }

    @Test
    void votersThatAreOffAreReplaced() {
        powerOffMostVoters();

        assertThat(cluster.voters().members()).containsExactly(new NodeId("hv1"));
        assertThat(cluster.voters().known()).isTrue();
    }

    @Test
    void votersStayIfAnOlderAgentCouldReturnToThem() {
        cluster.put(NodeRecordBuilder.builder(cluster.node("hv3"))
                .readsVotersOnJoin(false)
                .build());

        powerOffMostVoters();

        assertThat(cluster.voters().era()).isZero();
    }

    @Test
    void votersStayWhileOneSilentHostHasPower() {
        cluster.host("hv2").powerOff();
        cluster.host("hv3").cut(true);

        cluster.ticks(60);

        assertThat(cluster.voters().era()).isZero();
        assertThat(cluster.shot()).isEmpty();
    }

    @Test
    void vmThatWasNeverLeasedStaysBecauseItsHostMayStartItAtBoot() {
        cluster.running(UNLEASED, "hv3").host("hv3").powerOff();

        cluster.ticks(30);

        assertThat(cluster.node("hv3").fencing()).isEqualTo(FencingState.FENCED);
        assertThat(cluster.nodeOf("web")).isEqualTo("hv3");
    }

    @Test
    void reportExpires() {
        cluster.host("hv3").powerOff();
        cluster.until(() -> cluster.node("hv3").fencing() == FencingState.FENCED, Duration.ofMinutes(1));
        ClusterView view = cluster.view();

        assertThat(isOff(view)).isTrue();
        assertThat(isOff(view.with().now(view.now().plusSeconds(30)).build())).isFalse();
    }

    @Test
    void hostThatWasFoundOffIsNotPoweredOn() {
        cluster.host("hv3").powerOff();

        cluster.ticks(60);

        assertThat(cluster.node("hv3").fencing()).isEqualTo(FencingState.FENCED);
        assertThat(FencingDuties.of(cluster.view())).noneMatch(FencingDuty.SwitchOn.class::isInstance);
    }

    private static boolean isOff(ClusterView view) {
        return PowerReadings.says(PowerState.OFF, view.node(new NodeId("hv3")).orElseThrow(), view);
    }
}
