package io.drover.engine.coordinator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.FindingsBuilder;
import io.drover.model.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class QuorumViewTest {
    private static final NodeId HV3 = new NodeId("hv3");

    private final ClusterView view = ClusterModel.of(3).ticks(3).view();
    private final FindingsBuilder findings = FindingsBuilder.builder(view.findings());

    private boolean survivesTheLossOfHv1() {
        return QuorumView.survives(view.with().findings(findings.build()).build(), List.of(new NodeId("hv1")));
    }

    @Test
    void threeVotersSurviveTheLossOfOne() {
        assertThat(survivesTheLossOfHv1()).isTrue();
    }

    @Test
    void aVoterThatIsAboutToBeRemovedIsNoSpare() {
        ClusterModel cluster = ClusterModel.of(3).ticks(3);
        cluster.put(cluster.node("hv3").withVoter(false));

        assertThat(QuorumView.survives(cluster.view(), List.of(new NodeId("hv1"))))
                .isFalse();
    }

    @Test
    void aVoterThatHasLostItsDataIsNoSpare() {
        TreeMap<NodeId, Long> onDisk = new TreeMap<>(view.findings().votersOnDisk());
        onDisk.put(HV3, 0L);
        findings.votersOnDisk(onDisk);

        assertThat(survivesTheLossOfHv1()).isFalse();
    }

    @Test
    void aVoterThatHasNotSaidWhetherItHasItsDataIsNoSpare() {
        TreeMap<NodeId, Long> onDisk = new TreeMap<>(view.findings().votersOnDisk());
        onDisk.remove(HV3);
        findings.votersOnDisk(onDisk);

        assertThat(survivesTheLossOfHv1()).isFalse();
    }

    @Test
    void aHostThatItsDeviceMayStillSwitchOffIsNoSpare() {
        findings.orderedOff(Set.of(HV3));
        assertThat(survivesTheLossOfHv1()).isFalse();
    }
}
