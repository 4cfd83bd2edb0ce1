package io.drover.codec;

import io.drover.coordination.Epoch;
import io.drover.model.NodeId;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.EpochRecord;
import io.drover.proto.v1.Provenance;

/** Converts the epoch to and from a message. Its number is the stored record's version, not a field. */
public final class EpochCodec {
    private EpochCodec() {}

    public static EpochRecord toProto(Epoch epoch, Provenance provenance) {
        return EpochRecord.newBuilder()
                .setProvenance(provenance)
                .setCoordinator(epoch.coordinator().value())
                .setSince(Times.toProto(epoch.since()))
                .setRecordsSince(Times.toProto(epoch.recordsSince()))
                .build();
    }

    /**
     * Decodes a stored epoch.
     *
     * @param number the version of the stored record
     * @throws IllegalArgumentException if the coordinator's name is invalid
     */
    public static Epoch fromProto(EpochRecord message, long number) {
        return new Epoch(
                number,
                new NodeId(message.getCoordinator()),
                Times.fromProto(message.getSince()),
                Times.fromProto(message.getRecordsSince()));
    }
}
