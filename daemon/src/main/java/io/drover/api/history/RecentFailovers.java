package io.drover.api.history;

import io.drover.api.ClusterAccess;
import io.drover.engine.history.Outages;
import io.drover.engine.history.Timelines;
import io.drover.model.NodeId;
import io.drover.model.problem.RecordedFailover;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.StoredShift;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Keeps the latest failovers at hand for the coordinator's status, which must not wait for a disk or another node. It
 * reads only recent shifts, because a year of a large cluster takes many seconds. Thread-safe.
 */
final class RecentFailovers {
    /** The status tells of one day, and an outage may begin long before its failover is ordered. */
    private static final Duration HORIZON = Duration.ofDays(7);

    /** Time alone ends the wait for a host's log, and a voter may return with a shift. */
    private static final Duration READ_EVERY = Duration.ofSeconds(30);

    private final GatheredShifts shifts;
    private volatile List<RecordedFailover> failovers = List.of();
    private StoredShift lastRead = StoredShift.getDefaultInstance();
    private boolean isReading;

    RecentFailovers(ClusterAccess cluster, Predicate<NodeId> isCopied, InstantSource clock) {
        this.shifts = new GatheredShifts(cluster, isCopied, clock, Optional.of(HORIZON));
    }

    /** Takes the coordinator's current shift, once it is stored, and reads the history anew if that is due. */
    synchronized void follow(StoredShift shift, Set<NodeId> voters) {
        if (isReading || !hasChanged(shift)) {
            return;
        }
        isReading = true;
        lastRead = shift;
        shifts.read(
                        voters,
                        Instant.MAX,
                        (index, silent) -> Timelines.outagesOf(index, Instant.MAX)
                                .map(Outages::failovers)
                                .orElse(List.of()))
                .whenComplete((found, failure) -> wasRead(Optional.ofNullable(found)));
    }

    private boolean hasChanged(StoredShift shift) {
        return !shift.getSince().equals(lastRead.getSince())
                || !shift.getLapsesList().equals(lastRead.getLapsesList())
                || shift.getRunsCount() != lastRead.getRunsCount()
                || shift.getFailoversCount() != lastRead.getFailoversCount()
                || Times.fromProto(shift.getUntil())
                        .isAfter(Times.fromProto(lastRead.getUntil()).plus(READ_EVERY));
    }

    private synchronized void wasRead(Optional<List<RecordedFailover>> found) {
        failovers = found.orElse(failovers);
        isReading = false;
    }

    List<RecordedFailover> get() {
        return failovers;
    }
}
