package io.drover.engine.coordinator.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.failover.EvidenceCollector;
import io.drover.engine.coordinator.status.VmStates;
import io.drover.model.NodeId;
import io.drover.model.UsualSettings;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeState;
import io.drover.model.node.PowerState;
import io.drover.model.node.RenewalNote;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailoverPolicyBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Who is suspected, and when that leads to anything. */
class SuspicionTest {
    private static FencingState fencing(ClusterModel cluster, String host) {
        return cluster.node(host).fencing();
    }

    private static NodeState state(ClusterModel cluster, String host) {
        ClusterView view = cluster.view();
        return NodeStates.of(view.nodes().get(new NodeId(host)), view);
    }

    @Test
    void aNodeThatNeitherReportsNorRenewsIsFencedWithTheFigures() {
        ClusterModel cluster = ClusterModel.of(3).ticks(3);
        cluster.host("hv3").powerOff();
        cluster.ticks(2);
        assertThat(state(cluster, "hv3")).isEqualTo(NodeState.ISOLATED);
        assertThat(fencing(cluster, "hv3")).as("before it pauses its VMs").isEqualTo(FencingState.CLEAR);
        cluster.ticks(1);

        assertThat(fencing(cluster, "hv3")).isEqualTo(FencingState.FENCING);
        assertThat(cluster.told())
                .contains("hv3 is unresponsive and is being fenced: no report for 3.0 s and no renewal seen by"
                        + " hv1, hv2 for 3.0 s");
        assertThat(state(cluster, "hv3")).isEqualTo(NodeState.ISOLATED);
    }

    @Test
    void aNodeThatRenewsButDoesNotReportIsOnlyIsolated() {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv3", 4).ticks(1);
        cluster.host("hv3").inContact(false);
        cluster.ticks(120);
        assertThat(fencing(cluster, "hv3")).isEqualTo(FencingState.CLEAR);
        assertThat(state(cluster, "hv3")).isEqualTo(NodeState.ISOLATED);
        assertThat(cluster.host("hv3").isExecutingAnything()).isTrue();
        assertThat(VmStates.of(cluster.vm("vm1"), cluster.view()).message())
                .contains("cannot be asked to move its VMs, but renewed its lease");
    }

    @Test
    void aCoordinatorThatHearsNoMajorityOfTheVotersSuspectsNobody() {
        ClusterModel cluster = ClusterModel.of(3).ticks(3);
        cluster.host("hv2").cut(true);
        cluster.host("hv3").cut(true);
        cluster.ticks(60);
        assertThat(fencing(cluster, "hv2")).isEqualTo(FencingState.CLEAR);
        assertThat(fencing(cluster, "hv3")).isEqualTo(FencingState.CLEAR);
        assertThat(hindrance(cluster.view()).orElseThrow()).contains("can reach 1 of 3 voters (needed: 2)");
    }

    @Test
    void aMajorityOfVotersFencesHoweverManyNodesVanish() {
        ClusterModel cluster = ClusterModel.of(9).ticks(3);
        List<String> lost = List.of("hv5", "hv6", "hv7", "hv8", "hv9");

        lost.forEach(host -> cluster.host(host).cut(true));
        cluster.ticks(7);

        assertThat(lost).allMatch(host -> fencing(cluster, host) == FencingState.FENCED);
    }

    @Test
    void suspendedNobodyIsFenced() {
        ClusterModel cluster = ClusterModel.of(3).ticks(1);
        ClusterSettings settings = cluster.settings();
        cluster.settings(settings.withFailover(settings.failover().suspended(Optional.empty(), "planned work")));
        cluster.host("hv3").powerOff();
        cluster.ticks(30);
        assertThat(fencing(cluster, "hv3")).isEqualTo(FencingState.CLEAR);
        assertThat(hindrance(cluster.view())).contains("automatic failover is suspended (planned work)");

        cluster.settings(settings);
        cluster.ticks(1);
        assertThat(fencing(cluster, "hv3")).isEqualTo(FencingState.FENCING);
    }

    @Test
    void aNewCoordinatorSuspectsByTheRenewalsThatTheVotersHaveSeen() {
        ClusterModel cluster = ClusterModel.of(3).ticks(3);
        cluster.host("hv3").powerOff();
        cluster.newCoordinator().ticks(1);
        assertThat(fencing(cluster, "hv3")).isEqualTo(FencingState.CLEAR);
        cluster.ticks(2);
        assertThat(fencing(cluster, "hv3")).isEqualTo(FencingState.FENCING);
    }

    @Test
    void aNodeThatIsOffByTheWordOfItsDeviceIsSuspectedSooner() {
        ClusterSettings plain = UsualSettings.NEWEST;
        ClusterModel cluster = ClusterModel.of(3).device("hv3");
        cluster.settings(plain.withFailover(FailoverPolicyBuilder.builder(plain.failover())
                .suspectAfter(Duration.ofSeconds(30))
                .build()));
        cluster.ticks(3);
        cluster.host("hv3").powerOff();
        cluster.ticks(4);
        assertThat(fencing(cluster, "hv3")).isEqualTo(FencingState.FENCED);
        assertThat(cluster.told())
                .anyMatch(text -> text.contains("its fencing device says that it has no power, and no report for"));
    }

    @Test
    void aNodeThatHasJustJoinedHasOneLeaseToBeHeardOf() {
        ClusterModel cluster = ClusterModel.of(3).ticks(3);
        cluster.host("hv3").powerOff();
        cluster.ticks(10);
        cluster.host("hv3").powerOn().frozen(true);
        cluster.ticks(3);
        assertThat(fencing(cluster, "hv3")).isEqualTo(FencingState.CLEAR);
        cluster.ticks(3);
        assertThat(fencing(cluster, "hv3"))
                .as("nothing was promised to it that could be waited for")
                .isEqualTo(FencingState.FENCED);
    }

    @Test
    void aSuspectedNodeIsGivenNothing() {
        ClusterModel cluster = ClusterModel.of(3).ticks(3);
        ClusterSettings settings = cluster.settings();
        cluster.settings(settings.withFailover(settings.failover().suspended(Optional.empty(), "")));
        cluster.host("hv3").cut(true);
        cluster.ticks(3);
        ClusterView view = cluster.view();
        assertThat(NodeStates.closed(view.nodes().get(new NodeId("hv3")), view))
                .contains("is suspected to have failed");
    }

    @Test
    void theCoordinatorDoesNotSuspectItsOwnNode() {
        ClusterModel cluster = ClusterModel.of(3).ticks(3);
        cluster.host("hv3").powerOff();
        cluster.ticks(3);
        ClusterView view = cluster.view();
        ClusterView own = new EvidenceCollector(new NodeId("hv3"), List.of())
                .seen(new ClusterView(
                        view.epoch(),
                        view.since(),
                        view.now(),
                        view.settings(),
                        view.nodes(),
                        view.vms(),
                        view.operations(),
                        view.voters(),
                        new java.util.TreeMap<>()));
        assertThat(Suspicion.all(own)).isEmpty();
    }

    @Test
    void coordinatorThatWasCutOffGivesTheOthersTwoLeasesToReturn() {
        ClusterView view = ClusterModel.of(3).ticks(3).view();
        EvidenceCollector collector = new EvidenceCollector(new NodeId("hv1"), List.of());

        collector.wasCutOff(view.now().minusMillis(6999));
        assertThat(hindrance(collector.seen(view)))
                .contains("the coordinator was isolated a moment ago, and gives the other nodes 7.0 s to reconnect");

        collector.wasCutOff(view.now().minusSeconds(7));
        assertThat(hindrance(collector.seen(view))).isEmpty();
    }

    @Test
    void coordinatorIsCutOffOnceItHearsNoMajorityEvenIfItsLeaseHolds() {
        ClusterView view = ClusterModel.of(3).ticks(3).view();
        NodeId self = new NodeId("hv1");
        assertThat(SignsOfLife.isCutOff(self, view)).isFalse();

        ClusterView later = view.with()
                .now(view.now().plus(view.settings().failover().suspectAfter()))
                .build();
        assertThat(new EvidenceCollector(self, List.of()).seen(later).findings().cutOffAt())
                .contains(later.now());
    }

    @Test
    void renewalsOfThePreviousIncarnationCountWhileTheAnswerToAJoinIsDelayed() {
        ClusterModel cluster = ClusterModel.of(3).ticks(3);
        cluster.host("hv3")
                .inContact(false)
                .lease()
                .renewWith(RenewalNote.joining(cluster.node("hv3").home()));
        cluster.put(cluster.node("hv3").joined());
        assertThat(fencing(cluster.ticks(20), "hv3")).isEqualTo(FencingState.CLEAR);

        cluster.host("hv3").lease().renewWith(RenewalNote.NONE);
        assertThat(fencing(cluster.ticks(20), "hv3")).isEqualTo(FencingState.FENCED);
    }

    @Test
    void aRenewalFromAnEarlierJoinDoesNotMakeARebootedNodeLookSilent() {
        ClusterModel cluster = ClusterModel.of(3);
        cluster.host("hv3")
                .lease()
                .renewWith(RenewalNote.joining(cluster.node("hv3").home()));
        cluster.ticks(3).host("hv3").powerOff();

        cluster.ticks(10).host("hv3").powerOn();

        assertThat(Suspicion.all(cluster.view())).isEmpty();
    }

    @Test
    void restartedVotersCountSilenceOnlyFromTheirRestart() {
        ClusterModel cluster = ClusterModel.of(3).ticks(3);
        cluster.host("hv3").inContact(false);
        cluster.ticks(30);

        cluster.host("hv1").restartAgent();
        cluster.host("hv2").restartAgent();
        cluster.hear();

        assertThat(Suspicion.all(cluster.view())).isEmpty();
    }

    @Test
    void aHostThatHasNotBeenBackSinceTheOutageGetsNinetySecondsUnlessItIsOff() {
        ClusterModel cluster = ClusterModel.of(3).ticks(3);
        cluster.host("hv3").powerOff();
        ClusterView view = cluster.ticks(100).view();
        NodeId late = new NodeId("hv3");
        EvidenceCollector collector = new EvidenceCollector(new NodeId("hv1"), List.of(late));
        collector.seen(view.withNow(view.now().minusSeconds(1)));

        collector.wasCutOff(view.now().minusSeconds(90));
        assertThat(hindrance(collector.seen(view))).isEmpty();

        collector.wasCutOff(view.now().minusSeconds(89));
        assertThat(hindrance(collector.seen(view))).isPresent();

        collector.power(late, view.now(), PowerState.OFF);
        assertThat(hindrance(collector.seen(view))).isEmpty();
    }

    private static Optional<String> hindrance(ClusterView view) {
        return Suspicion.hindrance(view.node(new NodeId("hv3")).orElseThrow(), view);
    }
}
