package io.drover.sim.shell;

import io.drover.coordination.Change;
import io.drover.coordination.Listing;
import io.drover.coordination.RecordKey;
import io.drover.coordination.UnreadableRecordException;
import io.drover.coordination.Versioned;
import io.drover.model.ClusterSettings;
import io.drover.model.NodeReport;
import io.drover.model.NodeReportBuilder;
import io.drover.node.port.Disk;
import io.drover.node.port.Failures;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What defects make of what is read and heard; without a defect everything stays as it is. */
final class Misreadings {
    private final SimCluster cluster;

    Misreadings(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** A record as an agent reads it. */
    <T> Versioned<T> record(Versioned<T> stored) {
        return cluster.defects().has(Defect.NEW_RECORD_PASSES_FOR_OLD)
                ? new Versioned<>(stored.key(), stored.value(), stored.version(), stored.stored())
                : stored;
    }

    /** All records of a kind as an agent reads them. */
    <T> Listing<T> records(Listing<T> found) {
        return new Listing<>(
                found.records().stream().map(this::record).toList(),
                cluster.defects().has(Defect.UNREADABLE_IS_ABSENT) ? new TreeMap<>() : found.unreadable());
    }

    /** What comes of a reading. */
    <T> CompletionStage<Optional<T>> absentIfUnreadable(CompletionStage<Optional<T>> reading) {
        return cluster.defects().has(Defect.UNREADABLE_IS_ABSENT)
                ? reading.exceptionallyCompose(failure -> Failures.cause(failure) instanceof UnreadableRecordException
                        ? CompletableFuture.completedStage(Optional.empty())
                        : CompletableFuture.failedStage(failure))
                : reading;
    }

    /** What a voter finds on its disk. */
    Disk.VoterRecord voter(Disk.VoterRecord kept) {
        boolean isLost = kept.longestPromise().isZero();
        return isLost && cluster.defects().has(Defect.LOST_DISK_WAITS_FOR_PRESENT_LEASE)
                ? new Disk.VoterRecord(kept.memory(), present().lease().duration())
                : kept;
    }

    /** What a coordinator has decided, as it writes it. */
    Change decided(Change change) {
        return change instanceof Change.Update<?> update
                        && update.next() instanceof ClusterSettings next
                        && cluster.defects().has(Defect.SHORTER_LEASE_COUNTS_AT_ONCE)
                ? new Change.Update<>(settings(update.seen()), next.leaseKnown())
                : change;
    }

    @SuppressWarnings("unchecked") // whoever calls has looked
    private static Versioned<ClusterSettings> settings(Versioned<?> record) {
        return (Versioned<ClusterSettings>) record;
    }

    private ClusterSettings present() {
        return cluster.world().ensemble().truth(RecordKey.CONFIG).orElse(ClusterSettings.DEFAULTS);
    }

    /** A node's report as the coordinator hears it. */
    NodeReport report(NodeReport said) {
        return cluster.defects().has(Defect.ADDED_VM_IS_TAKEN_TO_BE_OFF)
                ? NodeReportBuilder.builder(said)
                        .guests(said.guests().stream()
                                .filter(guest -> cluster.world()
                                        .ensemble()
                                        .truth(RecordKey.of(guest.vm()))
                                        .isPresent())
                                .toList())
                        .build()
                : said;
    }
}
