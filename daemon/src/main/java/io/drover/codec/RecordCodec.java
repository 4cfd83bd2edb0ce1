package io.drover.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.drover.coordination.CoordinationException;
import io.drover.coordination.Epoch;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.proto.v1.AssignmentsRecord;
import io.drover.proto.v1.ClusterSettingsRecord;
import io.drover.proto.v1.EpochRecord;
import io.drover.proto.v1.LiveRecord;
import io.drover.proto.v1.NodeRecord;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.Provenance;
import io.drover.proto.v1.StepPageRecord;
import io.drover.proto.v1.VmRecord;
import io.drover.proto.v1.VoterSetRecord;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Converts records of every kind to and from stored bytes. */
public final class RecordCodec {
    /** Version of the schema that this version of Drover writes, and the highest that it reads. */
    public static final int SCHEMA = 1;

    private static final Map<RecordKind<?>, Format<?, ?>> FORMATS = Map.ofEntries(
            format(RecordKind.VOTERS, VoterSetRecord.parser(), PolicyCodec::toProto, PolicyCodec::fromProto),
            format(RecordKind.NODES, NodeRecord.parser(), NodeCodec::toProto, NodeCodec::fromProto),
            format(RecordKind.LIVE, LiveRecord.parser(), NodeCodec::toProto, NodeCodec::fromProto),
            format(RecordKind.VMS, VmRecord.parser(), VmCodec::toProto, VmCodec::fromProto),
            format(RecordKind.ASSIGNMENTS, AssignmentsRecord.parser(), NodeCodec::toProto, NodeCodec::fromProto),
            format(RecordKind.OPERATIONS, OperationRecord.parser(), OperationCodec::toProto, OperationCodec::fromProto),
            format(
                    RecordKind.STEPS,
                    StepPageRecord.parser(),
                    OperationCodec::pageToProto,
                    OperationCodec::pageFromProto),
            format(RecordKind.CONFIG, ClusterSettingsRecord.parser(), SettingsCodec::toProto, SettingsCodec::fromProto),
            Map.entry(
                    RecordKind.EPOCH,
                    new Format<>(Epoch.class, EpochRecord.parser(), EpochCodec::toProto, EpochCodec::fromProto)));

    private RecordCodec() {}

    /**
     * Returns the bytes to store.
     *
     * @param previous the bytes being replaced; fields unknown to this version are carried over
     * @throws CoordinationException if the previous bytes cannot be read
     */
    public static <T> byte[] encode(RecordKey<T> key, T value, Provenance provenance, Optional<byte[]> previous) {
        Format<?, ?> format = format(key);
        Message next = format.write(value, provenance);
        if (previous.isEmpty()) {
            return next.toByteArray();
        }
        return UnknownFields.carry(next, parse(key, format, previous.get())).toByteArray();
    }

    /**
     * Decodes a stored record.
     *
     * @param version the version of the stored record
     * @throws CoordinationException if the bytes are not a record of this kind, or have a newer schema
     */
    public static <T> T decode(RecordKey<T> key, byte[] stored, int version) {
        Format<?, ?> format = format(key);
        Message message = parse(key, format, stored);
        try {
            return key.kind().type().cast(format.read(message, version));
        } catch (IllegalArgumentException e) {
            throw new CoordinationException("record " + key + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns who wrote a stored record, and in which write.
     *
     * @throws CoordinationException if the bytes are not a record of this kind, or have a newer schema
     */
    public static Provenance provenance(RecordKey<?> key, byte[] stored) {
        return provenanceOf(parse(key, format(key), stored));
    }

    private static Message parse(RecordKey<?> key, Format<?, ?> format, byte[] stored) {
        Message message;
        try {
            message = format.parser().parseFrom(stored);
        } catch (InvalidProtocolBufferException e) {
            throw new CoordinationException(
                    "record " + key + ": " + stored.length + " bytes that are not a "
                            + format.type().getSimpleName() + " (" + e.getMessage() + ")",
                    e);
        }
        Provenance provenance = provenanceOf(message);
        // The field is unsigned on the wire.
        if (Integer.compareUnsigned(provenance.getSchema(), SCHEMA) > 0) {
            throw new CoordinationException("record " + key + ": schema "
                    + Integer.toUnsignedString(provenance.getSchema()) + ", written by '" + provenance.getWriter()
                    + "' (expected: at most " + SCHEMA + "): this version of Drover is too old to read it");
        }
        return message;
    }

    private static Provenance provenanceOf(Message message) {
        return (Provenance) message.getField(message.getDescriptorForType().findFieldByName("provenance"));
    }

    /** Builds the format for a kind whose records do not depend on their stored version. */
    private static <T, M extends Message> Map.Entry<RecordKind<?>, Format<?, ?>> format(
            RecordKind<T> kind, Parser<M> parser, BiFunction<T, Provenance, M> writer, Function<M, T> reader) {
        return Map.entry(kind, new Format<>(kind.type(), parser, writer, (message, version) -> reader.apply(message)));
    }

    private static Format<?, ?> format(RecordKey<?> key) {
        Format<?, ?> format = FORMATS.get(key.kind());
        if (format == null) {
            throw new IllegalArgumentException("record kind: " + key.kind() + " (expected: one of RecordKind's)");
        }
        return format;
    }

    private record Format<T, M extends Message>(
            Class<T> type, Parser<M> parser, BiFunction<T, Provenance, M> writer, BiFunction<M, Integer, T> reader) {
        Message write(Object value, Provenance provenance) {
            return writer.apply(type.cast(value), provenance);
        }

        T read(Message message, int version) {
            // This format's own parser produced the message.
            @SuppressWarnings("unchecked")
            M typed = (M) message;
            return reader.apply(typed, version);
        }
    }
}
