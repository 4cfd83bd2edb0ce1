package io.drover.engine.coordinator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.UsualReport;
import io.drover.model.UsualSettings;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.report.NodeReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * From when on another set of voters counts: once every majority of the set before has a voter that refuses to go by the
 * old one.
 */
class VotersKnownTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final NodeId D = new NodeId("d");
    private static final VoterSet THREE = voters(A, B, C);
    private static final long NEXT = THREE.version() + 1;

    private final EvidenceCollector collector = new EvidenceCollector(A, List.of());
    private final TreeMap<NodeId, NodeView> nodes = new TreeMap<>();

    VotersKnownTest() {
        for (NodeId node : List.of(A, B, C, D)) {
            put(NodeRecord.unseen(node, true).joined());
        }
        // Only answers of processes that the coordinator has seen count.
        view(THREE);
    }

    private static VoterSet voters(NodeId... members) {
        TreeSet<NodeId> all = new TreeSet<>(List.of(members));
        return new VoterSet(3, all, all, true);
    }

    private void put(NodeRecord record) {
        nodes.put(record.id(), new NodeView(record, Optional.empty(), Optional.empty()));
    }

    /** A node reports, and with that which set it has on its disk. */
    private void reports(NodeId node, long votersVersion) {
        NodeRecord record = nodes.get(node).record();
        NodeReport report = UsualReport.of(record.id(), record.incarnation())
                .lease(UsualReport.LEASE.withVotersVersion(votersVersion))
                .build();
        nodes.put(
                node,
                new NodeView(record, Optional.empty(), Optional.of(new NodeView.Heard(report, ClusterModel.START))));
    }

    private ClusterView view(VoterSet voters) {
        return collector.seen(new ClusterView(
                1,
                ClusterModel.START.minusSeconds(60),
                ClusterModel.START,
                UsualSettings.NEWEST,
                nodes,
                new TreeMap<>(),
                new TreeMap<>(),
                voters,
                new TreeMap<>()));
    }

    private boolean isKnown(VoterSet voters) {
        return Voters.next(view(voters))
                .filter(change -> change.next().equals(voters.nowKnown()))
                .isPresent();
    }

    @Test
    void aNewSetCountsOnceItIsOnTheDisksOfTheNewVoterAndEnoughOldOnes() {
        VoterSet four = THREE.with(D);
        assertThat(isKnown(four)).isFalse();
        collector.announced(D, four, NEXT);
        collector.announced(A, four, NEXT);
        assertThat(isKnown(four)).as("b and c are a majority by themselves").isFalse();
        collector.announced(B, four, THREE.version());
        assertThat(isKnown(four)).as("b has the old one").isFalse();
        collector.announced(B, four, NEXT);
        assertThat(isKnown(four)).isTrue();
    }

    @Test
    void setDoesNotCountWhileOnlyTheAddedVoterDoesNotKnowIt() {
        reports(D, 0);
        List.of(A, B, C).forEach(voter -> collector.announced(voter, THREE.with(D), NEXT));
        assertThat(isKnown(THREE.with(D))).isFalse();
        reports(D, NEXT);
        collector.announced(D, THREE.with(D), NEXT);
        assertThat(isKnown(THREE.with(D))).isTrue();
    }

    /** Nobody could be proved gone before it returns, and it may be the one that is to be. */
    @Test
    void aDeadNewVoterIsNotWaitedForIfItCannotHelpAFencedNode() {
        List.of(A, B, C).forEach(voter -> collector.announced(voter, THREE.with(D), NEXT));
        assertThat(isKnown(THREE.with(D))).isTrue();

        put(nodes.get(C).record().withFencing(FencingState.FENCED, "an operator says so"));
        assertThat(isKnown(THREE.with(D)))
                .as("c may still be promised something by a, b and d")
                .isFalse();
    }

    @Test
    void halfOfAnEvenSetIsEnoughSinceTheOtherHalfIsNoMajority() {
        VoterSet without = voters(A, B, C, D).without(D);
        collector.announced(A, without, NEXT);
        assertThat(isKnown(without)).isFalse();
        collector.announced(B, without, NEXT);
        assertThat(isKnown(without)).isTrue();
    }

    @Test
    void voterThatHasLostItsDiskPromisesNothingByTheOldSetEither() {
        VoterSet two = THREE.without(C);
        collector.announced(A, two, NEXT);
        assertThat(isKnown(two)).isFalse();
        collector.announced(C, two, 0);
        assertThat(isKnown(two)).isTrue();
    }

    /** Its answer may have been lost, so that the last word heard of it is that it knows nothing. */
    @Test
    void voterThatWasAddedAgainAfterTheLossOfItsDiskMayPromiseByThatSet() {
        VoterSet two = THREE.without(C).nowKnown();
        VoterSet again = two.with(C).nowKnown();
        VoterSet last = again.without(B);
        view(two);
        collector.announced(C, two, 0);
        view(again);
        view(last);
        collector.announced(A, last, last.version());
        assertThat(isKnown(last)).as("b and c may have the set before").isFalse();
        collector.announced(C, again, 0);
        assertThat(isKnown(last)).as("that answer is about an older set").isFalse();
        collector.announced(B, last, last.version());
        assertThat(isKnown(last)).isTrue();
    }

    /** After the next change it would pass for one that has lost its disk, and could not vote. */
    @Test
    void memberThatWasAddedUnheardIsToldOrGoesBeforeAnythingElseChanges() {
        VoterSet four = THREE.with(D).nowKnown();
        put(nodes.get(C).record().withFencing(FencingState.FENCED, "it has no power"));
        for (NodeId voter : List.of(A, B)) {
            reports(voter, four.version());
            collector.announced(voter, four, four.version());
        }
        assertThat(next(four)).as("d is silent").contains(new TreeSet<>(List.of(A, B, C)));

        reports(D, 0);
        assertThat(next(four)).as("d is being told").isEmpty();

        reports(D, four.version());
        collector.announced(D, four, four.version());
        assertThat(next(four)).as("c is down").contains(new TreeSet<>(List.of(A, B, D)));
    }

    private Optional<SortedSet<NodeId>> next(VoterSet voters) {
        return VoterChoice.next(view(voters)).map(change -> change.next().members());
    }

    /** Also where an operator has said that it is gone, and nobody has asked the voters. */
    @Test
    void everyVoterThatIsThereIsAskedToPromiseNothingMoreToWhoIsGone() {
        NodeRecord gone = nodes.get(C).record().withFencing(FencingState.FENCED, "an operator says so");
        put(gone);
        FencingDuty.Revoke all = new FencingDuty.Revoke(C, gone.incarnation(), new TreeSet<>(List.of(A, B)));
        assertThat(FencingDuties.of(view(THREE))).contains(all);

        collector.revoked(A, C, gone.incarnation(), ClusterModel.START, ClusterModel.START, Duration.ofSeconds(-10));
        assertThat(FencingDuties.of(view(THREE)))
                .doesNotContain(all)
                .contains(new FencingDuty.Revoke(C, gone.incarnation(), new TreeSet<>(List.of(B))));
    }

    /** A disk that is lost between the two would know the set, and not what must stay revoked. */
    @Test
    void aNewSetIsSentTogetherWithTheRevocations() {
        NodeRecord gone = nodes.get(C).record().withFencing(FencingState.FENCED, "an operator says so");
        put(gone);
        assertThat(FencingDuties.of(view(THREE.with(D))))
                .contains(new FencingDuty.Announce(
                        THREE.with(D), new TreeMap<>(Map.of(C, gone.incarnation())), new TreeSet<>(List.of(A, B, D))));
    }

    @Test
    void aSilentVoterIsRemovedBeforeOneThatLeavesCleanly() {
        put(nodes.get(B).record().stopping(ClusterModel.START.plusSeconds(30)));
        confirm(THREE, A, B);
        assertThat(next(THREE)).contains(new TreeSet<>(List.of(A, B)));
        VoterSet two = voters(A, B);
        assertThat(next(two)).contains(new TreeSet<>(List.of(A)));
    }

    @Test
    void aDeadVoterIsRemovedWhenThereAreTooMany() {
        NodeId[] six = {A, B, C, D, new NodeId("e"), new NodeId("f")};
        List.of(six).forEach(node -> put(NodeRecord.unseen(node, true).joined()));
        put(nodes.get(C).record().withFencing(FencingState.FENCED, "it has no power"));
        view(voters(six));
        confirm(voters(six), six);
        assertThat(next(voters(six)).orElseThrow()).hasSize(5).doesNotContain(C);
    }

    @Test
    void aNodeThatHasNeverJoinedDoesNotRaiseTheNumberOfVoters() {
        put(NodeRecord.unseen(D, true));
        assertThat(VoterChoice.wanted(view(THREE))).isEqualTo(3);
    }

    private void confirm(VoterSet voters, NodeId... living) {
        for (NodeId voter : living) {
            reports(voter, voters.version());
            collector.announced(voter, voters, voters.version());
        }
    }

    @Test
    void aLivingOldVoterThatLagsDoesNotHoldTheSetBack() {
        reports(C, THREE.version());
        List.of(A, B, D).forEach(voter -> collector.announced(voter, THREE.with(D), NEXT));

        assertThat(isKnown(THREE.with(D))).isTrue();
    }
}
