package io.drover.engine.coordinator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.FencingEvidence;
import io.drover.engine.coordinator.view.Findings;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.PowerReadings;
import io.drover.engine.lease.Drift;
import io.drover.model.NodeId;
import io.drover.model.UsualSettings;
import io.drover.model.event.Grounds;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.PowerCycle;
import io.drover.model.node.PowerState;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What counts towards a proof, and what does not. */
class EvidenceCollectorTest {
    private static final NodeId DEAD = new NodeId("hv3");
    private static final NodeId ONE = new NodeId("hv1");
    private static final NodeId TWO = new NodeId("hv2");
    private static final VoterSet VOTERS = voters(3);
    private static final Duration PROMISED = Duration.ofSeconds(4);

    private final EvidenceCollector collector = new EvidenceCollector(ONE, List.of(DEAD));

    private static VoterSet voters(long version) {
        TreeSet<NodeId> members = new TreeSet<>(List.of(ONE, TWO, DEAD));
        return new VoterSet(version, members, members, true);
    }

    private static Instant second(double seconds) {
        return ClusterModel.START.plusMillis((long) (seconds * 1000));
    }

    private ClusterView seen(double second, FencingState fencing, long incarnation, VoterSet voters) {
        TreeMap<NodeId, NodeView> nodes = new TreeMap<>();
        for (NodeId node : List.of(ONE, TWO, DEAD)) {
            NodeRecord record = NodeRecord.unseen(node, true);
            long joins = node.equals(DEAD) ? incarnation : 1;
            for (int i = 0; i < joins; i++) {
                record = record.joined();
            }
            record = node.equals(DEAD) ? record.withFencing(fencing, "requested by ada") : record;
            nodes.put(node, new NodeView(record, Optional.empty(), Optional.empty()));
        }
        return collector.seen(new ClusterView(
                1,
                ClusterModel.START.minusSeconds(60),
                second(second),
                UsualSettings.NEWEST,
                nodes,
                new TreeMap<>(),
                new TreeMap<>(),
                voters,
                new TreeMap<>()));
    }

    private ClusterView fencing(double second) {
        return seen(second, FencingState.FENCING, 2, VOTERS);
    }

    private void answers(double sent, double received) {
        collector.revoked(ONE, DEAD, 2, second(sent), second(received), PROMISED);
        collector.revoked(TWO, DEAD, 2, second(sent), second(received), PROMISED);
    }

    private static FencingEvidence evidence(ClusterView view) {
        return view.fencingEvidence().get(DEAD);
    }

    @Test
    void theAnswersOfAMajorityBecomeAProofOnceTheirPromisesHaveEnded() {
        assertThat(evidence(fencing(10)).promiseEnds()).isEmpty();
        answers(10, 10.5);
        LeaseTerms lease = LeaseTerms.UNSTORED;
        Drift drift = new Drift(lease.driftPpm());
        Instant end = second(10.5).plus(drift.longest(PROMISED));
        assertThat(evidence(fencing(11)).promiseEnds()).containsEntry(ONE, end).containsEntry(TWO, end);

        Instant proof = end.plus(drift.longest(lease.killTime())).plus(lease.granularity());
        double just = Duration.between(ClusterModel.START, proof).toMillis() / 1000.0;
        assertThat(Fencing.proof(evidence(fencing(just)), fencing(just))).isEmpty();
        assertThat(Fencing.proof(evidence(fencing(just + 0.001)), fencing(just + 0.001)))
                .hasValueSatisfying(found -> assertThat(found.text())
                        .contains("2 of 3 voters (hv1, hv2)", "refuse to renew its lease", "1.0 s to turn VMs off"));
    }

    @Test
    void answersFromBeforeTheFencingRecordDoNotCount() {
        seen(9, FencingState.CLEAR, 2, VOTERS);
        answers(9.5, 9.9);
        fencing(10);
        answers(9.9, 10.5);
        assertThat(evidence(fencing(11)).promiseEnds()).isEmpty();
    }

    @Test
    void anAnswerAboutAnotherIncarnationCountsNothing() {
        fencing(10);
        collector.revoked(ONE, DEAD, 1, second(10.1), second(10.2), PROMISED);
        collector.revoked(TWO, DEAD, 3, second(10.1), second(10.2), PROMISED);
        assertThat(evidence(fencing(11)).promiseEnds()).isEmpty();
    }

    @Test
    void theFirstOfTwoAnswersBoundsThePromiseAsWellAsTheSecond() {
        fencing(10);
        collector.revoked(ONE, DEAD, 2, second(10), second(10.1), Duration.ofSeconds(2));
        collector.revoked(ONE, DEAD, 2, second(10), second(11), PROMISED);
        assertThat(evidence(fencing(12)).promiseEnds().get(ONE)).isBefore(second(12.2));
    }

    @Test
    void aRejoinRestartsTheProofAndAClearNodeIsNotTakenOver() {
        fencing(10);
        answers(10, 10.5);
        assertThat(seen(11, FencingState.CLEAR, 3, VOTERS).fencingEvidence()).isEmpty();
        assertThat(evidence(seen(12, FencingState.FENCING, 3, VOTERS)).promiseEnds())
                .isEmpty();
        assertThat(evidence(seen(12, FencingState.FENCING, 3, VOTERS)).since()).isEqualTo(second(12));
    }

    @Test
    void withOtherVotersTheCountBeginsAgain() {
        fencing(10);
        answers(10, 10.5);
        ClusterView other = seen(11, FencingState.FENCING, 2, voters(4));
        assertThat(evidence(other).promiseEnds()).isEmpty();
        assertThat(evidence(other).since()).isEqualTo(second(11));
        assertThat(evidence(other).votersVersion()).isEqualTo(4);
    }

    @Test
    void offCountsOnlyIfItWasAskedForAfterTheRecordSaidFencing() {
        seen(9, FencingState.CLEAR, 2, VOTERS);
        collector.power(DEAD, second(9.5), PowerState.OFF);
        ClusterView view = fencing(10);
        assertThat(Fencing.proof(evidence(view), view)).isEmpty();
        collector.power(DEAD, second(9.9), PowerState.OFF);
        view = fencing(11);
        assertThat(Fencing.proof(evidence(view), view)).isEmpty();
        collector.power(DEAD, second(11), PowerState.OFF);
        view = fencing(12);
        assertThat(Fencing.proof(evidence(view), view))
                .hasValueSatisfying(found -> assertThat(found.text()).contains("says that it has no power"));
    }

    @Test
    void aProofSaysNothingOfALaterIncarnationNorOfANodeThatIsClearAgain() {
        fencing(10);
        collector.power(DEAD, second(11), PowerState.OFF);
        ClusterView proved = fencing(12);
        assertThat(fencingAfterARound(proved)).isEqualTo(FencingState.FENCED);
        for (ClusterView since :
                List.of(seen(13, FencingState.FENCING, 3, VOTERS), seen(13, FencingState.CLEAR, 2, VOTERS))) {
            assertThat(fencingAfterARound(
                            since.withFencingEvidence(proved.fencingEvidence()).withFindings(proved.findings())))
                    .isNotEqualTo(FencingState.FENCED);
        }
    }

    @Test
    void aDeviceIsAwaitedUntilItAnswersOrItsTimeIsUp() {
        assertThat(isDeviceAwaited(fencing(10))).isTrue();
        collector.powerAsked(DEAD, second(60));
        assertThat(isDeviceAwaited(fencing(61))).isTrue();
        assertThat(isDeviceAwaited(fencing(62))).isFalse();

        collector.power(DEAD, second(60), PowerState.UNKNOWN);
        assertThat(isDeviceAwaited(fencing(63))).isFalse();
    }

    private static boolean isDeviceAwaited(ClusterView view) {
        return PowerReadings.isAwaited(view.node(DEAD).orElseThrow(), view);
    }

    @Test
    void powerCountsAsASignOfLifeDespiteAFewFailedQueries() {
        fencing(10);
        collector.power(DEAD, second(11), PowerState.ON);
        collector.power(DEAD, second(39), PowerState.UNKNOWN);

        assertThat(liveness(fencing(40))).isEqualTo(FencingRule.Liveness.ALIVE);
        assertThat(liveness(fencing(41))).isEqualTo(FencingRule.Liveness.UNREACHABLE);
    }

    private static FencingRule.Liveness liveness(ClusterView view) {
        return new HostEvidence(view, view.node(DEAD).orElseThrow()).liveness();
    }

    @Test
    void aPowerCycleOutlastsARepeatedPowerOffThatMayStillTakeEffect() {
        Optional<PowerCycle> off = Optional.of(new PowerCycle(second(60), PowerCycle.Stage.OFF));
        collector.power(DEAD, second(62), PowerState.ON);
        assertThat(nextStage(seen(63, FencingState.FENCED, 2, VOTERS), off)).contains(PowerCycle.Stage.OFF);

        collector.power(DEAD, second(76), PowerState.ON);
        assertThat(nextStage(seen(77, FencingState.FENCED, 2, VOTERS), off)).isEmpty();
    }

    private static Optional<PowerCycle.Stage> nextStage(ClusterView view, Optional<PowerCycle> stored) {
        TreeMap<NodeId, NodeView> nodes = new TreeMap<>(view.nodes());
        NodeRecord record = nodes.get(DEAD).record().withPowerCycle(stored);
        nodes.put(DEAD, new NodeView(record, Optional.empty(), Optional.empty()));
        Round round = new Round(view.with().nodes(nodes).build());
        PowerCycles.advance(round);
        return round.node(DEAD).orElseThrow().powerCycle().map(PowerCycle::stage);
    }

    private static FencingState fencingAfterARound(ClusterView view) {
        Round draft = new Round(view);
        Fencing.advance(draft);
        return draft.node(DEAD).orElseThrow().fencing();
    }

    @Test
    void neitherAnAcknowledgedCommandNorASilentDeviceIsProof() {
        fencing(10);
        collector.offSent(DEAD, second(10.1));
        ClusterView view = fencing(11);
        assertThat(view.findings().orderedOff()).contains(DEAD);
        assertThat(Fencing.proof(evidence(view), view)).isEmpty();
        collector.power(DEAD, second(11), PowerState.UNKNOWN);
        collector.power(DEAD, second(12), PowerState.ON);
        view = fencing(13);
        assertThat(Fencing.proof(evidence(view), view)).isEmpty();
    }

    @Test
    void aHostThatWasOffAtTheCoordinatorsFirstQueryGetsNoPowerOff() {
        seen(1, FencingState.CLEAR, 2, VOTERS);
        collector.power(DEAD, second(1), PowerState.OFF);

        assertThat(FencingDuties.of(fencing(10)))
                .contains(new FencingDuty.AskPower(DEAD))
                .doesNotContain(new FencingDuty.SwitchOff(DEAD, Grounds.FENCING_REQUESTED));
    }

    @Test
    void aDeviceThatGoesOnSayingOnIsToldAgain() {
        seen(1, FencingState.CLEAR, 2, VOTERS);
        fencing(2);

        assertThat(FencingDuties.of(fencing(10))).contains(new FencingDuty.SwitchOff(DEAD, Grounds.FENCING_REQUESTED));
        collector.offSent(DEAD, second(10.1));
        assertThat(FencingDuties.of(fencing(11)))
                .contains(new FencingDuty.AskPower(DEAD))
                .doesNotContain(new FencingDuty.SwitchOff(DEAD, Grounds.FENCING_REQUESTED));
        collector.power(DEAD, second(11), PowerState.ON);
        assertThat(FencingDuties.of(fencing(12)))
                .doesNotContain(new FencingDuty.SwitchOff(DEAD, Grounds.FENCING_REQUESTED));
        collector.power(DEAD, second(26), PowerState.ON);
        assertThat(FencingDuties.of(fencing(27))).contains(new FencingDuty.SwitchOff(DEAD, Grounds.FENCING_REQUESTED));
        collector.power(DEAD, second(28), PowerState.OFF);
        assertThat(FencingDuties.of(fencing(29)))
                .doesNotContain(new FencingDuty.SwitchOff(DEAD, Grounds.FENCING_REQUESTED));
    }

    @Test
    void votersAreAskedUntilTheyHaveAnswered() {
        fencing(10);
        assertThat(FencingDuties.of(fencing(10)))
                .contains(new FencingDuty.Revoke(DEAD, 2, new TreeSet<>(List.of(ONE, TWO, DEAD))));
        answers(10, 10.5);
        assertThat(FencingDuties.of(fencing(11)))
                .contains(new FencingDuty.Revoke(DEAD, 2, new TreeSet<>(List.of(DEAD))));
    }

    @Test
    void aCoordinatorCountsFromItsOwnFirstSight() {
        fencing(10);
        answers(10, 10.5);
        EvidenceCollector next = new EvidenceCollector(TWO, List.of());
        ClusterView view = next.seen(fencing(20));
        assertThat(evidence(view).promiseEnds()).isEmpty();
        assertThat(evidence(view).since()).isEqualTo(second(20));
    }

    @Test
    void aVoterIsAskedAgainAfterItRejoins() {
        collector.announced(DEAD, VOTERS, 3);
        collector.revoked(DEAD, ONE, 1, second(1), second(1), PROMISED);
        assertThat(seen(2, FencingState.CLEAR, 2, VOTERS).findings().isRevoked(DEAD, ONE, 1))
                .isFalse();
        collector.announced(DEAD, VOTERS, 3);
        collector.revoked(DEAD, ONE, 1, second(2), second(2), PROMISED);
        assertThat(seen(7, FencingState.CLEAR, 2, VOTERS).findings().isRevoked(DEAD, ONE, 1))
                .isTrue();
        Findings rejoined = seen(8, FencingState.CLEAR, 3, VOTERS).findings();
        assertThat(rejoined.isRevoked(DEAD, ONE, 1)).isFalse();
        assertThat(rejoined.votersOnDisk()).doesNotContainKey(DEAD);
    }

    /** Else the set of voters could change under a promise that lives, and the new one would know nothing of it. */
    @Test
    void aVoterCountsAsOneThatHasRevokedOnceItsLastPromiseHasEnded() {
        collector.announced(ONE, VOTERS, 3);
        seen(1, FencingState.FENCING, 2, VOTERS);
        collector.revoked(ONE, DEAD, 2, second(2), second(2), PROMISED);
        assertThat(fencing(5).findings().isRevoked(ONE, DEAD, 2)).isFalse();
        assertThat(fencing(7).findings().isRevoked(ONE, DEAD, 2)).isTrue();
    }

    @Test
    void aVoterThatHasLostItsDiskHasLostItsRevocationsWithIt() {
        collector.announced(ONE, VOTERS, 3);
        fencing(1);
        collector.revoked(ONE, DEAD, 2, second(1), second(1), PROMISED);
        assertThat(fencing(7).findings().isRevoked(ONE, DEAD, 2)).isTrue();
        collector.announced(ONE, VOTERS, 0);
        assertThat(fencing(7).findings().isRevoked(ONE, DEAD, 2)).isFalse();
    }

    @Test
    void anOrderToSwitchOffIsRememberedFromWhenItIsSent() {
        NodeId node = new NodeId("hv9");
        assertThat(collector.isOrderedOff(node)).isFalse();
        collector.offSent(node, ClusterModel.START);
        assertThat(collector.isOrderedOff(node)).isTrue();
    }
}
