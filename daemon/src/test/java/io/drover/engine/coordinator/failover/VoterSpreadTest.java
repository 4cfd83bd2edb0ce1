package io.drover.engine.coordinator.failover;

import static io.drover.engine.coordinator.scheduling.AffinityRulesFixture.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.CapacityResponses;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.model.NodeId;
import io.drover.model.settings.PlacementPolicy;
import io.drover.model.settings.Rack;
import io.drover.model.settings.Racks;
import io.drover.proto.v1.PlaceLoss;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** hv1 to hv3 vote at first, and hv4 does not. */
class VoterSpreadTest {
    private final ClusterModel cluster =
            ClusterModel.of(3).ticks(6).host("hv4", 64).ticks(2);

    private void shareARack(String... nodes) {
        Rack left = new Rack("left", "", Stream.of(nodes).map(NodeId::new).toList(), 0, 0);
        with(cluster, PlacementPolicy.DEFAULTS.withRacks(Racks.of(List.of(left))))
                .ticks(30);
    }

    private List<String> voters() {
        return cluster.voters().members().stream().map(NodeId::value).toList();
    }

    private PlaceLoss lossOfTheRack() {
        return CapacityResponses.of(cluster.view()).getPlaces(0);
    }

    @Test
    void aVoteLeavesARackThatHasTheMajority() {
        shareARack("hv1", "hv2");

        assertThat(voters()).containsExactly("hv2", "hv3", "hv4");
        assertThat(lossOfTheRack().getKeepsQuorum()).isTrue();
        cluster.quiet();
    }

    @Test
    void whatAnOperatorHasChosenStays() {
        cluster.ask(Requests.addVoter("hv4"));
        cluster.ticks(15).ask(Requests.removeVoter("hv4", false));
        cluster.ticks(15).running("big", "hv1", 60).running("bigger", "hv2", 62).running("resident", "hv3", 30);

        shareARack("hv1", "hv2");

        assertThat(voters()).containsExactly("hv1", "hv2", "hv3");
        assertThat(lossOfTheRack().getPlace()).isEqualTo("rack left");
        assertThat(lossOfTheRack().getKeepsQuorum()).isFalse();
        assertThat(lossOfTheRack().getLoss().getHomelessList()).hasSize(1);
    }
}
