package io.drover.zookeeper;

import io.drover.codec.RecordCodec;
import io.drover.coordination.RecordKey;
import io.drover.coordination.Versioned;
import io.drover.proto.v1.Provenance;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;

/**
 * One write in a transaction, ready to send.
 *
 * @param version the expected version; unused for a create
 * @param created id of the transaction that created the record; 0 if unknown, as when this write creates it
 * @param bytes the data to store; empty for a delete or check
 */
// Never compared: the bytes only pass through.
@SuppressWarnings("ArrayRecordComponent")
record PlannedWrite<T>(RecordKey<T> key, Action action, int version, long created, byte[] bytes, CreateMode mode) {
    enum Action {
        /** The record must not exist yet. */
        CREATE,
        /** Updates the record if it has the expected version. */
        UPDATE,
        /** Deletes the record if it has the expected version. */
        DELETE,
        /** Requires the expected version without changing the record. */
        CHECK
    }

    static <T> PlannedWrite<T> create(RecordKey<T> key, T value, Provenance provenance, CreateMode mode) {
        byte[] bytes = RecordCodec.encode(key, value, provenance, Optional.empty());
        return new PlannedWrite<>(key, Action.CREATE, -1, 0, bytes, mode);
    }

    static <T> PlannedWrite<T> update(Versioned<T> seen, T next, Provenance provenance) {
        byte[] bytes = RecordCodec.encode(seen.key(), next, provenance, Optional.of(seen.stored()));
        return new PlannedWrite<>(
                seen.key(), Action.UPDATE, seen.version(), seen.created(), bytes, CreateMode.PERSISTENT);
    }

    static <T> PlannedWrite<T> delete(RecordKey<T> key, int version) {
        return new PlannedWrite<>(key, Action.DELETE, version, 0, new byte[0], CreateMode.PERSISTENT);
    }

    static <T> PlannedWrite<T> check(RecordKey<T> key, int version) {
        return new PlannedWrite<>(key, Action.CHECK, version, 0, new byte[0], CreateMode.PERSISTENT);
    }

    Op operation(AsyncClient client, PathLayout layout) {
        String path = layout.path(key);
        return switch (action) {
            case CREATE -> client.create(path, bytes, mode);
            case UPDATE -> Op.setData(path, bytes, version);
            case DELETE -> Op.delete(path, version);
            case CHECK -> Op.check(path, version);
        };
    }

    /** Returns the record after this write, or empty for a delete or check. */
    Optional<Versioned<T>> result() {
        return switch (action) {
            // A new znode starts at version 0.
            case CREATE -> Optional.of(written(0));
            case UPDATE -> Optional.of(written(version + 1));
            case DELETE, CHECK -> Optional.empty();
        };
    }

    private Versioned<T> written(int writtenVersion) {
        return new Versioned<>(key, RecordCodec.decode(key, bytes, writtenVersion), writtenVersion, created, bytes);
    }
}
