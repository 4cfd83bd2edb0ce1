package io.drover.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.RecordKey;
import io.drover.hypervisor.qemu.Leftover;
import io.drover.model.DesiredState;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.Phase;
import io.drover.model.StorageMove;
import io.drover.model.StoragePlan;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import io.drover.model.VmSpec;
import io.drover.node.MemoryRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class DiskSweeperTest {
    private static final NodeId A = new NodeId("a");
    private static final OperationId OPERATION = new OperationId("1-1");
    private static final VmRecord PLACED = VmRecord.added(VmSpec.of(new VmId("db"), 1 << 20), DesiredState.RUNNING)
            .assignedTo(A)
            .claimedBy(A, 1);

    private final MemoryRecords records = new MemoryRecords();
    private final List<Optional<VmSpec>> shown = new ArrayList<>();

    private void sweep(VmRecord record, LongSupplier membership) {
        records.put(RecordKey.of(record.id()), record);
        try (DiskSweeper sweeper =
                new DiskSweeper(() -> List.of(new Leftover(record.id(), shown::add)), records, membership)) {
            sweeper.sweep();
        }
    }

    @Test
    void recordWithoutAMoveDecides() {
        sweep(PLACED, () -> 1);
        assertThat(shown).containsExactly(Optional.of(PLACED.spec()));
    }

    @Test
    void nothingIsDecidedDuringAMove() {
        sweep(PLACED.migrating(new Phase.Migrating(A, 1, new NodeId("b"), OPERATION, 1)), () -> 1);
        sweep(PLACED.movingStorage(new StorageMove(OPERATION, 1, StoragePlan.NONE)), () -> 1);
        assertThat(shown).isEmpty();
    }

    @Test
    void nothingIsDecidedOnAReadThatMayBeStaleOrHasFailed() {
        sweep(PLACED, () -> 0);
        sweep(PLACED, new AtomicLong()::incrementAndGet);
        records.setUnreachable(true);
        sweep(PLACED, () -> 1);
        assertThat(shown).isEmpty();
    }
}
