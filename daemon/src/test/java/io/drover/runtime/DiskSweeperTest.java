package io.drover.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.RecordKey;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.Certainty;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StorageMove;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import io.drover.node.MemoryRecords;
import io.drover.qemu.moves.Leftover;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DiskSweeperTest {
    private static final NodeId A = new NodeId("a");
    private static final OperationId OPERATION = new OperationId("1-1");
    private static final VmRecord PLACED = VmRecord.added(
                    VmSpecBuilder.builder(VmSpec.of(new VmId("db"), 1 << 20))
                            .disks(List.of(new DiskSpec("/second/disk", "raw")))
                            .build(),
                    DesiredState.RUNNING)
            .assignedTo(A)
            .claimedBy(A, 1);

    private final MemoryRecords records = new MemoryRecords();
    private final List<Optional<VmSpec>> shown = new ArrayList<>();

    private DiskSweeper sweeper(Leftover leftover, LongSupplier membership) {
        return new DiskSweeper(
                () -> List.of(leftover),
                records,
                membership,
                (vm, node) -> Certainty.of(node.equals(A)),
                (vm, path) -> Certainty.NO);
    }

    private void sweep(VmRecord record, LongSupplier membership) {
        records.put(RecordKey.of(record.id()), record);
        Leftover leftover = new Leftover(
                record.id(), List.of("/first/disk", "/second/disk"), cluster -> shown.add(cluster.recorded()));
        try (DiskSweeper sweeper = sweeper(leftover, membership)) {
            sweeper.sweep();
        }
    }

    @Test
    void recordWithoutAMoveDecides() {
        sweep(PLACED, () -> 1);
        assertThat(shown).containsExactly(Optional.of(PLACED.spec()));
    }

    @Test
    void nothingIsDecidedDuringAMoveThatEndsAtEitherFile() {
        sweep(PLACED.migrating(new Phase.Migrating(A, 1, new NodeId("b"), OPERATION, 1)), () -> 1);
        sweep(PLACED.movingStorage(new StorageMove(OPERATION, 1, StoragePlan.NONE)), () -> 1);
        sweep(movingTo("/first"), () -> 1);
        assertThat(shown).isEmpty();
    }

    @Test
    void laterMoveToAThirdPlaceIsNotWaitedFor() {
        sweep(movingTo("/third"), () -> 1);
        assertThat(shown).containsExactly(Optional.of(PLACED.spec()));
    }

    private static VmRecord movingTo(String folder) {
        return PLACED.movingStorage(new StorageMove(OPERATION, 1, new StoragePlan(folder, new TreeMap<>())));
    }

    @Test
    void nothingIsDecidedOnAReadThatMayBeStaleOrHasFailed() {
        sweep(PLACED, () -> 0);
        sweep(PLACED, new AtomicLong()::incrementAndGet);
        records.setUnreachable(true);
        sweep(PLACED, () -> 1);
        assertThat(shown).isEmpty();
    }

    @Test
    void theOwnerIsAskedForTheDisksAndALeftoverThatWaitsIsTriedLessOften() {
        records.put(RecordKey.of(PLACED.id()), PLACED);
        List<Certainty> answers = new ArrayList<>();
        Leftover waiting = new Leftover(PLACED.id(), List.of("/first/disk", "/second/disk"), cluster -> {
            answers.add(cluster.areDisksThere());
            throw new HypervisorException(HypervisorException.Kind.REFUSED, "not yet", "");
        });

        try (DiskSweeper sweeper = sweeper(waiting, () -> 1)) {
            IntStream.range(0, 30).forEach(round -> sweeper.sweep());
        }

        assertThat(answers).containsExactly(Certainty.YES, Certainty.YES);
    }
}
