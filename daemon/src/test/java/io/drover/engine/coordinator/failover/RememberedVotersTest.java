package io.drover.engine.coordinator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.model.NodeId;
import io.drover.model.node.LeaseState;
import io.drover.model.node.VoterSet;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RememberedVotersTest {
    private static VoterSet set(long version, String... names) {
        SortedSet<NodeId> members =
                new TreeSet<>(Stream.of(names).map(NodeId::new).toList());
        return new VoterSet(version, members, members, true);
    }

    private static void remember(ClusterModel cluster, VoterSet voters) {
        cluster.hosts().values().forEach(host -> host.lease().learn(voters));
        cluster.hear();
    }

    private static void assertAllAgree(ClusterModel cluster) {
        cluster.ticks(120);
        assertThat(cluster.voters().known()).isTrue();
        assertThat(cluster.hosts().values()).allSatisfy(host -> {
            assertThat(host.lease().voters().nowKnown()).isEqualTo(cluster.voters());
            assertThat(host.lease().state()).isEqualTo(LeaseState.HELD);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void votersOutlastLostAndOutdatedRecords(boolean areLost) {
        ClusterModel cluster = areLost ? ClusterModel.unfounded(6) : ClusterModel.of(6);
        VoterSet remembered = set(40, "hv4", "hv5", "hv6");
        remember(cluster, remembered);

        assertThat(Voters.next(cluster.view()).map(Voters.Change::next)).contains(remembered);
        assertAllAgree(cluster);
    }

    @Test
    void returningHostDoesNotBringBackVotersThatAreGone() {
        ClusterModel cluster = ClusterModel.of(4).ticks(2);
        VoterSet stored = cluster.voters();
        cluster.host("hv4").lease().learn(set(40, "hv4", "old1", "old2"));

        assertAllAgree(cluster);
        assertThat(cluster.voters().members()).isEqualTo(stored.members());
    }
}
