package io.drover.model.vm;

import io.drover.model.NodeId;
import java.util.List;
import java.util.stream.Stream;

/**
 * What is known about a VM's saved state. The owner clears this when the guest runs again.
 *
 * @param saver who saved the VM
 * @param refusedBy the hosts whose hypervisors have answered that they cannot restore it
 */
public record SavedState(Saver saver, List<NodeId> refusedBy) {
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

    public boolean isByDrover() {
        return saver == Saver.DROVER;
    }

    public SavedState withRefusal(NodeId host) {
        return new SavedState(
                saver,
                Stream.concat(refusedBy.stream(), Stream.of(host)).distinct().toList());
    }

    public SavedState withoutRefusals() {
        return new SavedState(saver, List.of());
    }
}
