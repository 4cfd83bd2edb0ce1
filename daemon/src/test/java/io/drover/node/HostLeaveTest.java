package io.drover.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.StepState;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.MoveKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HostLeaveTest {
    private static final NodeId SELF = new NodeId("a");
    private static final VmId VM = new VmId("vm1");
    private static final VmId LOCAL = new VmId("local");
    private static final NodeRecord JOINED = NodeRecord.unseen(SELF, true).joined();

    private final TestLoop loop = new TestLoop();
    private final TestLog log = new TestLog();
    private final MemoryRecords records = new MemoryRecords();
    private final List<VmId> guests = new ArrayList<>();
    private int changes;
    private boolean hasLostLease;
    private final HostLeave leave =
            new HostLeave(SELF, loop, records, log, () -> guests, LOCAL::equals, () -> hasLostLease, () -> changes++);

    @Test
    void hostIsToldWhatIsLeftAndWhetherTheNodeIsGivenNothingAnyMore() {
        records.put(RecordKey.of(SELF), JOINED);
        guests.add(VM);
        assertThat(leave.leave(true)).isCompletedWithValue(new HostLeave.Left(List.of(VM), false));
        assertThat(leave.isLeaving()).isTrue();

        records.put(
                RecordKey.of(SELF),
                JOINED.withMode(NodeMode.PAUSED, DrainStatus.IN_PROGRESS, Optional.empty(), "it shuts down", "a"));
        guests.clear();

        assertThat(leave.leave(true)).isCompletedWithValue(new HostLeave.Left(List.of(), true));
        assertThat(changes).as("the second question says nothing new").isEqualTo(1);
        assertThat(leave.leave(false)).isCompleted();
        assertThat(log.texts()).containsExactly("this host shuts down", "this host is no longer shutting down");
    }

    @Test
    void hostIsAnsweredAlsoWhileTheRecordsCannotBeRead() {
        records.setUnreachable(true);
        guests.add(VM);

        assertThat(leave.leave(true)).isCompletedWithValue(new HostLeave.Left(List.of(VM), false));
        loop.pass(Duration.ofSeconds(5));
        assertThat(leave.isLeaving()).isTrue();
    }

    @Test
    void hostWaitsForALocalVmOnlyUntilTheDrainOfThisShutdownHasLeftIt() {
        guests.addAll(List.of(VM, LOCAL));
        records.put(
                RecordKey.of(SELF),
                JOINED.withMode(NodeMode.LEAVING, DrainStatus.IN_PROGRESS, Optional.empty(), "", "a"));
        OperationStep step = OperationStep.queued(LOCAL, MoveKind.RESTART, Optional.of(SELF));
        Operation drain = Operation.begun(
                        new OperationId("1-1"), OperationKind.DRAIN, Purpose.HOST_SHUTDOWN, Instant.EPOCH)
                .node(SELF)
                .steps(List.of(step))
                .build();
        records.put(RecordKey.of(drain.id()), drain);
        assertThat(leave.leave(true)).isCompletedWithValue(new HostLeave.Left(List.of(VM, LOCAL), true));

        OperationStep kept =
                step.begun(SELF, Instant.EPOCH).ended(StepState.DONE, Instant.EPOCH, "", Remedy.NONE, Optional.empty());
        records.put(RecordKey.of(drain.id()), drain.withSteps(List.of(kept)));
        assertThat(leave.leave(true)).isCompletedWithValue(new HostLeave.Left(List.of(VM), true));

        assertThat(leave.leave(false)).isCompleted();
        records.put(RecordKey.of(SELF), JOINED);
        assertThat(leave.leave(true)).isCompletedWithValue(new HostLeave.Left(List.of(VM, LOCAL), false));
    }

    @Test
    void hostThatHasLostTheClusterNeedNotWaitForIt() {
        records.setUnreachable(true);
        hasLostLease = true;
        guests.add(LOCAL);

        assertThat(leave.leave(true)).isCompletedWithValue(new HostLeave.Left(List.of(), true));
    }
}
