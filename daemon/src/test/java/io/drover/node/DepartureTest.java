package io.drover.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.vm.Assignments;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.node.lease.PlannedAbsence;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DepartureTest {
    private static final NodeId SELF = new NodeId("a");
    private static final NodeId OTHER = new NodeId("b");
    private static final VmId VM = new VmId("vm1");
    private static final NodeRecord JOINED = NodeRecord.unseen(SELF, true).joined();
    private static final long INCARNATION = JOINED.incarnation();

    private final TestLoop loop = new TestLoop();
    private final MemoryRecords records = new MemoryRecords();
    private boolean isVoteNeeded;
    private final Departure departure = new Departure(SELF, loop, records, loop, leaving -> isVoteNeeded);

    @Test
    void whoComesBackSaysByWhen() {
        records.put(RecordKey.of(SELF), JOINED);

        assertThat(departure.announce(INCARNATION)).isCompletedWithValue(true);

        NodeRecord known = records.find(RecordKey.of(SELF)).orElseThrow().value();
        assertThat(known.expectedBack()).contains(loop.instant().plus(PlannedAbsence.ABSENCE));
        assertThat(known.joined().expectedBack()).as("it is back").isEmpty();
    }

    @Test
    void nobodyWaitsForAVoteInAStoppedCluster() {
        isVoteNeeded = true;
        records.put(
                RecordKey.of(SELF),
                JOINED.withMode(NodeMode.LEAVING, DrainStatus.NOT_INITIATED, Optional.empty(), "", ""));

        assertThat(departure.awaitOthers(LeaseTerms.UNSTORED.duration(), Set.of()))
                .isCompleted();
    }

    @Test
    void nodeStaysUntilTheOthersCanDoWithoutItsVoteButNotForEver() {
        isVoteNeeded = true;
        CompletionStage<Void> first = departure.awaitOthers(LeaseTerms.UNSTORED.duration(), Set.of());
        loop.pass(Duration.ofSeconds(5));
        assertThat(first.toCompletableFuture()).isNotDone();
        isVoteNeeded = false;
        loop.pass(Duration.ofSeconds(1));
        assertThat(first).isCompleted();

        isVoteNeeded = true;
        CompletionStage<Void> second = departure.awaitOthers(LeaseTerms.UNSTORED.duration(), Set.of());
        loop.pass(Duration.ofSeconds(21));
        assertThat(second).isCompleted();
    }

    @Test
    void othersStayIfOneOfThemIsNotLeavingItself() {
        records.put(RecordKey.of(SELF), JOINED);
        assertThat(departure.othersStay()).isCompletedWithValue(false);

        NodeRecord other = NodeRecord.unseen(OTHER, true).joined();
        records.put(RecordKey.of(OTHER), other);
        assertThat(departure.othersStay()).isCompletedWithValue(true);

        records.put(RecordKey.of(OTHER), other.stopping(loop.instant().plusSeconds(60)));
        assertThat(departure.othersStay()).isCompletedWithValue(false);
    }

    private FencingState fencing() {
        return records.find(RecordKey.of(SELF)).orElseThrow().value().fencing();
    }

    @Test
    void nodeOnWhichTheClusterCountsForNoVmIsWrittenDownAsLeft() {
        records.put(RecordKey.of(SELF), JOINED);
        records.put(RecordKey.assignmentsOf(SELF), Assignments.none(SELF));

        assertThat(departure.leave(INCARNATION, Set.of())).isCompletedWithValue(true);

        assertThat(fencing()).isEqualTo(FencingState.LEFT);
    }

    @Test
    void nodeOnWhichTheClusterCountsForAVmIsNotUnlessThatGoesDownWithTheHost() {
        records.put(RecordKey.of(SELF), JOINED);
        VmRecord vm = VmRecord.added(VmSpec.of(VM, 1L << 20), DesiredState.RUNNING)
                .assignedTo(SELF)
                .claimedBy(SELF, INCARNATION);
        records.put(RecordKey.assignmentsOf(SELF), Assignments.none(SELF).follow(vm));

        assertThat(departure.leave(INCARNATION, Set.of())).isCompletedWithValue(false);

        assertThat(fencing()).isEqualTo(FencingState.CLEAR);

        assertThat(departure.leave(INCARNATION, Set.of(VM))).isCompletedWithValue(true);
        assertThat(fencing()).isEqualTo(FencingState.LEFT);
    }

    @Test
    void nodeThatIsBeingFencedOrHasRejoinedIsNot() {
        records.put(RecordKey.of(SELF), JOINED.joined());
        assertThat(departure.leave(INCARNATION, Set.of())).isCompletedWithValue(false);
        assertThat(fencing()).isEqualTo(FencingState.CLEAR);

        records.put(RecordKey.of(SELF), JOINED.withFencing(FencingState.FENCING, ""));
        assertThat(departure.leave(INCARNATION, Set.of())).isCompletedWithValue(false);
        assertThat(fencing()).isEqualTo(FencingState.FENCING);
    }

    @Test
    void nodeWhoseRecordsCannotBeReadIsNot() {
        records.put(RecordKey.of(SELF), JOINED);
        records.setUnreadable(path -> path.startsWith("assignments"));

        assertThat(departure.leave(INCARNATION, Set.of())).isCompletedWithValue(false);

        assertThat(fencing()).isEqualTo(FencingState.CLEAR);
    }

    @ParameterizedTest
    @CsvSource({"2,20", "7,35", "60,45"})
    void waitForTheVoteGrowsWithTheLease(int lease, int limit) {
        isVoteNeeded = true;
        CompletionStage<Void> ready = departure.awaitOthers(Duration.ofSeconds(lease), Set.of());

        loop.pass(Duration.ofSeconds(limit - 1));
        assertThat(ready).isNotDone();
        loop.pass(Duration.ofSeconds(1));
        assertThat(ready).isCompleted();
    }
}
