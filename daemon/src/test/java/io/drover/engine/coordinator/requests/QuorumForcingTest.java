package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.api.StatusResponses;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.failover.FailoverFixture;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Findings;
import io.drover.engine.coordinator.view.FindingsBuilder;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.settings.ForcedQuorum;
import io.drover.model.vm.GuestState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class QuorumForcingTest extends FailoverFixture {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static Request force(String reason, boolean isDry, String... formerServers) {
        return new Request.ForceQuorum(
                new Request.Context("admin", reason, isDry, ""), NodeId.setOf(List.of(formerServers)));
    }

    private static Request force() {
        return force("fire", false);
    }

    private static ClusterModel withoutMajority(int seconds) {
        ClusterModel cluster = ClusterModel.of(3).running("vm2", "hv2", 4).ticks(2);
        cluster.host("hv2").powerOff();
        cluster.host("hv3").powerOff();
        return cluster.ticks(seconds);
    }

    @Test
    void theLastNodeTakesOverUntilAMajorityIsBack() {
        ClusterModel cluster = withoutMajority(30);

        cluster.ask(force());
        cluster.until(() -> cluster.host("hv1").isExecuting(new VmId("vm2")), TIMEOUT);

        assertThat(cluster.voters().members()).containsExactly(HV1);
        assertThat(cluster.voters().era()).isEqualTo(1);
        assertThat(cluster.node("hv3").fencingProof()).isEqualTo("the quorum was forced by admin: fire");
        assertThat(StatusResponses.of(cluster.view(), any -> Optional.empty()).getProblemsList())
                .anyMatch(problem -> problem.startsWith("the quorum is forced by admin: fire"));

        cluster.host("hv2").powerOn();
        cluster.until(() -> cluster.settings().forcedQuorum().isEmpty(), TIMEOUT);
        assertThat(cluster.told()).contains("quorum is no longer forced: a majority is back");
    }

    @Test
    void theNewVotersProveNothingUntilEveryNodeHasHeardOfThem() {
        ClusterModel cluster = ClusterModel.of(4).ticks(2);
        cluster.host("hv2").powerOff();
        cluster.host("hv3").powerOff();
        cluster.ticks(30).ask(force());
        cluster.host("hv4").cut(true);

        assertThat(cluster.ticks(30).voters().known()).isFalse();
        assertThat(cluster.node("hv4").fencing()).isNotEqualTo(FencingState.FENCED);

        cluster.host("hv4").cut(false);
        cluster.until(() -> cluster.voters().known(), TIMEOUT);
    }

    @Test
    void removingTheLostNodesEndsItToo() {
        ClusterModel cluster = withoutMajority(30);
        cluster.ask(force());
        cluster.ticks(20).ask(Requests.removeNode("hv3"));
        assertThat(cluster.ticks(2).settings().forcedQuorum()).isPresent();

        cluster.ask(Requests.removeNode("hv2"));

        assertThat(cluster.ticks(2).settings().forcedQuorum()).isEmpty();
    }

    @Test
    void votersThatAnswerWithoutTheirStateAreNoMajority() {
        ClusterView view = ClusterModel.of(3).ticks(2).view();
        SortedMap<NodeId, Long> blank = new TreeMap<>(Map.of(new NodeId("hv2"), 0L, new NodeId("hv3"), 0L));
        Findings findings =
                FindingsBuilder.builder(view.findings()).votersOnDisk(blank).build();

        assertThat(QuorumForcing.hasMajority(view)).isTrue();
        assertThat(QuorumForcing.hasMajority(view.withFindings(findings))).isFalse();
    }

    @Test
    void forcingAgainRemembersTheFormerServers() {
        ClusterModel cluster = withoutMajority(30);
        cluster.ask(force("fire", false, "hv2"));
        cluster.ticks(2).ask(force("fire", false, "hv3"));

        assertThat(cluster.settings().forcedQuorum().orElseThrow().servers())
                .containsExactly(new NodeId("hv2"), new NodeId("hv3"));
    }

    @Test
    void aDryRunChangesNothing() {
        ClusterModel cluster = withoutMajority(30);

        assertThat(cluster.ask(force("fire", true))).isInstanceOf(Verdict.Planned.class);
        assertThat(cluster.voters().era()).isZero();
    }

    @Test
    void itNeedsAReasonAndALostMajority() {
        assertThat(withoutMajority(30).refused(force(" ", false)).kind()).isEqualTo(ErrorKind.USAGE);
        assertThat(ClusterModel.of(3).ticks(2).refused(force()).why()).isEqualTo("a majority of the voters answers");
    }

    @Test
    void votersWithAMajorityProveDeathThemselves() {
        ClusterModel cluster = ClusterModel.of(3).ticks(2);
        cluster.host("hv3").inContact(false);
        VoterSet before = cluster.ticks(10).voters();

        cluster.ask(force("fire", false, "hv3"));

        assertThat(cluster.voters()).isEqualTo(before);
        assertThat(cluster.node("hv3").fencing()).isEqualTo(FencingState.CLEAR);
        assertThat(cluster.ticks(2).settings().forcedQuorum().orElseThrow().servers())
                .containsExactly(HV3);
    }

    @Test
    void itWaitsWhileANodeHoldsALease() {
        ClusterModel cluster = withoutMajority(0);
        cluster.host("hv2").powerOn().inContact(false);

        assertWaits(cluster.ticks(30), "hv1 still holds a lease");
    }

    @Test
    void itWaitsForANodeThatAsksForALeaseButDoesNotReport() {
        ClusterModel cluster = ClusterModel.of(4).ticks(2);
        cluster.host("hv2").powerOff();
        cluster.host("hv3").powerOff();
        cluster.host("hv4").inContact(false);

        assertWaits(cluster.ticks(30), "hv4 has been unresponsive for only ");
    }

    @Test
    void itWaitsForASilentNodeThatStillHasASession() {
        ClusterView view = withoutMajority(30).view();
        NodeView silent = view.nodes().get(HV2);
        TreeMap<NodeId, NodeView> nodes = new TreeMap<>(view.nodes());
        nodes.put(HV2, new NodeView(silent.record(), Optional.of(new LiveNode(HV2, 1, "", "", "")), silent.heard()));

        ClusterView withSession = new ClusterView(
                view.epoch(),
                view.since(),
                view.now(),
                view.settings(),
                nodes,
                new TreeMap<>(),
                new TreeMap<>(),
                view.voters(),
                new TreeMap<>());

        assertThat(Intake.answer(withSession, force()))
                .isInstanceOfSatisfying(
                        Verdict.Refused.class,
                        refused -> assertThat(refused.problem().why()).startsWith("hv2 is still connected"));
    }

    @Test
    void itWaitsUntilANewCoordinatorCouldHaveHeardFromEveryNode() {
        ClusterModel cluster = withoutMajority(30).newCoordinator().ticks(1);

        assertWaits(cluster, "the coordinator was just elected");
        assertThat(cluster.ticks(30).ask(force())).isInstanceOf(Verdict.Accepted.class);
    }

    @Test
    void itWaitsForAnAgentThatStoppedCleanly() {
        ClusterModel cluster = withoutMajority(30);
        cluster.put(cluster.node("hv2").stopping(cluster.now().plusSeconds(30)));

        assertWaits(cluster, "hv2 has an agent that stopped cleanly");
    }

    @Test
    void itWaitsUntilPausedMemoryIsGone() {
        ClusterModel cluster = withoutMajority(30);
        cluster.host("hv1").guest("vm2", GuestState.PAUSED, 4);
        cluster.hear();

        assertWaits(cluster, "hv1 keeps vm2 paused");
    }

    @Test
    void savedAndForeignGuestsDoNotHoldItUp() {
        ClusterModel cluster = withoutMajority(30);
        cluster.host("hv1").guest("vm2", GuestState.SAVED, 4).guest("foreign", GuestState.PAUSED, 4);
        cluster.hear();

        assertThat(cluster.ask(force())).isInstanceOf(Verdict.Accepted.class);
    }

    @Test
    void theLastNodeBecomesTheVoterEvenIfItWasDeclaredDown() {
        ClusterModel cluster = withoutMajority(30);
        cluster.put(FencingRequests.confirmed(cluster.node("hv1"), "it did not answer", cluster.view()));

        assertThat(cluster.ask(force())).isInstanceOf(Verdict.Accepted.class);
        assertThat(cluster.view().voters().members()).containsExactly(new NodeId("hv1"));
    }

    @Test
    void itWaitsWhileNoNodeReports() {
        ClusterModel cluster = withoutMajority(0);
        cluster.host("hv1").powerOff();

        assertWaits(cluster.ticks(30), "no node reports");
    }

    @Test
    void itIsRefusedWhileARecordCannotBeRead() {
        ClusterModel cluster = withoutMajority(30).unreadable("vms/vm9");

        assertThat(cluster.refused(force()).toString()).contains("vms/vm9");
    }

    @Test
    void theFirstVoterIsANodeThatReports() {
        ClusterModel cluster = ClusterModel.of(3).ticks(2);
        cluster.host("hv1").powerOff();
        cluster.host("hv2").powerOff();

        cluster.ticks(30).ask(force());

        assertThat(cluster.voters().members()).containsExactly(HV3);
    }

    @Test
    void aVoterThatLostItsDiskDoesNotCompleteAMajority() {
        ClusterModel cluster = ClusterModel.of(3).ticks(6);
        cluster.host("hv3").powerOff();
        cluster.host("hv2").lease().loseDisk();
        cluster.host("hv2").restartAgent();

        assertThat(QuorumForcing.hasMajority(cluster.ticks(10).view())).isFalse();
    }

    @Test
    void aNodeThatIsGoneKeepsItsProof() {
        ClusterModel cluster = withoutMajority(30);
        NodeRecord fenced = cluster.node("hv2").withFencing(FencingState.FENCED, "it has no power");
        cluster.put(fenced);

        cluster.ask(force());

        assertThat(cluster.node("hv2").fencingProof()).isEqualTo("it has no power");
    }

    @Test
    void forcingAgainRemembersWhoWasLeftOutBefore() {
        ClusterModel cluster = withoutMajority(30);
        cluster.ask(force("fire", false, "hv3"));

        cluster.ticks(10).ask(force("flood", false, "hv2"));

        ForcedQuorum forced = cluster.settings().forcedQuorum().orElseThrow();
        assertThat(forced.servers()).containsExactly(HV2, HV3);
        assertThat(forced.voters()).containsExactly(HV1, HV2, HV3);
    }

    private static void assertWaits(ClusterModel cluster, String why) {
        RequestError problem = cluster.refused(force());
        assertThat(problem.kind()).isEqualTo(ErrorKind.NO_COORDINATOR);
        assertThat(problem.why()).startsWith(why);
    }
}
