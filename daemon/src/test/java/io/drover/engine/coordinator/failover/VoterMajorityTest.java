package io.drover.engine.coordinator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Findings;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Who votes changes only where the set that comes next has a majority that lives and remembers: it could grant no lease. */
class VoterMajorityTest {
    /** Three vote, and a fourth node wishes to. */
    private final ClusterModel cluster = ClusterModel.of(3).ticks(6);

    VoterMajorityTest() {
        cluster.host("hv4", 16).ticks(2);
        cluster.ask(Requests.addVoter("hv4"));
    }

    /** What is known when the last reports of some nodes are missing, and those nodes are marked accordingly. */
    private ClusterView withoutReportsOf(String... silent) {
        ClusterView view = cluster.view();
        TreeMap<NodeId, NodeView> nodes = new TreeMap<>(view.nodes());
        for (String node : silent) {
            nodes.computeIfPresent(
                    new NodeId(node),
                    (id, known) -> new NodeView(known.record().withEarlierLease(true), known.live(), Optional.empty()));
        }
        return with(nodes, view);
    }

    private static ClusterView with(SortedMap<NodeId, NodeView> nodes, ClusterView view) {
        return new ClusterView(
                view.epoch(),
                view.since(),
                view.now(),
                view.settings(),
                nodes,
                view.vms(),
                view.operations(),
                view.voters(),
                view.fencingEvidence(),
                view.findings(),
                view.unreadable());
    }

    @Test
    void aFourthVoterNeedsThreeOfFourThatLive() {
        assertThat(Voters.next(withoutReportsOf("hv2"))).isPresent();
        assertThat(Voters.next(withoutReportsOf("hv2", "hv3"))).isEmpty();
    }

    @Test
    void nodeThatIsSilentDoesNotBecomeAVoter() {
        assertThat(Voters.next(withoutReportsOf("hv4"))).isEmpty();
    }

    @Test
    void votersThatHaveNotSaidWhatIsOnTheirDisksAreNotReliedUpon() {
        ClusterView view = cluster.view();
        assertThat(Voters.next(view)).isPresent();
        assertThat(VoterChoice.next(view.withFindings(Findings.NONE))).isEmpty();
    }

    @Test
    void voterThatIsNoNodeOfTheClusterAnyMoreIsDroppedFirst() {
        ClusterView view = cluster.view();
        TreeMap<NodeId, NodeView> nodes = new TreeMap<>(view.nodes());
        nodes.remove(new NodeId("hv3"));
        assertThat(Voters.next(with(nodes, view)))
                .hasValueSatisfying(change ->
                        assertThat(change.next().members()).containsExactly(new NodeId("hv1"), new NodeId("hv2")));
    }

    @Test
    void voterThatIsNoNodeOfTheClusterAnyMoreIsNoMajority() {
        ClusterView view = cluster.view();
        TreeMap<NodeId, NodeView> nodes = new TreeMap<>(view.nodes());
        nodes.remove(new NodeId("hv2"));
        nodes.remove(new NodeId("hv3"));
        assertThat(Voters.next(with(nodes, view))).isEmpty();
    }

    @Test
    void nodeThatWishesToVoteComesBeforeOneThatOnlyWould() {
        cluster.put(cluster.node("hv4").withVoter(false));
        cluster.host("hv5", 16).ticks(2);
        cluster.ask(Requests.addVoter("hv5"));
        assertThat(Voters.next(cluster.view()))
                .hasValueSatisfying(
                        change -> assertThat(change.next().members()).contains(new NodeId("hv5")));
    }

    /** The living one makes the majority meanwhile. */
    @Test
    void theDeadOneOfTwoUnwantedVotersIsRemovedFirst() {
        cluster.ticks(20);
        assertThat(cluster.voters().members()).hasSize(4);
        for (String node : List.of("hv2", "hv3")) {
            cluster.put(cluster.node(node).withVoter(false));
        }
        cluster.put(cluster.node("hv3").withFencing(FencingState.FENCED, "an operator says so"));
        assertThat(VoterChoice.next(cluster.view()))
                .hasValueSatisfying(change -> assertThat(change.next().members())
                        .contains(new NodeId("hv2"))
                        .doesNotContain(new NodeId("hv3")));
    }
}
