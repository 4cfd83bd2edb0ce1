package io.drover.engine.agent;

import io.drover.model.NodeId;
import io.drover.model.vm.Assignment;
import io.drover.model.vm.Phase;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a node knows of a VM's record. Others add and remove records, so any state may follow any other. */
final class KnownRecord {
    enum State {
        /** The record has not been read, or is about to be written. */
        UNKNOWN,
        /** It was removed while Drover held the guest for the lease. The guest is yet to be let go. */
        REMOVED,
        /** The same, but the one call that lets it go has been made. */
        LET_GO,
        /** There is none, so the guest is unmanaged. */
        ABSENT,
        /** It has been read or written. */
        PRESENT
    }

    private State state = State.UNKNOWN;
    private @Nullable SeenVm seen;
    private long request;

    /** Generation of the newest record that names this node as owner or last owner; negative if unknown. */
    private long lastHere = -1;

    private @Nullable Assignment assignment;

    /** The id of this node's last write that gives the VM up or claims it; 0 if there was none. */
    private long ownerWrite;

    /** Keeps the record that the read or write with this id has produced. */
    void found(SeenVm found, long id, NodeId self) {
        state = State.PRESENT;
        seen = found;
        request = Math.max(request, id);
        Phase phase = found.record().phase();
        boolean isHere = phase instanceof Phase.Placed || phase instanceof Phase.Stopped;
        if (isHere && phase.node().equals(Optional.of(self))) {
            lastHere = found.record().generation();
        }
    }

    /** Notes a write that changes who may run the VM. */
    void ownerMayChange(long id) {
        ownerWrite = id;
    }

    /** Returns whether such a write may have been stored since the record was seen. */
    boolean mayBeOutdatedByOwnWrite() {
        return ownerWrite > request;
    }

    void notFound() {
        state = State.ABSENT;
        seen = null;
    }

    /** Notes that the read with this id has found no record of a guest that Drover still has to let go. */
    void removed(long id) {
        state = state == State.LET_GO ? state : State.REMOVED;
        seen = null;
        request = Math.max(request, id);
    }

    void letGo() {
        state = State.LET_GO;
    }

    /** Notes that a record is about to be written, so that its absence means nothing. */
    void expected() {
        if (state == State.ABSENT) {
            state = State.UNKNOWN;
        }
    }

    /** Notes the VM's entry in the node's assignments, or null if it has none. */
    void assign(@Nullable Assignment entry) {
        assignment = entry;
    }

    @Nullable
    SeenVm seen() {
        return seen;
    }

    /** Returns the id of the latest read or write that has produced the record. */
    long request() {
        return request;
    }

    boolean isUnknown() {
        return state == State.UNKNOWN;
    }

    boolean isRemoved() {
        return state == State.REMOVED || isLetGo();
    }

    boolean isLetGo() {
        return state == State.LET_GO;
    }

    boolean isAbsent() {
        return state == State.ABSENT;
    }

    boolean isAssigned() {
        return assignment != null;
    }

    /**
     * Returns whether the record is at least as new as the one in its assignment. Revisions are compared only within a
     * generation, because they restart when a record is recreated.
     */
    boolean isAsNewAsAssigned() {
        return seen != null
                && assignment != null
                && seen.record().generation() == assignment.generation()
                && seen.record().revision() >= assignment.revision();
    }

    /** Returns whether the VM went directly from this node to its current owner. */
    boolean isLastHere() {
        return lastHere >= 0 && seen != null && seen.record().generation() == lastHere + 1;
    }
}
