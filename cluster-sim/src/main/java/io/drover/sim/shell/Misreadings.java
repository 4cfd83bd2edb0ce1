package io.drover.sim.shell;

import io.drover.coordination.Change;
import io.drover.coordination.Listing;
import io.drover.coordination.RecordKey;
import io.drover.coordination.UnreadableRecordException;
import io.drover.coordination.Versioned;
import io.drover.model.report.NodeReport;
import io.drover.model.report.NodeReportBuilder;
import io.drover.model.settings.ClusterSettings;
import io.drover.node.port.Disk;
import io.drover.node.port.Failures;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Applies defects to reads and reports. Without a defect, they pass through unchanged. */
final class Misreadings {
    private final SimCluster cluster;

    Misreadings(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns a record as an agent sees it. */
    <T> Versioned<T> record(Versioned<T> stored) {
        return cluster.defects().has(Defect.NEW_RECORD_PASSES_FOR_OLD)
                ? new Versioned<>(stored.key(), stored.value(), stored.version(), stored.stored())
                : stored;
    }

    /** Returns all records of a kind as an agent sees them. */
    <T> Listing<T> records(Listing<T> found) {
        return new Listing<>(
                found.records().stream().map(this::record).toList(),
                cluster.defects().has(Defect.UNREADABLE_IS_ABSENT) ? new TreeMap<>() : found.unreadable());
    }

    /** Returns the result of a read as an agent sees it. */
    <T> CompletionStage<Optional<T>> absentIfUnreadable(CompletionStage<Optional<T>> reading) {
        return cluster.defects().has(Defect.UNREADABLE_IS_ABSENT)
                ? reading.exceptionallyCompose(failure -> Failures.cause(failure) instanceof UnreadableRecordException
                        ? CompletableFuture.completedStage(Optional.empty())
                        : CompletableFuture.failedStage(failure))
                : reading;
    }

    /** Returns the record that a voter finds on its disk. */
    Disk.VoterRecord voter(Disk.VoterRecord kept) {
        boolean isLost = kept.longestPromise().isZero();
        return isLost && cluster.defects().has(Defect.LOST_DISK_WAITS_FOR_PRESENT_LEASE)
                ? new Disk.VoterRecord(kept.memory(), present().lease().duration())
                : kept;
    }

    /** Returns a coordinator's change as it is written. */
    Change decided(Change change) {
        return change instanceof Change.Update<?> update
                        && update.next() instanceof ClusterSettings next
                        && cluster.defects().has(Defect.SHORTER_LEASE_COUNTS_AT_ONCE)
                ? new Change.Update<>(settings(update.seen()), next.leaseKnown())
                : change;
    }

    @SuppressWarnings("unchecked") // the caller has checked the type
    private static Versioned<ClusterSettings> settings(Versioned<?> record) {
        return (Versioned<ClusterSettings>) record;
    }

    private ClusterSettings present() {
        return cluster.world().ensemble().truth(RecordKey.CONFIG).orElse(ClusterSettings.UNSTORED);
    }

    /** Returns a node's report as the coordinator receives it. */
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
