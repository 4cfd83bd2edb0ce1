package io.drover.runtime;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.hypervisor.qemu.moves.Leftover;
import io.drover.model.Phase;
import io.drover.model.StorageMove;
import io.drover.model.StoragePlan;
import io.drover.model.VmRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows the hypervisor the records that decide about its {@link Leftover}s. Has its own thread, as storage may hang. */
final class DiskSweeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSweeper.class);
    private static final Duration EVERY = Duration.ofMillis(250);
    private static final Duration READ_DEADLINE = Duration.ofSeconds(10);

    private final Supplier<List<Leftover>> leftovers;
    private final RecordStore records;
    private final LongSupplier membership;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread sweeper = new Thread(task, "drover-disk-sweeper");
        sweeper.setDaemon(true);
        return sweeper;
    });
    private String lastFailure = "";

    /**
     * Does nothing until it is started.
     *
     * @param membership the node's incarnation, or 0 while it is no member. Only a member's reads are never older than
     *     what an earlier process has seen
     */
    DiskSweeper(Supplier<List<Leftover>> leftovers, RecordStore records, LongSupplier membership) {
        this.leftovers = leftovers;
        this.records = records;
        this.membership = membership;
    }

    DiskSweeper start() {
        var unused = thread.scheduleWithFixedDelay(this::sweep, 0, EVERY.toMillis(), TimeUnit.MILLISECONDS);
        return this;
    }

    /** Settles what can be settled now. */
    void sweep() {
        for (Leftover leftover : leftovers.get()) {
            try {
                sweep(leftover);
            } catch (ExecutionException | TimeoutException e) {
                LOG.debug("vm {}: its record cannot be read", leftover.vm(), e);
            } catch (RuntimeException e) {
                if (!e.toString().equals(lastFailure)) {
                    lastFailure = e.toString();
                    LOG.warn("vm {}: {}", leftover.vm(), e.getMessage());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private void sweep(Leftover leftover) throws ExecutionException, InterruptedException, TimeoutException {
        long incarnation = membership.getAsLong();
        if (incarnation == 0) {
            return;
        }
        Optional<VmRecord> record = records.read(RecordKey.of(leftover.vm()))
                .toCompletableFuture()
                .get(READ_DEADLINE.toMillis(), TimeUnit.MILLISECONDS)
                .map(Versioned::value);
        boolean isHeldUp = record.filter(vm -> movesTo(vm, leftover.paths())).isPresent();
        if (!isHeldUp && membership.getAsLong() == incarnation) {
            leftover.settle().accept(record.map(VmRecord::spec));
        }
    }

    /**
     * Whether a move is under way that ends with a disk at one of these paths. A later move to a third place is not
     * waited for: after it the record names neither file, and both would stay for ever.
     */
    private static boolean movesTo(VmRecord vm, List<String> paths) {
        Stream<StoragePlan> plans = Stream.concat(
                vm.phase() instanceof Phase.Migrating migrating ? Stream.of(migrating.storage()) : Stream.empty(),
                vm.storageMove().map(StorageMove::plan).stream());
        return plans.flatMap(plan -> vm.spec().movedTo(plan).disks().stream())
                .anyMatch(disk -> paths.contains(disk.path()));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
