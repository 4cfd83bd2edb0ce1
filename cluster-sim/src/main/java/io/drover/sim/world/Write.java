package io.drover.sim.world;

import io.drover.coordination.RecordKey;
import org.jspecify.annotations.Nullable;

/**
 * One operation in a coordination service transaction.
 *
 * @param version the version that the record must have; -1 for any
 * @param value the new contents; null for a delete or check
 * @param owner the session of an ephemeral record; otherwise 0
 */
record Write(
        RecordKey<?> key, Act act, int version, @Nullable Object value, long owner) {
    enum Act {
        CREATE,
        UPDATE,
        DELETE,
        CHECK,
        /** Derives the new value from the current one and another change in the transaction. */
        FOLLOW
    }

    static Write create(RecordKey<?> key, Object value, long owner) {
        return new Write(key, Act.CREATE, -1, value, owner);
    }

    /** Returns the same write for another record. */
    Write of(RecordKey<?> other) {
        return new Write(other, act, version, value, owner);
    }

    static Write update(RecordKey<?> key, int version, Object value) {
        return new Write(key, Act.UPDATE, version, value, 0);
    }

    static Write delete(RecordKey<?> key, int version) {
        return new Write(key, Act.DELETE, version, null, 0);
    }

    static Write check(RecordKey<?> key, int version) {
        return new Write(key, Act.CHECK, version, null, 0);
    }
}
