package io.drover.zookeeper;

import static io.drover.zookeeper.Records.HV1;
import static io.drover.zookeeper.Records.HV2;
import static io.drover.zookeeper.Records.HV3;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.Change;
import io.drover.coordination.RecordKey;
import io.drover.coordination.Transaction;
import io.drover.model.NodeId;
import io.drover.model.node.NodeRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which transactions go at the same time, together, or one after another. */
class CommitQueueTest {
    private final CommitQueue queue = new CommitQueue();

    private PendingCommit add(Transaction transaction) {
        PendingCommit commit = PendingCommit.of(transaction, 0);
        queue.add(commit);
        return commit;
    }

    private static Change assigned(String vm, NodeId node) {
        return new Change.Create<>(Records.key(vm), Records.vm(vm).assignedTo(node));
    }

    private PendingCommit ofCoordinator(String vm, NodeId node) {
        return add(Records.ofCoordinator(1, assigned(vm, node)));
    }

    private PendingCommit ofAgent(String vm, NodeId node) {
        return add(Transaction.ofAgent(assigned(vm, node)));
    }

    @Test
    void commitsToTheSameAssignmentsAreQueuedAndBatched() {
        PendingCommit first = ofCoordinator("vm1", HV1);
        assertThat(queue.next()).containsExactly(first);
        PendingCommit second = ofCoordinator("vm2", HV1);
        PendingCommit third = ofCoordinator("vm3", HV1);
        assertThat(queue.next()).isEmpty();

        queue.ended(List.of(first));

        assertThat(queue.next()).containsExactly(second, third);
    }

    @Test
    void whatWritesOthersGoesBeside() {
        PendingCommit first = ofCoordinator("vm1", HV1);
        PendingCommit second = ofCoordinator("vm2", HV2);
        PendingCommit node =
                add(Records.ofCoordinator(1, new Change.Create<>(RecordKey.of(HV3), NodeRecord.unseen(HV3, true))));

        assertThat(queue.next()).containsExactly(first);
        assertThat(queue.next()).containsExactly(second);
        assertThat(queue.next()).containsExactly(node);
        assertThat(queue.next()).isEmpty();
    }

    @Test
    void agentsAndOtherEpochsGoAlone() {
        PendingCommit first = ofCoordinator("vm1", HV1);
        PendingCommit agent = ofAgent("vm2", HV1);
        PendingCommit later = add(Records.ofCoordinator(2, assigned("vm3", HV1)));

        assertThat(queue.next()).containsExactly(first);
        queue.ended(List.of(first));
        assertThat(queue.next()).containsExactly(agent);
        queue.ended(List.of(agent));
        assertThat(queue.next()).containsExactly(later);
    }

    @Test
    void nothingPassesWhatCameBeforeItAndWritesTheSameAssignments() {
        PendingCommit first = ofCoordinator("vm1", HV1);
        assertThat(queue.next()).containsExactly(first);
        add(Records.ofCoordinator(
                1,
                new Change.Create<>(
                        Records.key("vm2"),
                        Records.vm("vm2").assignedTo(HV1).claimedBy(HV1, 1).migrating(Records.migration(HV1, HV2)))));
        ofCoordinator("vm3", HV2);

        assertThat(queue.next()).isEmpty();
    }

    @Test
    void noMoreGoTogetherThanZooKeeperTakes() {
        for (int i = 0; i <= CommitQueue.TOGETHER_MOST; i++) {
            ofCoordinator("vm" + i, HV1);
        }
        List<PendingCommit> group = queue.next();
        assertThat(group).hasSize(CommitQueue.TOGETHER_MOST);
        queue.ended(group);
        assertThat(queue.next()).hasSize(1);
    }
}
