package io.drover.zookeeper;

import io.drover.codec.RecordCodec;
import io.drover.model.OperationId;
import io.drover.proto.v1.Provenance;
import java.util.Optional;
import java.util.UUID;

/**
 * Stamps a node's writes with their provenance.
 *
 * @param name the node's name
 */
record Writer(String name) {
    /** Returns the provenance for a new write. Agents write with epoch 0. */
    Provenance provenance(Optional<OperationId> operation, long epoch) {
        return Provenance.newBuilder()
                .setSchema(RecordCodec.SCHEMA)
                .setWriter(name)
                .setWriteId(UUID.randomUUID().toString())
                .setOperation(operation.map(OperationId::value).orElse(""))
                .setEpoch(epoch)
                .build();
    }
}
