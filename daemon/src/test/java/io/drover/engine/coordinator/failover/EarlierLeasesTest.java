package io.drover.engine.coordinator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** A stopped agent's lease lasts a minute, and the voters may change several times in that minute. */
class EarlierLeasesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final ClusterModel cluster = ClusterModel.of(3).ticks(1);

    /** Stops the agent of hv3, and then adds two voters. */
    private void changeVotersTwiceWithoutHv3() {
        cluster.put(cluster.node("hv3").stopping(cluster.now().plusSeconds(30)));
        cluster.host("hv3").powerOff();
        for (String name : new String[] {"hv4", "hv5"}) {
            cluster.host(name, 16);
            cluster.put(cluster.node(name).withVoter(true));
        }
        cluster.until(
                () -> cluster.voters().members().size() == 5 && cluster.voters().known(), Duration.ofSeconds(25));
    }

    @Test
    void onlyTheSilentNodeIsMarkedAndTheChangesDoNotWaitForIt() {
        changeVotersTwiceWithoutHv3();

        assertThat(cluster.view().nodes().values())
                .filteredOn(node -> node.record().mayHoldEarlierLease())
                .extracting(node -> node.id().value())
                .containsExactly("hv3");
    }

    @Test
    void aNewCoordinatorAlsoWaitsForTheLongestLease() {
        changeVotersTwiceWithoutHv3();
        Instant changed = cluster.now();
        cluster.newCoordinator();

        cluster.until(() -> cluster.node("hv3").fencing() == FencingState.FENCING, TIMEOUT);
        ClusterView view = cluster.ticks(1).view();
        assertThat(NodeStates.fencingProgress(view.node(new NodeId("hv3")).orElseThrow(), view))
                .contains("longer lease from earlier voters");

        cluster.until(() -> cluster.node("hv3").fencing() == FencingState.FENCED, TIMEOUT);
        assertThat(Duration.between(changed, cluster.now())).isBetween(MINUTE, MINUTE.plusSeconds(10));
    }

    @Test
    void theMarkOutlastsAJoinUntilTheNodeReportsALeaseFromTheCurrentVoters() {
        changeVotersTwiceWithoutHv3();
        assertThat(cluster.node("hv3").joined().mayHoldEarlierLease()).isTrue();

        cluster.host("hv3").powerOn();

        cluster.until(() -> !cluster.node("hv3").mayHoldEarlierLease(), Duration.ofSeconds(10));
        assertThat(cluster.host("hv3").report().lease().leaseVotersVersion())
                .isEqualTo(cluster.voters().version());
    }

    @Test
    void aNodeWhoseRecordCannotBeMarkedDelaysTheChange() {
        cluster.host("hv4", 16);
        cluster.host("hv5", 16);
        cluster.put(cluster.node("hv4").withVoter(true));
        cluster.unreadable("nodes/hv5");
        cluster.until(() -> cluster.voters().members().size() == 4, TIMEOUT);
        cluster.host("hv6", 16);
        cluster.put(cluster.node("hv6").withVoter(true));
        Instant changed = cluster.now();

        cluster.until(() -> cluster.voters().members().size() == 5, TIMEOUT);

        assertThat(Duration.between(changed, cluster.now())).isGreaterThan(MINUTE);
    }
}
