package io.drover.model.vm;

import io.drover.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is known about a VM's saved state. The owner clears this when the guest runs again.
 *
 * @param saver who saved the VM
 * @param refusedBy the hosts whose hypervisors have answered that they cannot restore it
 * @param keeper the host that has the memory which Drover saved, while that still matches the disks. No other host starts or
 *     restores the VM before it has replaced or removed this entry
 * @param isLost whether the VM has had to go on without the memory that Drover was last asked to save; kept while it runs
 */
public record SavedState(Saver saver, List<NodeId> refusedBy, Optional<NodeId> keeper, boolean isLost) {
    public static final SavedState UNKNOWN = new SavedState(Saver.UNKNOWN, List.of());
    public static final SavedState BY_DROVER = new SavedState(Saver.DROVER, List.of());
    public static final SavedState BY_PERSON = new SavedState(Saver.PERSON, List.of());

    /** Decides what happens to a saved state that cannot be restored. */
    public enum Saver {
        /** It stays on its host, but a failover discards it: a host that saves for its lease cannot record that. */
        UNKNOWN,
        /** It is discarded when no available host can restore it. */
        DROVER,
        /** It is discarded only on request. */
        PERSON
    }

    public SavedState {
        refusedBy = List.copyOf(refusedBy);
    }

    public SavedState(Saver saver, List<NodeId> refusedBy) {
        this(saver, refusedBy, Optional.empty(), false);
    }

    public boolean isKeptBy(NodeId host) {
        return keeper.equals(Optional.of(host));
    }

    public SavedState keptBy(NodeId host) {
        return new SavedState(saver, refusedBy, Optional.of(host), false);
    }

    /** Returns a state that no host has to keep or wait for, and that nobody misses. */
    public SavedState unkept() {
        return new SavedState(saver, refusedBy);
    }

    public SavedState lost() {
        return new SavedState(saver, refusedBy, Optional.empty(), true);
    }

    /** Returns what is still of interest once the guest is in memory. */
    public SavedState afterStart() {
        return isLost ? UNKNOWN.lost() : UNKNOWN;
    }

    public SavedState byDrover() {
        return new SavedState(Saver.DROVER, refusedBy, keeper, isLost);
    }

    public boolean isByDrover() {
        return saver == Saver.DROVER;
    }

    public SavedState withRefusal(NodeId host) {
        return new SavedState(
                saver,
                Stream.concat(refusedBy.stream(), Stream.of(host)).distinct().toList(),
                keeper,
                isLost);
    }

    public SavedState withoutRefusals() {
        return new SavedState(saver, List.of(), keeper, isLost);
    }
}
