package io.drover.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.MigrationResult.Outcome;
import io.drover.model.vm.MigrationResultBuilder;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmRecordBuilder;
import io.drover.model.vm.VmSpec;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WriteRightsTest implements WriteRights.Records {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final List<NodeId> ALL = List.of(A, B, C);
    private static final VmId VM = new VmId("vm");
    private static final Phase.Migrating MOVE = new Phase.Migrating(A, 1, B, new OperationId("move"), 1);

    private final Map<RecordKey<?>, Object> stored = new HashMap<>();

    @Override
    public <T> Optional<T> read(RecordKey<T> key) {
        return Optional.ofNullable(key.kind().type().cast(stored.get(key)));
    }

    private List<NodeId> writersOf(RecordKey<?>... transaction) {
        return ALL.stream()
                .filter(agent -> Stream.of(transaction).allMatch(new WriteRights(agent, this)::allow))
                .toList();
    }

    private VmRecord store(Phase phase) {
        VmRecord vm = VmRecordBuilder.builder(VmRecord.added(VmSpec.of(VM, 1L << 30), DesiredState.RUNNING))
                .phase(phase)
                .build();
        stored.put(RecordKey.of(VM), vm);
        return vm;
    }

    @Test
    void anAgentWritesItsNodeAndMayTakeTheEpoch() {
        assertThat(writersOf(RecordKey.of(A))).containsExactly(A);
        assertThat(writersOf(new RecordKey<>(RecordKind.LIVE, "b"))).containsExactly(B);
        assertThat(writersOf(RecordKey.EPOCH)).isEqualTo(ALL);
    }

    @Test
    void onlyTheCoordinatorWritesTheRest() {
        stored.put(RecordKey.EPOCH, new Epoch(1, C, Instant.EPOCH, Instant.EPOCH));
        for (RecordKey<?> key : List.of(
                RecordKey.CONFIG, RecordKey.VOTERS, RecordKey.of(new OperationId("a")), RecordKey.of(new VmId("a")))) {
            assertThat(writersOf(key)).as("%s", key).containsExactly(C);
        }
    }

    @Test
    void aVmBelongsToItsOwnerAlsoWhileItIsStopped() {
        for (Phase phase : List.of(new Phase.Assigned(A), new Phase.Placed(A, 1), new Phase.Stopped(Optional.of(A)))) {
            store(phase);
            assertThat(writersOf(RecordKey.of(VM))).as("%s", phase).containsExactly(A);
            assertThat(writersOf(RecordKey.assignmentsOf(A))).containsExactly(A);
        }
    }

    @Test
    void bothSidesOfAMigrationWriteTheVmAndWithItEachOthersAssignments() {
        store(MOVE);
        assertThat(writersOf(RecordKey.of(VM), RecordKey.assignmentsOf(A), RecordKey.assignmentsOf(B)))
                .containsExactly(A, B);
        assertThat(writersOf(RecordKey.assignmentsOf(B))).containsExactly(B);
        assertThat(writersOf(RecordKey.of(VM), RecordKey.assignmentsOf(C))).isEmpty();
    }

    @Test
    void theSourceMayAddItsFiguresAfterTheTargetHasTakenOver() {
        MigrationResult moved = MigrationResultBuilder.builder(
                        MigrationResult.notMoved(MOVE, Outcome.FAILED, "", "", true))
                .outcome(Outcome.SUCCEEDED)
                .build();
        stored.put(RecordKey.of(VM), store(MOVE).arrivedAt(B, 1, moved));
        assertThat(writersOf(RecordKey.of(VM), RecordKey.assignmentsOf(B))).containsExactly(A, B);
    }
}
