package io.drover.engine.coordinator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.FakeHost;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.LeaseState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** How the set of voters forms and changes. */
class VotersTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static Set<String> members(ClusterModel cluster) {
        Set<String> names = new TreeSet<>();
        cluster.voters().members().forEach(node -> names.add(node.value()));
        return names;
    }

    private static boolean isSettled(ClusterModel cluster, String... members) {
        return members(cluster).equals(new TreeSet<>(Set.of(members)))
                && cluster.voters().known();
    }

    @Test
    void theFirstSetFormsFromNothingOneByOneAndNobodyHoldsALeaseBefore() {
        ClusterModel cluster = ClusterModel.unfounded(3);
        assertThat(cluster.voters()).isEqualTo(VoterSet.NONE);
        assertThat(cluster.host("hv1").lease().state()).isEqualTo(LeaseState.NONE);
        long version = 0;
        while (!isSettled(cluster, "hv1", "hv2", "hv3")) {
            cluster.tick();
            assertThat(cluster.voters().version()).isLessThanOrEqualTo(version + 1);
            version = cluster.voters().version();
            assertThat(cluster.now()).isBefore(ClusterModel.START.plusSeconds(30));
        }
        cluster.ticks(2);
        assertThat(cluster.hosts().values()).allMatch(host -> host.lease().state() == LeaseState.HELD);
        assertThat(cluster.told())
                .contains("voters hv1 becomes a voter: hv1", "voters hv1, hv2, hv3 vote from now on, version 3");
    }

    @Test
    void atMostFiveVote() {
        ClusterModel cluster = ClusterModel.unfounded(7);
        cluster.until(() -> isSettled(cluster, "hv1", "hv2", "hv3", "hv4", "hv5"), TIMEOUT);
        cluster.ticks(20);
        assertThat(members(cluster)).hasSize(5);
    }

    @Test
    void twoNodesAndAWitness() {
        ClusterModel cluster = ClusterModel.unfounded(2);
        cluster.host("hv3", 1);
        cluster.put(NodeRecord.unseenWitness(new NodeId("hv3")).joined());
        cluster.until(() -> isSettled(cluster, "hv1", "hv2", "hv3"), TIMEOUT);
        ClusterView view = cluster.view();
        assertThat(NodeStates.closed(view.nodes().get(new NodeId("hv3")), view)).contains("is a witness");
    }

    private static void isStopped(ClusterModel cluster, String host) {
        cluster.put(cluster.node(host).stopping(cluster.now().plusSeconds(240)));
    }

    /** So the last of several nodes that are shut down one after the other goes on by itself. */
    @Test
    void aLeavingNodeGivesUpItsVoteIfTheOthersWouldLackAMajority() {
        ClusterModel cluster = ClusterModel.of(3).ticks(1);
        isStopped(cluster, "hv1");
        cluster.ticks(10);
        assertThat(members(cluster)).as("two of three are one").containsExactly("hv1", "hv2", "hv3");

        cluster.host("hv1").powerOff();
        isStopped(cluster, "hv2");

        cluster.until(() -> isSettled(cluster, "hv3"), TIMEOUT);
        assertThat(cluster.told()).contains("voters hv2 no longer votes, it is about to leave: hv3");
    }

    @Test
    void ifAllAreAboutToLeaveNobodyGivesUpItsVote() {
        ClusterModel cluster = ClusterModel.of(3).ticks(1);
        isStopped(cluster, "hv1");
        isStopped(cluster, "hv2");
        isStopped(cluster, "hv3");
        cluster.ticks(20);

        assertThat(members(cluster)).containsExactly("hv1", "hv2", "hv3");
    }

    @Test
    void aVoterThatIsFencedGivesItsPlaceToALivingNode() {
        ClusterModel cluster = ClusterModel.of(3).ticks(1);
        cluster.host("hv4", 16).ticks(6);
        assertThat(members(cluster)).doesNotContain("hv4");
        cluster.host("hv2").powerOff();
        cluster.until(() -> isSettled(cluster, "hv1", "hv3", "hv4"), TIMEOUT);
        assertThat(cluster.told())
                .anyMatch(text ->
                        text.equals("voters hv2 no longer votes, it is down; hv4 votes in its place: hv1, hv3"));
        cluster.host("hv2").powerOn();
        cluster.until(() -> isSettled(cluster, "hv1", "hv2", "hv3"), TIMEOUT);
    }

    @Test
    void aNodeThatDiesWhileBecomingAVoterIsFencedAndReplaced() {
        ClusterModel cluster = ClusterModel.of(3).ticks(1);
        cluster.host("hv4", 16);
        cluster.host("hv5", 16).ticks(6);
        cluster.host("hv2").powerOff();
        cluster.until(() -> members(cluster).contains("hv4"), TIMEOUT);
        assertThat(cluster.voters().known()).isFalse();

        cluster.host("hv4").powerOff();

        cluster.until(() -> cluster.node("hv4").fencing() == FencingState.FENCED, TIMEOUT);
        cluster.until(() -> isSettled(cluster, "hv1", "hv3", "hv5"), TIMEOUT);
    }

    @Test
    void withNobodyToTakeItsPlaceItKeepsIt() {
        ClusterModel cluster = ClusterModel.of(3).ticks(1);
        cluster.host("hv2").powerOff();
        cluster.ticks(60);
        assertThat(members(cluster)).containsExactly("hv1", "hv2", "hv3");
    }

    @Test
    void theDeadOneOfFourVotersIsRemovedSoThatTheNextLossIsSurvived() {
        ClusterModel cluster = ClusterModel.of(4)
                .running("vm1", "hv3", 4)
                .running("vm2", "hv4", 4)
                .ticks(1);
        cluster.host("hv4").powerOff();
        cluster.until(() -> isSettled(cluster, "hv1", "hv2", "hv3"), TIMEOUT);
        cluster.ticks(6);
        cluster.host("hv3").powerOff();
        cluster.ticks(20);
        assertThat(cluster.node("hv3").fencing()).isEqualTo(FencingState.FENCED);
        assertThat(cluster.nodeOf("vm1")).isIn("hv1", "hv2");
    }

    @Test
    void aMemberThatLostItsDiskIsRemovedAndAddedAgain() {
        ClusterModel cluster = ClusterModel.of(3).ticks(6);
        long before = cluster.voters().version();
        cluster.host("hv2").lease().loseDisk();
        cluster.host("hv2").restartAgent();
        cluster.until(() -> members(cluster).size() == 2, TIMEOUT);
        assertThat(cluster.told()).contains("voters hv2 no longer votes, it has lost its saved voter state: hv1, hv3");
        cluster.until(() -> isSettled(cluster, "hv1", "hv2", "hv3"), TIMEOUT);
        assertThat(cluster.voters().version()).isEqualTo(before + 2);
        assertThat(cluster.host("hv2").lease().votersVersion()).isEqualTo(before + 2);
    }

    @Test
    void aRemovalWaitsOneLeaseByEachCoordinatorsOwnCountAndAnAdditionOnlyForReports() {
        ClusterModel cluster = ClusterModel.of(3).ticks(1);
        cluster.host("hv4", 16);
        cluster.host("hv5", 16).ticks(1);
        cluster.ask(Requests.addVoter("hv4"));
        cluster.ask(Requests.addVoter("hv5"));
        cluster.until(() -> cluster.voters().version() == 4 && cluster.voters().known(), TIMEOUT);
        assertThat(cluster.ticks(3).voters().version()).isEqualTo(5);
        cluster.until(() -> cluster.voters().known(), TIMEOUT);

        cluster.ask(Requests.removeVoter("hv5", false));
        cluster.newCoordinator().ticks(4);

        assertThat(cluster.voters().version()).isEqualTo(5);
        cluster.until(() -> isSettled(cluster, "hv1", "hv2", "hv3", "hv4"), TIMEOUT);
    }

    @Test
    void anEarlyAdditionFailsIfANodeThatWasAwayHasJoinedMeanwhile() {
        ClusterModel cluster = ClusterModel.of(3).ticks(1);
        cluster.host("hv4", 16);
        cluster.host("hv5", 16).ticks(1);
        FakeHost away = cluster.host("hv6", 16).ticks(1).host("hv6").powerOff();
        cluster.until(() -> NodeStates.isGone(cluster.node("hv6")), TIMEOUT);
        cluster.ask(Requests.addVoter("hv4"));
        cluster.ask(Requests.addVoter("hv5"));
        cluster.until(() -> cluster.voters().version() == 4 && cluster.voters().known(), TIMEOUT);

        List<Proposal> proposals = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            proposals.addAll(cluster.tick());
        }

        assertThat(cluster.voters().version()).isEqualTo(5);
        assertThat(proposals.stream().flatMap(proposal -> proposal.puts().stream()))
                .filteredOn(Proposal.Put.Unchanged.class::isInstance)
                .extracting(put -> ((Proposal.Put.Unchanged) put).node())
                .contains(away.id());
    }

    @Test
    void noChangeBeginsWhileANodeIsSuspectedOrBeingFenced() {
        ClusterModel cluster = ClusterModel.of(3).ticks(6);
        cluster.host("hv4", 16).ticks(1);
        cluster.host("hv3").powerOff();
        cluster.ticks(2);
        assertThat(Suspicion.all(cluster.view())).hasSize(1);

        cluster.ask(Requests.addVoter("hv4"));

        while (cluster.node("hv3").fencing() != FencingState.FENCED) {
            assertThat(cluster.voters().version()).isEqualTo(3);
            cluster.tick();
        }
    }

    @Test
    void newVotersLearnTheRevocationsBeforeTheyVote() {
        ClusterModel cluster = ClusterModel.of(3).ticks(1);
        cluster.host("hv4", 16).ticks(4);
        cluster.host("hv3").powerOff();
        cluster.until(() -> isSettled(cluster, "hv1", "hv2", "hv4"), TIMEOUT);
        assertThat(cluster.host("hv4").lease().isRevoked(new NodeId("hv3"), 1)).isTrue();
    }

    /** Otherwise the one that is left would never be granted a lease again. */
    @Test
    void aSoleRemainingVoterGetsAPartnerThatKnowsTheRevocations() {
        ClusterModel cluster = ClusterModel.of(2).ticks(6);
        cluster.host("hv2").powerOff();
        cluster.put(cluster.node("hv2").withFencing(FencingState.FENCED, "an operator says so"));
        cluster.host("hv3", 16);
        cluster.put(cluster.node("hv3").withVoter(true));
        cluster.until(() -> members(cluster).contains("hv3"), TIMEOUT);
        assertThat(cluster.host("hv3").lease().isRevoked(new NodeId("hv2"), 1)).isTrue();
        cluster.until(() -> cluster.host("hv1").lease().state() == LeaseState.HELD, TIMEOUT);
    }

    /** By whatever it is proved that the node is gone: this set and the one after the next need not share a voter. */
    @Test
    void theSetStaysUntilAMajorityOfTheNextOneHasRevokedWhoIsGone() {
        ClusterModel cluster = ClusterModel.of(3).ticks(6);
        cluster.host("hv4", 16).ticks(1);
        cluster.host("hv3").powerOff();
        cluster.put(cluster.node("hv3").withFencing(FencingState.FENCED, "an operator says so"));
        assertThat(Voters.next(cluster.view())).isEmpty();
        cluster.until(() -> isSettled(cluster, "hv1", "hv2", "hv4"), TIMEOUT);
    }
}
