package io.drover.zookeeper;

import static io.drover.zookeeper.ClusterFixture.get;
import static io.drover.zookeeper.ClusterFixture.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.drover.coordination.Candidate;
import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.NotAdmittedException;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Transaction;
import io.drover.coordination.Versioned;
import io.drover.model.Limits;
import io.drover.model.NodeId;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeHome;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeRecordBuilder;
import io.drover.zookeeper.ensemble.TestEnsemble;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("integration")
@ExtendWith(SharedEnsemble.class)
class ZooKeeperMembershipTest {
    private static final RecordKey<LiveNode> LIVE = new RecordKey<>(RecordKind.LIVE, "hv1");
    private static final RecordKey<NodeRecord> NODE = RecordKey.of(Records.HV1);

    private final BlockingQueue<String> superseded = new LinkedBlockingQueue<>();
    private ClusterFixture fixture;
    private RecordStore observer;

    @BeforeEach
    void connect(TestEnsemble ensemble) {
        fixture = new ClusterFixture(ensemble);
        observer = fixture.connect("hv3").records();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void theListOfAnnouncementsFollowsThoseThatComeAndGo() {
        awaitListed(List.of());
        join(fixture.connect("hv1"));
        awaitListed(List.of(1L));
        awaitListed(List.of(1L));

        join(fixture.connect("hv1"));
        awaitListed(List.of(2L));
    }

    private void awaitListed(List<Long> incarnations) {
        await().until(() -> get(observer.list(RecordKind.LIVE)).stream()
                .map(live -> live.value().incarnation())
                .toList()
                .equals(incarnations));
    }

    /** A record as another server of the ensemble has it, which may learn of it a little later. */
    private <T> Versioned<T> observed(RecordKey<T> key) {
        await().until(() -> read(observer, key).isPresent());
        return read(observer, key).orElseThrow();
    }

    @Test
    void joiningAsAnotherNodeIsRefused() {
        ZooKeeperCoordination hv1 = fixture.connect("hv1");

        assertThatThrownBy(() -> hv1.membership()
                        .join(
                                Candidate.of(NodeRecord.unseen(Records.HV2, true)),
                                incarnation -> Records.live(Records.HV2, incarnation),
                                superseded::add))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("hv2");
    }

    @Test
    void anotherAgentOfTheNameIsRefusedAndPushesNobodyOut() {
        ZooKeeperCoordination first = fixture.connect("hv1");
        NodeRecord joined = join(first, "folder-1", false);

        assertRefused(fixture.connect("hv1"), "folder-2", Candidate.Refusal.OTHER_IS_ALIVE);

        assertThat(observed(NODE).value()).isEqualTo(joined);
        assertThat(observed(LIVE).value().folder()).isEqualTo("folder-1");
        assertThat(superseded).isEmpty();

        first.membership().close();

        assertRefused(fixture.connect("hv1"), "folder-2", Candidate.Refusal.OTHER_MAY_BE_ALIVE);
    }

    @Test
    void agentThatIsRestartedWithItsFolderJoinsAgainAndAgain() {
        for (int incarnation = 1; incarnation <= 10; incarnation++) {
            assertThat(join(fixture.connect("hv1"), "folder-1", incarnation > 1).incarnation())
                    .isEqualTo(incarnation);
        }
    }

    @Test
    void onlyOneOfTwoAgentsWithTheSameNameJoins() {
        CompletableFuture<NodeRecord> one = ask(fixture.connect("hv1"), "folder-1", false);
        CompletableFuture<NodeRecord> other = ask(fixture.connect("hv1"), "folder-2", false);

        await().atMost(ClusterFixture.LIMIT).until(() -> one.isDone() && other.isDone());

        assertThat(List.of(one.isCompletedExceptionally(), other.isCompletedExceptionally()))
                .containsExactlyInAnyOrder(true, false);
        assertThat(superseded).isEmpty();
    }

    @Test
    void aRemovedNodeNeverHasAnIncarnationAgain() {
        for (int i = 0; i < 4; i++) {
            join(fixture.connect("hv1"), "folder-1", true);
        }
        Versioned<NodeRecord> last = observed(NODE);
        assertThat(last.value().incarnation()).isEqualTo(4);
        assertThat(get(observer.commit(Transaction.ofAgent(new Change.Delete<>(last)))))
                .isInstanceOf(CommitOutcome.Committed.class);

        assertThat(join(fixture.connect("hv1"), "folder-1", true).incarnation()).isGreaterThan(4);
    }

    @Test
    void aFullClusterTakesItsOwnNodesBackAndNoNewOne() {
        Change[] others = IntStream.range(1, Limits.NODES)
                .mapToObj(i -> new NodeId("other" + i))
                .map(id -> new Change.Create<>(RecordKey.of(id), NodeRecord.unseen(id, false)))
                .toArray(Change[]::new);
        get(observer.commit(Transaction.ofAgent(others)));
        join(fixture.connect("hv1"), "folder-1", true);
        assertThat(join(fixture.connect("hv1"), "folder-1", true).incarnation()).isEqualTo(2);

        NodeId last = new NodeId("last");
        get(observer.commit(Transaction.ofAgent(
                new Change.Delete<>(observed(NODE)),
                new Change.Create<>(RecordKey.of(last), NodeRecord.unseen(last, false)))));
        assertThat(ask(fixture.connect("hv1"), "folder-1", true))
                .failsWithin(ClusterFixture.LIMIT)
                .withThrowableThat()
                .withMessageContaining("CLUSTER_IS_FULL");
    }

    private void assertRefused(ZooKeeperCoordination coordination, String folder, Candidate.Refusal why) {
        assertThat(ask(coordination, folder, false))
                .failsWithin(ClusterFixture.LIMIT)
                .withThrowableThat()
                .havingRootCause()
                .isInstanceOfSatisfying(
                        NotAdmittedException.class,
                        refused -> assertThat(refused.refusal())
                                .isEqualTo(new Candidate.Entry.Refused(why, "127.0.0.1:1", "folder-1")));
    }

    private NodeRecord join(ZooKeeperCoordination coordination, String folder, boolean isSameRun) {
        return get(ask(coordination, folder, isSameRun));
    }

    private CompletableFuture<NodeRecord> ask(ZooKeeperCoordination coordination, String folder, boolean isSameRun) {
        NodeRecord first = NodeRecordBuilder.builder(NodeRecord.unseen(Records.HV1, true))
                .home(new NodeHome(folder, new TreeSet<>(), "127.0.0.1:1"))
                .build();
        return coordination
                .membership()
                .join(
                        new Candidate(first, isSameRun, Optional.empty(), false),
                        incarnation -> new LiveNode(
                                Records.HV1, incarnation, "127.0.0.1:1", "127.0.0.1:2", "test", folder, ""),
                        superseded::add)
                .toCompletableFuture();
    }

    private NodeRecord join(ZooKeeperCoordination coordination) {
        return get(coordination
                .membership()
                .join(
                        Candidate.of(NodeRecord.unseen(Records.HV1, true)),
                        incarnation -> Records.live(Records.HV1, incarnation),
                        superseded::add));
    }
}
