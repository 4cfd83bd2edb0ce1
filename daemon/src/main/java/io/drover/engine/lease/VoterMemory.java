package io.drover.engine.lease;

import io.drover.model.NodeId;
import io.drover.model.node.VoterSet;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A voter's state on its own disk. It is written and synced before any answer that depends on it.
 *
 * @param voters the newest voter set it knows
 * @param revoked the highest revoked incarnation of each node
 * @param longer the longer-than-usual promise that each node may have received and may still rely on
 * @param epoch the highest epoch this node has ever seen in the cluster's records
 * @param epochBegan when that epoch began, on its coordinator's clock, to distinguish it from an epoch in restored
 *     records; {@code Instant.EPOCH} if unknown
 * @param recordsSince identifies the records this node first used, to distinguish them from recreated records;
 *     {@code Instant.EPOCH} if unknown
 */
@RecordBuilder
public record VoterMemory(
        VoterSet voters,
        SortedMap<NodeId, Long> revoked,
        SortedMap<NodeId, LongPromise> longer,
        long epoch,
        Instant epochBegan,
        Instant recordsSince) {
    /** The state of a voter that has never received anything, or has lost its disk. */
    public static final VoterMemory EMPTY =
            new VoterMemory(VoterSet.NONE, new TreeMap<>(), new TreeMap<>(), 0, Instant.EPOCH, Instant.EPOCH);

    public VoterMemory {
        revoked = Collections.unmodifiableSortedMap(new TreeMap<>(revoked));
        longer = Collections.unmodifiableSortedMap(new TreeMap<>(longer));
    }

    /** Whether a node's incarnation can no longer receive promises. */
    public boolean isRevoked(NodeId node, long incarnation) {
        return revoked.getOrDefault(node, 0L) >= incarnation;
    }

    /** Returns a copy with a revocation added. */
    public VoterMemory revoking(NodeId node, long incarnation) {
        SortedMap<NodeId, Long> next = new TreeMap<>(revoked);
        next.merge(node, incarnation, Math::max);
        return VoterMemoryBuilder.builder(this).revoked(next).build();
    }

    /** Returns a copy with another voter set. */
    public VoterMemory knowing(VoterSet newer) {
        return VoterMemoryBuilder.builder(this).voters(newer).build();
    }

    /** Returns a copy with a longer-than-usual promise added. */
    public VoterMemory promising(NodeId node, LongPromise promise) {
        SortedMap<NodeId, LongPromise> next = new TreeMap<>(longer);
        next.merge(node, promise, LongPromise::and);
        return VoterMemoryBuilder.builder(this).longer(next).build();
    }

    /** Returns a copy without a node's longer-than-usual promise, which has expired. */
    public VoterMemory withoutLonger(NodeId node) {
        SortedMap<NodeId, LongPromise> next = new TreeMap<>(longer);
        next.remove(node);
        return VoterMemoryBuilder.builder(this).longer(next).build();
    }

    /**
     * Returns a copy that reflects the records' epoch. A different epoch with the same number means that an old backup
     * was restored in the meantime.
     */
    public VoterMemory in(long seen, Instant began) {
        boolean isKnown = epochBegan.isAfter(Instant.EPOCH);
        if (seen == epoch && isKnown && !began.equals(epochBegan)) {
            return VoterMemoryBuilder.builder(this)
                    .epoch(epoch + 1)
                    .epochBegan(Instant.EPOCH)
                    .build();
        }
        return seen > epoch || (seen == epoch && !isKnown)
                ? VoterMemoryBuilder.builder(this).epoch(seen).epochBegan(began).build()
                : this;
    }

    /** Returns a copy that identifies the records in use, unless the first ones used are already remembered. */
    public VoterMemory goingBy(Instant records) {
        return recordsSince.isAfter(Instant.EPOCH)
                ? this
                : VoterMemoryBuilder.builder(this).recordsSince(records).build();
    }
}
