package io.drover.runtime;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.model.Certainty;
import io.drover.model.NodeId;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StorageMove;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.qemu.files.DiskWitness;
import io.drover.qemu.moves.Leftover;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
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

    /** A leftover that waits for an answer sits out so many rounds, since each try may read all records. */
    private static final int ROUNDS_OF_REST = 20;

    private final Supplier<List<Leftover>> leftovers;
    private final RecordStore records;
    private final LongSupplier membership;
    private final BiFunction<VmSpec, NodeId, Certainty> readsDisks;
    private final BiFunction<VmSpec, String, Certainty> isNeededByOthers;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("drover-disk-sweeper").daemon().factory());
    /** By the paths of their leftovers. */
    private final Map<List<String>, Failure> failures = new HashMap<>();

    private long round;

    private record Failure(String text, long round) {}

    /**
     * Does nothing until it is started.
     *
     * @param membership the node's incarnation, or 0 while it is no member. Only a member's reads are never older than
     *     what an earlier process has seen
     * @param readsDisks asks a node whether it reads the disks of a VM
     * @param isNeededByOthers whether a VM other than this one needs a file
     */
    DiskSweeper(
            Supplier<List<Leftover>> leftovers,
            RecordStore records,
            LongSupplier membership,
            BiFunction<VmSpec, NodeId, Certainty> readsDisks,
            BiFunction<VmSpec, String, Certainty> isNeededByOthers) {
        this.leftovers = leftovers;
        this.records = records;
        this.membership = membership;
        this.readsDisks = readsDisks;
        this.isNeededByOthers = isNeededByOthers;
    }

    DiskSweeper start() {
        var _ = thread.scheduleWithFixedDelay(this::sweep, 0, EVERY.toMillis(), TimeUnit.MILLISECONDS);
        return this;
    }

    /** Settles what can be settled now. */
    void sweep() {
        round++;
        List<Leftover> all = leftovers.get();
        failures.keySet().retainAll(all.stream().map(Leftover::paths).toList());
        for (Leftover leftover : all) {
            Failure last = failures.get(leftover.paths());
            if (last != null && round <= last.round + ROUNDS_OF_REST) {
                continue;
            }
            try {
                sweep(leftover);
            } catch (ExecutionException | TimeoutException e) {
                LOG.debug("vm {}: its record cannot be read", leftover.vm(), e);
            } catch (RuntimeException e) {
                failures.put(leftover.paths(), new Failure(e.toString(), round));
                if (last == null || !last.text.equals(e.toString())) {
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
            leftover.settle().accept(new Witness(record));
        }
    }

    /** Answers for one record. */
    private final class Witness implements DiskWitness {
        private final Optional<VmRecord> record;

        Witness(Optional<VmRecord> record) {
            this.record = record;
        }

        @Override
        public Optional<VmSpec> recorded() {
            return record.map(VmRecord::spec);
        }

        @Override
        public Certainty areDisksThere() {
            return record.flatMap(vm -> vm.phase().node().map(node -> readsDisks.apply(vm.spec(), node)))
                    .orElse(Certainty.UNKNOWN);
        }

        @Override
        public Certainty isNeededByOthers(String path) {
            return recorded().map(vm -> isNeededByOthers.apply(vm, path)).orElse(Certainty.UNKNOWN);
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
